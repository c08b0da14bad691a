package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.agents.directory.FilesHistory;
import dev.holdfast.agents.planner.Planner;
import dev.holdfast.agents.planner.PlannerStore;
import dev.holdfast.chaos.simulation.engine.CoverageGoal;
import dev.holdfast.chaos.simulation.engine.Timeline;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.wanted.HealthCheck;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;

/// Runs the product's planner, and restarts it now and then.
///
/// The product takes each kind of step in a thread of its own. Here a step may stall before any
/// call to the store, and steps of other kinds may run in between.
final class PlannerProgram implements Process.Program {
  private static final long MAX_PAUSE_MICROS = 1_000_000;
  private static final long FIRST_CHECKS_MICROS = 3_000_000;
  private static final double RESTARTS = 0.03;
  private static final double STALLS = 0.1;
  private static final double INTERLEAVES = 0.15;

  private enum Step {
    FILES,
    HEALTH,
    REPORT
  }

  @Override
  public void run(Process me) {
    PlanSources sources = me.environment().sources();
    if (!sources.hasPlanner(me.name())) {
      return;
    }
    Client client = new Client(me);
    while (true) {
      Life life = new Life(me, client);
      do {
        me.sleep(me.random().between(10_000, MAX_PAUSE_MICROS));
        for (Step step : Step.values()) {
          life.take(step);
        }
        life.takenIn.ifPresent(files -> sources.judge().tookIn(me.name(), files));
      } while (sources.isFinal() || !me.random().happens(RESTARTS));
      me.count(CoverageGoal.PLANNER_RESTARTED);
      me.log(() -> "restarts");
    }
  }

  /// A planner from one start to the next.
  private static final class Life {
    private final Process me;
    private final PlanSources sources;
    private final Planner planner;
    private final long checksFromMicros;
    private final Set<Step> running = EnumSet.noneOf(Step.class);

    /// The number of the files with which a step has last succeeded.
    private OptionalInt takenIn = OptionalInt.empty();

    Life(Process me, Client client) {
      this.me = me;
      this.sources = me.environment().sources();
      this.checksFromMicros = me.nowMicros() + me.random().skewed(0, FIRST_CHECKS_MICROS);
      this.planner =
          new Planner(
              new Planner.Identity(me.name(), "plans", ""),
              () -> sources.directory(me.name()),
              FilesHistory.NONE,
              new SimulatedHealth(me.name(), client, this::check),
              new SimulatedPlannerStore(
                  me.name(), me.random(), me.environment().eventLog(), client, this::beforeCall),
              this::now);
    }

    /// Leaves out the times in which nothing happens. Otherwise the comparison of all names would
    /// become due, and make up for a change that the planner has missed.
    private Instant now() {
      return Timeline.BEGINNING.plus(me.environment().timeline().elapsed());
    }

    /// A planner has no results for a while after its start.
    private List<Backend> check(List<HealthCheck> checks) {
      return me.nowMicros() < checksFromMicros
          ? List.of()
          : checks.stream()
              .map(check ->
                  new Backend(
                      check.key(),
                      sources.down().contains(PlanSources.backend(check)) ? "no answer" : "",
                      List.of()))
              .toList();
    }

    private void beforeCall() {
      if (me.random().happens(STALLS)) {
        me.sleep(me.random().skewed(0, me.environment().behaviour().thinkMicros()));
      }
      if (me.random().happens(INTERLEAVES)) {
        take(me.random().pick(List.of(Step.values())));
      }
    }

    void take(Step step) {
      // As in the product, the first report follows the first poll of the files.
      if (step == Step.REPORT && takenIn.isEmpty() || !running.add(step)) {
        return;
      }
      try {
        switch (step) {
          case FILES -> {
            int files = sources.delivered(me.name());
            planner.followFiles();
            takenIn = OptionalInt.of(files);
          }
          case HEALTH -> planner.followHealth();
          case REPORT -> planner.report();
        }
      } catch (UnreachableException | PlannerStore.NotAcceptedException trouble) {
        me.log(() -> "tries again: " + trouble.getMessage());
      } catch (InterruptedException impossible) {
        throw new IllegalStateException("nobody interrupts a planner here", impossible);
      } finally {
        running.remove(step);
      }
    }
  }
}
