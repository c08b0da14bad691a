package dev.holdfast.agents.planfile.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.contents.PlannedViews;
import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import dev.holdfast.wanted.HealthCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProbeOptionsReaderTest {

  private static final String TWO_POOLS =
      """
      value: 192.0.2.1
        dynamic:
          pools:
            a: {values: [{value: 192.0.2.1, check_address: 10.0.0.1}], fallback: b}
            b: {values: [{value: 192.0.2.1%s}]}
          rules: [{pool: a}]
      """;

  @TempDir Path directory;

  @Test
  void readsEveryOption() throws IOException {
    PlannedContents contents =
        read(
            """
            values: [{value: 192.0.2.1, check_address: '2001:db8::1'}, 192.0.2.2]
              healthcheck: https://www/up
              holdfast:
                expect_status: [401, 200-204]
                expect_body: all ready
                headers: {X-Region: eu, Authorization: {env: HEALTHCHECK_TOKEN}}
                timeout: 5s
                tls_skip_verify: true
            """);

    String options =
        ", status 200-204 401, body \"all ready\", headers Authorization X-Region #0c3d0d60d71ed91c,"
            + " timeout 5000 ms, TLS not verified";
    assertThat(contents.remarks()).isEmpty();
    assertThat(PlannedViews.checks(contents))
        .extracting(HealthCheck::key)
        .containsExactlyInAnyOrder(
            "HTTPS 192.0.2.1 port 443, www/up, at 2001:db8::1" + options,
            "HTTPS 192.0.2.2 port 443, www/up" + options);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "http | expect_status: 2xx | expect_status | '2xx' is not a status",
        "http | expect_status: [200, 600] | expect_status | a status is from 200 to 599",
        "http | expect_status: 302-301 | expect_status | begins with its lower end",
        "http | expect_status: [] | expect_status | the list has 0 entries",
        "http | expect_body: '' | expect_body | it is empty",
        "http | expect_body: \"a\\r\\nb\" | expect_body | line break",
        "http | headers: [a] | headers | write a mapping",
        "http | headers: {A: \"hidden\\r\\nB: 1\"} | headers.A | line break",
        "http | headers: {A: \"hidden\\u010a\"} | headers.A | not printable ASCII",
        "http | headers: {\"A\\r\\nB\": hidden} | headers | line break",
        "http | headers: {'A: 1': hidden} | headers | only letters, digits",
        "http | headers: {A: } | headers.A | it is empty",
        "http | headers: {A: hidden, a: 2} | headers | given twice",
        "http | headers: {host: 'http://hidden/'} | headers.host | with an optional port",
        "http | headers: {Host: {env: HEALTHCHECK_HOST}} | headers.Host | from a variable",
        "http | headers: {Host: hidden, host: www} | headers | given twice",
        "grpc | headers: {Host: hidden} | headers.Host | the host of the check as its authority",
        "http | headers: {Content-Length: 5} | headers.Content-Length | controls the connection",
        "http | headers: {A: {env: HOLDFAST_TOKEN}} | headers.A | must begin with HEALTHCHECK_",
        "http | headers: {A: {file: token}} | headers.A.file | no such key",
        "grpc | headers: {a-bin: hidden} | headers.a-bin | gRPC reserves",
        "http | timeout: 5 | timeout | write it as 500ms",
        "http | timeout: 3m | timeout | 3m is not between 10 ms and 2 minutes",
        "https | tls_skip_verify: maybe | tls_skip_verify | neither true nor false",
        "http | tls_skip_verify: true | tls_skip_verify | a check by HTTP has no TLS",
        "grpc | expect_status: 200 | expect_status | a check by GRPC has no HTTP status",
        "tcp | expect_body: ok | expect_body | a check by TCP has no body",
        "tcp | headers: {A: hidden} | headers | a check by TCP has no headers",
      })
  void refusesAValueWithItsLineAndCauseButWithoutTheValueOfAHeader(
      String scheme, String option, String key, String cause) {
    String keys = "value: 192.0.2.1\n  healthcheck: %s://:81\n  holdfast: {%s}";

    assertThatThrownBy(() -> read(keys.formatted(scheme, option)))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContainingAll("eu.example.yaml:6: www.holdfast." + key, cause)
        .hasMessageNotContaining("hidden");
  }

  @ParameterizedTest
  @CsvSource({"Host, www.example", "host, www.example:80", "HOST, [2001:db8::1]:8080"})
  void readsTheHostHeaderInAnyCase(String name, String value) throws IOException {
    String keys = "value: 192.0.2.1\n  healthcheck: http://:81\n  holdfast: {headers: {%s: '%s'}}";

    assertThat(PlannedViews.checks(read(keys.formatted(name, value))))
        .extracting(check -> check.options().probeOptions().hostHeader().orElseThrow())
        .containsExactly(value);
  }

  @Test
  void aBackendHasOneCheckAddressInAllPools() throws IOException {
    assertThat(PlannedViews.checks(read(TWO_POOLS.formatted(""))))
        .extracting(HealthCheck::key)
        .containsExactly("HTTPS 192.0.2.1 port 443, www.eu.example/_dns, at 10.0.0.1");
    assertThatThrownBy(() -> read(TWO_POOLS.formatted(", check_address: 10.0.0.2")))
        .hasMessageContainingAll("yaml:8: ", "another pool checks this backend at 10.0.0.1");
    assertThatThrownBy(() -> read(TWO_POOLS.formatted(", check_address: '10.0.0.1:80'")))
        .hasMessageContainingAll("yaml:8: ", "'10.0.0.1:80' is not an IP address");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "holdfast: {headers: {X-Api-Key: hidden}} | write {env: HEALTHCHECK_TOKEN}",
        "octodns: {route53: {healthcheck: {request_interval: 30, failure_threshold: 2}}} | holdfast: {interval: 30s, fall: 2, rise: 2}",
        "octodns: {ns1: {healthcheck: {frequency: 60, response_timeout: 5}}} | holdfast: {interval: 60s, timeout: 7s}",
        "octodns: {azuredns: {healthcheck: {timeout: 9, num_failures: 0}}} | holdfast: {timeout: 9s, fall: 1}",
      })
  void saysHowToWriteASecretAndTheSettingsOfAProvider(String key, String advice)
      throws IOException {
    assertThat(read(TWO_POOLS.formatted("") + "  " + key).remarks())
        .singleElement()
        .satisfies(remark -> assertThat(remark.reason()).contains(advice).doesNotContain("hidden"));
  }

  private PlannedContents read(String keys) throws IOException {
    return PlanDirectory.read(
        Files.writeString(
            directory.resolve("eu.example.yaml"), "www:\n  type: A\n  ttl: 30\n  " + keys));
  }
}
