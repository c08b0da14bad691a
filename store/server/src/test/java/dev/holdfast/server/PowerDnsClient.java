package dev.holdfast.server;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import dev.holdfast.contract.BearerToken;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.AccessServiceGrpc;
import dev.holdfast.v1.AddTokenRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.Stream;

/// Sends requests of PowerDNS's HTTP API, to a node or to the real PowerDNS.
///
/// @param address the host and the port
record PowerDnsClient(String address, String key) {

  static final String SERVER = "/api/v1/servers/localhost";

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  record Reply(int status, String body) {

    JsonElement json() {
      return JsonParser.parseString(body);
    }

    /// The status and the sentence of an error.
    String error() {
      return status
          + " "
          + (status < 400 ? body : json().getAsJsonObject().get("error").getAsString());
    }
  }

  /// A client with a new token of `principal`.
  static PowerDnsClient of(RunningNode node, String principal) {
    BearerToken token = BearerToken.fresh(principal);
    AccessServiceGrpc.newBlockingStub(node.channel())
        .addToken(
            AddTokenRequest.newBuilder()
                .setTokenId(token.id())
                .setPrincipal(principal)
                .setSecretSha256(ByteString.copyFrom(token.secretDigest()))
                .build());
    return new PowerDnsClient(node.config().self().http().toString(), token.text());
  }

  /// @param path begins with a slash, or is relative to the server's
  /// @param headers names and values in turn
  Reply send(String method, String path, String body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(
                URI.create("http://" + address + (path.startsWith("/") ? "" : SERVER + "/") + path))
            .timeout(TestTimeouts.WAIT)
            .method(method, HttpRequest.BodyPublishers.ofString(body));
    if (!key.isEmpty()) {
      request.header("X-API-Key", key);
    }
    if (headers.length > 0) {
      request.headers(headers);
    }
    try {
      HttpResponse<String> response =
          HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
      return new Reply(response.statusCode(), response.body());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new AssertionError(interrupted);
    }
  }

  Reply get(String path) {
    return send("GET", path, "");
  }

  Reply patch(String zone, JsonObject... rrsets) {
    return send("PATCH", "zones/" + zone, patchOf(List.of(rrsets)));
  }

  static String patchOf(List<JsonObject> rrsets) {
    return "{\"rrsets\": %s}".formatted(rrsets);
  }

  static JsonObject replace(String name, String type, int ttl, String... values) {
    JsonObject rrset = delete(name, type);
    rrset.addProperty("changetype", "REPLACE");
    rrset.addProperty("ttl", ttl);
    JsonArray records = new JsonArray();
    for (String value : values) {
      JsonObject record = new JsonObject();
      record.addProperty("content", value);
      record.addProperty("disabled", false);
      records.add(record);
    }
    rrset.add("records", records);
    return rrset;
  }

  static JsonObject delete(String name, String type) {
    JsonObject rrset = new JsonObject();
    rrset.addProperty("name", name);
    rrset.addProperty("type", type);
    rrset.addProperty("changetype", "DELETE");
    return rrset;
  }

  /// The record sets that a GET of `path` shows.
  List<JsonObject> rrsets(String path) {
    return objects(get("zones/" + path).json().getAsJsonObject().get("rrsets")).toList();
  }

  /// The records that a GET of `path` shows, sorted, as "name TTL type content".
  List<String> records(String path) {
    return rrsets(path).stream()
        .flatMap(set ->
            objects(set.get("records"))
                .map(record ->
                    String.join(
                        " ",
                        text(set, "name"),
                        text(set, "ttl"),
                        text(set, "type"),
                        text(record, "content"))))
        .sorted()
        .toList();
  }

  static Stream<JsonObject> objects(JsonElement list) {
    return list.getAsJsonArray().asList().stream().map(JsonElement::getAsJsonObject);
  }

  static String text(JsonObject object, String field) {
    return object.get(field).getAsString();
  }
}
