package dev.holdfast.chaos.history;

import com.google.gson.annotations.SerializedName;
import java.util.List;

/// One attempt of a call that changes the store.
///
/// @param session the client, as named in the recorder
/// @param call its name in the API, `PutRecordSets`
/// @param request its request id, the same for all attempts of one change; empty if it had none
public record Change(
    String session,
    String call,
    String request,
    @SerializedName("wishes") List<RequestedChange> requestedChanges,
    Span span,
    Outcome outcome)
    implements Entry {

  @Override
  public String toString() {
    return "%s %s: %s %s, requested %s -> %s"
        .formatted(span, session, call, request, requestedChanges, outcome);
  }
}
