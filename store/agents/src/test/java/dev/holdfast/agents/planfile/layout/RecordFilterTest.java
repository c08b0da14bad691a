package dev.holdfast.agents.planfile.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.ZoneReader;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The filters of octoDNS leave record sets out of the plan, and leave the live ones alone.
class RecordFilterTest {

  private static final DomainName ZONE = DomainName.of("eu.example.");
  private static final String USES_FILTER = "eu.example.: {sources: [files], processors: [only]}";
  private static final String RECORDS =
      """
      '': [{type: NS, value: ns.test.}, {type: TXT, value: apex}]
      dyn-1: {type: A, value: 192.0.2.1}
      note: {type: TXT, value: note}
      www: [{type: A, value: 192.0.2.2}, {type: TXT, value: www}]
      """;

  @TempDir Path root;

  @BeforeEach
  void writeZone() throws IOException {
    write(RECORDS);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "NameRejectlistFilter, rejectlist: ['', /^dyn-\\d/, ww] | note TXT, www A, www TXT",
        "NameAllowlistFilter, allowlist: [/ot/, dyn-1] | dyn-1 A, note TXT",
        "TypeRejectlistFilter, rejectlist: [TXT] | eu NS, dyn-1 A, www A",
        "TypeAllowlistFilter, allowlist: [A, AAAA] | dyn-1 A, www A",
        "IgnoreRootNsFilter | eu TXT, dyn-1 A, note TXT, www A, www TXT"
      })
  void plansOnlyWhatPassesAndRetiresNoName(String filter, String planned) throws IOException {
    PlannedContents contents = read(filter);

    assertThat(String.join(", ", sets(contents))).isEqualTo(planned);
    assertThat(List.of("dyn-1", "note", "www")).allMatch(it -> contents.mentions(name(it)));
  }

  @Test
  void aFilteredTypeStaysLiveAlsoWhereTheFilesLackIt() throws IOException {
    assertThat(kept(read("TypeRejectlistFilter, rejectlist: [TXT]"), "dyn-1"))
        .containsExactly(RecordType.TXT);
    assertThat(kept(read("TypeAllowlistFilter, allowlist: [A, AAAA]"), "dyn-1"))
        .contains(RecordType.TXT, RecordType.MX)
        .doesNotContain(RecordType.A, RecordType.AAAA);
  }

  @Test
  void withoutIncludeTargetTheRecordsCountAsMissing() throws IOException {
    PlannedContents contents =
        read("TypeRejectlistFilter, rejectlist: [TXT], include_target: false");

    assertThat(sets(contents)).containsExactly("eu NS", "dyn-1 A", "www A");
    assertThat(contents.kept()).isEmpty();
  }

  @Test
  void aFilteredRecordSetMayBeUnsupported() throws IOException {
    write(RECORDS + "go: {type: URLFWD, value: {code: 301}}\n");

    assertThat(read("TypeRejectlistFilter, rejectlist: [URLFWD]").remarks())
        .singleElement()
        .asString()
        .contains("eu.example.yaml:5: go: the processor 'only' leaves it out");
  }

  @Test
  void theManagerAndAnAliasMayHaveFilters() throws IOException {
    String filter = "NameAllowlistFilter, allowlist: [note]";
    String plain = "eu.example.: {sources: [files]}";

    assertThat(sets(PlanDirectory.read(source(filter, plain, "processors: [only]"))))
        .containsExactly("note TXT");
    assertThat(
            PlanDirectory.read(
                    source(
                        filter,
                        plain + ", us.example.: {alias: eu.example., processors: [only]}",
                        ""))
                .endpoints())
        .hasSize(5)
        .containsKeys(name("www"), DomainName.of("note.us.example."));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "NameRejectlistFilter, rejectlist: ['/(/'] | cannot be read: Unclosed group",
        "NameRejectlistFilter, rejectlist: [/dyn] | lacks its closing slash",
        "NameRejectlistFilter, allowlist: [www] | has no such key",
        "NameAllowlistFilter | it lacks 'allowlist'",
        "TypeAllowlistFilter, allowlist: [txt] | write TXT",
        "TypeAllowlistFilter, allowlist: [AAA] | AAA",
        "TypeAllowlistFilter, allowlist: [A], include_target: maybe | neither true nor false"
      })
  void refusesAWrongSettingWithItsLine(String filter, String cause) {
    assertThatThrownBy(() -> read(filter))
        .hasMessageContaining("main.yaml:2: processors.only")
        .hasMessageContaining(cause);
  }

  @Test
  void anEditUnderATypeFilterIsPatchedAndEqualsAWholeReading() throws IOException {
    PlanSource source = source("TypeRejectlistFilter, rejectlist: [TXT]", USES_FILTER, "");
    ZoneReader reader = new ZoneReader(ZONE, PlanLayout.ofConfiguration(source));
    CountedReadings whole = new CountedReadings();
    Set<Path> file = Set.of(write(RECORDS));
    var _ = reader.read(new TreeSet<>(file), file, whole);

    write(RECORDS.replace("dyn-1", "dyn-2"));
    PlannedContents patched = reader.read(new TreeSet<>(file), file, whole);

    assertThat(whole.count).isOne();
    PlannedContents fresh = PlanDirectory.read(source);
    assertThat(patched.endpoints()).isEqualTo(fresh.endpoints());
    assertThat(patched.kept()).isEqualTo(fresh.kept()).containsKey(name("dyn-2"));
  }

  private static final class CountedReadings implements ZoneReader.Inputs {
    private int count;

    @Override
    public void planFile(Path file) {}

    @Override
    public void included(Path file) {}

    @Override
    public void complete() {
      count++;
    }
  }

  private PlannedContents read(String filter) throws IOException {
    return PlanDirectory.read(source(filter, USES_FILTER, ""));
  }

  private PlanSource source(String filter, String zones, String manager) throws IOException {
    Path file =
        Files.writeString(
            root.resolve("main.yaml"),
            """
            providers: {files: {class: octodns.provider.yaml.YamlProvider, directory: .}}
            processors: {only: {class: octodns.processor.filter.%s}}
            zones: {%s}
            manager: {%s}
            """
                .formatted(filter, zones, manager));
    return new PlanSource(file, root, OptionalInt.empty(), false);
  }

  private Path write(String records) throws IOException {
    return Files.writeString(root.resolve("eu.example.yaml"), records);
  }

  private static DomainName name(String label) {
    return DomainName.of(label + "." + ZONE);
  }

  private static List<RecordType> kept(PlannedContents contents, String label) {
    return contents.desired(name(label)).intent().orElseThrow().keptTypes();
  }

  /// The first label and the type of each planned record set.
  private static List<String> sets(PlannedContents contents) {
    List<String> all = new ArrayList<>();
    contents
        .endpoints()
        .forEach((owner, sets) ->
            sets.forEach(set -> all.add(owner.toString().split("\\.", -1)[0] + " " + set.type())));
    return all;
  }
}
