import Testing

@testable import Scenes

struct LabColorTests {
  /// From a grey of the same lightness only chroma differs: C′ / (1 + 0.045 C′ / 2), and C′ is |b| where a is 0.
  @Test(arguments: [-1.0, 0.5, 1, 2, 40])
  func `a colour on the axis from blue to yellow differs from grey by its weighted chroma`(b: Double) {
    let difference = LabColor(lightness: 50, a: 0, b: b).difference(from: LabColor(lightness: 50, a: 0, b: 0))
    #expect(abs(difference - abs(b) / (1 + 0.0225 * abs(b))) < 1e-12)
  }

  /// Hues of 90° and 270° have the mean 180°, where T is 0.978179; the difference is 2 / (1 + 0.015 T).
  @Test func `opposite colours of chroma 1 differ in hue alone`() {
    let difference = LabColor(lightness: 50, a: 0, b: 1).difference(from: LabColor(lightness: 50, a: 0, b: -1))
    #expect(abs(difference - 1.971079) < 1e-5)
  }
}
