package dev.holdfast.chaos.simulation.programs;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// One DNS update, which a node turns into one transaction.
///
/// @param purpose what the sender really does, which the store cannot see
record Update(Situation purpose, List<Command.Put> puts, List<Command.Deletion> deletions) {

  static Update put(Situation purpose, DomainName owner, RecordSet... sets) {
    return new Update(
        purpose, Stream.of(sets).map(it -> new Command.Put(owner, it)).toList(), List.of());
  }

  static Update delete(Situation purpose, DomainName owner, RecordType type) {
    return new Update(purpose, List.of(), List.of(new Command.Deletion(owner, Optional.of(type))));
  }

  static Update delete(Situation purpose, List<DomainName> owners) {
    return new Update(
        purpose,
        List.of(),
        owners.stream().map(it -> new Command.Deletion(it, Optional.empty())).toList());
  }

  /// The transaction, which brings all overrides of the store.
  Command command(State state) {
    return new Command.Transact(
        List.of(),
        new Command.Branch(puts, deletions),
        new Command.Branch(List.of(), List.of()),
        List.copyOf(state.overrides().keySet()));
  }
}
