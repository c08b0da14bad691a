package dev.holdfast.server.effect;

import dev.holdfast.drain.Drain;
import dev.holdfast.endpoint.Live;
import dev.holdfast.protocol.selection.AliasResolver;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.EndpointUpdate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The notes on how names are answered after an act: pools, wildcards and drained addresses.
record AnswerNotes(AppliedCommand act, Notes notes) {

  void add(List<EndpointUpdate> changed, LaterAnswers later) {
    for (EndpointUpdate update : changed) {
      DomainName owner = update.before().owner();
      Wanted before = update.before().wanted();
      Wanted after = update.after().live().wanted();
      notes.add(Note.STOPS_FAILING_OVER, owner, definedOnlyIn(before, after));
      notes.add(Note.FAILS_OVER_AGAIN, owner, definedOnlyIn(after, before));
      if (before.isEmpty()) {
        addWildcard(Note.LOSES_WILDCARD, act.before(), owner);
      } else if (after.isEmpty()) {
        addWildcard(Note.GAINS_WILDCARD, act.after(), owner);
      }
    }
    addKeptPools();
    act.drain().ifPresent(drain -> addDrained(drain, later));
  }

  private static List<RecordType> definedOnlyIn(Wanted one, Wanted other) {
    return one.definition().isEmpty()
        ? List.of()
        : one.definition().types().stream().filter(type -> !other.definition().has(type)).toList();
  }

  /// @param without the state in which `owner` has no records
  private void addWildcard(Note note, State without, DomainName owner) {
    AliasResolver.answering(without.zones(), owner)
        .filter(it -> !it.owner().equals(owner) && !it.wanted().isEmpty())
        .ifPresent(wildcard -> {
          // A new a.b.example. makes b.example. exist too, which ends the wildcard's answers for
          // all of b.example.
          DomainName top = owner.ancestor(wildcard.owner().labelCount());
          notes.add(
              note,
              owner,
              () ->
                  (act.readable().test(wildcard.owner())
                          ? Notes.text(wildcard.wanted().differing(Wanted.NONE))
                              + " from "
                              + wildcard.owner()
                          : "all types")
                      + (top.equals(owner) ? "" : "; also for " + top));
        });
  }

  private void addKeptPools() {
    Map<DomainName, List<RecordType>> kept = new TreeMap<>();
    for (Command.Put put : act.puts()) {
      if (act.after().zones().at(put.owner()).definition().has(put.recordSet().type())) {
        kept.computeIfAbsent(put.owner(), _ -> new ArrayList<>()).add(put.recordSet().type());
      }
    }
    kept.forEach((owner, types) -> notes.add(Note.POOL_STAYS, owner, types));
  }

  private void addDrained(Drain drain, LaterAnswers later) {
    Set<DomainName> unexamined = new HashSet<>(later.onlyCounted());
    if (act.outcome() instanceof Outcome.Drained) {
      LaterAnswers.inScope(later.state(), drain, live -> answersWith(live, drain)).stream()
          .filter(owner -> !unexamined.contains(owner))
          .forEach(owner -> notes.add(Note.STILL_ANSWERED, owner));
      return;
    }
    List<DomainName> pooled =
        LaterAnswers.inScope(
                later.state(),
                drain,
                live -> live.definition().addresses().stream().anyMatch(drain::holds))
            .stream()
            .filter(owner -> !unexamined.contains(owner))
            .toList();
    LaterAnswers.withCondition(later.state(), pooled, it -> keepsOut(it, drain))
        .forEach(owner -> notes.add(Note.STILL_OUT, owner));
  }

  private static boolean answersWith(Live live, Drain drain) {
    return live.contents().asList().stream()
        .anyMatch(set -> set.type().isAddress() && set.answered().stream().anyMatch(drain::holds));
  }

  /// A healthy member of a fallback pool is out of the answer too, but needs no note.
  private static boolean keepsOut(NameCondition condition, Drain drain) {
    return condition.values().stream()
        .filter(it -> it.type().isAddress() && !it.isAnswered() && drain.holds(it.value()))
        .anyMatch(it ->
            it.fact().isDown()
                || it.fact().isDrained()
                || condition.obstacle() != NameCondition.Obstacle.NONE);
  }
}
