package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.agents.enactor.EnactorOptions;
import dev.holdfast.agents.enactor.EnactorPass;
import dev.holdfast.agents.enactor.EnactorStep;
import dev.holdfast.chaos.simulation.engine.CoverageGoal;
import java.time.Duration;

/// Runs the product's enactor pass repeatedly. Its `Pace` logs each step, and delays it while the
/// enactor is starved.
final class EnactorProgram implements Process.Program {

  private static final Duration OPEN_OLDER_THAN = Duration.ofSeconds(60);
  private static final long TURN_LOST_MICROS = 2_000_000;
  private static final long BACK_OFF_MICROS = 1_000_000;

  @Override
  public void run(Process me) {
    ProcessBehaviour behaviour = me.environment().behaviour();
    EnactorOptions options =
        EnactorOptions.DEFAULT
            .withAtomic(behaviour.isAtomic())
            .withSliceSize(behaviour.sliceSize())
            .withKeepPlans(behaviour.keepPlans());
    EnactorPass pass =
        new EnactorPass(
            new SimulatedPlans(new Client(me), OPEN_OLDER_THAN), options, step -> pace(me, step));
    long walked = 0;
    while (true) {
      try {
        walked = pass.run(walked);
        me.sleep(me.random().between(10_000, behaviour.thinkMicros()));
      } catch (UnreachableException trouble) {
        me.sleep(BACK_OFF_MICROS);
      } catch (InterruptedException impossible) {
        throw new IllegalStateException("nobody interrupts an enactor here", impossible);
      }
    }
  }

  private static void pace(Process me, EnactorStep step) {
    if (step instanceof EnactorStep.Overtaken) {
      me.count(CoverageGoal.PLAN_GONE);
    }
    me.log(() -> words(step));
    me.reached(step);
    while (me.isStarved()) {
      me.count(CoverageGoal.ENACTOR_STARVED);
      me.sleep(me.random().between(1, TURN_LOST_MICROS));
    }
    me.sleep(me.random().skewed(0, me.environment().behaviour().thinkMicros() / 4));
  }

  private static String words(EnactorStep step) {
    return switch (step) {
      case EnactorStep.TookPlan took ->
          "takes plan %d; names to write: %d".formatted(took.generation(), took.endpoints());
      case EnactorStep.BeforeWrite write ->
          "is about to write slice %d of %d of plan %d"
              .formatted(write.slice(), write.slices(), write.generation());
      case EnactorStep.Wrote wrote ->
          "wrote slice %d of plan %d: %d live, %d already live, %d refused"
              .formatted(
                  wrote.slice(),
                  wrote.generation(),
                  wrote.response().getEnactedCount(),
                  wrote.response().getAlreadyLiveCount(),
                  wrote.response().getRefusedCount());
      case EnactorStep.Overtaken gone ->
          "leaves plan %d alone, which is gone".formatted(gone.generation());
      case EnactorStep.BeforeCleanUp _ -> "is about to ask for cleanup";
      case EnactorStep.PassDone done ->
          "has finished its pass; the newest plan is %d".formatted(done.generation());
    };
  }
}
