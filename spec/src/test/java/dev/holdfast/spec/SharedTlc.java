package dev.holdfast.spec;

import dev.holdfast.testing.TestSize;
import java.util.List;

/// The JVMs in which the tests run TLC. All test classes share them, so that TLC is compiled only
/// once. They end when the JVM of the tests does, because their input ends then.
public final class SharedTlc {

  public static final TlcPool POOL = TlcPool.forLongUse();

  private SharedTlc() {}

  /// Checks a user's model with one thread.
  public static CheckRun.Outcome run(Model model) throws InterruptedException {
    return CheckRun.of(model.check(), model, 1, POOL, _ -> {});
  }

  public static List<CheckResult> run(List<Check> checks, ProgressListener listener)
      throws InterruptedException {
    // A second CPU needs a second JVM, which would compile TLC once more.
    int processors = TestSize.choose(1, Runtime.getRuntime().availableProcessors());
    return Checker.run(checks, listener, POOL, processors);
  }
}
