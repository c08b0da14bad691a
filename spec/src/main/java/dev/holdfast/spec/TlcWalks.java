package dev.holdfast.spec;

import dev.holdfast.spec.replay.Replay;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import tlc2.TLCGlobals;
import tlc2.output.EC;
import tlc2.output.MP;
import tlc2.tool.ITool;
import tlc2.tool.Simulator;
import tlc2.tool.liveness.NoOpLiveCheck;
import tlc2.util.FP64;
import tlc2.util.RandomGenerator;
import tlc2.value.RandomEnumerableValues;
import util.Assert;

/// One run of TLC's simulator, which its option `-simulate` starts. That option has no time limit,
/// and it also checks liveness, for which this version of TLC reports false counterexamples. These
/// walks check only invariants and the properties of steps.
final class TlcWalks {

  /// The first of the [#arguments].
  static final String MARK = "-walks";

  /// Starts a line with the number of walks that a run has taken.
  static final String TAKEN = "walks taken: ";

  /// A walk also ends at a state without a next one.
  private static final int MAX_STEPS = 100;

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private TlcWalks() {}

  static List<String> arguments(Check check, Duration time, long seed) {
    return List.of(
        MARK, check.module(), check.configuration(), time.toString(), Long.toString(seed));
  }

  /// Returns the exit code that TLC would have.
  ///
  /// @param directory has the modules and the configuration
  static int run(String directory, String... arguments) throws Exception {
    long seed = Long.parseLong(arguments[4]);
    TLCGlobals.tool = true;
    FP64.Init(0);
    RandomEnumerableValues.setSeed(seed);
    int result;
    try {
      TLCGlobals.simulator =
          new Simulator(
              arguments[1],
              arguments[2],
              null,
              true,
              MAX_STEPS,
              Long.MAX_VALUE,
              new RandomGenerator(seed),
              seed,
              new TlcResolver(Path.of(directory)),
              1);
      result = walk(TLCGlobals.simulator, Duration.parse(arguments[3]));
    } catch (Assert.TLCRuntimeException problem) {
      MP.printTLCRuntimeException(problem);
      result = problem.errorCode;
    }
    int exitCode = EC.ExitStatus.errorConstantToExitStatus(result);
    Replay.print(exitCode, TlcWalks::tool);
    return exitCode;
  }

  private static ITool tool() {
    try {
      return (ITool) field(TLCGlobals.simulator, "tool").get(TLCGlobals.simulator);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this TLC has another simulator", e);
    }
  }

  private static int walk(Simulator simulator, Duration time) throws Exception {
    for (Object worker : (List<?>) field(simulator, "workers").get(simulator)) {
      field(worker, "liveCheck").set(worker, new NoOpLiveCheck(null, ""));
    }
    LongAdder walks = (LongAdder) field(simulator, "numOfGenTraces").get(simulator);
    Thread timer = Thread.ofVirtual().start(() -> stop(simulator, time, walks));
    try {
      int result = simulator.simulate();
      System.out.println(TAKEN + walks.sum());
      return result;
    } finally {
      timer.interrupt();
    }
  }

  /// Stops the walks after `time`, but not before the first one has ended.
  private static void stop(Simulator simulator, Duration time, LongAdder walks) {
    try {
      Thread.sleep(time);
      while (walks.sum() == 0) {
        Thread.sleep(POLL_INTERVAL);
      }
      simulator.stop();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static Field field(Object owner, String name) throws NoSuchFieldException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }
}
