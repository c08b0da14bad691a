package dev.holdfast.endpoint;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Wanted;
import java.util.List;

/// What an endpoint answers, or once answered, by value.
///
/// @param generation rises with every change of the answer
public record Live(long generation, RecordSets contents, Change change, Basis basis) {
  public Live {
    if (generation < 1) {
      throw new IllegalArgumentException("generation %d is not positive".formatted(generation));
    }
  }

  /// Static record sets.
  public Live(long generation, RecordSets contents, Change change) {
    this(generation, contents, change, Basis.NONE);
  }

  /// The generation that a plan must exceed. A failover leaves it as it is, and therefore overtakes
  /// no plan that waits.
  public long fence() {
    return basis.fence() == 0 ? generation : basis.fence();
  }

  public Definition definition() {
    return basis.definition();
  }

  public Wanted wanted() {
    return new Wanted(contents, definition());
  }

  /// The names on whose answers this one depends.
  public List<DomainName> targets() {
    return definition().hasTargets() ? definition().targets() : contents.aliasTargets();
  }
}
