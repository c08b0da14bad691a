package dev.holdfast.replica.trace;

import com.google.gson.stream.JsonWriter;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import java.io.IOException;

/// Writes one applied command: its arguments, its outcome, and the state after it of all that it
/// touched.
final class EventJson {

  private EventJson() {}

  static byte[] line(long number, long index, Request request, State before, Step step) {
    return JsonLine.of(
        "event",
        json -> {
          CommandJson command = new CommandJson(json, request.command(), step);
          json.name("number").value(number);
          json.name("index").value(index);
          json.name("at").value(step.state().clock().toString());
          json.name("caller").value(request.caller());
          json.name("action").value(request.command().getClass().getSimpleName());
          json.name("arguments").beginObject();
          command.arguments();
          json.endObject();
          outcome(json, before, step);
          json.name("after").beginObject();
          command.after(AfterJson.write(json, before, request.command(), step));
          json.endObject();
        });
  }

  private static void outcome(JsonWriter json, State before, Step step) throws IOException {
    Reply reply = step.reply();
    json.name("outcome").beginObject();
    json.name("accepted").value(!(reply.outcome() instanceof Outcome.Refused));
    json.name("repeat").value(reply.repeat());
    json.name("changed").value(step.state().revision() != before.revision());
    json.name("refusals").beginArray();
    for (Refusal refusal : reply.outcome().refusals()) {
      json.beginObject();
      json.name("rule").value(refusal.rule());
      json.name("subject").value(refusal.subject());
      json.name("limit").value(refusal.text().limit());
      json.name("figure").value(refusal.text().figure());
      json.endObject();
    }
    json.endArray();
    json.endObject();
  }
}
