package dev.holdfast.cli.importing;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.MessageOrBuilder;
import dev.holdfast.cli.console.Json;
import dev.holdfast.v1.DiffPlanResponse;
import dev.holdfast.v1.EndpointDiff;
import dev.holdfast.v1.LiveEndpoint;
import java.util.List;
import java.util.stream.Stream;

/// Results of imports as JSON: the API's message, and beside its fields `remarks` on the file and
/// `missing`, the names that are live and not in it.
final class ImportJson {

  private static final Gson LINE = new GsonBuilder().disableHtmlEscaping().create();
  private static final Gson PRETTY =
      new GsonBuilder().disableHtmlEscaping().setPrettyPrinting().create();

  private ImportJson() {}

  static String line(ZoneResult result) {
    return LINE.toJson(of(result));
  }

  static String pretty(ZoneResult result) {
    return PRETTY.toJson(of(result));
  }

  private static JsonObject of(ZoneResult result) {
    return switch (result) {
      case ZoneResult.Live live ->
          with(result, live.response(), live.deleted() ? List.of() : live.before().missing());
      case ZoneResult.Shown shown -> {
        JsonObject json = with(result, diff(shown.difference()), shown.difference().missing());
        json.addProperty("name", shown.source().zone().apex().toString());
        shown.refusal().ifPresent(it -> json.addProperty("refused", it.getMessage()));
        shown.unchecked().ifPresent(why -> json.addProperty("unchecked", why));
        yield json;
      }
      case ZoneResult.Refused refused -> {
        JsonObject json = new JsonObject();
        json.addProperty("refused", refused.because().getMessage());
        json.addProperty("name", refused.source().zone().apex().toString());
        yield json;
      }
    };
  }

  private static DiffPlanResponse diff(Difference difference) {
    List<EndpointDiff> details = difference.details();
    return DiffPlanResponse.newBuilder()
        .addAllEndpoints(details)
        .setWouldEnactCount(difference.changed().size())
        .build();
  }

  private static JsonObject with(
      ZoneResult result, MessageOrBuilder message, List<LiveEndpoint> missing) {
    JsonObject json = JsonParser.parseString(Json.line(message)).getAsJsonObject();
    json.add("remarks", array(result.source().zone().remarks().stream().map(Object::toString)));
    json.add("missing", array(missing.stream().map(LiveEndpoint::getName)));
    return json;
  }

  private static JsonArray array(Stream<String> texts) {
    JsonArray array = new JsonArray();
    texts.forEach(array::add);
    return array;
  }
}
