package dev.holdfast.protocol.write;

import dev.holdfast.protocol.selection.AliasResolver;
import dev.holdfast.protocol.selection.Answer;
import dev.holdfast.protocol.selection.Answers;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.record.Clients;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Fact;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zones;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds the edits that would turn a working answer into one that is known to be dead.
final class DeadAnswers {

  private static final int MAX_LISTED = 3;

  /// The name itself, or the wildcard that answers for it until the edit.
  private final NameState before;

  private final Map<Rdata, Fact> oldFacts;
  private final Answer next;

  private DeadAnswers(NameState before, Map<Rdata, Fact> oldFacts, Answer next) {
    this.before = before;
    this.oldFacts = oldFacts;
    this.next = next;
  }

  /// @param wanted after the edit, by the name or by the wildcard that answers for it then
  /// @param next the answer to `wanted`
  static Optional<Refusal> refusal(
      Zones zones, Answers answers, NameState name, Wanted wanted, Answer next) {
    NameState before = AliasResolver.answeringUntilEdit(zones, name);
    if (before.contents().isEmpty()) {
      return Optional.empty();
    }
    DeadAnswers edit = new DeadAnswers(before, answers.refreshed(before).facts(), next);
    for (RecordType type : name.wanted().differing(wanted)) {
      List<Rdata> dead =
          edit.next
              .contents()
              .find(type)
              .map(edit::deadIn)
              .or(() -> wanted.definition().pooled(type).map(edit::withdrawn))
              .orElse(List.of());
      if (!dead.isEmpty()) {
        return Optional.of(
            new Refusal.DeadAnswer(
                name.owner(),
                dead.stream().limit(MAX_LISTED).map(it -> Answer.text(type, it)).toList()));
      }
    }
    return Optional.empty();
  }

  /// The values of the first variant whose clients would go from a working answer to only dead
  /// values.
  private List<Rdata> deadIn(RecordSet set) {
    for (int variant = 0;
        RecordSet.canVary(set.type()) && variant <= set.variants().size();
        variant++) {
      List<Rdata> values = set.variant(variant).answered();
      if (values.stream().allMatch(this::isDead) && worked(set.type(), set.conditions(), variant)) {
        return values;
      }
    }
    return List.of();
  }

  /// The dead values of a record that would fail closed. A new family harms nobody by that, as long
  /// as the other one answers.
  private List<Rdata> withdrawn(PooledSet set) {
    boolean isMissed =
        before.contents().has(set.type()) || Answer.valuesIn(next.contents()).isEmpty();
    return isMissed && worked(set.type(), List.of(), 0)
        ? set.values().stream().filter(this::isDead).toList()
        : List.of();
  }

  /// Whether these clients get a working value of the same type or, if the type is new, of any
  /// type.
  private boolean worked(RecordType type, List<Clients> conditions, int variant) {
    return before.contents().asList().stream()
        .filter(set ->
            before.contents().has(type) ? set.type().equals(type) : RecordSet.canVary(set.type()))
        .flatMap(set -> earlierParts(set, conditions, variant))
        .flatMap(part -> part.answered().stream())
        .anyMatch(this::works);
  }

  /// The parts of `set` whose clients get `variant` among `conditions` after the edit.
  static Stream<RecordSet> earlierParts(RecordSet set, List<Clients> conditions, int variant) {
    return variant == 0
        ? outside(conditions, set)
        : Stream.of(set.forClientsOf(conditions, variant));
  }

  /// The parts of `set` whose clients get the default rule after the edit. They include the clients
  /// of a rule that the edit removes.
  private static Stream<RecordSet> outside(List<Clients> conditions, RecordSet set) {
    return IntStream.rangeClosed(0, set.variants().size())
        .filter(number -> number == 0 || !conditions.contains(set.conditions().get(number - 1)))
        .mapToObj(set::variant);
  }

  /// A value that passes its present check works, even if the edit gives it a check that fails.
  private boolean works(Rdata value) {
    return switch (oldFacts.getOrDefault(value, Fact.NONE).health()) {
      case UP -> true;
      case DOWN -> false;
      case NO_CHECK, UNCHECKED ->
          !isDead(value) || !Answer.valuesIn(next.contents()).contains(value);
    };
  }

  /// A value that becomes static is judged by the check that it has had.
  private boolean isDead(Rdata value) {
    return next.facts().getOrDefault(value, oldFacts.getOrDefault(value, Fact.NONE)).isDown();
  }
}
