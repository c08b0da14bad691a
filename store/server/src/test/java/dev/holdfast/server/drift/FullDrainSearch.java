package dev.holdfast.server.drift;

import dev.holdfast.drain.Drain;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.NameState;
import java.util.List;
import java.util.function.Predicate;

/// What a [DrainScan] of one zone finds if it reads every name.
public record FullDrainSearch(List<DomainName> remaining, long concerned) {

  public static FullDrainSearch of(State state, DomainName apex, Drain drain) {
    DrainedValues values = new DrainedValues(state.with(state.drains().with(drain)), drain);
    Predicate<NameState> remains =
        name -> values.answeredTtl(name, name.contents()) != DrainedValues.NO_TTL;
    List<NameState> concerned =
        state.zones().find(apex).orElseThrow().endpoints().keySet().stream()
            .map(state.zones()::at)
            .filter(remains.or(name -> values.earlierTtl(name) != DrainedValues.NO_TTL))
            .toList();
    return new FullDrainSearch(
        concerned.stream().filter(remains).map(NameState::owner).toList(), concerned.size());
  }
}
