package dev.holdfast.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.JavaCommand;
import dev.holdfast.process.Program;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the real TLC on small modules, each with a different mistake.
@Tag("thorough")
class CheckerIT {

  private static final Expectation HOLDS = holds();
  private static final TlcPool POOL = TlcPool.forShortUse();

  @AfterAll
  static void endTlc() {
    POOL.close();
  }

  @Test
  void reportsStatesAndTimeOfAModelThatHolds() throws Exception {
    CheckResult result = run("Counter", HOLDS);
    assertThat(result.verdict()).isEqualTo(new CheckOutcome.AsExpected());
    assertThat(result.distinctStates()).isEqualTo(4);
    assertThat(result.elapsed()).isPositive();
  }

  @Test
  void aBrokenInvariantIsAsExpectedOnlyUnderItsOwnName() throws Exception {
    assertThat(run("Counter_small", breaks(Breach.Kind.STATE, "Small")).isAsExpected()).isTrue();
    assertThat(why(run("Counter_small", HOLDS)))
        .isEqualTo("All properties must hold, but the model breaks Small.");
    assertThat(why(run("Counter_small", breaks(Breach.Kind.STATE, "Bounded"))))
        .isEqualTo("The configuration does not check Bounded, so TLC cannot find it broken.");
  }

  @Test
  void distinguishesBrokenStatesStepsAndLiveness() throws Exception {
    assertThat(run("Counter_step", breaks(Breach.Kind.STEP, "StaysEven")).isAsExpected()).isTrue();
    assertThat(run("Counter_live", breaks(Breach.Kind.LIVENESS, "GetsBeyond")).isAsExpected())
        .isTrue();
    assertThat(why(run("Counter_live", breaks(Breach.Kind.STATE, "GetsBeyond"))))
        .isEqualTo(
            "The expected result is that the model breaks GetsBeyond, but it breaks GetsBeyond for"
                + " ever.");
  }

  @Test
  void aStepOutsideTheRefinedSpecificationBreaksTheRefinement() throws Exception {
    assertThat(run("Counter_refines", breaks(Breach.Kind.STEP, "RefinesEven")).isAsExpected())
        .isTrue();
    assertThat(why(run("Counter_refines", HOLDS)))
        .isEqualTo("All properties must hold, but the model breaks RefinesEven by a step.");
  }

  @Test
  void aModelThatHoldsWhereABreachWasExpectedFails() throws Exception {
    assertThat(why(run("Counter", breaks(Breach.Kind.STATE, "Bounded"))))
        .isEqualTo("TLC must find a counterexample to Bounded, but it holds in every state.");
  }

  @Test
  void anActionThatIsNeverTakenFails() throws Exception {
    assertThat(why(run("Counter_idle", HOLDS)))
        .isEqualTo("The model never takes these actions, so it does not check them: Never.");
    assertThat(run("Counter_idle", holds("Never")).isAsExpected()).isTrue();
  }

  @Test
  void anActionThatIsTakenButListedAsNeverTakenFails() throws Exception {
    assertThat(why(run("Counter_idle", holds("Never", "Up"))))
        .isEqualTo("The model takes actions that checks.txt lists as never taken: Up.");
    assertThat(why(run("Counter", holds("Down"))))
        .isEqualTo("checks.txt names actions that the module does not have: Down.");
  }

  @Test
  void aModuleThatDoesNotParseFails() throws Exception {
    assertThat(why(run("Unfinished", HOLDS)))
        .startsWith("The module does not parse: ***Parse Error***")
        .contains("at line 6, column 1");
  }

  @Test
  void aConfigurationThatDoesNotFitItsModuleFails() throws Exception {
    assertThat(why(run("Counter_misspelt", HOLDS)))
        .isEqualTo("The configuration sets the constant Mx, which Counter does not declare.");
    assertThat(why(run("Counter_unset", HOLDS)))
        .isEqualTo(
            "The configuration does not fit the module: The constant parameter Max is not"
                + " assigned a value by the configuration file.");
    assertThat(why(run("Counter_nameless", HOLDS)))
        .isEqualTo(
            "The configuration does not fit the module: The invariant Bonded specified in the"
                + " configuration file is not defined in the specification.");
  }

  @Test
  void anInvalidExpressionOrAssumptionFails() throws Exception {
    assertThat(why(run("Counter_senseless", HOLDS)))
        .startsWith("An expression cannot be evaluated: Attempted to select field");
    assertThat(why(run("Counter_assumed", HOLDS)))
        .startsWith("An assumption of the module is false: Assumption line");
  }

  @Test
  void aDeadlockFailsIfTheConfigurationChecksForIt() throws Exception {
    assertThat(why(run("Counter_stuck", HOLDS)))
        .isEqualTo("A state has no next state: Deadlock reached.");
  }

  @Test
  void brokenLivenessThatCannotBeNamedFails() throws Exception {
    assertThat(why(run("Counter_two_live", breaks(Breach.Kind.LIVENESS, "GetsBeyond"))))
        .isEqualTo(
            "One of GetsHigh, GetsBeyond is broken, but TLC does not report which. Check them one"
                + " at a time.");
  }

  @Test
  void refusesSymmetryWithLivenessButNotWithAPropertyOfSteps() throws Exception {
    assertThat(why(run("Pair_live", HOLDS)))
        .isEqualTo(
            "TLC cannot check liveness reliably under SYMMETRY. Remove SYMMETRY from the"
                + " configuration.");
    assertThat(run("Pair", HOLDS).isAsExpected()).isTrue();
  }

  @Test
  void earlierRunsInTheSameJvmDoNotChangeAResult() throws Exception {
    List<Check> checks = new ArrayList<>(Checks.matching("Incident_backward"));
    checks.addAll(Checks.matching("HoldfastWithout_bug_fence"));
    checks.add(check("Counter_live", HOLDS));
    checks.add(check("Pair_live", HOLDS));

    assertThat(inOneJvm(checks.reversed()).reversed()).isEqualTo(inOneJvm(checks));
  }

  /// Runs each check twice in one new JVM, and returns its verdicts and numbers of states.
  private static List<String> inOneJvm(List<Check> checks) throws InterruptedException {
    List<Check> twice = checks.stream().flatMap(check -> Stream.of(check, check)).toList();
    try (TlcPool pool = TlcPool.forShortUse()) {
      return Checker.run(twice, ProgressListener.NONE, pool, 1).stream()
          .map(result -> result.verdict() + " " + result.distinctStates())
          .toList();
    }
  }

  @Test
  void aMissingModuleOrConfigurationFails() throws Exception {
    assertThat(why(run("Nothing", HOLDS))).isEqualTo("There is no file Nothing.tla.");
    assertThat(why(run("Counter_nothing", HOLDS)))
        .isEqualTo("There is no file Counter_nothing.cfg.");
  }

  @Test
  void theListenerReceivesTheStartAndEndOfEachCheck() throws Exception {
    List<String> received = new ArrayList<>();
    List<CheckResult> results =
        Checker.run(
            List.of(check("Counter", HOLDS), check("Counter_idle", HOLDS)),
            new ProgressListener() {
              @Override
              public void started(Check check) {
                received.add("started " + check.configuration());
              }

              @Override
              public void finished(CheckResult result) {
                received.add("finished " + result.check().configuration());
              }
            });
    assertThat(results)
        .extracting(result -> result.check().configuration())
        .containsExactly("Counter", "Counter_idle");
    assertThat(received)
        .containsExactlyInAnyOrder(
            "started Counter", "finished Counter", "started Counter_idle", "finished Counter_idle");
  }

  @Test
  void anInterruptedRunLeavesNoTlcBehind() throws Exception {
    List<ProcessHandle> before = tlcs();
    CountDownLatch underWay = new CountDownLatch(1);
    CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
    Thread caller = Thread.ofPlatform().start(() -> interrupted.complete(isInterrupted(underWay)));
    underWay.await();
    assertThat(tlcs()).hasSizeGreaterThan(before.size());
    caller.interrupt();
    assertThat(interrupted.get()).isTrue();
    assertThat(tlcs()).isSubsetOf(before);
  }

  @Test
  void aTerminatedProgramLeavesNoTlcAndNoFilesBehind(@TempDir Path temporary) throws Exception {
    List<String> options = List.of("-Djava.io.tmpdir=" + temporary);
    ChildProcess program =
        Program.of(JavaCommand.of(options, LongRun.class, List.of())).showErrors().start();
    assertThat(program.output().readLine()).as("progress").isNotNull();
    List<ProcessHandle> tlcs = program.handle().descendants().toList();
    assertThat(program.stop(Duration.ofMinutes(2))).as("ended by SIGTERM").isTrue();
    assertThat(tlcs).isNotEmpty().noneMatch(ProcessHandle::isAlive);
    assertThat(temporary).isEmptyDirectory();
  }

  /// Runs a check that would take a minute, and returns whether it was interrupted.
  private static boolean isInterrupted(CountDownLatch underWay) {
    try {
      Checker.run(
          Checks.matching("Claims_two_endpoints_long"),
          new ProgressListener() {
            @Override
            public void progressed(Check check, long distinctStates) {
              underWay.countDown();
            }
          });
      return false;
    } catch (InterruptedException e) {
      return true;
    }
  }

  private static List<ProcessHandle> tlcs() {
    return ProcessHandle.current()
        .children()
        .filter(child -> child.info().commandLine().orElse("").contains(Tlc.class.getName()))
        .toList();
  }

  private static CheckResult run(String configuration, Expectation expected)
      throws InterruptedException {
    return Checker.run(List.of(check(configuration, expected)), ProgressListener.NONE, POOL, 2)
        .getFirst();
  }

  private static Check check(String configuration, Expectation expected) {
    return new Check(Check.Set.FAST, configuration, expected);
  }

  private static Expectation holds(String... never) {
    return new Expectation.Holds(new TreeSet<>(List.of(never)));
  }

  private static Expectation breaks(Breach.Kind kind, String property) {
    return new Expectation.Breaks(new Breach(kind, property));
  }

  private static String why(CheckResult result) {
    return result.verdict() instanceof CheckOutcome.Unexpected(String why) ? why : "as expected";
  }
}
