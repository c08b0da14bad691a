package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.agents.health.HealthCheck;
import dev.holdfast.agents.health.HealthResults;
import dev.holdfast.agents.health.PoolHealth;
import dev.holdfast.agents.health.PooledRecordSet;
import dev.holdfast.agents.planner.Planner;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.protocol.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/// Runs the product's planner on plan files. They are rewritten now and then, also while the
/// planner reads them.
final class PlannerProgram implements Process.Program {

  private static final double FILES_CHANGE = 0.6;

  @Override
  public void run(Process me) {
    try (PlanFiles files = PlanFiles.create()) {
      Planner planner =
          new Planner(
              me.name(),
              "plans",
              files::contents,
              new NoBackends(),
              new SimulatedProposals(me, new Client(me), files),
              () -> Instant.EPOCH.plus(me.nowMicros(), ChronoUnit.MICROS));
      while (true) {
        me.sleep(me.chance().between(10_000, me.environment().habits().thinkMicros()));
        if (me.chance().happens(FILES_CHANGE)) {
          files.write(desired(me));
        }
        look(me, planner);
      }
    }
  }

  private static void look(Process me, Planner planner) {
    try {
      planner.followFiles();
      planner.report();
    } catch (UnreachableException trouble) {
      me.log(() -> "could not propose its plan: " + trouble.getMessage());
    } catch (InterruptedException impossible) {
      throw new IllegalStateException("nothing interrupts a simulated planner", impossible);
    }
  }

  /// The simulated files have no pools.
  private static final class NoBackends implements PoolHealth, HealthResults {
    @Override
    public void check(SortedTable<DomainName, List<PooledRecordSet>> pools) {}

    @Override
    public void exchange(boolean confirm) {}

    @Override
    public Set<DomainName> takeChanged() {
      return Set.of();
    }

    @Override
    public HealthResults results() {
      return this;
    }

    @Override
    public void awaitChange(Duration longest) {}

    @Override
    public Optional<String> trouble() {
      return Optional.empty();
    }

    @Override
    public void close() {}

    @Override
    public boolean isKnown(HealthCheck check) {
      return false;
    }

    @Override
    public boolean isDown(HealthCheck check) {
      return false;
    }

    @Override
    public OptionalInt weight(HealthCheck check) {
      return OptionalInt.empty();
    }
  }

  /// Contents for most endpoints; some may be retired.
  static List<Command.Desired> desired(Process me) {
    SeededRandom chance = me.chance();
    double naming = chance.happens(0.6) ? 1 : 0.3 + 0.7 * chance.fraction();
    List<Command.Desired> desired = new ArrayList<>();
    for (DomainName owner : SimulatedNames.ofPlans()) {
      if (chance.happens(naming)) {
        boolean retired = chance.happens(me.environment().habits().retiring());
        desired.add(
            new Command.Desired(
                owner, retired ? RecordSets.NONE : SimulatedNames.contents(owner, chance)));
      }
    }
    return desired;
  }
}
