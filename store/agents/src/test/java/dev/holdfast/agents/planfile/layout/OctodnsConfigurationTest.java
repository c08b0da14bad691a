package dev.holdfast.agents.planfile.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.contents.PlannedViews;
import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A repository of octoDNS, read through its configuration file.
class OctodnsConfigurationTest {

  private static final String YAML = "class: octodns.provider.yaml.YamlProvider";
  private static final String WWW = "www: {type: A, value: 192.0.2.1}\n";

  @TempDir Path root;

  @Test
  void readsOnlyTheListedZonesWithTheTtlOfTheirSource() throws IOException {
    write("eu.example.yaml", WWW + "api: {type: A, ttl: 5, value: 192.0.2.2}");
    write("us.example.yaml", "not: valid");
    write("test.example.yaml", WWW);

    PlannedContents contents =
        read(
            """
            providers:
              files: {%s, directory: ./, default_ttl: 600, enforce_order: False}
              cloud: {class: octodns_cloudflare.CloudflareProvider, token: env/NOT_SET}
            zones:
              eu.example.: &usual {sources: [files], targets: [cloud]}
              test.example.: {<<: *usual, always-dry-run: true}
            """);

    assertThat(records(contents))
        .containsExactly("api.eu.example. 5 A 192.0.2.2", "www.eu.example. 600 A 192.0.2.1");
    assertThat(contents.remarks()).singleElement().asString().contains("main.yaml:6: ", "left out");
  }

  @Test
  void aWildcardFindsZoneFilesAndSplitZonesAsOctodnsDoes() throws IOException {
    write("zones/eu.example.yaml", WWW);
    write("zones/empty.example.yaml", "--- {}");
    write("zones/us.example.zone/any.yaml", WWW);
    write("zones/asia.example.yml", WWW);
    write("zones/old.example./www.yaml", WWW);
    write("zones/octodns.yaml", WWW);

    PlannedContents contents =
        read(
            """
            providers: {files: {%s, directory: zones, split_extension: .zone}}
            zones: {'*': {sources: [files]}}
            """);

    assertThat(contents.zones())
        .extracting(DomainName::toString)
        .containsExactlyInAnyOrder("eu.example.", "us.example.", "empty.example.");
    assertThat(contents.endpoints()).hasSize(2);
  }

  @Test
  void aListedZoneAndTheFirstMatchingWildcardDecide() throws IOException {
    for (String zone : List.of("a.example", "b.example", "c.test", "d.other")) {
      write("one/%s.yaml".formatted(zone), WWW);
      write("two/%s.yaml".formatted(zone), WWW);
    }

    assertThat(
            records(
                read(
                    """
                    providers:
                      one: {%1$s, directory: one, default_ttl: 1}
                      two: {%1$s, directory: env/HOLDFAST_NOT_SET/two, default_ttl: 2}
                    zones:
                      '*examples': {glob: '*.example.', sources: [one]}
                      '*others': {regex: '(example|test)\\.$', sources: [two]}
                      b.example.: {sources: [two]}
                      copy.example.: {alias: b.example.}
                    """)))
        .containsExactly(
            "www.a.example. 1 A 192.0.2.1",
            "www.b.example. 2 A 192.0.2.1",
            "www.copy.example. 2 A 192.0.2.1",
            "www.c.test. 2 A 192.0.2.1");
  }

  @Test
  void aLaterSourceAddsRecordSetsAndReplacesThemOnlyIfItMay() throws IOException {
    write("z/eu.example.yaml", "www: [{type: A, value: 192.0.2.1}, {type: TXT, value: a}]");
    write("z/all.yaml", "mail: {type: TXT, value: b}");
    write("a/eu.example.yaml", "www: {type: A, value: 192.0.2.2}");
    String configuration =
        """
        providers:
          base: {%1$s, directory: z, default_ttl: 1, shared_filename: all.yaml}
          inside: {%1$s, directory: a, default_ttl: 2, populate_should_replace: true}
        zones: {eu.example.: {sources: [base, inside]}}
        """;

    assertThat(records(read(configuration)))
        .containsExactly(
            "mail.eu.example. 1 TXT \"b\"",
            "www.eu.example. 2 A 192.0.2.2",
            "www.eu.example. 1 TXT \"a\"");
    assertThatThrownBy(() -> read(configuration.replace("true", "false")))
        .hasMessageContaining("www.eu.example. is also in");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"lenient: True | ''", "processors: [dots] | ''", "lenient: no | lenient: yes"})
  void aLenientNameWithoutItsDotIsAWholeName(String zone, String record) throws IOException {
    write(
        "eu.example.yaml",
        "'': {type: MX, value: 1 mx.example.net, octodns: {%s}}".formatted(record));

    PlannedContents contents =
        read(
            """
            providers: {files: {%%s, directory: .}}
            processors: {dots: {class: octodns.processor.trailing_dots.EnsureTrailingDots}}
            zones: {eu.example.: {sources: [files], %s}}
            """
                .formatted(zone));

    assertThat(records(contents)).containsExactly("eu.example. 3600 MX 1 mx.example.net.");
    assertThat(contents.remarks()).singleElement().asString().contains("lacks its final dot");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "zones: {eu.example.: {sources: [files], processors: [mine]}} | the processor 'mine' (my.Filter) is not supported",
        "zones: {'*': {sources: [files], processors: [mine]}} | the processor 'mine' (my.Filter) is not supported",
        "manager: {post_processors: [mine]} | the processor 'mine' (my.Filter) is not supported",
        "zones: {eu.example.: {sources: [files, cloud]}} | the source 'cloud' (my.Cloud) is not supported",
        "zones: {us.example.: {sources: [cloud]}} | the source 'cloud' (my.Cloud) is not supported",
        "zones: {'*': {sources: [auto-arpa]}} | the source 'auto-arpa' is switched off",
        "zones: {us.example.: {sources: [files]}} | has no file of this zone",
        "zones: {us.example.: {alias: asia.example.}} | us.example. is an alias of asia.example.",
        "zones: {'*': {sources: [files], regex: '('}} | zones.*.regex: it cannot be read",
      })
  void refusesWhatWouldChangeTheRecords(String line, String reason) throws IOException {
    write("eu.example.yaml", WWW);

    assertThatThrownBy(() ->
            read(
                """
                providers: {files: {%s, directory: .}, cloud: {class: my.Cloud}}
                processors: {mine: {class: my.Filter}}
                """
                    + line))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContainingAll("main.yaml:3: ", reason);
  }

  @Test
  void aZoneMayBeNamedLikeAKeyOfTheConfiguration() throws IOException {
    Path file = write("eu.example.yaml", "providers: {type: A, value: 192.0.2.1}");

    assertThat(records(PlanDirectory.read(new PlanSource(file, root, OptionalInt.of(7), false))))
        .containsExactly("providers.eu.example. 7 A 192.0.2.1");
  }

  @Test
  void skipsEachInvalidNameAsAWholeAndReportsIt() throws IOException {
    write("eu.example./a.yaml", WWW + "a: {type: A, value: x}\nb: {type: A, value: x}\n");
    write("eu.example./b.yaml", "a: {type: TXT, value: text}");

    PlannedContents contents =
        PlanDirectory.read(new PlanSource(root, root, OptionalInt.empty(), true));

    assertThat(records(contents)).containsExactly("www.eu.example. 3600 A 192.0.2.1");
    assertThat(contents.mentions(DomainName.of("b.eu.example."))).isTrue();
    assertThat(contents.remarks())
        .satisfiesExactly(
            a -> assertThat(a.toString()).contains("a.yaml:2: a.value: the name is skipped"),
            b -> assertThat(b.toString()).contains("a.yaml:3: b.value: the name is skipped"));
  }

  @Test
  void aSourceWithoutItsFileStopsTheZone() throws IOException {
    write("web/eu.example.yaml", WWW);
    write("mail/eu.example.yml", "www: {type: TXT, value: text}");
    String configuration =
        "providers: {web: {%1$s, directory: web}, mail: {%1$s, directory: mail}}\nzones: {eu.example.: {sources: [web, mail]}}";

    assertThatThrownBy(() -> read(configuration))
        .hasMessageContaining("mail has no file of this zone");
    assertThat(
            records(
                read(
                    configuration.replace(
                        "directory: mail",
                        "directory: mail, ignore_missing_zones: env/NOT_SET/true"))))
        .hasSize(1);
  }

  @Test
  void aListedZoneMayHaveOnlyTheSharedFile() throws IOException {
    write("zones/all.yaml", WWW);
    assertThat(
            records(
                read(
                    "providers: {files: {%s, directory: zones, shared_filename: all.yaml, default_ttl: env/NOT_SET/7}}\nzones: {parked.example.: {sources: [files]}}")))
        .containsExactly("www.parked.example. 7 A 192.0.2.1");
  }

  @Test
  void includesFilesAndOnlyWarnsOfNotesAndOwnership() throws IOException {
    write("config/zones.yaml", "eu.example.: {sources: [files], processors: [mine]}");
    write("parts/one.yaml", "[192.0.2.1]");
    write("parts/two.yaml", "[192.0.2.2]");
    write("parts/base.yaml", "{type: A, ttl: 5, values: !include [one.yaml, two.yaml]}");
    write(
        "zones/eu.example.yaml",
        "www: {<<: !include ../parts/base.yaml, ttl: 9, metadata: {team: web}}");

    PlannedContents contents =
        read(
            """
            manager: {include_meta: true}
            processors: {mine: {class: octodns.processor.ownership.OwnershipProcessor}}
            providers: {files: {%s, directory: zones}}
            zones: !include zones.yaml
            """);

    assertThat(records(contents)).containsExactly("www.eu.example. 9 A 192.0.2.1, 192.0.2.2");
    assertThat(contents.remarks())
        .extracting(PlanProblem::key)
        .containsExactly("manager.include_meta", "zones.eu.example..processors", "www.metadata");
  }

  /// @param configuration has `%s` for the class of a provider of YAML files
  private PlannedContents read(String configuration) throws IOException {
    Path file = write("config/main.yaml", configuration.formatted(YAML));
    return PlanDirectory.read(new PlanSource(file, root, OptionalInt.empty(), false));
  }

  private Path write(String name, String text) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  private static List<String> records(PlannedContents contents) {
    List<String> records = new ArrayList<>();
    for (var endpoint : PlannedViews.messages(contents)) {
      for (var set : endpoint.getRecordSetsList()) {
        records.add(
            "%s %d %s %s"
                .formatted(
                    endpoint.getName(),
                    set.getTtlSeconds(),
                    set.getType(),
                    String.join(", ", set.getValuesList())));
      }
    }
    return records;
  }
}
