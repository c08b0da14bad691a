package dev.holdfast.chaos.history;

/// An attempt of a change, as it was sent. Its result is in a [Change], unless its client was
/// closed first.
///
/// @param request its request id; empty if it had none
/// @param reason the client's words; may be empty
public record SentChange(String session, String call, String request, String reason)
    implements Entry {

  /// The principal of the session. A client that has connected again has a suffix after `@`.
  public String principal() {
    return session.replaceFirst("@.*", "");
  }
}
