package dev.holdfast.server.translation;

import dev.holdfast.contract.Limits;
import dev.holdfast.dns.text.ConditionText;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.record.Clients;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.AliasRecordSet;
import dev.holdfast.v1.BackendCheck;
import dev.holdfast.v1.BackendPool;
import dev.holdfast.v1.CapacitySource;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PoolRule;
import dev.holdfast.v1.PooledRecordSet;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Capacity;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.HealthCheck.Protocol;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Reads the definitions of one request. Planners put the texts of a check into their requests and
/// reports as they are, so a request may state only what a plan file can.
public final class DefinitionReader {
  private static final int MOST_POOLS = 100;
  private static final int LONGEST_POOL_NAME = 255;
  private static final int LONGEST_TEXT = 8_192;
  private static final int MOST_RESULTS = 100;
  private static final int SHORTEST_INTERVAL_MILLIS = 100;
  private static final int LONGEST_INTERVAL_MILLIS = 3_600_000;
  private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._-]*");
  private static final Pattern PATH = Pattern.compile("/[!-~]*");
  private static final Pattern LINE = Pattern.compile("\\P{Cc}*");
  private static final Pattern POINTER = Pattern.compile("/\\P{Cc}*");

  /// Many names of a plan have the same definition.
  private final Map<dev.holdfast.v1.Definition, Definition> known = new HashMap<>();

  Intent intent(Field field, PlannedEndpoint message) {
    if (!message.hasDefinition()
        && message.getKeptTypesCount() == 0
        && !message.getEndsHandEdit()) {
      return Intent.NONE;
    }
    return new Intent(
        known.computeIfAbsent(
            message.getDefinition(), it -> definition(field.child("definition"), it)),
        each(
            field.child("kept_types"),
            message.getKeptTypesList(),
            0,
            Limits.RECORD_SETS_PER_ENDPOINT,
            RecordSetReader::type),
        message.getEndsHandEdit());
  }

  public static Definition definition(Field field, dev.holdfast.v1.Definition message) {
    return new Definition(
            each(field.child("pooled"), message.getPooledList(), 0, 2, DefinitionReader::pooled),
            each(field.child("aliases"), message.getAliasesList(), 0, 2, DefinitionReader::alias))
        .shared();
  }

  private static Alias alias(Field field, AliasRecordSet message) {
    return new Alias(
        RecordSetReader.type(field.child("type"), message.getType()),
        field.child("ttl_seconds").number(message.getTtlSeconds(), 0, RecordSet.MAX_TTL_SECONDS),
        Names.read(field.child("target"), message.getTarget()));
  }

  private static PooledSet pooled(Field field, PooledRecordSet message) {
    RecordSet own =
        RecordSetReader.recordSet(
            field,
            dev.holdfast.v1.RecordSet.newBuilder()
                .setType(message.getType())
                .setTtlSeconds(message.getTtlSeconds())
                .addAllValues(message.getValuesList())
                .addAllWeights(message.getWeightsList())
                .build());
    if (message.getCheck().hasCapacity() && !own.type().isAddress()) {
      throw field.child("check.capacity").invalid("is only for pools of addresses; leave it out");
    }
    return new PooledSet(
        own,
        pools(field, own.type(), message.getPoolsList()),
        new FailurePolicy(
            field.child("min_healthy_percent").number(message.getMinHealthyPercent(), 0, 100),
            constant(field.child("policy"), message.getPolicy(), FailurePolicy.Action.values())),
        each(
            field.child("rules"),
            message.getRulesList(),
            0,
            RecordSet.MAX_VARIANTS,
            (at, rule) -> rule(at, own.type(), rule)),
        check(field.child("check"), message.getCheck()));
  }

  private static PooledSet.Rule rule(Field field, RecordType type, PoolRule message) {
    return new PooledSet.Rule(
        new Clients(
            RecordSetReader.conditions(
                field.child("subnets"), message.getSubnetsList(), ConditionText::subnet),
            RecordSetReader.conditions(
                field.child("places"), message.getPlacesList(), ConditionText::place)),
        pools(field, type, message.getPoolsList()));
  }

  private static List<Pool> pools(Field parent, RecordType type, List<BackendPool> messages) {
    return each(parent.child("pools"), messages, 1, MOST_POOLS, (at, pool) -> pool(at, type, pool));
  }

  private static Pool pool(Field field, RecordType type, BackendPool message) {
    field.child("name").count(message.getName().length(), 0, LONGEST_POOL_NAME, "characters");
    return new Pool(
        text(field.child("name"), message.getName(), LINE, "one line of text"),
        each(
            field.child("members"),
            message.getMembersList(),
            1,
            Limits.VALUES_PER_RECORD_SET,
            (at, member) ->
                new Pool.Member(
                    RdataText.parse(type, member.getValue()),
                    at.child("weight").number(member.getWeight(), 1, RecordSet.MAX_WEIGHT),
                    constant(at.child("status"), member.getStatus(), Pool.Status.values()))));
  }

  private static HealthCheck.Options check(Field field, BackendCheck message) {
    Protocol protocol = constant(field.child("protocol"), message.getProtocol(), Protocol.values());
    String host = text(field.child("host"), message.getHost(), HOST, "the name of a host");
    Optional<Duration> interval =
        Optional.of(message.getIntervalMillis())
            .filter(millis -> millis != 0)
            .map(millis ->
                field
                    .child("interval_millis")
                    .number((int) millis, SHORTEST_INTERVAL_MILLIS, LONGEST_INTERVAL_MILLIS))
            .map(Duration::ofMillis);
    return new HealthCheck.Options(
        protocol,
        port(field, message.getPort()),
        host,
        protocol == Protocol.HTTP || protocol == Protocol.HTTPS
            ? path(field, message.getPath())
            : text(field.child("path"), message.getPath(), LINE, "one line of text"),
        new HealthCheck.Schedule(
            interval,
            field.child("rise").number(message.getRise(), 1, MOST_RESULTS),
            field.child("fall").number(message.getFall(), 1, MOST_RESULTS)),
        message.hasCapacity()
            ? Optional.of(capacity(field.child("capacity"), message.getCapacity(), protocol, host))
            : Optional.empty());
  }

  private static Capacity capacity(
      Field field, CapacitySource message, Protocol protocol, String host) {
    return new Capacity(
        protocol == Protocol.HTTPS || protocol == Protocol.GRPCS,
        host,
        port(field, message.getPort()),
        path(field, message.getPath()),
        text(
            field.child("pointer"), message.getPointer(), POINTER, "a JSON pointer such as /free"));
  }

  private static int port(Field parent, int port) {
    return parent.child("port").number(port, 1, 0xffff);
  }

  private static String path(Field parent, String path) {
    return text(
        parent.child("path"),
        path,
        PATH,
        "a path of ASCII characters without spaces, such as /health");
  }

  private static String text(Field field, String text, Pattern form, String expected) {
    field.count(text.length(), 0, LONGEST_TEXT, "characters");
    if (!form.matcher(text).matches()) {
      throw field.invalid("is not " + expected);
    }
    return text;
  }

  /// The API's constants have the same names, after a prefix.
  private static <E extends Enum<E>> E constant(Field field, Enum<?> sent, E[] all) {
    for (E constant : all) {
      if (sent.name().endsWith("_" + constant.name())) {
        return constant;
      }
    }
    throw field.invalid("is missing, or is no value that this node supports");
  }

  private static <M, T> List<T> each(
      Field field, List<M> all, int least, int most, BiFunction<Field, M, T> reader) {
    field.count(all.size(), least, most, "entries");
    return IntStream.range(0, all.size())
        .mapToObj(i -> field.at(i).read(() -> reader.apply(field.at(i), all.get(i))))
        .toList();
  }
}
