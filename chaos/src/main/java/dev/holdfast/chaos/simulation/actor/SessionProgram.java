package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.chaos.simulation.judge.BreachException;
import dev.holdfast.protocol.state.State;
import java.util.Optional;

/// Reads continuously, from the leader or from any node, and must never receive an older state than
/// before.
final class SessionProgram implements Process.Program {

  @Override
  public void run(Process me) {
    Client client = new Client(me);
    long seen = 0;
    while (true) {
      me.sleep(me.random().between(10_000, me.environment().behaviour().thinkMicros()));
      try {
        Optional<State> state =
            me.random().happens(0.5)
                ? client.readLocal(me.random().below(me.environment().cluster().size()))
                : Optional.of(client.read());
        long now = state.map(State::revision).orElse(seen);
        if (now < seen) {
          throw new BreachException(
              "reads move on",
              "%s saw revision %d after revision %d".formatted(me.name(), now, seen));
        }
        seen = now;
      } catch (UnreachableException trouble) {
        me.log(() -> "gives a read up: no node answered");
      }
    }
  }
}
