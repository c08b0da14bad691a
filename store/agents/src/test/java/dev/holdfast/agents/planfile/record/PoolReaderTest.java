package dev.holdfast.agents.planfile.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agents.health.TestPools;
import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.contents.PlannedViews;
import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.HealthCheck.Options;
import dev.holdfast.wanted.HealthCheck.Protocol;
import dev.holdfast.wanted.HealthCheck.Schedule;
import dev.holdfast.wanted.PooledSet;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// octoDNS's `dynamic` records.
class PoolReaderTest {

  private static final String RECORD =
      """
      www:
        - type: A
          ttl: 60
          values: [192.0.2.100]
          dynamic:
            pools:
              main:
                fallback: spare
                values:
                  - {value: 192.0.2.1, weight: 2}
                  - {value: 192.0.2.2}
              spare: {fallback: null, values: [{value: 192.0.2.3, status: up}]}
            rules: [{pool: main}]
          octodns: {healthcheck: {protocol: HTTP, host: app.example, path: /up, port: 8080}}
      """;

  @TempDir Path directory;

  @Test
  void readsPoolsAndChecks() throws IOException {
    PlannedContents contents = read(RECORD);
    assertThat(contents.remarks()).isEmpty();
    assertThat(addresses(contents)).containsExactly("192.0.2.1", "192.0.2.2");
    assertThat(set(contents).weights()).containsExactly(2, 1);
    HealthCheck first = http("192.0.2.1");
    HealthCheck second = http("192.0.2.2");
    assertThat(PlannedViews.checks(contents)).containsExactlyInAnyOrder(first, second);
    assertThat(
            TestPools.select(
                    contents.pooled().getFirst().definition().pooled().getFirst(),
                    _ -> true,
                    _ -> false)
                .orElseThrow()
                .rdata())
        .containsExactly(RdataText.parse(RecordType.A, "192.0.2.3"));
  }

  @Test
  void checksAsOctodnsByDefault() throws IOException {
    assertThat(
            PlannedViews.checks(read(record("{a: {values: [{value: 192.0.2.1}]}}", "[{pool: a}]"))))
        .containsExactly(
            new HealthCheck(
                InetAddress.ofLiteral("192.0.2.1"),
                options(Protocol.HTTPS, 443, "www.eu.example", "/_dns")));
  }

  @Test
  void checksBackendOfSeveralNamesOnce() throws IOException {
    String record = RECORD.replace("www:", "%s:");
    assertThat(PlannedViews.checks(read(record.formatted("a") + record.formatted("b")))).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{a: {values: [{value: 192.0.2.1}]}} | [{pool: b}] | rules[0].pool | there is no pool 'b'",
        "{a: {values: [{value: 192.0.2.1}]}} | [{pool: ''}] | rules[0].pool | there is no pool ''",
        "{a: {values: [{value: 192.0.2.1}]}} | [] | rules | lacks a default rule",
        "{a: {values: [{value: 192.0.2.1}]}} | [{pool: a, geos: [EU-UK]}, {pool: a}] | rules[0].geos[0] | unknown country UK",
        "{a: {values: [{value: 192.0.2.1}]}} | [{pool: a, geos: [Europe]}, {pool: a}] | rules[0].geos[0] | is not a location",
        "{a: {values: [{value: 192.0.2.1}]}} | [{pool: a, geos: [EU]}, {pool: a, geos: [EU-DE]}, {pool: a}] | rules[1].geos[0] | never matches",
        "{a: {values: [{value: 192.0.2.1}]}} | [{pool: a, subnets: [10.0.0.0/8]}, {pool: a, subnets: [10.1.0.0/16]}, {pool: a}] | rules[1].subnets[0] | never matches",
        "{a: {values: [{value: 192.0.2.1}]}} | [{pool: a, subnets: [10.0.0.1/8]}, {pool: a}] | rules[0].subnets[0] | write 10.0.0.0/8",
        "{a: {values: [{value: 192.0.2.1}]}} | [{pool: a}, {pool: a, geos: [EU]}] | rules[0] | must come last",
        "{a: {values: [{value: 192.0.2.1}]}} | [{pool: a, subnets: [10.0.0.0/8]}] |"
            + " rules | lacks a default rule",
        "{a: {fallback: b, values: [{value: 192.0.2.1}]}} | [{pool: a}] | pools.a.fallback | there"
            + " is no pool 'b'",
        "{a: {fallback: a, values: [{value: 192.0.2.1}]}} | [{pool: a}] | pools.a.fallback | lead"
            + " back to pool 'a'",
        "{a: {values: [{value: 192.0.2.1, weight: 0}]}} | [{pool: a}] | pools.a.values[0].weight |"
            + " 0 is not in 1..100",
        "{a: {values: [{value: 192.0.2.1, weight: 101}]}} | [{pool: a}] | pools.a.values[0].weight"
            + " | 101 is not in 1..100",
        "{a: {values: [{value: 192.0.2.1, status: ill}]}} | [{pool: a}] | pools.a.values[0].status"
            + " | write up, down or obey",
        "{a: {values: [{value: nowhere}]}} | [{pool: a}] | pools.a.values[0].value | nowhere",
        "{a: {values: [192.0.2.1]}} | [{pool: a}] | pools.a.values[0] | write a mapping",
        "{a: {values: []}} | [{pool: a}] | pools.a.values | empty",
        "{a: {values: [{value: 192.0.2.1}, {value: 192.0.2.1}]}} | [{pool: a}] | pools.a.values |"
            + " twice",
        "{a: {}} | [{pool: a}] | pools.a | it lacks 'values'",
        "{} | [{pool: a}] | rules[0].pool | there is no pool 'a'",
      })
  void refusesPoolsAndRulesWithPositionAndCause(
      String pools, String rules, String key, String cause) {
    assertThatThrownBy(() -> read(record(pools, rules)))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContainingAll("eu.example.yaml:1: www.dynamic." + key + ": ", cause);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{protocol: FTP} | protocol | HTTPS, HTTP or TCP",
        "{port: 0} | port | 1..65535",
        "{host: 'a b'} | host | 'a b'",
        "{host: \"a\\r\\nb\"} | host | the name of one host",
        "{path: up} | path | 'up'",
        "{path: \"/a b\"} | path | without spaces",
      })
  void refusesHealthCheckWithPositionAndCause(String check, String key, String cause) {
    String record = RECORD.replaceFirst("healthcheck: \\{.*?}", "healthcheck: " + quoted(check));
    assertThatThrownBy(() -> read(record))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContainingAll("www[0].octodns.healthcheck." + key + ": ", cause);
  }

  private static String quoted(String replacement) {
    return java.util.regex.Matcher.quoteReplacement(replacement);
  }

  @Test
  void refusesPoolsOfOtherTypes() {
    assertThatThrownBy(() -> read("www: {type: TXT, value: a, dynamic: {}}"))
        .hasMessageContaining("www.dynamic: only records of type A, AAAA and CNAME can have pools");
  }

  @Test
  void readsARuleWithoutLocationsAsTheRuleForAll() throws IOException {
    String pools = "{a: {values: [{value: 192.0.2.1}]}}";

    assertThat(addresses(read(record(pools, "[{pool: a, geos: [], subnets: null}]"))))
        .containsExactly("192.0.2.1");
  }

  @ParameterizedTest
  @CsvSource({
    "A, 192.0.2.1, 192.0.2.1",
    "AAAA, 2001:db8::1, [2001:db8::1]",
    "CNAME, lb.example., lb.example"
  })
  void sendsTheBackendAsHostIfHostIsNull(String type, String value, String host)
      throws IOException {
    String record =
        "www: {type: %s, value: '%2$s', octodns: {healthcheck: {host: null}},"
            + " dynamic: {pools: {a: {values: [{value: '%2$s'}]}}, rules: [{pool: a}]}}";

    assertThat(PlannedViews.checks(read(record.formatted(type, value))))
        .extracting(check -> check.options().host())
        .containsExactly(host);
  }

  @Test
  void leavesOutAnIgnoredRecordThatIsIncludedElsewhere() throws IOException {
    PlannedContents contents =
        read(
            """
            a: {type: A, value: 192.0.2.1, octodns: {ignored: true, included: [route53]}}
            b: {type: A, value: 192.0.2.1, octodns: {included: [route53], excluded: [holdfast]}}
            www: {type: A, value: 192.0.2.2}
            """);

    assertThat(contents.endpoints()).containsOnlyKeys(DomainName.of("www.eu.example."));
  }

  @Test
  void aPoolOfSeveralNamesHasWeightsUntilOneIsLeft() throws IOException {
    PlannedContents contents =
        read(
            ofNames(
                "{a: {values: [{value: a.example., weight: 3, status: up}, {value: b.example.}]}}"));
    PooledSet pooled = contents.pooled().getFirst().definition().pooled().getFirst();

    assertThat(pooled.whole().weights()).containsExactly(3, 1);
    assertThat(TestPools.select(pooled, _ -> true, _ -> false))
        .isEqualTo(Optional.of(pooled.lastResort()));
  }

  @Test
  void aDrainTakesAnAddressOutOfEveryRule() throws IOException {
    String pools =
        "{a: {fallback: b, values: [{value: 192.0.2.1}]}, b: {values: [{value: 192.0.2.2}]}}";
    PooledSet pooled =
        read(record(pools, "[{pool: a, geos: [EU]}, {pool: b}]"))
            .pooled()
            .getFirst()
            .definition()
            .pooled()
            .getFirst();
    RecordSet whole = pooled.whole();

    assertThat(TestPools.select(pooled, _ -> false, whole.variant(1).rdata()::contains))
        .isEqualTo(
            Optional.of(
                RecordSet.joined(List.of(whole.variant(0), whole.variant(0)), whole.conditions())));
  }

  @Test
  void hasNoRemarkOnAFailOverBetweenNamesOfTheZone() throws IOException {
    String pools =
        "{a: {values: [{value: a.eu.example.}], fallback: b}, b: {values: [{value: %s}]}}";

    assertThat(read(ofNames(pools.formatted("b.example."))).remarks()).isEmpty();
    assertThat(read(ofNames(pools.formatted("b.eu.example."))).remarks()).isEmpty();
  }

  private static String ofNames(String pools) {
    return "www: {type: CNAME, value: a.example., dynamic: {pools: %s, rules: [{pool: a}]}}"
        .formatted(pools);
  }

  @Test
  void remarksUnusedPool() throws IOException {
    String pools = "{a: {values: [{value: 192.0.2.1}]}, b: {values: [{value: 192.0.2.2}]}}";
    PlannedContents contents = read(record(pools, "[{pool: a}]"));
    assertThat(PlannedViews.checks(contents)).hasSize(1);
    assertThat(contents.remarks())
        .singleElement()
        .satisfies(remark -> assertThat(remark.key()).isEqualTo("www.dynamic.pools.b"));
  }

  private PlannedContents read(String yaml) throws IOException {
    Path file = directory.resolve("eu.example.yaml");
    Files.writeString(file, yaml);
    return PlanDirectory.read(file);
  }

  private static String record(String pools, String rules) {
    return "www: {type: A, value: 192.0.2.9, dynamic: {pools: %s, rules: %s}}"
        .formatted(pools, rules);
  }

  private static HealthCheck http(String address) {
    return new HealthCheck(
        InetAddress.ofLiteral(address), options(Protocol.HTTP, 8080, "app.example", "/up"));
  }

  private static Options options(Protocol protocol, int port, String host, String path) {
    return new Options(protocol, port, host, path, Schedule.STANDARD, Optional.empty());
  }

  private static RecordSet set(PlannedContents contents) {
    return contents
        .endpoints()
        .get(DomainName.of("www.eu.example."))
        .find(RecordType.A)
        .orElseThrow();
  }

  private static List<String> addresses(PlannedContents contents) {
    return set(contents).rdata().stream()
        .map(value -> RdataText.print(RecordType.A, value))
        .toList();
  }
}
