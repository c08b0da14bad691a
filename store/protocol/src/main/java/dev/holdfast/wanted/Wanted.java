package dev.holdfast.wanted;

import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// All that is wanted at one name.
///
/// @param contents the static record sets. At the types of the definition they hold only some
///   answer, so compare with [#isSameAs] and not with `equals`
public record Wanted(RecordSets contents, Definition definition) {
  public static final Wanted NONE = of(RecordSets.NONE);

  public Wanted {
    contents = Placeholder.removedFrom(contents, definition);
  }

  /// Static record sets.
  public static Wanted of(RecordSets contents) {
    return new Wanted(contents, Definition.NONE);
  }

  public boolean isEmpty() {
    return contents.isEmpty() && definition.isEmpty();
  }

  public boolean has(RecordType type) {
    return contents.has(type) || definition.has(type);
  }

  private Stream<RecordType> types() {
    return Stream.concat(
        contents.asList().stream().map(RecordSet::type), definition.types().stream());
  }

  /// Whether a CNAME would stand alone in every answer.
  public boolean isValid() {
    return definition.isEmpty()
        || !has(RecordType.CNAME)
        || types().allMatch(RecordType.CNAME::equals);
  }

  public boolean isSameAs(Wanted other) {
    return definition.equals(other.definition)
        && (contents.equals(other.contents) || !definition.isEmpty() && differing(other).isEmpty());
  }

  public boolean isSameAt(RecordType type, Wanted other) {
    return definition.pooled(type).equals(other.definition.pooled(type))
        && definition.alias(type).equals(other.definition.alias(type))
        && (definition.has(type) || contents.find(type).equals(other.contents.find(type)));
  }

  /// The types at which `other` wants something else.
  public List<RecordType> differing(Wanted other) {
    return Stream.concat(types(), other.types())
        .distinct()
        .filter(type -> !isSameAt(type, other))
        .toList();
  }

  /// What is wanted here, but as in `other` at `types`; empty if a CNAME would not stand alone.
  public Optional<Wanted> taking(Collection<RecordType> types, Wanted other) {
    if (types.isEmpty()) {
      return Optional.of(this);
    }
    try {
      RecordSets sets =
          RecordSets.of(
              Definition.mixed(
                  contents.asList(), other.contents.asList(), set -> types.contains(set.type())));
      return Optional.of(new Wanted(sets, definition.taking(types::contains, other.definition)))
          .filter(Wanted::isValid);
    } catch (InvalidRecordException _) {
      return Optional.empty();
    }
  }

  /// What is wanted after a write that knows only records. A record set that it leaves as it is
  /// keeps its definition, so a TXT put does not end the failover of the addresses beside it.
  public Wanted overwrittenBy(RecordSets next) {
    return overwrittenBy(next, type -> next.find(type).equals(contents.find(type)));
  }

  /// @param isKept selects the types that keep their definitions
  public Wanted overwrittenBy(RecordSets next, Predicate<RecordType> isKept) {
    if (definition.isEmpty() || next.isEmpty()) {
      return of(next);
    }
    RecordSets stated = Placeholder.removedFrom(next, definition);
    Wanted kept = new Wanted(stated, definition.only(isKept));
    return kept.isValid() ? kept : of(stated);
  }

  /// Whether some facts would lead to these records. An earlier release has stored only them.
  public boolean couldAnswer(RecordSets answer) {
    return differing(of(answer)).stream().allMatch(type -> couldAnswer(type, answer.find(type)));
  }

  public boolean couldAnswer(RecordType type, Optional<RecordSet> answer) {
    return definition
        .pooled(type)
        .map(set ->
            answer
                .map(set::couldAnswer)
                .orElse(set.policy().action() == FailurePolicy.Action.FAIL_CLOSED))
        .or(() ->
            definition
                .alias(type)
                .map(alias -> answer.isEmpty() || answer.get().ttlSeconds() == alias.ttlSeconds()))
        .orElse(false);
  }
}
