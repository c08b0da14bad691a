package dev.holdfast.agents.directory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agents.git.TestClone;
import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.process.Program;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Checkout;
import dev.holdfast.testing.TestSize;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// Measures what finding the commit adds to reading plan files, and checks that it has no side
/// effects. The measurement runs in a new JVM, because loading JGit is a part of the cost.
@Tag("long")
class CheckoutCostIT {
  private static final int ZONES = TestSize.choose(20, 1_000);
  private static final int NAMES = 300;
  private static final int COMMITS = TestSize.choose(2_000, 100_000);
  private static final int ROUNDS = 5;

  @TempDir Path temporary;

  @Test
  void readsALongHistoryWithoutWritingOrStartingAnything() throws Exception {
    TestClone clone = TestClone.init(temporary.resolve("clone"));
    StringBuilder script = new StringBuilder();
    for (int i = 0; i < COMMITS; i++) {
      script.append(
          "commit refs/heads/main\ncommitter a <a> %d +0000\ndata 0\nM 644 inline count\ndata 6\n%06d\n"
              .formatted(1_000_000 + i, i));
    }
    clone.feed(script.toString(), "fast-import");
    String names =
        IntStream.range(0, NAMES)
            .mapToObj(i -> DirectoryFixture.entry("host" + i, i % 250))
            .collect(Collectors.joining());
    for (int i = 0; i < ZONES; i++) {
      clone.write("plans/z%d.example.yaml".formatted(i), names);
    }
    clone.commit("zones");
    Files.createDirectory(temporary.resolve("home"));
    Map<Path, FileStamp> before = stamps();
    assertThat(run("once", clone.plans(), "-verbose:class"))
        .anyMatch(it -> it.contains("org.eclipse.jgit"))
        .noneMatch(it -> it.contains("ProcessPipeInputStream"));
    assertThat(stamps()).isEqualTo(before);
    System.out.printf("%d zones of %d names, %d commits%n", ZONES, NAMES, COMMITS);
    run("rounds", clone.plans(), "-Xmx1g").forEach(System.out::println);
  }

  @Test
  void plainDirectoryLoadsNoClassOfJgit() throws Exception {
    Files.writeString(temporary.resolve("a.example.yaml"), DirectoryFixture.entry("www", 1));
    assertThat(run("once", temporary, "-verbose:class"))
        .anyMatch(it -> it.contains("CheckoutFinder"))
        .noneMatch(it -> it.contains("org.eclipse.jgit"));
  }

  /// A probe file changes the time of its directory, even if it is deleted again.
  private Map<Path, FileStamp> stamps() throws IOException {
    try (Stream<Path> all = Files.walk(temporary)) {
      return all.collect(Collectors.toMap(it -> it, FileStamp::of));
    }
  }

  private List<String> run(String mode, Path plans, String option) throws Exception {
    return Program.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            option,
            "-Duser.home=" + temporary.resolve("home"),
            "-cp",
            System.getProperty("java.class.path"),
            Measurement.class.getName(),
            mode,
            plans.toString())
        .output()
        .lines()
        .toList();
  }

  /// Prints the CPU time of each step in its own thread.
  static final class Measurement {
    private static final Map<String, List<Double>> MILLIS = new LinkedHashMap<>();

    static void main(String[] arguments) throws Exception {
      // Every command has started its logging before it reads files.
      LoggerFactory.getILoggerFactory();
      PlanSource source = PlanSource.of(Path.of(arguments[1]));
      PlanDirectory directory = PlanDirectory.of(source);
      timed("reading all files, new JVM", directory::read);
      timed(
          "finding the commit, new JVM",
          () -> {
            try (FilesCheckout found = FilesCheckout.of(directory, (_, _, _, _) -> false)) {
              return found
                  .zones()
                  .values()
                  .iterator()
                  .next()
                  .checkout()
                  .orElseThrow()
                  .commit()
                  .map(found::ancestors);
            }
          });
      if (arguments[0].equals("rounds")) {
        follow(directory, new TestClone(source.path().getParent()));
      }
      MILLIS.forEach((step, times) ->
          System.out.printf(
              Locale.ROOT,
              "%9.1f ms  %s%n",
              times.stream().sorted().toList().get(times.size() / 2),
              step));
    }

    private static void follow(PlanDirectory directory, TestClone clone) throws Exception {
      Map<DomainName, ZoneSnapshot> all = new HashMap<>();
      directory
          .inputs()
          .forEach(
              (zone, files) -> all.put(zone, ZoneSnapshot.ofPresent(directory.layout(), files)));
      DomainName zone = DomainName.of("z0.example");
      SortedSet<Path> files = new TreeSet<>(directory.inputs().get(zone));
      try (CheckoutFinder finder =
          new CheckoutFinder(directory.source(), Duration.ZERO, InstantSource.system())) {
        finder.find(directory.layout(), all, Set.of(), Optional.empty());
        for (int round = 0; round < ROUNDS; round++) {
          String before = finder.repository().head().orElseThrow();
          Files.writeString(
              files.first(), DirectoryFixture.entry("new" + round, 1), StandardOpenOption.APPEND);
          String id = clone.commit("next");
          timed("reading all files again", () -> PlanDirectory.read(directory.source()));
          timed("reading one zone", () -> PlanDirectory.read(files.first()));
          all.put(zone, ZoneSnapshot.ofPresent(directory.layout(), files));
          var found =
              timed(
                  "finding the next commit for all zones",
                  () -> finder.find(directory.layout(), all, Set.of(), Optional.empty()));
          assertThat(found.zones().values())
              .containsOnly(
                  new CheckoutResult.Known(Checkout.of(finder.repository().commit(id)), false));
          timed(
              "its ancestry and nearest ancestors",
              () ->
                  List.of(
                      finder.repository().ancestry(id, before), finder.repository().ancestors(id)));
          timed(
              "a check without a change",
              () -> finder.find(directory.layout(), all, Set.of(), Optional.of(found)));
        }
        String root = clone.git("rev-list", "--max-parents=0", "HEAD");
        assertThat(
                timed(
                    "ancestry across the whole history",
                    () ->
                        finder
                            .repository()
                            .ancestry(finder.repository().head().orElseThrow(), root)))
            .isEqualTo(Checkout.Ancestry.AFTER);
      }
    }

    private static <T> T timed(String step, Callable<T> work) throws Exception {
      ThreadMXBean threads = ManagementFactory.getThreadMXBean();
      long start = threads.getCurrentThreadCpuTime();
      T result = work.call();
      MILLIS
          .computeIfAbsent(step, _ -> new ArrayList<>())
          .add((threads.getCurrentThreadCpuTime() - start) / 1e6);
      return result;
    }
  }
}
