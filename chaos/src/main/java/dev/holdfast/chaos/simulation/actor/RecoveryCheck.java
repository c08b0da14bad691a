package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.guard.GuardSettings;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import java.util.List;
import java.util.Optional;

/// What must be possible in every state, even with all plan limits reached: ending rollbacks,
/// lifting freezes and guards, and sealing a new plan. The remaining enactors enact it. Freezes and
/// guards are lifted repeatedly, because an earlier request may still set new ones.
public final class RecoveryCheck implements Process.Program {

  private static final long PAUSE_MICROS = 10_000_000;

  private boolean crowded;
  private long generation;

  @Override
  public void run(Process me) {
    Client client = new Client(me);
    while (true) {
      try {
        if (!crowded) {
          crowded = true;
          new PlanLimitProgram(me, client).fill();
        }
        tidy(client);
        if (generation == 0) {
          publish(me, client);
        } else {
          me.sleep(PAUSE_MICROS);
        }
      } catch (UnreachableException trouble) {
        me.log(() -> "tries again: no node answered");
      }
    }
  }

  private static void tidy(Client client) {
    client.call(new Command.Unfreeze(new Command.Held.WholeStore()), "");
    client.call(new Command.Unfreeze(new Command.Held.WholeZone(SimulatedNames.PLANNED)), "");
    for (DomainName owner : SimulatedNames.planned()) {
      client.call(new Command.Unfreeze(new Command.Held.Endpoints(List.of(owner))), "");
    }
    client.call(
        new Command.SetGuards(SimulatedNames.PLANNED, Optional.empty(), GuardSettings.NONE), "");
    client.call(new Command.GiveBack(SimulatedNames.planned()), "");
    client.call(SimulatedNames.creation(SimulatedNames.PLANNED), "");
  }

  private void publish(Process me, Client client) {
    if (client.call(new Command.OpenPlan(), "").outcome() instanceof Outcome.PlanOpened opened) {
      List<Command.Desired> desired =
          SimulatedNames.planned().stream()
              .map(owner -> new Command.Desired(owner, SimulatedNames.contents(owner, me.random())))
              .toList();
      if (SubmitterProgram.submit(client, opened.generation(), desired, me.random())) {
        generation = opened.generation();
        return;
      }
    }
    me.log(() -> "has to wait until open plans are given up");
    me.environment().timeline().idle(Limits.IDLE_PLAN);
  }

  /// Whether the plan is live at all its endpoints in this state.
  public boolean isLive(State state) {
    return generation != 0
        && SimulatedNames.planned().stream()
            .allMatch(owner ->
                state
                    .zones()
                    .enclosing(owner)
                    .flatMap(zone -> zone.endpoint(owner))
                    .filter(endpoint -> endpoint.live().generation() == generation)
                    .isPresent());
  }
}
