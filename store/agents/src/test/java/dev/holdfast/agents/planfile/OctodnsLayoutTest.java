package dev.holdfast.agents.planfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.contents.PlannedEntry;
import dev.holdfast.agents.planfile.contents.PlannedViews;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.agents.planfile.record.YamlEntryReader;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The parts of octoDNS's files beside record types: options, names in Unicode, and zones that are
/// split over many files.
class OctodnsLayoutTest {

  private static final DomainName TOP = DomainName.of("eu.example.");
  private static final DomainName WWW = DomainName.of("www.eu.example.");

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{type: A, value: 192.0.2.1, octodns: {ns1: {pulsar: 1}}} | 'ns1' has no effect here",
        "{type: A, value: 192.0.2.1, octodns: {healthcheck: {protocol: TCP}}} | 'healthcheck' has no effect here",
        "{type: A, value: 192.0.2.1, octodns: {cloudflare: {proxied: true}}} | the answer is the value in the file",
        "{type: A, value: 192.0.2.1, octodns: {excluded: [route53]}} | the record is answered here",
        "{type: A, values: [192.0.2.1, 192.0.2.1]} | given twice; it counts once",
        "{type: MX, value: {preference: 1, exchange: a., cost: 2}} | no such key, so it is left out",
        "{type: TXT, value: a\\b} | only \\; is an escape",
        "{type: TXT, value: \u00fcber} | 'ü' (U+00FC)",
        "{type: TXT, value: \"a\\n\"} | ends in a line break",
      })
  void remarksOnPartsThatDoNotChangeTheAnswer(String record, String remark) throws IOException {
    PlannedContents contents = read("\nwww: " + record);
    assertThat(contents.endpoints()).containsOnlyKeys(WWW);
    assertThat(contents.remarks())
        .singleElement()
        .satisfies(reported -> {
          assertThat(reported.line()).isEqualTo(2);
          assertThat(reported.reason()).contains(remark);
        });
  }

  @Test
  void reportsEqualRemarksOnce() throws IOException {
    String record = "{type: A, value: 192.0.2.1, octodns: {ns1: {pulsar: 1}}}";
    assertThat(read("a: %s\nb: %s\nc: %s".formatted(record, record, record)).remarks())
        .singleElement()
        .satisfies(
            reported -> assertThat(reported.toString()).contains(":1: a.", "at 2 more places"));
  }

  @Test
  void keepsLiveRecordSetThatIsIgnored() throws IOException {
    PlannedContents contents =
        read(
            """
            www:
              - {type: A, value: 192.0.2.1, octodns: {ignored: true}}
              - {type: TXT, value: text}
            all: {type: A, value: 192.0.2.1, octodns: {excluded: [holdfast]}}
            """);
    assertThat(contents.endpoints()).containsOnlyKeys(WWW);
    assertThat(contents.endpoints().get(WWW).has(RecordType.A)).isFalse();
    assertThat(contents.kept().get(WWW)).containsExactly(RecordType.A);
    assertThat(contents.kept()).containsOnlyKeys(WWW, DomainName.of("all.eu.example."));
  }

  @Test
  void aCheckOfAnotherKindKeepsOnlyItsOwnRecord() throws IOException {
    String pools = "dynamic: {pools: {a: {values: [{value: 192.0.2.1}]}}, rules: [{pool: a}]}";
    String file =
        "www: {type: A, value: 192.0.2.1, %s, octodns: {healthcheck: {protocol: %s}}%s}\n"
            + "all: {type: A, value: 192.0.2.1}\n";
    PlannedContents contents = read(file.formatted(pools, "icmp", ""));
    assertThat(contents.endpoints()).hasSize(1).doesNotContainKey(WWW);
    assertThat(contents.remarks())
        .singleElement()
        .satisfies(it -> assertThat(it.toString()).contains(":1: www", "health checks over ICMP"));

    assertThat(read(file.formatted(pools, "UDP", ", holdfast: {protocol: GRPC}")).endpoints())
        .hasSize(2);
  }

  @Test
  void keepsNameServersIfTheFileHasNone() throws IOException {
    assertThat(read("'': {type: A, value: 192.0.2.1}").kept().get(TOP))
        .containsExactly(RecordType.NS);
    assertThat(read("'': [{type: A, value: 192.0.2.1}, {type: NS, value: ns.}]").kept()).isEmpty();
    assertThat(read("www: {type: A, value: 192.0.2.1}").kept()).isEmpty();
    assertThat(read("'': []").kept()).isEmpty();
  }

  @Test
  void readsNamesInUnicode() throws IOException {
    Path file = directory.resolve("bücher.example.yaml");
    Files.writeString(file, "straße: {type: CNAME, value: Bücher.example.}");
    assertThat(PlannedViews.messages(PlanDirectory.read(file)))
        .singleElement()
        .satisfies(endpoint -> {
          assertThat(endpoint.getName()).isEqualTo("xn--strae-oqa.xn--bcher-kva.example.");
          assertThat(endpoint.getRecordSets(0).getValuesList())
              .containsExactly("xn--bcher-kva.example.");
        });
  }

  @Test
  void readsZoneThatIsSplitOverManyFiles() throws IOException {
    Path zone = Files.createDirectory(directory.resolve("eu.example."));
    Files.writeString(zone.resolve("$eu.example.yaml"), "'': {type: A, value: 192.0.2.1}");
    Files.writeString(zone.resolve("www.yaml"), "www: {type: A, value: 192.0.2.2}");
    Files.writeString(zone.resolve("more.yaml"), "www: {type: TXT, value: text}");
    Files.writeString(directory.resolve("eu.example.yaml"), "'': {type: NS, value: ns.example.}");
    PlannedContents contents = PlanDirectory.read(directory);
    assertThat(contents.endpoints()).containsOnlyKeys(TOP, WWW);
    assertThat(contents.endpoints().get(WWW)).hasSize(2);
    assertThat(contents.endpoints().get(TOP)).hasSize(2);
    assertThat(contents.kept()).isEmpty();
    assertThat(PlanDirectory.read(zone).kept().get(TOP)).containsExactly(RecordType.NS);
  }

  @Test
  void leavesOutHiddenAndYmlFilesOfASplitZone() throws IOException {
    Path zone = Files.createDirectory(directory.resolve("eu.example."));
    Files.writeString(zone.resolve(".yaml"), "'': {type: A, value: 192.0.2.1}");
    Files.writeString(zone.resolve(".draft.yaml"), "draft: {type: A, value: 192.0.2.1}");
    Files.writeString(zone.resolve("old.yml"), "old: {type: A, value: 192.0.2.1}");

    PlannedContents contents = PlanDirectory.read(directory);

    assertThat(contents.endpoints()).containsOnlyKeys(TOP);
    assertThat(contents.remarks()).hasSize(2).allMatch(it -> it.reason().contains("is ignored"));
  }

  @ParameterizedTest
  @CsvSource({"^\\+49(.*)$!\\1234, ^\\+49(.*)$!\\1234", "^\\\\+49(.*)$!\\\\1, ^\\+49(.*)$!\\1"})
  void theExpressionOfANaptrKeepsItsBackslashes(String written, String meant) throws IOException {
    String naptr =
        "www: {type: NAPTR, value: {order: 1, preference: 1, flags: U, service: E2U+sip, regexp: '!%s!', replacement: .}}";

    RecordSet set = read(naptr.formatted(written)).endpoints().get(WWW).asList().getFirst();

    assertThat(set.rdata().getFirst().toBytes())
        .asString(StandardCharsets.US_ASCII)
        .contains("!" + meant + "!");
  }

  @Test
  void anAnchorMayBeUsedManyTimes() throws IOException {
    String uses =
        IntStream.range(0, 60).mapToObj("site%d: *web\n"::formatted).collect(Collectors.joining());

    assertThat(read("web: &web {type: A, value: 192.0.2.1}\n" + uses).endpoints()).hasSize(61);
  }

  @Test
  void limitsTheTextThatAliasesRepeat() {
    String yaml = "a: &a %s\nb: [%s]".formatted("x".repeat(70_000), "*a,".repeat(1000));

    assertThatThrownBy(() -> read(yaml)).hasMessageContaining("aliases expand the file");
  }

  @Test
  void readsADumpEntryByEntry() throws Exception {
    String dump = "---\n? ''\n: - type: TXT\n    value: x\nwww:\n  type: A\n  value: 192.0.2.1\n";
    YamlEntryReader reader = new YamlEntryReader("dump", TOP, PlanSource.of(directory).options());

    assertThat(YamlEntries.read(new StringReader(dump), reader, YamlEntries.NONE).all())
        .extracting(PlannedEntry::owner)
        .containsExactly(TOP, WWW);
  }

  @Test
  void refusesRecordSetThatTwoFilesOfAZoneHave() throws IOException {
    Path zone = Files.createDirectory(directory.resolve("eu.example."));
    Files.writeString(zone.resolve("a.yaml"), "www: {type: A, value: 192.0.2.1}");
    Files.writeString(zone.resolve("b.yaml"), "www: {type: A, value: 192.0.2.2}");
    assertThatThrownBy(() -> PlanDirectory.read(directory))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContainingAll("b.yaml:1", "www.eu.example. is also in", "a.yaml", "A");
  }

  @Test
  void leavesConfigurationOfOctodnsAlone() throws IOException {
    Files.writeString(
        directory.resolve("production.yaml"),
        "providers: {config: {class: octodns.provider.yaml.YamlProvider, default_ttl: 600}}");
    PlannedContents contents = read("www: {type: A, value: 192.0.2.1}");
    assertThat(contents.remarks()).isEmpty();
    contents = PlanDirectory.read(directory);
    assertThat(contents.endpoints()).containsOnlyKeys(WWW);
    assertThat(contents.remarks())
        .extracting(PlanProblem::reason)
        .satisfiesExactly(
            first -> assertThat(first).contains("not a zone"),
            second -> assertThat(second).contains("3600 seconds here and not 600"));
  }

  @Test
  void reportsDirectoriesThatItDoesNotRead() throws IOException {
    Path other = Files.createDirectory(directory.resolve("eu.example"));
    Files.writeString(other.resolve("www.yaml"), "www: {type: A, value: 192.0.2.1}");
    PlannedContents contents = PlanDirectory.read(directory);
    assertThat(contents.ignored()).containsExactly(other.toString());
    assertThat(contents.remarks())
        .singleElement()
        .asString()
        .startsWith(other + ": ")
        .contains("with the final dot");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{type: ANAME, value: lb.example.}            | ANAME is not supported; write ALIAS",
        "{type: URLFWD, value: {path: /}}             | URLFWD, a web redirect by a DNS provider, is not supported",
        "{type: Ns1Provider/REDIRECT, value: x}            | a record type of one DNS provider",
        "{type: CNAME, value: lb.example.}            | so it cannot have a CNAME",
        "{type: A, value: 192.0.2.1, octodns: {included: [ns1]}} | at ns1 only; to answer it here, add 'holdfast'",
        "{type: A, value: 192.0.2.1, octodns: {ignored: maybe}} | neither true nor false",
        "{type: TXT, value: 'a\\\\; b'}               | a semicolon with two backslashes",
        "{type: TXT, value: \"v=DMARC1\\; p=none\"}    | write the value in single quotes",
        "{type: TXT, value: '\"a'}                    | does not end in one",
        "{type: TXT, value: “v=spf1 -all”}            | typographic quote (U+201C)",
        "{type: A, values: !include pool.yaml}        | the included file pool.yaml does not exist",
        "{type: MX, value: {preference: 1, exchange: mail}} | without its final dot",
        "{type: NS, value: ns1.example.net}           | write 'ns1.example.net.', or 'ns1.example.net.eu.example.'",
        "{type: CAA, value: {flag: 128, tag: issue, value: ca.example}} | it has flags, tag and value",
      })
  void refusesUnsupportedPartsThatWouldChangeTheAnswer(String record, String reason) {
    assertThatThrownBy(() -> read("'': " + record))
        .isInstanceOfSatisfying(
            InvalidPlanException.class,
            refused -> {
              List<PlanProblem> problems = refused.problems();
              assertThat(problems).hasSize(1);
              assertThat(problems.getFirst().line()).isEqualTo(1);
              assertThat(problems.getFirst().reason()).contains(reason).doesNotContain("TYPE123");
            });
  }

  private PlannedContents read(String yaml) throws IOException {
    return PlanDirectory.read(Files.writeString(directory.resolve("eu.example.yaml"), yaml));
  }
}
