package dev.holdfast.upgrade;

import static org.awaitility.Awaitility.await;

import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;

/// The daemons of a test. A wait fails as soon as one of them has ended, and shows their logs.
final class Processes implements AutoCloseable {

  /// These options save CPU time in short-lived JVMs, above all in those of a release, which have
  /// no AOT cache. They follow those of the launcher, which selects G1 for a node.
  static final String JAVA_OPTIONS =
      "-Xms192m -Xmx512m -XX:-UseG1GC -XX:+UseSerialGC -XX:MetaspaceSize=96m"
          + " -XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=3"
          + " -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote";

  private final List<ChildProcess> running = new ArrayList<>();

  /// @param program must log to a file
  ChildProcess start(Program program) throws IOException {
    running.add(program.start());
    return running.getLast();
  }

  void stop(ChildProcess process) {
    process.close();
    running.remove(process);
  }

  /// Stops all daemons as a service manager does, the last one first.
  void stopAll() {
    while (!running.isEmpty()) {
      running.removeLast().stop(MixedCluster.TIMEOUT);
    }
  }

  void until(String what, Callable<Boolean> condition) {
    waitFor(what, waiting -> waiting.until(condition));
  }

  /// Waits until an assertion holds. After a timeout, the message shows its last failure.
  void untilAsserted(String what, ThrowingRunnable assertion) {
    waitFor(what, waiting -> waiting.untilAsserted(assertion));
  }

  private void waitFor(String what, Consumer<ConditionFactory> condition) {
    try {
      condition.accept(
          await(what)
              .pollInSameThread()
              .pollDelay(Duration.ZERO)
              .pollInterval(Duration.ofMillis(250))
              .atMost(MixedCluster.TIMEOUT)
              .failFast(this::requireRunning));
    } catch (ConditionTimeoutException late) {
      throw new AssertionError(late.getMessage() + logs(), late);
    }
  }

  void requireRunning() {
    if (!running.stream().allMatch(ChildProcess::isAlive)) {
      throw new AssertionError("a process has ended by itself" + logs());
    }
  }

  private String logs() {
    StringBuilder logs = new StringBuilder();
    for (ChildProcess process : running) {
      logs.append(process.isAlive() ? "\n-- running:\n" : "\n-- ended:\n");
      try {
        List<String> lines = process.printed().lines().toList();
        logs.append(String.join("\n", lines.subList(Math.max(0, lines.size() - 15), lines.size())));
      } catch (IOException unreadable) {
        logs.append(unreadable);
      }
    }
    return logs.toString();
  }

  /// Kills all daemons.
  @Override
  public void close() {
    running.forEach(ChildProcess::kill);
    running.clear();
  }
}
