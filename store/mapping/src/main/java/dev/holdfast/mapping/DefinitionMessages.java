package dev.holdfast.mapping;

import dev.holdfast.contract.Limits;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.record.Clients;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.AliasRecordSet;
import dev.holdfast.v1.BackendCheck;
import dev.holdfast.v1.BackendPool;
import dev.holdfast.v1.CapacitySource;
import dev.holdfast.v1.PoolMember;
import dev.holdfast.v1.PoolRule;
import dev.holdfast.v1.PooledRecordSet;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Capacity;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.HealthCheck.Protocol;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.ProbeOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/// Converts definitions to messages, and back. Those in requests must keep the [DefinitionLimits].
public final class DefinitionMessages {

  private DefinitionMessages() {}

  public static dev.holdfast.v1.Definition message(Definition definition) {
    var message = dev.holdfast.v1.Definition.newBuilder();
    definition.pooled().forEach(set -> message.addPooled(message(set)));
    for (Alias alias : definition.aliases()) {
      message
          .addAliasesBuilder()
          .setType(TypeText.print(alias.type()))
          .setTtlSeconds(alias.ttlSeconds())
          .setTarget(alias.target().toString());
    }
    return message.build();
  }

  private static PooledRecordSet.Builder message(PooledSet set) {
    RecordType type = set.type();
    PooledRecordSet.Builder message =
        PooledRecordSet.newBuilder()
            .setType(TypeText.print(type))
            .setTtlSeconds(set.lastResort().ttlSeconds())
            .addAllWeights(set.lastResort().weights())
            .setMinHealthyPercent(set.policy().minHealthyPercent())
            .setPolicy(PooledRecordSet.Policy.valueOf("POLICY_" + set.policy().action()))
            .setCheck(message(type, set.check()));
    set.lastResort().rdata().forEach(value -> message.addValues(RdataText.print(type, value)));
    set.pools().forEach(pool -> message.addPools(message(type, pool)));
    for (PooledSet.Rule rule : set.rules()) {
      PoolRule.Builder one = message.addRulesBuilder();
      rule.clients().subnets().forEach(subnet -> one.addSubnets(subnet.toString()));
      rule.clients().places().forEach(place -> one.addPlaces(place.code()));
      rule.pools().forEach(pool -> one.addPools(message(type, pool)));
    }
    return message;
  }

  private static BackendPool.Builder message(RecordType type, Pool pool) {
    BackendPool.Builder message = BackendPool.newBuilder().setName(pool.name());
    for (Pool.Member member : pool.members()) {
      message.addMembers(
          PoolMember.newBuilder()
              .setValue(RdataText.print(type, member.value()))
              .setWeight(member.weight())
              .setStatus(PoolMember.Status.valueOf("STATUS_" + member.status())));
    }
    return message;
  }

  private static BackendCheck.Builder message(RecordType type, HealthCheck.Options check) {
    BackendCheck.Builder message =
        BackendCheck.newBuilder()
            .setProtocol(BackendCheck.Protocol.valueOf("PROTOCOL_" + check.protocol()))
            .setPort(check.port())
            .setHost(check.host())
            .setPath(check.path())
            .setIntervalMillis(
                Math.toIntExact(check.schedule().interval().orElse(Duration.ZERO).toMillis()))
            .setRise(check.schedule().rise())
            .setFall(check.schedule().fall());
    check
        .capacity()
        .ifPresent(it ->
            message
                .getCapacityBuilder()
                .setPort(it.port())
                .setPath(it.path())
                .setPointer(it.pointer()));
    check.probe().ifPresent(it -> message.setProbe(message(type, it)));
    return message;
  }

  private static dev.holdfast.v1.ProbeOptions.Builder message(
      RecordType type, ProbeOptions options) {
    var message =
        dev.holdfast.v1.ProbeOptions.newBuilder()
            .setBody(options.body())
            .setTimeoutMillis(Math.toIntExact(options.timeout().orElse(Duration.ZERO).toMillis()))
            .setSkipTlsVerification(options.skipsTlsVerification());
    for (ProbeOptions.StatusRange range : options.statuses()) {
      message.addStatusesBuilder().setFirst(range.first()).setLast(range.last());
    }
    // Release 0.5.0 cannot read a message with Host among the headers, but skips an unknown field.
    options.hostHeader().ifPresent(message::setHostHeader);
    for (ProbeOptions.Header header : options.withoutHostHeader().headers()) {
      message
          .addHeadersBuilder()
          .setName(header.name())
          .setValue(header.value())
          .setIsVariable(header.isVariable());
    }
    for (ProbeOptions.CheckAddress one : options.addresses()) {
      message
          .addAddressesBuilder()
          .setBackend(RdataText.print(type, one.backend()))
          .setAddress(Network.addressText(one.address()));
    }
    return message;
  }

  /// Reads a definition that a node has sent.
  public static Definition definition(dev.holdfast.v1.Definition message) {
    return message.getPooledCount() + message.getAliasesCount() == 0
        ? Definition.NONE
        : definition(Field.FROM_NODE, message);
  }

  static Definition definition(Field field, dev.holdfast.v1.Definition message) {
    return new Definition(
            each(field.child("pooled"), message.getPooledList(), 0, 2, DefinitionMessages::pooled),
            each(field.child("aliases"), message.getAliasesList(), 0, 2, DefinitionMessages::alias))
        .shared();
  }

  private static Alias alias(Field field, AliasRecordSet message) {
    return new Alias(
        RecordSetMessages.type(field.child("type"), message.getType()),
        field.child("ttl_seconds").number(message.getTtlSeconds(), 0, RecordSet.MAX_TTL_SECONDS),
        Names.read(field.child("target"), message.getTarget()));
  }

  private static PooledSet pooled(Field field, PooledRecordSet message) {
    RecordSet own =
        RecordSetMessages.recordSet(
            field,
            dev.holdfast.v1.RecordSet.newBuilder()
                .setType(message.getType())
                .setTtlSeconds(message.getTtlSeconds())
                .addAllValues(message.getValuesList())
                .addAllWeights(message.getWeightsList())
                .build());
    if (message.getCheck().hasCapacity() && !own.type().isAddress() && field.isOfRequest()) {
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
        check(field.child("check"), own.type(), message.getCheck()));
  }

  private static PooledSet.Rule rule(Field field, RecordType type, PoolRule message) {
    return new PooledSet.Rule(
        new Clients(
            RecordSetMessages.subnets(field, message.getSubnetsList()),
            RecordSetMessages.places(field, message.getPlacesList())),
        pools(field, type, message.getPoolsList()));
  }

  private static List<Pool> pools(Field parent, RecordType type, List<BackendPool> messages) {
    return each(
        parent.child("pools"),
        messages,
        1,
        DefinitionLimits.MAX_POOLS,
        (at, pool) -> pool(at, type, pool));
  }

  private static Pool pool(Field field, RecordType type, BackendPool message) {
    field
        .child("name")
        .count(message.getName().length(), 0, DefinitionLimits.MAX_POOL_NAME, "characters");
    return new Pool(
        line(field.child("name"), message.getName()),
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

  private static HealthCheck.Options check(Field field, RecordType type, BackendCheck message) {
    Protocol protocol = constant(field.child("protocol"), message.getProtocol(), Protocol.values());
    String host =
        message.getHost().isEmpty()
            ? HealthCheck.Options.HOST_OF_BACKEND
            : text(
                field.child("host"),
                message.getHost(),
                DefinitionLimits.HOST,
                "the name of a host");
    Optional<Duration> interval =
        duration(
            field.child("interval_millis"),
            message.getIntervalMillis(),
            DefinitionLimits.MIN_INTERVAL,
            DefinitionLimits.MAX_INTERVAL);
    return new HealthCheck.Options(
        protocol,
        port(field, message.getPort()),
        host,
        protocol == Protocol.HTTP || protocol == Protocol.HTTPS
            ? path(field, message.getPath())
            : line(field.child("path"), message.getPath()),
        new HealthCheck.Schedule(
            interval,
            field.child("rise").number(message.getRise(), 1, DefinitionLimits.MAX_RESULTS),
            field.child("fall").number(message.getFall(), 1, DefinitionLimits.MAX_RESULTS)),
        message.hasCapacity()
            ? Optional.of(capacity(field.child("capacity"), message.getCapacity(), protocol, host))
            : Optional.empty(),
        message.hasProbe()
            ? Optional.of(probe(field.child("probe"), type, message.getProbe()))
            : Optional.empty());
  }

  /// @return empty for 0
  private static Optional<Duration> duration(
      Field field, int millis, Duration least, Duration most) {
    return millis == 0
        ? Optional.empty()
        : Optional.of(
            Duration.ofMillis(
                field.number(Integer.toUnsignedLong(millis), least.toMillis(), most.toMillis())));
  }

  private static ProbeOptions probe(
      Field field, RecordType type, dev.holdfast.v1.ProbeOptions message) {
    field
        .child("body")
        .count(message.getBody().length(), 0, DefinitionLimits.MAX_EXPECTED_BODY, "characters");
    return new ProbeOptions(
        each(
            field.child("statuses"),
            message.getStatusesList(),
            0,
            DefinitionLimits.MAX_STATUS_RANGES,
            (_, range) -> new ProbeOptions.StatusRange(range.getFirst(), range.getLast())),
        line(field.child("body"), message.getBody()),
        headers(field, message),
        duration(
            field.child("timeout_millis"),
            message.getTimeoutMillis(),
            DefinitionLimits.MIN_TIMEOUT,
            DefinitionLimits.MAX_TIMEOUT),
        message.getSkipTlsVerification(),
        each(
            field.child("addresses"),
            message.getAddressesList(),
            0,
            DefinitionLimits.MAX_POOLS * Limits.VALUES_PER_RECORD_SET,
            (_, one) ->
                new ProbeOptions.CheckAddress(
                    RdataText.parse(type, one.getBackend()), address(one.getAddress()))));
  }

  private static List<ProbeOptions.Header> headers(
      Field field, dev.holdfast.v1.ProbeOptions message) {
    List<ProbeOptions.Header> headers =
        new ArrayList<>(
            each(
                field.child("headers"),
                message.getHeadersList(),
                0,
                DefinitionLimits.MAX_HEADERS,
                (at, header) ->
                    new ProbeOptions.Header(
                        line(at.child("name"), header.getName()),
                        line(at.child("value"), header.getValue()),
                        header.getIsVariable())));
    if (!message.getHostHeader().isEmpty()) {
      Field at = field.child("host_header");
      String host = line(at, message.getHostHeader());
      headers.add(at.read(() -> new ProbeOptions.Header(ProbeOptions.Header.HOST, host, false)));
    }
    return headers;
  }

  /// Reads an address of either family.
  ///
  /// @throws dev.holdfast.record.InvalidRecordException if `text` is none
  public static Rdata address(String text) {
    return RdataText.parse(text.contains(":") ? RecordType.AAAA : RecordType.A, text);
  }

  private static Capacity capacity(
      Field field, CapacitySource message, Protocol protocol, String host) {
    return new Capacity(
        protocol == Protocol.HTTPS || protocol == Protocol.GRPCS,
        host,
        port(field, message.getPort()),
        path(field, message.getPath()),
        text(
            field.child("pointer"),
            message.getPointer(),
            DefinitionLimits.POINTER,
            "a JSON pointer such as /free"));
  }

  private static int port(Field parent, int port) {
    return parent.child("port").number(port, 1, DefinitionLimits.HIGHEST_PORT);
  }

  private static String path(Field parent, String path) {
    return text(
        parent.child("path"),
        path,
        DefinitionLimits.PATH,
        "a path of ASCII characters without spaces, such as /health");
  }

  private static String line(Field field, String text) {
    return text(field, text, DefinitionLimits.LINE, "one line of text");
  }

  private static String text(Field field, String text, Pattern form, String expected) {
    field.count(text.length(), 0, DefinitionLimits.MAX_TEXT, "characters");
    if (field.isOfRequest() && !form.matcher(text).matches()) {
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
    throw field.invalid(
        field.isOfRequest()
            ? "is missing, or is not a value that this node supports"
            : "has a %s of a later release; upgrade this program"
                .formatted(sent.getDeclaringClass().getSimpleName().toLowerCase(Locale.ROOT)));
  }

  private static <M, T> List<T> each(
      Field field, List<M> all, int least, int most, BiFunction<Field, M, T> reader) {
    field.count(all.size(), least, most, "entries");
    return field.each(all, (at, entry) -> at.read(() -> reader.apply(at, entry)));
  }
}
