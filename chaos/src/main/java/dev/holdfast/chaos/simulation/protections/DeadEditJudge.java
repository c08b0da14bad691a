package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.guard.Guards;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.stream.Stream;

/// No edit turns a working answer into one that is known to be dead, and nothing else waits for
/// that reason.
final class DeadEditJudge {
  private record Value(RecordType type, String text) {}

  private static final List<RecordType> TYPES =
      List.of(RecordType.A, RecordType.AAAA, RecordType.CNAME);

  private final World world;

  DeadEditJudge(World world) {
    this.world = world;
  }

  void judge(Act act) {
    for (Refusal refusal : act.outcome().refusals()) {
      if (refusal instanceof Refusal.DeadAnswer) {
        judgeWait(act, refusal.endpoint().orElseThrow());
      }
    }
    for (Slot slot : act.retired().isEmpty() ? act.editedSlots() : List.<Slot>of()) {
      if (TYPES.contains(slot.type())) {
        Stream.of(Stated.Client.values())
            .forEach(client -> judge(act, slot.owner(), slot.type(), client));
      }
    }
  }

  private void judge(Act act, DomainName owner, RecordType type, Stated.Client client) {
    View.Name was = act.before().source(owner);
    View.Name name = act.isAbort() ? act.after().source(owner) : act.after().at(owner);
    SortedSet<String> answer = name.answer(type, client);
    // The clients of a new type have used the other types so far.
    List<Value> working =
        (was.answer(type).isEmpty() && !answer.isEmpty() ? TYPES : List.of(type))
            .stream()
                .flatMap(it -> was.answer(it, client).stream().map(text -> new Value(it, text)))
                .filter(it -> !world.isFoundDown(act.before(), was, it.type, it.text))
                .filter(it -> !diesAnyway(act, owner, was, it.type, client))
                .toList();
    if (working.isEmpty()
        || !answer.stream().allMatch(text -> isDead(act, was, name, new Value(type, text)))
        || answer.isEmpty() && !name.pooled().containsKey(type)) {
      return;
    }
    boolean isCheckedElsewhere =
        act.before().at(owner).wanted().isEmpty() && name.probes().isEmpty()
            || name.wanted().get(type) instanceof Stated.Fixed
                && !was.pooled().containsKey(type)
                && !was.answer(type).containsAll(answer);
    if (!world.exempts(Situation.DEAD_EDIT_OF_OPERATOR, !act.isEnactment() && !act.isAbortByGate())
        && !world.exempts(
            Situation.DEAD_EDIT_OVERRIDDEN,
            act.overrides().stream().anyMatch(id -> world.lifts(id, Guards.DEAD_ANSWER, owner)))
        && !world.exempts(Situation.DEAD_STATIC_VALUES, isCheckedElsewhere)
        && !world.exempts(
            Situation.DEAD_UNTIL_FAILOVER,
            !act.written().contains(name.owner()) && canFailOver(name, type))
        && !world.exempts(
            Situation.DEAD_BEFORE_EDIT,
            working.stream()
                .allMatch(it -> !hasVerdict(was, it.type, it.text) && isExposed(act, name, it)))) {
      throw Property.FAIL_OVER.broken(
          "an edit turns a working answer into a dead one", was, name, world.dead());
    }
  }

  private boolean canFailOver(View.Name name, RecordType type) {
    return !world.isFrozen(name.owner())
        && name.wanted().get(type) instanceof Stated.Pooled record
        && (record.policy() == Stated.Policy.FALLBACK ? record.values() : record.members())
            .stream().anyMatch(value -> !world.isFoundDown(name.owner(), record.probe(value)));
  }

  /// Whether the clients have got their answer from another name, the target of an ALIAS or the
  /// wildcard, which the same command leaves with only dead values. They would lose their working
  /// answer without the edit of `owner` too, and the edit of that other name is judged by itself.
  private boolean diesAnyway(
      Act act, DomainName owner, View.Name was, RecordType type, Stated.Client client) {
    View after = act.after();
    View.Name unedited = was.owner().equals(owner) ? was : after.at(was.owner());
    SortedSet<String> values =
        unedited.wanted().get(type) instanceof Stated.Alias(String target, _)
            ? world.resolve(after, target, type, client)
            : unedited.answer(type, client);
    return !values.isEmpty()
        && values.stream().allMatch(value -> world.isFoundDown(after, unedited, type, value));
  }

  /// A value that becomes static is as dead as its last check has found it. The same command may
  /// also change the checks at the target of an ALIAS.
  private boolean isDead(Act act, View.Name was, View.Name name, Value value) {
    return name.wanted().get(value.type) instanceof Stated.Fixed
        ? world.isFoundDown(act.before(), was, value.type, value.text)
        : world.isFoundDown(act.before(), name, value.type, value.text)
            && world.isFoundDown(act.after(), name, value.type, value.text);
  }

  /// Whether the checks that the edit brings find an earlier value dead. At the target of an ALIAS,
  /// the same command may add or remove that value.
  private boolean isExposed(Act act, View.Name name, Value value) {
    return Stream.of(act.before(), act.after())
        .anyMatch(view -> world.isFoundDown(view, name, value.type, value.text));
  }

  private boolean hasVerdict(View.Name name, RecordType type, String value) {
    return name.wanted().get(type) instanceof Stated.Pooled record
        && world.ballots().verdict(name.owner(), record.probe(value)).isPresent();
  }

  private void judgeWait(Act act, DomainName owner) {
    if (!act.isEnactment()
        || !hasDeadValue(
                world, act.before(), owner, act.plan().orElseThrow().files().entries().get(owner))
            && !hasDeadValue(
                world, act.after(), owner, act.plan().orElseThrow().files().entries().get(owner))) {
      throw Property.PROGRESS.broken(
          "a change waits as a dead answer, but is no plan or has no dead value",
          act.command(),
          owner);
    }
    world.count(Situation.DEAD_EDIT_REFUSED);
  }

  /// Whether an entry of the files has a value, or leads to an address, that has been found dead.
  static boolean hasDeadValue(
      World world, View view, DomainName owner, Map<RecordType, Stated> entry) {
    return entry.entrySet().stream()
        .anyMatch(it ->
            switch (it.getValue()) {
              case Stated.Pooled record ->
                  record.members().stream()
                      .anyMatch(value -> world.isFoundDown(owner, record.probe(value)));
              case Stated.Fixed fixed ->
                  fixed.values().stream()
                      .anyMatch(
                          value -> world.isFoundDown(view, view.source(owner), it.getKey(), value));
              case Stated.Alias(String target, _) ->
                  Stream.of(Stated.Client.values())
                      .flatMap(client -> world.resolve(view, target, it.getKey(), client).stream())
                      .anyMatch(address -> world.isFoundDownAt(view, target, it.getKey(), address));
              case Stated.Kept _ -> false;
            });
  }
}
