package dev.holdfast.chaos.seeded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.judge.RuleViolation;
import dev.holdfast.testing.Rotation;
import dev.holdfast.testing.mutation.ChangedClasses;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Each bug is compiled into the product, real nodes run with it, and the check for it must report
/// it. The same scenarios find nothing without the bug.
///
/// Every bug needs nodes of its own, which cannot use the AOT cache. So the small size runs only
/// the bugs that [Rotation] selects by the commit.
@ExtendWith(Rotation.class)
@Tag("long")
class SeededBugsIT {

  private static final List<String> TABLE = new ArrayList<>();

  @TempDir Path directory;

  static List<SeededBug> bugs() {
    return Stream.concat(SeededBugs.alone().stream(), SeededBugs.together().stream()).toList();
  }

  static List<SeededBug> bugsToRun() {
    return Rotation.select(bugs());
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void everyBugCompiles(SeededBug bug) throws IOException {
    assertThat(ChangedClasses.of(bug.edits(), directory, System.getProperty("java.class.path")))
        .isNotEmptyDirectory();
  }

  @ParameterizedTest
  @MethodSource("bugsToRun")
  @Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void everyBugIsFound(SeededBug bug) throws Exception {
    ChangedNodes changes = new ChangedNodes(directory);
    ClusterOptions options =
        changes.with(bug.members(), bug.edits(), changes.withLists(bug.options()));
    options = changes.with(bug.means().nodes(), bug.means().edits(), options);
    try (RecordedCluster stage = RecordedCluster.open(options, false)) {
      long begun = System.nanoTime();
      bug.scenario().play(stage, bug.zone());
      List<RuleViolation> findings = stage.violations();
      changes.assertLoaded();
      Duration took = Duration.ofNanos(System.nanoTime() - begun);
      TABLE.add(
          "| %s | %s | %s | %.1f s |"
              .formatted(bug.name(), bug.fault(), bug.check(), took.toMillis() / 1e3));
      assertThat(findings).as(bug.name()).extracting(RuleViolation::rule).contains(bug.check());
    }
  }

  @Test
  void oneNodeWithoutABugIsClean() throws Exception {
    assertClean(bugsToRun().stream().filter(bug -> bug.nodes() == 1).toList());
  }

  @Test
  void threeNodesWithoutABugAreClean() throws Exception {
    assertClean(SeededBugs.together());
  }

  private void assertClean(List<SeededBug> bugs) throws Exception {
    ChangedNodes changes = new ChangedNodes(directory);
    ClusterOptions options = changes.withLists(bugs.getFirst().options());
    for (SeededBug bug : bugs) {
      options = changes.with(bug.means().nodes(), bug.means().edits(), options);
    }
    try (RecordedCluster stage = RecordedCluster.open(options, true)) {
      for (SeededBug bug : bugs) {
        bug.scenario().play(stage, bug.zone());
      }
      assertThat(stage.violations()).isEmpty();
      changes.assertLoaded();
    }
  }

  @AfterAll
  static void log() {
    System.out.println("| bug | fault that brings it out | check that sees it | time to find |");
    System.out.println("|---|---|---|--:|");
    TABLE.forEach(System.out::println);
  }
}
