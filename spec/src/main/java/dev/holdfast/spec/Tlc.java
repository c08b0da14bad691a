package dev.holdfast.spec;

import dev.holdfast.spec.replay.Replay;
import java.nio.file.Path;
import java.time.Duration;
import tlc2.TLC;
import tlc2.TLCGlobals;
import tlc2.output.EC;
import tlc2.tool.AbstractChecker;

/// One run of TLC, which also prints its progress every half second: TLC itself does so once a
/// minute.
final class Tlc {

  /// Starts a line with the number of distinct states so far.
  static final String STATES_SO_FAR = "distinct states so far: ";

  /// Starts a line with an action and how often it was taken.
  static final String TAKEN = "action taken: ";

  private static final Duration BETWEEN_REPORTS = Duration.ofMillis(500);

  private Tlc() {}

  /// Returns the exit code of TLC's own main method.
  ///
  /// @param directory has the modules
  /// @param arguments TLC's own
  static int run(String directory, String... arguments) {
    Thread progress = Thread.ofPlatform().daemon().name("progress").start(Tlc::printProgress);
    try {
      TLC tlc = new TLC();
      if (!tlc.handleParameters(arguments)) {
        return EC.ExitStatus.ERROR;
      }
      tlc.setResolver(new TlcResolver(Path.of(directory)));
      ActionCounter counter = ActionCounter.in(tlc);
      int result = tlc.process();
      if (result == EC.NO_ERROR) {
        counter.print(TLCGlobals.mainChecker.tool);
      }
      int exitCode = EC.ExitStatus.errorConstantToExitStatus(result);
      Replay.print(exitCode, () -> TLCGlobals.mainChecker.tool);
      return exitCode;
    } finally {
      progress.interrupt();
    }
  }

  private static void printProgress() {
    try {
      while (true) {
        Thread.sleep(BETWEEN_REPORTS);
        AbstractChecker checker = TLCGlobals.mainChecker;
        if (checker != null) {
          System.err.println(STATES_SO_FAR + checker.getDistinctStatesGenerated());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
