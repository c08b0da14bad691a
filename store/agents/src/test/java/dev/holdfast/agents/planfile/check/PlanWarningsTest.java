package dev.holdfast.agents.planfile.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The check warns once of each slip, is silent on sound zones, and keeps no file from being used.
class PlanWarningsTest {

  private static final String POOL =
      "www: {type: CNAME, value: a.test., dynamic: {pools: {main: {values: [{value: a.test.}], fallback: spare}, spare: {values: [{value: %s}]}}, rules: [{pool: main}]}, octodns: {healthcheck: {%s}}}";

  @TempDir Path directory;

  private void write(String name, String text) throws IOException {
    Files.createDirectories(directory.resolve(name).getParent());
    Files.writeString(directory.resolve(name), text);
  }

  private List<String> warnings() throws IOException {
    PlanCheck check = PlanCheck.of(PlanSource.of(directory));
    assertThat(check.errors()).isEmpty();
    return check.warnings().stream().map(PlanProblem::toString).toList();
  }

  /// Checks the same records, each of another name, as YAML and as a zone file.
  private List<List<String>> inBothForms(String records) throws IOException {
    String lines = records.replace(", ", "\n") + "\n";
    write("eu.test.yaml", lines.replaceAll("(\\S+) (\\S+) (.*)", "'$1': {type: $2, value: '$3'}"));
    List<String> ofYaml = warnings();
    Files.delete(directory.resolve("eu.test.yaml"));
    write("eu.test.zone", "$TTL 60\n@ NS ns.test.\n" + lines);
    return List.of(ofYaml, warnings());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          www CNAME https://shop.test.                            | a URL
          www CNAME shop.test/index.html.                         | a URL
          www HTTPS 1 shop.test:8443.                             | a URL
          www CNAME 192.0.2.1.                                    | is an address
          www CNAME 192.0.2.1.eu.test., * A 192.0.2.1             | is an address
          @ MX 10 192.0.2.25.                                     | is an address
          sub NS 2001:db8::1.                                     | is an address
          a CNAME b.eu.test., b CNAME c.eu.test., c CNAME b.eu.test. | loop
          www CNAME www.eu.test.                                  | loop
          * CNAME gone.eu.test.                                   | loop
          @ MX 1 mail.eu.test., mail CNAME mx.test.               | is a CNAME
          @ MX 1 mail.eu.test., * CNAME mx.test.                  | is a CNAME
          @ MX 1 mail.eu.test., mail TXT t                        | has no address
          _sip._tcp SRV 0 0 5060 gone.eu.test.                    | not in the files
          sub NS ns.sub.eu.test.                                  | as glue
          sub NS sub.eu.test., * A 192.0.2.1                      | as glue
          sub NS ns.test., www.sub A 192.0.2.1                    | never answered
          sub NS ns.test., _dmarc.sub TXT t                       | never answered
          sub DNAME other.test., www.sub A 192.0.2.1              | never answered
          eu.test A 192.0.2.1                                     | eu.test.eu.test.
          * A 192.0.2.1, _acme-challenge.shop TXT t, _dmarc.shop TXT t | shop.eu.test. gets no
          * CNAME cdn.test., www.shop A 192.0.2.2                 | shop.eu.test. gets no
          """)
  void warnsOnceOfASlip(String records, String warning) throws IOException {
    assertThat(inBothForms(records))
        .allSatisfy(it ->
            assertThat(it)
                .singleElement()
                .asString()
                .contains(warning)
                .containsPattern("(yaml|zone):\\d"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a CNAME b.eu.test., b CNAME 1.shops.test., c CNAME b.eu.test., d CNAME s1._domainkey.test.",
        "_acme-challenge.www CNAME www.acme.eu.test.",
        "a CNAME 7.0/26.2.0.192.in-addr.arpa., b CNAME 192.0.2.1.hosts.test.",
        "@ MX 0 ., _sip._tcp SRV 0 0 0 ., www HTTPS 1 ., _ipp._tcp PTR b/w._ipp._tcp.eu.test.",
        "@ MX 1 mail.eu.test., * A 192.0.2.1, s1._domainkey TXT t, lists MX 1 mx.test.",
        "* A 192.0.2.1, blog A 192.0.2.2, _acme-challenge.blog TXT t",
        "* A 192.0.2.1, db.berlin A 192.0.2.2, web.berlin A 192.0.2.3, *.apps A 192.0.2.4",
        "a NS ns.a.eu.test., ns.a A 192.0.2.1, b NS ns2.a.eu.test., ns2.a A 192.0.2.2",
        "sub NS ns.test., @ MX 1 mx.sub.eu.test., old DNAME new.test., www CNAME x.old.eu.test."
      })
  void isSilentOnSoundRecords(String records) throws IOException {
    assertThat(inBothForms(records)).containsOnly(List.of());
  }

  @Test
  void knowsAliasesKeptRecordsAndInnerZones() throws IOException {
    write("in.eu.test.yaml", "ns: {type: A, value: 192.0.2.1}");
    write(
        "eu.test.yaml",
        """
        '': {type: MX, values: [1 alias.eu.test., 2 kept.eu.test.]}
        '*': {type: CNAME, value: cdn.test.}
        alias: {type: ALIAS, ttl: 60, value: mx.test.}
        kept: {type: A, value: 192.0.2.1, octodns: {ignored: true}}
        _acme-challenge.kept: {type: TXT, value: t}
        _acme-challenge.gone: []
        in: {type: NS, values: [ns.in.eu.test., kept.eu.test., alias.eu.test.]}
        """);

    assertThat(warnings()).singleElement().asString().contains("the live record stays");
  }

  @Test
  void countsOnlyWholeSpfRecords() throws IOException {
    write(
        "eu.test.zone",
        """
        @ 60 NS ns.test.
        a 60 TXT "v=spf1 mx " "-all"
        a 60 TXT "v=spf10"
        a 60 SPF "v=spf1 mx -all"
        b 60 TXT "v=spf1"
        b 60 TXT "V=" "SPF1 -all"
        """);

    assertThat(warnings()).singleElement().asString().contains("b.eu.test. has 2 SPF records");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          b.test.       | protocol: HTTP            | plain HTTP to port 443
          b.test.       | protocol: HTTP, port: 443 | plain HTTP to port 443
          b.test.       | port: 80                  | HTTPS to port 80
          back.us.test. | protocol: HTTP, port: 80  | loop
          192.0.2.1.    | protocol: TCP             | is an address
          """)
  void examinesPoolsAndTheirChecks(String spare, String check, String warning) throws IOException {
    write("us.test.yaml", "back: {type: CNAME, value: www.eu.test.}");
    write("eu.test.yaml", POOL.formatted(spare, check));

    assertThat(warnings()).singleElement().asString().contains(warning);
  }

  @Test
  void warnsIfOnlyOneFamilyOfANameIsChecked() throws IOException {
    write(
        "eu.test.yaml",
        """
        half:
          - &checked {type: A, ttl: 30, values: [192.0.2.1, 192.0.2.2], healthcheck: 'tcp://:80'}
          - &plain {type: AAAA, ttl: 30, values: ['2001:db8::1', '2001:db8::2']}
        both: [*checked, {<<: *plain, healthcheck: 'tcp://:80'}]
        single: [*checked, {type: AAAA, value: '2001:db8::1'}]
        """);

    assertThat(warnings())
        .singleElement()
        .asString()
        .contains("half.eu.test.", "its AAAA records have none");
  }

  @Test
  void doesNotAdviseAFinalDotForAUrl() throws IOException {
    write("eu.test.yaml", "www: {type: CNAME, value: 'https://shop.test'}");

    assertThat(PlanCheck.of(PlanSource.of(directory)).errors())
        .singleElement()
        .asString()
        .contains("a URL")
        .doesNotContain("final dot");
  }

  @Test
  void namesUnreadFilesWithRecordsAndPublishesNone() throws IOException {
    String records = "; hosts\nwww IN A 192.0.2.1\n";
    List<String> unread =
        List.of("db.local", "db.shop.test", "more/a.test.zone", "shop.test", "us.test.yam");
    for (String name : unread) {
      write(name, name.endsWith("yam") ? "www:\n  type: A\n" : records);
    }
    assertThat(PlanCheck.of(PlanSource.of(directory)).warnings()).hasSameSizeAs(unread);

    write("eu.test.yaml", "<<: !include parts/common.yaml");
    write("parts/common.yaml", "www: {type: A, value: 192.0.2.1}");
    write("in.test.zone", "$TTL 60\n@ NS ns.test.\n$INCLUDE db.common.hosts\n");
    write("db.common.hosts", records);
    write("in.test.zone.bak", records);
    write("README", "Add A records like this:\n" + records);
    write("db.json", "{}");

    assertThat(warnings())
        .zipSatisfy(
            unread,
            (warning, name) -> assertThat(warning).contains(name + ": the file is not read"));
    assertThat(PlanDirectory.read(directory).zones()).hasSize(2);
  }
}
