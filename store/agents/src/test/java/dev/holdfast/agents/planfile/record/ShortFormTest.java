package dev.holdfast.agents.planfile.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.contents.PlannedViews;
import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.RecordSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The short form means the same as octoDNS's form, and no attempt at a check goes unreported.
class ShortFormTest {

  private static final DomainName OWNER = DomainName.of("www.eu.example.");

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          http://:8080/health         | protocol: HTTP, port: 8080, path: /health | {}
          http://                     | protocol: HTTP, port: 80, path: /         | {}
          https:///up?to=a@b&c=%20    | path: "/up?to=a@b&c=%20"                  | {}
          HTTPS://shop.example.:8443  | host: shop.example, port: 8443, path: /   | {}
          https://bücher.example/_dns | host: xn--bcher-kva.example               | {}
          tcp://:5432                 | protocol: TCP, port: 5432                 | {}
          grpc://:50051/shop.Cart     | port: 50051                               | {protocol: GRPC, service: shop.Cart}
          grpcs://a.example:443       | host: a.example                           | {protocol: GRPCS}
          """)
  void urlGivesTheCheckOfTheLongForm(String url, String check, String options) throws IOException {
    assertSame(
        "type: A, values: [192.0.2.2, 192.0.2.1], healthcheck: " + url,
        """
        type: A, values: [192.0.2.2, 192.0.2.1], octodns: {healthcheck: {%s}}, holdfast: %s,
        dynamic: {pools: {main: {values: [{value: 192.0.2.2}, {value: 192.0.2.1}]}}, rules: [{pool: main}]}
        """
            .formatted(check, options));
  }

  @Test
  void weightsSparesAndOptionsAreThoseOfTheLongForm() throws IOException {
    String common =
        "type: AAAA, note: x, holdfast: {interval: 2s, policy: keep-last, capacity: {pointer: /free}}, ";
    assertSame(
        common
            + """
            values: [{value: '2001:db8::1', weight: 3}, 2001:db8::2, {value: '2001:db8::3', status: down}],
            fallback: [{value: '2001:db8::9', status: up}], healthcheck: https:///_dns
            """,
        common
            + """
            values: ['2001:db8::1', '2001:db8::2'],
            dynamic: {rules: [{pool: main}], pools: {
              main: {fallback: spare, values:
                [{value: '2001:db8::1', weight: 3}, {value: '2001:db8::2'}, {value: '2001:db8::3', status: down}]},
              spare: {values: [{value: '2001:db8::9', status: up}]}}}
            """);
  }

  @Test
  void lastResortOfACnameIsItsFirstTargetThatIsNotDown() throws IOException {
    assertSame(
        """
        type: CNAME, values: [{value: a.example., status: down}], fallback: [c.example., b.example.],
        healthcheck: https:///_dns
        """,
        """
        type: CNAME, value: c.example., dynamic: {rules: [{pool: main}], pools: {
          main: {fallback: spare, values: [{value: a.example., status: down}]},
          spare: {values: [{value: c.example.}, {value: b.example.}]}}}
        """);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ~                               | healthcheck: it is nothing; write a URL such as
          {protocol: HTTP}                | healthcheck: it is a mapping; write a URL such as
          true                            | healthcheck: 'true' is not the URL of a check
          /health                         | healthcheck: '/health' is not the URL
          tcp:5432                        | healthcheck: 'tcp:5432' is not the URL
          http:///a b                     | healthcheck: 'http:///a b' is not the URL
          http:///a#b                     | healthcheck: 'http:///a#b' is not the URL
          icmp://                         | healthcheck: 'icmp' is not supported
          tcp://5432                      | healthcheck: the URL lacks a port
          tcp://db.example:1              | healthcheck: a check by TCP has neither a host nor a path; write tcp://:1
          tcp://:1/up                     | healthcheck: a check by TCP has neither
          http://192.0.2.1/up             | healthcheck: '192.0.2.1' is not a host name
          'http://[2001:db8::1]:80/'      | healthcheck: '[2001:db8::1]' is not a host name
          http://me:secret@a.example/     | healthcheck: a check cannot send a user or a password
          http://:65536                   | healthcheck.port: 65536 is not in 1..65535
          http://:web                     | healthcheck.port: 'web' is not a whole number
          http://*/                       | healthcheck.host: '*' cannot be the host
          http:///ü                       | healthcheck.path: '/ü' is not a path
          http://, dynamic: {}            | healthcheck: the record also has 'dynamic'
          http://, octodns: {healthcheck: {}}   | healthcheck: the record has a second check
          http://, port: 8080             | port: a record set with 'healthcheck' has no such key
          http://, fallback: []           | fallback: the list is empty
          http://, fallback: spare        | fallback[0]: A value 'spare'
          http://, holdfast: {protocol: GRPC}   | holdfast.protocol: it belongs in the URL
          http://, holdfast: {service: a}       | holdfast.service: it belongs in the URL
          http://, holdfast: {policy: fallback} | holdfast.policy: this policy would publish 'values'
          """)
  void refusesMistakeWithItsLineAndKey(String check, String message) {
    assertThatThrownBy(() -> read("type: A, value: 192.0.2.1,\nhealthcheck: " + check))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContaining("eu.example.yaml:2: www." + message)
        .hasMessageNotContaining("secret");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          type: TXT, value: a                                 | only records of type A, AAAA and CNAME
          type: ALIAS, value: a.example.                      | an ALIAS cannot have pools or a health check
          type: A, values: [192.0.2.1, 192.0.2.1]             | an address is given twice
          type: A, values: [{value: 192.0.2.1, weight: 0}]    | 0 is not in 1..100
          type: A, values: [{value: 192.0.2.1, status: down}] | all values have 'status: down'
          """)
  void refusesValuesThatCannotBeAPool(String record, String message) {
    assertThatThrownBy(() -> read(record + ", healthcheck: http://")).hasMessageContaining(message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pool: [192.0.2.1]",
        "backends: [192.0.2.1]",
        "healthcheck: http://",
        "value: 192.0.2.1, health_check: http://",
        "value: 192.0.2.1, fallback: 192.0.2.2",
        "value: 192.0.2.1, holdfast: {healthcheck: http://}",
        "value: 192.0.2.1, dynamic: {values: [192.0.2.1]}",
        "value: 192.0.2.1, dynamic: {pools: {a: {values: [{value: 192.0.2.1}]}}}",
        "dynamic: {pools: {a: {values: [{value: 192.0.2.1}]}}, rules: [{pool: a}]}"
      })
  void errorOfAGuessSuggestsTheShortForm(String guess) {
    assertThatThrownBy(() -> read("type: A, " + guess)).hasMessageContaining(ShortForm.ADVICE);
  }

  /// These files are valid for octoDNS, so they must stay usable.
  @ParameterizedTest
  @ValueSource(strings = {"check: http://", "monitor: tcp", "octodns: {healthcheck: {port: 80}}"})
  void warningOfAKeyWithoutEffectSuggestsTheShortForm(String guess) throws IOException {
    assertThat(read("type: A, value: 192.0.2.1, " + guess).remarks())
        .singleElement()
        .asString()
        .contains("has no effect", ShortForm.ADVICE);
  }

  @Test
  void suggestedRecordIsACheckedPool() throws IOException {
    PlannedContents contents = readEntry(ShortForm.ADVICE.substring(ShortForm.ADVICE.indexOf('{')));

    assertThat(contents.definition(OWNER).pooled().getFirst().checks()).hasSize(2);
    assertThat(contents.remarks()).isEmpty();
  }

  @Test
  void rulesGiveANameAnInternalAndAPublicAnswer() throws IOException {
    PlannedContents contents =
        read("type: A, value: 192.0.2.1, rules: [{subnets: [10.0.0.0/8], value: 10.0.0.1}]");

    RecordSet set = contents.endpoints().get(OWNER).asList().getFirst();
    assertThat(set.conditions()).hasToString("[10.0.0.0/8]");
    assertThat(set.split())
        .extracting(it -> it.rdata().stream().map(Network::addressText).toList())
        .containsExactly(List.of("192.0.2.1"), List.of("10.0.0.1"));
    assertThat(contents.pooled()).isEmpty();
    assertThat(contents.remarks()).isEmpty();
  }

  @Test
  void withACheckEachRuleHasAPool() throws IOException {
    assertSame(
        "type: A, value: 192.0.2.1, healthcheck: https:///_dns, rules: [{subnets: 10.0.0.0/8, values: [10.0.0.1, 10.0.0.2]}]",
        """
        type: A, value: 192.0.2.1, dynamic: {rules: [{subnets: [10.0.0.0/8], pool: rule-1}, {pool: main}], pools: {
        main: {values: [{value: 192.0.2.1}]}, rule-1: {values: [{value: 10.0.0.1}, {value: 10.0.0.2}]}}}
        """);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          type: A     | {value: 10.0.0.1}                       | rules[0]: a rule needs 'subnets' or 'geos'
          type: A     | {subnets: [10.0.0.0/8]}                 | rules[0]: a rule needs 'subnets' or 'geos', and either 'value'
          type: A     | {subnets: [10.0.0.0/8], values: []}     | rules[0].values: the list is empty; remove the rule
          type: A     | {subnets: [10.0.0.0/8], value: fd00::1} | rules[0].value: A value 'fd00::1'
          type: A     | {subnets: [10.0.0.1/8], value: 1.1.1.1} | rules[0].subnets[0]:
          type: A     | {pool: a}                               | rules[0].pool: a rule has no such key
          type: TXT   | {subnets: [10.0.0.0/8], value: a}       | rules: only records of type A, AAAA and CNAME
          type: ALIAS | {subnets: [10.0.0.0/8], value: a.}      | rules: only records of type A, AAAA and CNAME
          type: A, dynamic: {} | {geos: [EU], value: 1.1.1.1}   | rules: the record also has 'dynamic'
          """)
  void aWrongRuleIsAnErrorWithItsPlace(String record, String rule, String problem) {
    assertThatThrownBy(() -> read("%s, value: 192.0.2.1, rules: [%s]".formatted(record, rule)))
        .hasMessageContaining("eu.example.yaml:1: www." + problem);
  }

  @Test
  void warnsOfTheDefaultTtl() throws IOException {
    assertThat(readEntry("{type: A, value: 192.0.2.1, healthcheck: http://}").remarks())
        .singleElement()
        .asString()
        .contains("caches keep a dead backend for 3600 seconds");
  }

  private void assertSame(String shortForm, String longForm) throws IOException {
    PlannedContents actual = read(shortForm);
    PlannedContents expected = read(longForm);

    assertThat(actual.definition(OWNER)).isEqualTo(expected.definition(OWNER));
    assertThat(PlannedViews.digest(actual)).isEqualTo(PlannedViews.digest(expected));
    assertThat(actual.remarks()).isEmpty();
  }

  private PlannedContents read(String keys) throws IOException {
    return readEntry("{ttl: 30, " + keys.replace("\n", "\n  ") + "}");
  }

  private PlannedContents readEntry(String entry) throws IOException {
    return PlanDirectory.read(
        Files.writeString(directory.resolve("eu.example.yaml"), "www: " + entry));
  }
}
