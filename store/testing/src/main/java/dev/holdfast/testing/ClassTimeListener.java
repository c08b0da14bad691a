package dev.holdfast.testing;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/// Appends the module, name, wall time and CPU time of each test class to the file that the system
/// property `tests.times` names. `./mvnw` sets that property, and reports the times at its end.
///
/// A class is charged with all CPU time that its JVM and the child processes have used after the
/// previous class, so the first class includes the start of the JVM. Processes that detach
/// themselves, such as those of `holdfast up --detach`, are missed.
public final class ClassTimeListener implements TestExecutionListener {

  private static final String FILE = System.getProperty("tests.times");

  /// Linux counts CPU time in these units on all machines.
  private static final Duration TICK = Duration.ofMillis(10);

  /// Static, because Surefire makes a new listener for each class.
  private static Duration charged = Duration.ZERO;

  private long startNanos;

  @Override
  public void executionStarted(TestIdentifier test) {
    if (isMeasured(test)) {
      startNanos = System.nanoTime();
    }
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (!isMeasured(test)) {
      return;
    }
    Path file = Path.of(FILE);
    Path root = file.getParent().getParent();
    String line =
        String.format(
            Locale.ROOT,
            "%s %s %.2f %.2f%n",
            root.relativize(Path.of("").toAbsolutePath()),
            test.getLegacyReportingName(),
            (System.nanoTime() - startNanos) / 1e9,
            charge().toMillis() / 1e3);
    try {
      Files.createDirectories(file.getParent());
      Files.writeString(file, line, CREATE, APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot record the time of a test in " + file, e);
    }
  }

  /// The id of a top-level class has two segments: the engine and the class.
  private static boolean isMeasured(TestIdentifier test) {
    return FILE != null && test.getUniqueIdObject().getSegments().size() == 2;
  }

  private static synchronized Duration charge() {
    Duration before = charged;
    Duration total = cpuTimeWithChildren();
    charged = total.compareTo(before) > 0 ? total : before;
    return charged.minus(before);
  }

  /// The CPU time of this JVM and its descendants. Only Linux reports it for those that have ended.
  static Duration cpuTimeWithChildren() {
    ProcessHandle self = ProcessHandle.current();
    return Stream.concat(Stream.of(self), self.descendants())
        .map(ClassTimeListener::cpuTime)
        .reduce(Duration.ZERO, Duration::plus);
  }

  private static Duration cpuTime(ProcessHandle process) {
    try {
      String stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
      // The fields utime, stime, cutime and cstime of proc(5). The name before them can have
      // spaces.
      return TICK.multipliedBy(
          Stream.of(stat.substring(stat.lastIndexOf(')') + 2).split(" "))
              .skip(11)
              .limit(4)
              .mapToLong(Long::parseLong)
              .sum());
    } catch (IOException _) {
      // This is not Linux, or the process has just ended.
      return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }
  }
}
