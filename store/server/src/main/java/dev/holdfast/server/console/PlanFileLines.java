package dev.holdfast.server.console;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import dev.holdfast.mapping.DefinitionMessages;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.server.translation.health.DefinitionText;
import dev.holdfast.v1.Definition;

/// Adds the field `planFileLines` to each routing policy in the JSON of a response, so that the
/// console shows the same [DefinitionText] as the commands.
final class PlanFileLines {

  private static final String DEFINITION = "definition";
  private static final Gson GSON = new Gson();

  private PlanFileLines() {}

  static String addTo(String json) throws InvalidProtocolBufferException {
    if (!json.contains("\"" + DEFINITION + "\":{")) {
      return json;
    }
    JsonElement response = JsonParser.parseString(json);
    addBelow(response);
    return GSON.toJson(response);
  }

  private static void addBelow(JsonElement element) throws InvalidProtocolBufferException {
    if (element instanceof JsonArray array) {
      for (JsonElement entry : array) {
        addBelow(entry);
      }
    } else if (element instanceof JsonObject object) {
      for (var field : object.entrySet()) {
        if (field.getKey().equals(DEFINITION) && field.getValue() instanceof JsonObject policy) {
          policy.add("planFileLines", lines(policy));
        } else {
          addBelow(field.getValue());
        }
      }
    }
  }

  private static JsonArray lines(JsonObject policy) throws InvalidProtocolBufferException {
    Definition.Builder message = Definition.newBuilder();
    JsonFormat.parser().merge(policy.toString(), message);
    JsonArray lines = new JsonArray();
    try {
      DefinitionText.lines(DefinitionMessages.definition(message.build()))
          .forEach(line -> lines.add(line.type() + " " + line.ttlSeconds() + " " + line.text()));
    } catch (InvalidRecordException unknown) {
      // During an upgrade, another node can send a policy of a later release.
      lines.add("This node cannot show the routing policy: " + unknown.getMessage());
    }
    return lines;
  }
}
