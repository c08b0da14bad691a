package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.protocol.refresh.AnswerIndex;
import dev.holdfast.protocol.state.State;

/// Proposes the refreshes that the product's index finds due, as a leader does. They take the way
/// of any other request, so they arrive late, twice or not at all.
final class RefresherProgram implements Process.Program {

  private static final long MAX_PAUSE_MICROS = 2_000_000;

  /// How often the index starts from nothing, as after the restart of a node.
  private static final double RESTARTS = 0.03;

  @Override
  public void run(Process me) {
    Client client = new Client(me);
    AnswerIndex index = new AnswerIndex();
    while (true) {
      me.sleep(me.random().between(10_000, MAX_PAUSE_MICROS));
      if (!me.environment().sources().isFinal() && me.random().happens(RESTARTS)) {
        index = new AnswerIndex();
      }
      State state = me.environment().witness().state();
      index.moveTo(state, state.clock());
      try {
        index.nextRefresh().ifPresent(refresh -> client.call(refresh, ""));
      } catch (UnreachableException trouble) {
        me.log(() -> "tries again: no node answered");
      }
    }
  }
}
