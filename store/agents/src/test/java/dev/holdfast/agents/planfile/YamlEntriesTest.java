package dev.holdfast.agents.planfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.holdfast.agents.planfile.YamlEntries.IrregularException;
import dev.holdfast.agents.planfile.contents.PlannedEntry;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.agents.planfile.record.YamlEntryReader;
import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Goal: a file that several threads parse gives its entries and errors with their lines, and in
/// its own order.
class YamlEntriesTest {

  private static final int NAMES = 6_000;
  private static final int LINES_PER_ENTRY = 3;

  private final List<String> entries =
      IntStream.range(0, NAMES)
          .mapToObj("n%d:\n  type: A\n  value: 192.0.2.1\n"::formatted)
          .collect(Collectors.toCollection(ArrayList::new));

  private YamlEntries read(YamlEntries before) throws IOException, IrregularException {
    var reader =
        new YamlEntryReader("f", DomainName.of("example."), PlanSource.of(Path.of(".")).options());
    return YamlEntries.read(new StringReader(String.join("", entries)), reader, before);
  }

  private static int lineOf(int entry) {
    return LINES_PER_ENTRY * entry + 1;
  }

  private static List<DomainName> owners(IntStream entries) {
    return entries.mapToObj(i -> DomainName.of("n" + i + ".example.")).toList();
  }

  @Test
  void entriesAndTheirProblemsKeepTheOrderOfTheFile() throws Exception {
    List<Integer> invalid = List.of(3, 900, 2_500, NAMES - 1);
    invalid.forEach(i -> entries.set(i, entries.get(i).replace("192.0.2.1", "wrong")));

    YamlEntries read = read(YamlEntries.NONE);

    assertThat(read.all().stream().map(PlannedEntry::owner).toList())
        .isEqualTo(owners(IntStream.range(0, NAMES).filter(i -> !invalid.contains(i))));
    assertThat(read.problems().values())
        .extracting(it -> it.in("f").line())
        .isEqualTo(invalid.stream().map(i -> lineOf(i) + 2).toList());
  }

  @Test
  void aLongRunOfChangedEntriesStaysBetweenTheUnchangedOnes() throws Exception {
    YamlEntries before = read(YamlEntries.NONE);
    IntStream.range(100, 1_000)
        .forEach(i -> entries.set(i, entries.get(i).replace("192.0.2.1", "192.0.2.2")));

    YamlEntries read = read(before);

    assertThat(read.all().stream().map(PlannedEntry::owner).toList())
        .isEqualTo(owners(IntStream.range(0, NAMES)));
    assertThat(read.added().stream().map(PlannedEntry::owner).toList())
        .isEqualTo(owners(IntStream.range(100, 1_000)));
  }

  @Test
  void theFirstSyntaxErrorIsReportedWhateverFollows() {
    entries.set(1_000, "n1000:\n  type: A\n  value: ]\n");
    entries.set(1_600, "n1600:\n  type: A\n  value: ]\n");
    entries.set(2_200, "{irregular\n");

    var failure = catchThrowableOfType(IrregularException.class, () -> read(YamlEntries.NONE));

    assertThat(failure.problem().map(it -> it.in("f").line())).contains(lineOf(1_000) + 2);
  }

  @Test
  void aNameThatTwoBatchesHaveIsNoticed() {
    entries.set(4_000, entries.getFirst());

    assertThatThrownBy(() -> read(YamlEntries.NONE)).isInstanceOf(IrregularException.class);
  }
}
