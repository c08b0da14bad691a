package dev.holdfast.server.powerdns;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.stream.JsonWriter;
import dev.holdfast.contract.Plural;
import dev.holdfast.dns.zonefile.ZoneFileWriter;
import dev.holdfast.mapping.Advice;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.mapping.RecordSetMessages;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Excerpt;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.change.UsableOverrides;
import dev.holdfast.server.gateway.StrictJson;
import dev.holdfast.server.http.HttpExchange;
import dev.holdfast.v1.DeleteZoneRequest;
import dev.holdfast.v1.NotifiedSecondary;
import dev.holdfast.v1.NotifySecondariesRequest;
import dev.holdfast.v1.ResponseHeader;
import dev.holdfast.v1.ZoneServiceGrpc;
import dev.holdfast.zone.Zone;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.Writer;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Answers one request by its path and its method.
///
/// @param turns see [ResponseBody]
/// @param changes receives the response header of each accepted change
record Routes(
    HttpExchange exchange, Store store, Semaphore turns, Consumer<ResponseHeader> changes) {

  private static final int OK = 200;
  private static final int CREATED = 201;
  private static final int NO_CONTENT = 204;

  private static final List<String> SERVER = List.of("api", "v1", "servers", ServerJson.ID);

  void answer() throws IOException {
    List<String> path =
        Stream.of(exchange.request().uri().getRawPath().split("/"))
            .filter(segment -> !segment.isEmpty())
            .map(segment -> URLDecoder.decode(segment.replace("+", "%2B"), StandardCharsets.UTF_8))
            .toList();
    int depth = Math.min(path.size(), SERVER.size());
    if (depth == 0 || !path.subList(0, depth).equals(SERVER.subList(0, depth))) {
      throw notFound();
    }
    switch (path.size()) {
      case 1 -> constant(ServerJson.versions());
      case 2 -> constant(ServerJson.features());
      case 3 -> constant(ServerJson.servers());
      case 4 -> constant(ServerJson.server());
      default -> belowServer(path.get(depth), path.subList(depth + 1, path.size()));
    }
  }

  private void belowServer(String part, List<String> rest) throws IOException {
    switch (part) {
      case "zones" -> {
        if (rest.isEmpty()) {
          zones();
        } else if (rest.size() == 1) {
          zone(ZoneId.parse(rest.getFirst()));
        } else {
          belowZone(ZoneId.parse(rest.getFirst()), rest.get(1), rest.subList(2, rest.size()));
        }
      }
      case "config" -> {
        requireEnd(rest);
        constant(ServerJson.config());
      }
      case "search-data" -> {
        requireEnd(rest);
        search();
      }
      case "autoprimaries", "cache", "networks", "statistics", "tsigkeys", "views" ->
          throw unsupported(part);
      default -> throw notFound();
    }
  }

  private void belowZone(DomainName apex, String part, List<String> rest) throws IOException {
    switch (part) {
      case "export" -> {
        requireEnd(rest);
        export(apex);
      }
      case "notify" -> {
        requireEnd(rest);
        notifySecondaries(apex);
      }
      case "cryptokeys" -> cryptokeys(apex, rest);
      case "axfr-retrieve", "check", "metadata", "rectify" -> throw unsupported(part);
      default -> throw notFound();
    }
  }

  private void zones() throws IOException {
    if (method("GET", "POST").equals("GET")) {
      listZones();
      return;
    }
    boolean withRecords = query("rrsets").flag("rrsets").orElse(true);
    ZoneCreation creation = new ZoneCreation(body());
    changes.accept(creation.apply(store));
    send(
        CREATED,
        store.zone(creation.apex()),
        withRecords ? new ZoneJson.Contents.All() : new ZoneJson.Contents.None());
  }

  /// With `dnssec=false`, a client only says that it does not need that field.
  private void listZones() throws IOException {
    Optional<DomainName> only = name(query("zone", "dnssec"), "zone");
    Iterable<Zone> zones = store.zones();
    json(
        OK,
        (out, _) -> {
          out.beginArray();
          for (Zone zone : zones) {
            if (only.map(zone.name()::equals).orElse(true)) {
              ZoneJson.summary(out, zone);
            }
          }
          out.endArray();
        });
  }

  private void zone(DomainName apex) throws IOException {
    String method = method("GET", "PATCH", "PUT", "DELETE");
    if (method.equals("GET")) {
      ZoneJson.Contents contents =
          contents(query("rrsets", "rrset_name", "rrset_type", "include_disabled"));
      send(OK, store.zone(apex), contents);
      return;
    }
    var _ = query();
    store.refuseAbsent(apex);
    switch (method) {
      case "PATCH" -> patch(apex);
      case "PUT" -> put(apex);
      default -> delete(apex);
    }
    exchange.respond(NO_CONTENT, new byte[0]);
  }

  private static ZoneJson.Contents contents(Query query) {
    Optional<DomainName> name = name(query, "rrset_name");
    Field field = Field.of("rrset_type");
    Optional<RecordType> type =
        query.text("rrset_type").map(text -> RecordSetMessages.type(field, text));
    if (type.isPresent() && name.isEmpty()) {
      throw field.invalid("needs rrset_name");
    }
    if (!query.flag("rrsets").orElse(true)) {
      return new ZoneJson.Contents.None();
    }
    return name.<ZoneJson.Contents>map(it -> new ZoneJson.Contents.OfName(it, type))
        .orElseGet(ZoneJson.Contents.All::new);
  }

  private static Optional<DomainName> name(Query query, String parameter) {
    return query.text(parameter).map(text -> Names.read(Field.of(parameter), text));
  }

  private void patch(DomainName apex) throws IOException {
    JsonInput request = body();
    List<Rrset> rrsets = Rrset.ofPatch(request, apex);
    ZoneFields.check(
        request, apex, request.isSet("dnssec") && ZoneFields.isSigned(store.zone(apex)));
    new Patch(store, apex, rrsets).apply().ifPresent(changes);
  }

  /// A PUT changes the settings of a zone, so it succeeds only if it repeats them.
  private void put(DomainName apex) throws IOException {
    JsonInput request = body();
    boolean isSigned = ZoneFields.isSigned(store.zone(apex));
    request.refuse("rrsets", "a PUT cannot change records; send a PATCH");
    if (isSigned && request.has("dnssec") && !request.isSet("dnssec")) {
      throw request
          .field("dnssec")
          .invalid(
              "this API cannot end the signing of a zone; run '%s'"
                  .formatted(Advice.command("holdfast zone unsign %s", apex)));
    }
    ZoneFields.check(request, apex, isSigned);
  }

  private void delete(DomainName apex) throws IOException {
    var _ = store.zone(apex);
    DeleteZoneRequest request =
        DeleteZoneRequest.newBuilder()
            .setHeader(Store.HEADER)
            .setName(apex.toString())
            .addAllOverrideIds(
                UsableOverrides.at(store.states().get(), store.client().name(), List.of(apex)))
            .build();
    changes.accept(store.client().ask(ZoneServiceGrpc.getDeleteZoneMethod(), request).getHeader());
  }

  private void export(DomainName apex) throws IOException {
    requirePlain("GET");
    Zone zone = store.zone(apex);
    if (exchange.request().header("Accept").orElse("").contains("application/json")) {
      ResponseBody.send(
          exchange,
          OK,
          turns,
          body -> {
            body.write("{\"zone\":\"");
            ZoneFileWriter.write(zone, new JsonString(body));
            body.write("\"}\n");
          });
    } else {
      exchange.header("Content-Type", "text/plain; charset=us-ascii");
      ResponseBody.send(exchange, OK, turns, body -> ZoneFileWriter.write(zone, body));
    }
  }

  /// Only an operator may send a NOTIFY by hand. Other clients succeed too, because lego and
  /// lexicon send this request after each PATCH, whose NOTIFY is on its way by then.
  private void notifySecondaries(DomainName apex) throws IOException {
    requirePlain("PUT");
    var _ = store.zone(apex);
    String text = "The leader notifies the secondaries after each change";
    if (store.isOperator(apex)) {
      List<NotifiedSecondary> notified =
          store
              .client()
              .ask(
                  ZoneServiceGrpc.getNotifySecondariesMethod(),
                  NotifySecondariesRequest.newBuilder().setZone(apex.toString()).build())
              .getSecondariesList();
      text =
          Plural.format(
              "NOTIFY was acknowledged by %d of %d {secondary|secondaries}",
              notified.stream().filter(NotifiedSecondary::getAcknowledged).count(),
              notified.size());
    }
    JsonObject result = new JsonObject();
    result.addProperty("result", text);
    send(result);
  }

  private void cryptokeys(DomainName apex, List<String> id) throws IOException {
    if (!exchange.request().method().equals("GET")) {
      throw ApiError.refused(
          "Changing cryptokeys is not supported, because the nodes create and roll the keys; see 'holdfast zone sign --help'");
    }
    var _ = query();
    var keys = Cryptokeys.of(store, apex);
    send(
        id.isEmpty()
            ? keys
            : keys.asList().stream()
                .filter(key -> id.equals(List.of(key.getAsJsonObject().get("id").getAsString())))
                .findFirst()
                .orElseThrow(this::notFound));
  }

  private void search() throws IOException {
    var _ = method("GET");
    Search search = new Search(query("q", "max", "object_type"));
    Iterable<Zone> zones = store.zones();
    json(OK, (out, body) -> search.write(zones, out, body));
  }

  private void constant(JsonElement value) throws IOException {
    requirePlain("GET");
    send(value);
  }

  /// Requires a request with this method and without parameters.
  private void requirePlain(String method) {
    var _ = method(method);
    var _ = query();
  }

  private String method(String... allowed) {
    String method = exchange.request().method();
    if (!List.of(allowed).contains(method)) {
      String list = String.join(", ", allowed);
      exchange.header("Allow", list);
      throw new ApiError(
          ApiError.METHOD_NOT_ALLOWED,
          "This path takes %s, and not %s".formatted(list, Excerpt.of(method)));
    }
    return method;
  }

  private Query query(String... known) {
    return Query.of(exchange.request().uri(), known);
  }

  private JsonInput body() {
    byte[] bytes = exchange.request().body();
    JsonElement json;
    try {
      json = StrictJson.parse(bytes);
    } catch (StatusRuntimeException malformed) {
      throw ApiError.of(malformed);
    }
    return JsonInput.of(json);
  }

  private void requireEnd(List<String> rest) {
    if (!rest.isEmpty()) {
      throw notFound();
    }
  }

  private ApiError notFound() {
    return new ApiError(
        ApiError.NOT_FOUND,
        "There is nothing at %s; the zones are at %s/zones"
            .formatted(Excerpt.of(exchange.request().uri().getRawPath()), ServerJson.URL));
  }

  private static ApiError unsupported(String part) {
    return ApiError.refused("Holdfast does not support '%s' of PowerDNS's API".formatted(part));
  }

  private void send(JsonElement value) throws IOException {
    exchange.respond(OK, (value + "\n").getBytes(StandardCharsets.UTF_8));
  }

  private void send(int status, Zone zone, ZoneJson.Contents contents) throws IOException {
    json(status, (out, _) -> ZoneJson.zone(out, zone, contents));
  }

  private interface JsonContent {
    void write(JsonWriter out, ResponseBody body) throws IOException;
  }

  private void json(int status, JsonContent content) throws IOException {
    ResponseBody.send(
        exchange,
        status,
        turns,
        body -> {
          content.write(new JsonWriter(body), body);
          body.write('\n');
        });
  }

  /// Escapes a zone file within a JSON string, which `JsonWriter` takes only as a whole. Apart from
  /// its line breaks, the file has only printable ASCII.
  private record JsonString(Writer out) implements Appendable {

    @Override
    public Appendable append(CharSequence text) throws IOException {
      out.write(text.toString().replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n"));
      return this;
    }

    @Override
    public Appendable append(CharSequence text, int start, int end) throws IOException {
      return append(text.subSequence(start, end));
    }

    @Override
    public Appendable append(char character) throws IOException {
      return append(String.valueOf(character));
    }
  }
}
