package dev.holdfast.agents.planfile.record;

import dev.holdfast.agents.planfile.yaml.Fields;
import dev.holdfast.agents.planfile.yaml.YamlPath;
import dev.holdfast.mapping.DefinitionLimits;
import dev.holdfast.wanted.Capacity;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.FailurePolicy.Action;
import dev.holdfast.wanted.HealthCheck.Protocol;
import dev.holdfast.wanted.HealthCheck.Schedule;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads the key `holdfast` of a record with pools. It holds the options that octoDNS does not
/// have.
record HoldfastOptions(Fields fields) {

  static final String KEY = "holdfast";

  private static final String PROTOCOL = "protocol";
  private static final String SERVICE = "service";
  private static final String INTERVAL = "interval";
  private static final String RISE = "rise";
  private static final String FALL = "fall";
  private static final String MIN_HEALTHY = "min_healthy";
  private static final String POLICY = "policy";
  private static final String CAPACITY = "capacity";
  private static final String PORT = "port";
  private static final String PATH = "path";
  private static final String POINTER = "pointer";

  private static final List<String> KEYS =
      Stream.concat(
              Stream.of(PROTOCOL, SERVICE, INTERVAL, RISE, FALL, MIN_HEALTHY, POLICY, CAPACITY),
              ProbeOptionsReader.KEYS.stream())
          .toList();

  static HoldfastOptions of(Fields record) {
    Fields fields = record.child(KEY);
    fields.allowOnly(KEYS, "'holdfast'");
    return new HoldfastOptions(fields);
  }

  static void refuseWithoutPools(Fields record) {
    if (record.has(KEY) && !record.has(PoolReader.KEY) && !ShortForm.isUsedBy(record)) {
      throw record.problem(
          KEY,
          "it only has options of health checks, and the record has no check; " + ShortForm.ADVICE);
    }
  }

  /// Refuses the options that would have no effect in the [ShortForm], or a surprising one.
  void refuseOptionsOfLongForm() {
    for (String name : List.of(PROTOCOL, SERVICE)) {
      if (fields.has(name)) {
        throw fields.problem(
            name, "it belongs in the URL of 'healthcheck', as in grpc://:50051/shop.Cart");
      }
    }
    if (action() == Action.FALLBACK) {
      throw fields.problem(
          POLICY,
          "this policy would publish 'values' when they have failed; remove it, and write a last resort as fallback: [{value: 192.0.2.9, status: up}]");
    }
  }

  /// The protocol given here, which must be one that octoDNS does not have.
  Optional<Protocol> protocol() {
    if (!fields.has(PROTOCOL)) {
      if (fields.has(SERVICE)) {
        throw fields.problem(SERVICE, "only gRPC has services; add 'protocol: GRPC'");
      }
      return Optional.empty();
    }
    String text = fields.text(List.of(PROTOCOL));
    return Optional.of(
        switch (text.toUpperCase(Locale.ROOT)) {
          case "GRPC" -> Protocol.GRPC;
          case "GRPCS" -> Protocol.GRPCS;
          default ->
              throw fields.problem(
                  PROTOCOL,
                  "'%s' is not supported here; write GRPC or GRPCS, or another protocol in 'octodns.healthcheck'"
                      .formatted(text));
        });
  }

  /// The gRPC service to ask for; empty for the whole server.
  String service() {
    return PoolReader.line(fields, SERVICE, fields.text(SERVICE, ""), DefinitionLimits.MAX_TEXT);
  }

  Schedule schedule() {
    return new Schedule(
        fields.duration(INTERVAL, DefinitionLimits.MIN_INTERVAL, DefinitionLimits.MAX_INTERVAL),
        fields.number(RISE, 1, DefinitionLimits.MAX_RESULTS).orElse(Schedule.RISE),
        fields.number(FALL, 1, DefinitionLimits.MAX_RESULTS).orElse(Schedule.FALL));
  }

  void refuseCapacity() {
    if (hasCapacity()) {
      throw fields.problem(CAPACITY, "a pool of a CNAME has one name and no weights; remove it");
    }
  }

  boolean hasCapacity() {
    return fields.has(CAPACITY);
  }

  /// @param protocol the protocol of the health check; if it uses TLS, so does the request for the
  ///   capacity
  Optional<Capacity> capacity(Protocol protocol, String host, int checkPort) {
    if (!hasCapacity()) {
      return Optional.empty();
    }
    Fields capacity = Fields.of(fields.required(CAPACITY), YamlPath.below(fields.key(), CAPACITY));
    capacity.allowOnly(List.of(PORT, PATH, POINTER), "'capacity'");
    String pointer =
        PoolReader.line(
            capacity, POINTER, capacity.text(List.of(POINTER)), DefinitionLimits.MAX_TEXT);
    if (!DefinitionLimits.POINTER.matcher(pointer).matches()) {
      throw capacity.problem(
          POINTER, "'%s' is not a JSON pointer; write it as /free/requests".formatted(pointer));
    }
    return Optional.of(
        new Capacity(
            protocol == Protocol.HTTPS || protocol == Protocol.GRPCS,
            host,
            capacity.number(PORT, 1, DefinitionLimits.HIGHEST_PORT).orElse(checkPort),
            HealthCheckReader.path(capacity, "/"),
            pointer));
  }

  FailurePolicy policy() {
    return new FailurePolicy(
        fields.percentage(MIN_HEALTHY).orElse(FailurePolicy.STANDARD.minHealthyPercent()),
        action());
  }

  private Action action() {
    String text = fields.text(POLICY, "fail-open");
    return switch (text) {
      case "fail-open" -> Action.FAIL_OPEN;
      case "keep-last" -> Action.KEEP_LAST;
      case "fallback" -> Action.FALLBACK;
      case "fail-closed" -> Action.FAIL_CLOSED;
      default ->
          throw fields.problem(
              POLICY,
              "'%s' is not supported; write fail-open, keep-last, fallback or fail-closed"
                  .formatted(text));
    };
  }
}
