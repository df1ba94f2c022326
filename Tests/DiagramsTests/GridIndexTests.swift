import Scenes
import Simulator
import Testing

@testable import Diagrams

struct GridIndexTests {
  @Test(arguments: [5, 96, 97, 600])
  func `all that touches a place is found, once and in its order, on the page and off it`(count: Int) {
    var random = Prng(seed: UInt64(count))
    func area() -> Rect {
      let numbers = [1_400, 20_000, 300, 300].map { Double(random.draw(below: $0)) }
      return Rect(center: Point(numbers[0] - 300, numbers[1] - 300), width: numbers[2], height: numbers[3] * 8)
    }
    let areas = (0..<count).map { _ in area() }
    var index = GridIndex<Int>()
    for (place, area) in areas.enumerated() { index.insert(place, within: area) }
    for _ in 0..<200 {
      let place = area()
      #expect(
        index.near(place).filter { areas[$0].touches(place) } == areas.indices.filter { areas[$0].touches(place) })
    }
  }
}
