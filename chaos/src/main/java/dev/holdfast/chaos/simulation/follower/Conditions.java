package dev.holdfast.chaos.simulation.follower;

import dev.holdfast.protocol.refresh.AnswerIndex;
import dev.holdfast.protocol.state.State;
import dev.holdfast.zone.Zones;
import java.util.HashMap;
import java.util.Map;

/// The conditions of names and the due refreshes, from an [AnswerIndex] with its held names.
final class Conditions implements Follower {

  private final AnswerIndex index = new AnswerIndex();

  @Override
  public Map<?, ?> read(State state, Zones other) {
    index.moveTo(state, state.clock());
    Map<Object, Object> shown = new HashMap<>(index.abnormal());
    shown.put("the number of due refreshes", index.dueCount());
    return shown;
  }
}
