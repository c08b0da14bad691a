package dev.holdfast.chaos.delayed;

import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// The fault of 19 October 2025 in every form: an enactor is held at any step of its pass, and
/// released after any of several events. No answer may go back or be empty, the newest plan must be
/// live and not be cleaned up, and late writes must be refused and audited.
@Tag("thorough")
class DelayedEnactorIT {

  @TempDir private static Path directory;

  private static DelayedEnactorCluster fixture;
  private static LateEnactorChecks checks;

  @BeforeAll
  static void open() throws InterruptedException {
    fixture = DelayedEnactorCluster.open(directory);
    checks = new LateEnactorChecks(fixture);
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  @TestFactory
  Stream<DynamicContainer> refusesLateWritesFromEveryStep() {
    return Stream.of(Release.values())
        .map(release ->
            dynamicContainer(
                "let go " + release,
                Stream.of(Mode.values()).flatMap(mode -> cells(release, mode))));
  }

  private static Stream<DynamicTest> cells(Release release, Mode mode) {
    return release.isSlow() ? together(release, mode) : eachAlone(release, mode);
  }

  private static Stream<DynamicTest> eachAlone(Release release, Mode mode) {
    return Hold.of(mode).stream()
        .map(hold -> dynamicTest(name(mode, hold), () -> checks.holdOne(release, mode, hold)));
  }

  private static Stream<DynamicTest> together(Release release, Mode mode) {
    List<Hold> holds = Hold.of(mode);
    List<HeldEnactor> late = new ArrayList<>();
    return Stream.concat(
        Stream.of(
            dynamicTest(
                "%s: all are held, and then it happens".formatted(mode),
                () -> {
                  release.before(fixture);
                  for (Hold hold : holds) {
                    late.add(fixture.hold(mode, hold));
                  }
                  release.happen(fixture, late);
                  checks.answersAreRight();
                })),
        IntStream.range(0, holds.size())
            .mapToObj(i ->
                dynamicTest(
                    name(mode, holds.get(i)), () -> checks.releaseAndCheck(release, late.get(i)))));
  }

  private static String name(Mode mode, Hold hold) {
    return "%s: held %s".formatted(mode, hold);
  }
}
