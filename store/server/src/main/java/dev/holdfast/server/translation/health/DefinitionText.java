package dev.holdfast.server.translation.health;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.record.Clients;
import dev.holdfast.record.GeoLocation;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Prints a routing policy with the keys of a plan file, in lines that a diff can compare one by
/// one. Commands, effects and the console all show these lines.
///
/// A record set gets the short form if that describes it exactly:
///
/// ```text
/// values: [192.0.2.1, 192.0.2.2]
/// fallback: [192.0.2.9]
/// healthcheck: http://www.example:8080/health
/// ```
///
/// Any other gets the long form, with one line for each pool and each rule:
///
/// ```text
/// values: [192.0.2.1]
/// pools.eu: {values: [{value: 192.0.2.1}], fallback: us}
/// pools.us: {values: [{value: 192.0.2.2}]}
/// rules[0]: {pool: eu, geos: [EU]}
/// rules[1]: {pool: us}
/// healthcheck: {protocol: TCP, port: 443}
/// ```
///
/// Options that differ from their defaults follow in a line `holdfast: {...}`. The host of a check
/// is always printed, because the store does not know whether the file has left it out.
public final class DefinitionText {

  /// The names that the short form gives to its pools.
  private static final List<String> SHORT_FORM_POOLS = List.of("main", "spare");

  /// Text that needs no quotes in YAML.
  private static final Pattern PLAIN = Pattern.compile("[\\w./][\\w./-]*");

  private DefinitionText() {}

  public record Line(int ttlSeconds, String type, String text) {}

  public static List<Line> lines(Definition definition) {
    List<Line> lines = new ArrayList<>();
    for (Alias alias : definition.aliases()) {
      lines.add(
          new Line(alias.ttlSeconds(), TypeText.print(alias.type()), "ALIAS " + alias.target()));
    }
    for (PooledSet set : definition.pooled()) {
      for (String text : fitsShortForm(set) ? shortForm(set) : longForm(set)) {
        lines.add(new Line(set.lastResort().ttlSeconds(), TypeText.print(set.type()), text));
      }
    }
    return lines;
  }

  private static boolean fitsShortForm(PooledSet set) {
    List<String> names = set.pools().stream().map(Pool::name).toList();
    return set.rules().isEmpty()
        && (names.equals(SHORT_FORM_POOLS) || names.equals(SHORT_FORM_POOLS.subList(0, 1)))
        && set.policy().action() != FailurePolicy.Action.FALLBACK
        && fitsUrl(set.check())
        && !set.lastResort().isWeighted()
        && Set.copyOf(set.lastResort().rdata()).equals(impliedDefaultAnswer(set));
  }

  /// A URL cannot say `host: null`, and has no host with TCP.
  private static boolean fitsUrl(HealthCheck.Options check) {
    return check.protocol() == Protocol.TCP ? !hasHost(check) : !check.host().isEmpty();
  }

  /// The default answer that the short form derives from its pools.
  private static Set<Rdata> impliedDefaultAnswer(PooledSet set) {
    return set.pools().stream()
        .map(Pool::values)
        .filter(values -> !values.isEmpty())
        .findFirst()
        .map(values -> Set.copyOf(set.type().isAddress() ? values : values.subList(0, 1)))
        .orElse(Set.of());
  }

  private static List<String> shortForm(PooledSet set) {
    List<String> texts = new ArrayList<>();
    for (Pool pool : set.pools()) {
      texts.add(
          (texts.isEmpty() ? "values: " : "fallback: ")
              + list(pool.members(), member -> shortMember(set, member)));
    }
    HealthCheck.Options check = set.check();
    texts.add(
        "healthcheck: %s://%s:%d%s"
            .formatted(
                word(check.protocol()),
                check.host(),
                check.port(),
                isGrpc(check) && !check.path().isEmpty() ? "/" + check.path() : check.path()));
    addOptions(texts, options(set));
    return texts;
  }

  private static List<String> longForm(PooledSet set) {
    List<String> texts = new ArrayList<>();
    texts.add("values: " + defaultAnswer(set.lastResort()));
    Set<String> pools = poolLines(set);
    texts.addAll(pools);
    // Through the API, a pool can have another fallback in each rule. A plan file cannot say that,
    // so each rule then lists all its pools.
    boolean listsAllPools = pools.size() > set.allPools().stream().distinct().count();
    for (int i = 0; i < set.rules().size(); i++) {
      PooledSet.Rule rule = set.rules().get(i);
      texts.add(rule(i, rule.pools(), listsAllPools, conditions(rule.clients())));
    }
    texts.add(rule(set.rules().size(), set.pools(), listsAllPools, List.of()));

    HealthCheck.Options check = set.check();
    texts.add("healthcheck: " + healthCheck(check));
    List<String> options = new ArrayList<>();
    if (isGrpc(check)) {
      options.add("protocol: " + check.protocol());
      if (!check.path().isEmpty()) {
        options.add("service: " + scalar(check.path()));
      }
    }
    options.addAll(options(set));
    addOptions(texts, options);
    return texts;
  }

  private static String defaultAnswer(RecordSet set) {
    List<String> values = new ArrayList<>();
    for (int i = 0; i < set.rdata().size(); i++) {
      String value = value(set.type(), set.rdata().get(i));
      values.add(
          set.isWeighted()
              ? mapping(List.of("value: " + value, "weight: " + set.weights().get(i)))
              : value);
    }
    return list(values, Function.identity());
  }

  private static Set<String> poolLines(PooledSet set) {
    List<List<Pool>> chains = new ArrayList<>();
    set.rules().forEach(rule -> chains.add(rule.pools()));
    chains.add(set.pools());
    Set<String> lines = new LinkedHashSet<>();
    for (List<Pool> chain : chains) {
      for (int i = 0; i < chain.size(); i++) {
        Pool pool = chain.get(i);
        List<String> entries = new ArrayList<>();
        entries.add("values: " + list(pool.members(), it -> mapping(member(set, it))));
        if (i + 1 < chain.size()) {
          entries.add("fallback: " + scalar(chain.get(i + 1).name()));
        }
        lines.add("pools." + scalar(pool.name()) + ": " + mapping(entries));
      }
    }
    return lines;
  }

  private static String rule(
      int index, List<Pool> chain, boolean listsAllPools, List<String> conditions) {
    List<String> entries = new ArrayList<>();
    entries.add(
        listsAllPools || chain.isEmpty()
            ? "pools: " + list(chain, pool -> scalar(pool.name()))
            : "pool: " + scalar(chain.getFirst().name()));
    entries.addAll(conditions);
    return "rules[" + index + "]: " + mapping(entries);
  }

  private static List<String> conditions(Clients clients) {
    List<String> entries = new ArrayList<>();
    if (!clients.subnets().isEmpty()) {
      entries.add("subnets: " + list(clients.subnets(), (Network it) -> scalar(it.toString())));
    }
    if (!clients.places().isEmpty()) {
      entries.add("geos: " + list(clients.places(), GeoLocation::code));
    }
    return entries;
  }

  /// octoDNS has no checks by gRPC, so their protocol and service stand below `holdfast`.
  private static String healthCheck(HealthCheck.Options check) {
    List<String> entries = new ArrayList<>();
    if (!isGrpc(check)) {
      entries.add("protocol: " + check.protocol());
    }
    entries.add("port: " + check.port());
    if (hasHost(check)) {
      entries.add("host: " + (check.host().isEmpty() ? "null" : scalar(check.host())));
    }
    if (!isGrpc(check) && !check.path().isEmpty()) {
      entries.add("path: " + scalar(check.path()));
    }
    return mapping(entries);
  }

  /// The entries below `holdfast` that both forms have, unless they are the defaults.
  private static List<String> options(PooledSet set) {
    List<String> entries = new ArrayList<>();
    HealthCheck.Schedule schedule = set.check().schedule();
    schedule.interval().ifPresent(it -> entries.add("interval: " + duration(it)));
    if (schedule.fall() != HealthCheck.Schedule.FALL) {
      entries.add("fall: " + schedule.fall());
    }
    if (schedule.rise() != HealthCheck.Schedule.RISE) {
      entries.add("rise: " + schedule.rise());
    }
    FailurePolicy policy = set.policy();
    if (policy.minHealthyPercent() != FailurePolicy.STANDARD.minHealthyPercent()) {
      entries.add("min_healthy: " + policy.minHealthyPercent() + "%");
    }
    if (policy.action() != FailurePolicy.STANDARD.action()) {
      entries.add("policy: " + word(policy.action()));
    }
    set.check().capacity().ifPresent(it -> entries.add("capacity: " + capacity(it)));
    entries.addAll(probeOptions(set.check().probeOptions()));
    return entries;
  }

  private static List<String> probeOptions(ProbeOptions options) {
    List<String> entries = new ArrayList<>();
    if (!options.statuses().isEmpty()) {
      entries.add("expect_status: " + list(options.statuses(), String::valueOf));
    }
    if (!options.body().isEmpty()) {
      entries.add("expect_body: " + scalar(options.body()));
    }
    if (!options.headers().isEmpty()) {
      entries.add(
          "headers: " + mapping(options.headers().stream().map(DefinitionText::header).toList()));
    }
    options.timeout().ifPresent(it -> entries.add("timeout: " + duration(it)));
    if (options.skipsTlsVerification()) {
      entries.add("tls_skip_verify: true");
    }
    return entries;
  }

  private static String header(ProbeOptions.Header header) {
    return header.name()
        + ": "
        + (header.isVariable() ? "{env: " + header.value() + "}" : scalar(header.value()));
  }

  private static void addOptions(List<String> texts, List<String> options) {
    if (!options.isEmpty()) {
      texts.add("holdfast: " + mapping(options));
    }
  }

  private static String capacity(Capacity source) {
    return mapping(
        List.of(
            "port: " + source.port(),
            "path: " + scalar(source.path()),
            "pointer: " + scalar(source.pointer())));
  }

  private static String shortMember(PooledSet set, Pool.Member member) {
    List<String> entries = member(set, member);
    return entries.size() == 1 ? value(set.type(), member.value()) : mapping(entries);
  }

  private static List<String> member(PooledSet set, Pool.Member member) {
    List<String> entries = new ArrayList<>();
    entries.add("value: " + value(set.type(), member.value()));
    if (member.weight() != 1) {
      entries.add("weight: " + member.weight());
    }
    if (member.status() != Pool.Status.OBEY) {
      entries.add("status: " + word(member.status()));
    }
    set.check()
        .probeOptions()
        .addressOf(member.value())
        .ifPresent(it -> entries.add("check_address: " + scalar(Network.addressText(it))));
    return entries;
  }

  private static boolean isGrpc(HealthCheck.Options check) {
    return check.protocol() == Protocol.GRPC || check.protocol() == Protocol.GRPCS;
  }

  /// A check by TCP usually has a host only to ask for the capacity.
  private static boolean hasHost(HealthCheck.Options check) {
    return check.protocol() != Protocol.TCP
        || check.capacity().isPresent()
        || !check.host().isEmpty();
  }

  private static String duration(Duration time) {
    return time.toMillisPart() == 0 ? time.toSeconds() + "s" : time.toMillis() + "ms";
  }

  private static String value(RecordType type, Rdata value) {
    return scalar(RdataText.print(type, value));
  }

  private static String scalar(String text) {
    return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "''") + "'";
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static String mapping(List<String> entries) {
    return "{" + String.join(", ", entries) + "}";
  }

  private static <T> String list(List<T> all, Function<T, String> text) {
    return all.stream().map(text).collect(Collectors.joining(", ", "[", "]"));
  }
}
