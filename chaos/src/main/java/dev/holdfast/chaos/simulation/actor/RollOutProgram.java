package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.rollout.Gate;
import dev.holdfast.rollout.GateAnswer;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.zone.Zone;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Gives the planners' zone a rollout policy, and plays its gate and its operator. Results are
/// random, and arrive late or twice. At the end of the run, it removes the policy.
public final class RollOutProgram implements Process.Program {

  private static final DomainName ZONE = SimulatedNames.RECONCILED;

  /// Nothing contacts this address: the program makes up the answers.
  private static final RollOutPolicy POLICY =
      new RollOutPolicy(
          List.of(20, 60, 100), Duration.ofSeconds(1), Gate.http("http://127.0.0.1/"));

  private boolean isFinishing;
  private boolean isDone;

  @Override
  public void run(Process me) {
    Client client = new Client(me);
    while (!isDone) {
      try {
        if (isFinishing) {
          isDone = removePolicy(client);
        } else {
          act(me, client);
        }
      } catch (UnreachableException trouble) {
        me.log(() -> "tries again: no node answered");
      }
      me.sleep(me.random().between(100_000, 2_000_000));
    }
  }

  private static void act(Process me, Client client) {
    State state = client.read();
    Optional<Zone> zone = state.zones().find(ZONE);
    if (zone.filter(Zone::isStaged).isEmpty()) {
      client.call(new Command.SetRollOutPolicy(ZONE, Optional.of(POLICY)), "");
      return;
    }
    Optional<RollOut> rollOut = zone.get().rollOut();
    if (rollOut.filter(RollOut::isRunning).isPresent()) {
      decide(me, client, rollOut.get(), state.clock());
    } else if (rollOut.filter(RollOut::isAborted).isPresent() && me.random().happens(0.5)) {
      client.call(new Command.ResumeRollOut(ZONE, rollOut.get().id()), "corrected");
    }
  }

  private static void decide(Process me, Client client, RollOut rollOut, Instant readAt) {
    SeededRandom random = me.random();
    long step = rollOut.stage().step();
    me.sleep(random.skewed(0, 3_000_000));
    switch (random.below(8)) {
      case 0 -> client.call(new Command.AbortRollOut(ZONE, rollOut.id()), "it looks wrong");
      case 1, 2, 3 -> {
        // Few runs last as long as the TTLs, so most stages pass by an override.
        Command grant =
            new Command.GrantOverride(
                List.of(RollOutPolicy.RULE), List.of(ZONE), Duration.ofMinutes(1), 1);
        if (client.call(grant, "in a hurry").outcome() instanceof Outcome.OverrideGranted it) {
          client.call(new Command.ApproveStage(ZONE, step, List.of(it.override())), "");
        }
      }
      default -> {
        GateAnswer.Verdict verdict = random.pick(List.of(GateAnswer.Verdict.values()));
        Command report = new Command.ReportGate(ZONE, step, new GateAnswer(verdict, "", readAt));
        client.call(report, "");
        client.call(report, "another enactor");
      }
    }
  }

  private static boolean removePolicy(Client client) {
    Optional<Zone> zone = client.read().zones().find(ZONE).filter(Zone::isStaged);
    zone.flatMap(Zone::rollOut)
        .ifPresent(rollOut -> client.call(new Command.ResumeRollOut(ZONE, rollOut.id()), ""));
    zone.ifPresent(_ -> client.call(new Command.SetRollOutPolicy(ZONE, Optional.empty()), ""));
    return zone.isEmpty();
  }

  public void finish() {
    isFinishing = true;
  }

  public boolean isDone() {
    return isDone;
  }
}
