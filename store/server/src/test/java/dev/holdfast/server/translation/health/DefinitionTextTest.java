package dev.holdfast.server.translation.health;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import com.google.protobuf.TextFormat.ParseException;
import dev.holdfast.mapping.DefinitionMessages;
import dev.holdfast.v1.Definition;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Goal: a routing policy is printed with the keys of a plan file, in the short form if it fits.
class DefinitionTextTest {

  private static final String POLICY = "min_healthy_percent: 50 policy: POLICY_FAIL_OPEN";
  private static final String TCP = "check {protocol: PROTOCOL_TCP port: 443 rise: 5 fall: 3}";

  @Test
  void theShortFormHasValuesFallbackAndAUrl() throws ParseException {
    assertThat(
            lines(
                "values: '192.0.2.1' values: '192.0.2.2'",
                "pools {name: 'main' members {value: '192.0.2.1' weight: 3 status: STATUS_OBEY}",
                "members {value: '192.0.2.2' weight: 1 status: STATUS_OBEY}}",
                pool("spare", "192.0.2.9"),
                "min_healthy_percent: 30 policy: POLICY_KEEP_LAST",
                "check {protocol: PROTOCOL_HTTP port: 8080 host: 'www.example' path: '/health'",
                "interval_millis: 2000 rise: 5 fall: 3}"))
        .containsExactly(
            "values: [{value: 192.0.2.1, weight: 3}, 192.0.2.2]",
            "fallback: [192.0.2.9]",
            "healthcheck: http://www.example:8080/health",
            "holdfast: {interval: 2s, min_healthy: 30%, policy: keep-last}");
  }

  @Test
  void probeOptionsHaveTheKeysOfAPlanFile() throws ParseException {
    assertThat(
            lines(
                "values: '192.0.2.1'",
                pool("main", "192.0.2.1"),
                POLICY,
                "check {protocol: PROTOCOL_HTTPS port: 443 host: 'www' path: '/' rise: 5 fall: 3",
                "probe {statuses {first: 301 last: 302} statuses {first: 200 last: 200}",
                "body: 'all up' timeout_millis: 5000 skip_tls_verification: true",
                "headers {name: 'X-Token' value: 'HEALTHCHECK_TOKEN' is_variable: true}",
                "headers {name: 'Accept' value: 'text/plain'}",
                "addresses {backend: '192.0.2.1' address: '2001:db8::1'}}}"))
        .containsExactly(
            "values: [{value: 192.0.2.1, check_address: '2001:db8::1'}]",
            "healthcheck: https://www:443/",
            "holdfast: {expect_status: [200, 301-302], expect_body: 'all up',"
                + " headers: {Accept: text/plain, X-Token: {env: HEALTHCHECK_TOKEN}},"
                + " timeout: 5s, tls_skip_verify: true}");
  }

  @Test
  void defaultsAreLeftOut() throws ParseException {
    assertThat(lines("values: '192.0.2.1'", pool("main", "192.0.2.1"), POLICY, TCP))
        .containsExactly("values: [192.0.2.1]", "healthcheck: tcp://:443");
  }

  @Test
  void anotherDefaultAnswerNeedsTheLongForm() throws ParseException {
    assertThat(lines("values: '192.0.2.7'", pool("main", "192.0.2.1"), POLICY, TCP))
        .containsExactly(
            "values: [192.0.2.7]",
            "pools.main: {values: [{value: 192.0.2.1}]}",
            "rules[0]: {pool: main}",
            "healthcheck: {protocol: TCP, port: 443}");
  }

  @Test
  void theLongFormHasALineForEachPoolAndRule() throws ParseException {
    assertThat(
            lines(
                "values: '192.0.2.1'",
                "rules {subnets: '2001:db8::/32' places: 'EU'",
                pool("eu", "192.0.2.1"),
                pool("us", "192.0.2.2"),
                "}",
                pool("us", "192.0.2.2"),
                POLICY,
                "check {protocol: PROTOCOL_GRPC port: 50051 path: 'shop.Cart' rise: 1 fall: 3}"))
        .containsExactly(
            "values: [192.0.2.1]",
            "pools.eu: {values: [{value: 192.0.2.1}], fallback: us}",
            "pools.us: {values: [{value: 192.0.2.2}]}",
            "rules[0]: {pool: eu, subnets: ['2001:db8::/32'], geos: [EU]}",
            "rules[1]: {pool: us}",
            "healthcheck: {port: 50051, host: null}",
            "holdfast: {protocol: GRPC, service: shop.Cart, rise: 1}");
  }

  @Test
  void rulesListAllPoolsIfAPoolHasSeveralFallbacks() throws ParseException {
    assertThat(
            lines(
                "values: '192.0.2.1' rules {places: 'EU'",
                pool("a", "192.0.2.1"),
                pool("b", "192.0.2.2"),
                "}",
                pool("a", "192.0.2.1"),
                POLICY,
                TCP))
        .contains("rules[0]: {pools: [a, b], geos: [EU]}", "rules[1]: {pools: [a]}");
  }

  private static String pool(String name, String address) {
    return "pools {name: '%s' members {value: '%s' weight: 1 status: STATUS_OBEY}}"
        .formatted(name, address);
  }

  /// @param fields of an A record set with pools, in the text format of Protobuf
  private static List<String> lines(String... fields) throws ParseException {
    String text = "pooled {type: 'A' ttl_seconds: 30 " + String.join(" ", fields) + "}";
    return DefinitionText.lines(
            DefinitionMessages.definition(TextFormat.parse(text, Definition.class)))
        .stream()
        .map(DefinitionText.Line::text)
        .toList();
  }
}
