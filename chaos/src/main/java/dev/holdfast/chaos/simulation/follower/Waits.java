package dev.holdfast.chaos.simulation.follower;

import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.drift.DriftScan;
import dev.holdfast.server.drift.PlanObstacles;
import dev.holdfast.server.drift.WaitingNames;
import dev.holdfast.server.refresh.NameConditions;
import dev.holdfast.zone.Zones;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The drift and the progress of each plan, from [WaitingNames] with the dry runs that
/// [PlanObstacles] keeps in it.
final class Waits implements Follower {

  /// With the product's size, all names of a run would lie in one range, and any change would make
  /// the index read them all again.
  private static final int NAMES_PER_RANGE = 2;

  private final WaitingNames index = new WaitingNames(NAMES_PER_RANGE);

  @Override
  public Map<?, ?> read(State state, Zones other) {
    Map<Object, Object> shown = new HashMap<>();
    new DriftScan(index, NameConditions.NONE, state, state.clock(), Optional.empty())
        .entries(Optional.empty())
        .forEachRemaining(entry -> shown.put(entry.key(), entry));
    for (Plan.Sealed plan : state.plans().sealedNewestFirst()) {
      shown.put(
          "the progress of plan " + plan.generation(),
          new PlanObstacles(index, state, state.clock(), plan)
              .find(Command.Mode.INDEPENDENT, DomainName.ROOT)
              .progress());
    }
    return shown;
  }
}
