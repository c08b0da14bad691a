package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.guard.Guards;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A plan does not turn a working answer into one that is known to be dead, unless an override lets
/// it. Nothing else waits for that reason.
final class DeadEditJudge {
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
    for (DomainName owner : act.isEnactment() ? act.edited() : List.<DomainName>of()) {
      if (act.editedTypes(owner).stream()
          .filter(TYPES::contains)
          .anyMatch(type -> kills(act, owner, type))) {
        if (act.overrides().stream().noneMatch(id -> world.lifts(id, Guards.DEAD_ANSWER, owner))) {
          throw Property.FAIL_OVER.broken(
              "an edit turns a working answer into a dead one",
              act.before().source(owner),
              act.after().at(owner),
              world.dead());
        }
        world.count(Situation.DEAD_EDIT_OVERRIDDEN);
      }
    }
  }

  private boolean kills(Act act, DomainName owner, RecordType type) {
    View.Name was = act.before().source(owner);
    View.Name name = act.after().at(owner);
    if (act.before().at(owner).wanted().isEmpty() && name.probes().isEmpty()) {
      // The checks of a wildcard do not apply to a new name that has none.
      return false;
    }
    // A value that becomes static is as dead as its last check has found it.
    Predicate<String> wasDead = value -> world.isFoundDown(act.before(), was, type, value);
    Predicate<String> isDead =
        name.wanted().get(type) instanceof Stated.Fixed
            ? wasDead.and(
                value -> was.pooled().containsKey(type) || was.answer(type).contains(value))
            : value -> world.isFoundDown(act.before(), name, type, value);
    for (Stated.Client client : Stated.Client.values()) {
      SortedSet<String> answer = name.answer(type, client);
      // A value without a check that the edit keeps, and finds dead, has been dead before.
      boolean hasWorked =
          was.answer(type, client).stream()
              .anyMatch(value ->
                  !wasDead.test(value) && (hasVerdict(was, type, value) || !isDead.test(value)));
      if (hasWorked
          && answer.stream().allMatch(isDead)
          && (!answer.isEmpty() || name.pooled().containsKey(type))) {
        return true;
      }
    }
    return false;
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
