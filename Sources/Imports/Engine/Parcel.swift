import Timelines

/// One message with what is known of its ends.
struct Parcel {
  var source: Int
  var target: Int
  var type: String
  var messageClass: MessageClass
  var term: Int?
  var detail: String
  var fields = Fields()
  /// Index into the drafts of its send and of its receipt.
  var send: Int?
  var receive: Int?
  var lost = false
}
