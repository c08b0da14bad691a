package dev.holdfast.protocol.refresh;

import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.AnswerWriter;
import dev.holdfast.record.DomainName;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.zone.NameLookup;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/// Explains the answers of single names.
public final class Conditions {
  private Conditions() {}

  /// Empty if the name has neither a definition nor pools.
  public static Optional<NameCondition> of(State state, DomainName owner, Instant now) {
    return reader(state, now).apply(owner);
  }

  /// The same for many names, on one thread.
  public static Function<DomainName, Optional<NameCondition>> reader(State state, Instant now) {
    AnswerWriter writer = new AnswerWriter(state.at(now));
    NameLookup names = new NameLookup(state.zones());
    return owner ->
        Optional.of(names.at(owner)).filter(writer::hasCondition).map(writer::condition);
  }
}
