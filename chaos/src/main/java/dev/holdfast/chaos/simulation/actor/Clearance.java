package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;

/// Removes all obstacles for the planners at the end of a run: freezes, guards, and open plans that
/// take up the limits.
public final class Clearance implements Process.Program {
  private boolean isDone;

  @Override
  public void run(Process me) {
    Client client = new Client(me);
    while (!isDone) {
      try {
        for (Plan.Open plan : client.read().plans().open()) {
          client.call(new Command.AbandonPlan(plan.generation()), "nobody finishes it");
        }
        client.call(SimulatedNames.creation(SimulatedNames.RECONCILED), "");
        EditorProgram.lift(client);
        isDone = true;
      } catch (UnreachableException trouble) {
        me.log(() -> "tries again: no node answered");
      }
    }
  }

  public boolean isDone() {
    return isDone;
  }
}
