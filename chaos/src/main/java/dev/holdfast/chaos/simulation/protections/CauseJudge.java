package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.guard.MinAddresses;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.IntStream;

/// An answer changes only by an edit, a drain, a new result, a lost vote or the end of a guard's
/// wait.
///
/// Whenever the leader has nothing to refresh, the judge notes what the answer of each name rests
/// on. The next change of that answer needs a change of these inputs. The health states among them
/// have passed [VerdictJudge], so only a new result or a lost vote changes one. So the expiry of a
/// report, the start of a planner, a new leader and a restore are no causes.
final class CauseJudge {
  /// What is known of one value of a pool.
  private record Known(Optional<Boolean> isDown, World.Drained drained) {}

  /// @param awaited the checks without a fresh health state, if a drain may be waiting for them
  private record Inputs(List<Known> values, List<Probe> awaited) {}

  private final World world;

  /// A name is missing from the time of a cause until its answer has followed.
  private final Map<DomainName, Inputs> settled = new HashMap<>();

  /// The values that were drained at the last write of each name. The store trusts these.
  private final Map<DomainName, List<String>> keptOut = new HashMap<>();

  CauseJudge(World world) {
    this.world = world;
  }

  /// The leader has found that no refresh is due. A frozen name has not followed its inputs.
  void settle(View view) {
    for (View.Name name : view.names().values()) {
      if (!world.isFrozen(name.owner())) {
        settled.put(name.owner(), inputs(view, name));
      }
    }
  }

  private Inputs inputs(View view, View.Name name) {
    DomainName owner = name.owner();
    List<Known> values = new ArrayList<>();
    List<Probe> probes = new ArrayList<>();
    name.pooled()
        .values()
        .forEach(record -> {
          for (String value : record.values()) {
            Probe probe = record.probe(value);
            probes.add(probe);
            values.add(
                new Known(
                    world.ballots().verdict(owner, probe).map(BackendResult::isDown),
                    world.drained(view, owner, probe)));
          }
        });
    boolean hasDrain = values.stream().anyMatch(it -> it.drained != World.Drained.NO);
    probes.removeIf(probe -> !hasDrain || world.ballots().isFresh(owner, probe));
    return new Inputs(values, probes);
  }

  void judge(Act act) {
    for (DomainName owner : act.written()) {
      View.Name was = act.before().at(owner);
      View.Name name = act.after().at(owner);
      if (!act.editedTypes(owner).isEmpty()) {
        settled.remove(owner);
      } else if (name.pooled().keySet().stream().anyMatch(type -> !name.answersAs(was, type))) {
        Inputs earlier = settled.remove(owner);
        if (!world.exempts(Situation.CHANGED_WHILE_BUSY, earlier == null)) {
          judgeChange(act.after(), was, name, earlier);
        }
      }
      if (!name.pooled().equals(was.pooled()) || act.command() instanceof Command.Refresh) {
        keptOut.put(
            owner,
            name.pooled().values().stream()
                .flatMap(record ->
                    record.members().stream()
                        .filter(value ->
                            world.drained(act.after(), owner, record.probe(value))
                                != World.Drained.NO))
                .toList());
      }
    }
  }

  private void judgeChange(View view, View.Name was, View.Name name, Inputs earlier) {
    Inputs present = inputs(view, name);
    if (IntStream.range(0, earlier.values.size())
        .anyMatch(
            i -> earlier.values.get(i).drained.compareTo(present.values.get(i).drained) < 0)) {
      name.pooled().keySet().forEach(type -> judgeDrain(view, was, name, type, earlier, present));
    }
    if (!present.values.equals(earlier.values)) {
      world.count(Situation.CHANGED_BY_FACTS);
    } else if (!world.exempts(Situation.CHANGED_AFTER_WAIT, endsWait(view, was, name, false))
        && !world.exempts(
            Situation.CHANGED_BY_FRESH_STATE, !present.awaited.containsAll(earlier.awaited))
        && !world.exempts(
            Situation.CHANGED_BY_OVERRIDE,
            liftsMinAddresses(name.owner()) && endsWait(view, was, name, true))) {
      throw Property.STEADINESS.broken(
          "an answer changes without a cause", was, name, present.values);
    }
  }

  /// Whether anything else has happened than the start of drains.
  private static boolean hasOtherCause(Inputs earlier, Inputs present) {
    return !present.awaited.containsAll(earlier.awaited)
        || IntStream.range(0, earlier.values.size())
            .anyMatch(i ->
                !earlier.values.get(i).isDown.equals(present.values.get(i).isDown)
                    || earlier.values.get(i).drained.compareTo(present.values.get(i).drained) > 0);
  }

  /// A drain moves no client from a working value to one that only a stale health state calls
  /// healthy.
  private void judgeDrain(
      View view, View.Name was, View.Name name, RecordType type, Inputs earlier, Inputs present) {
    DomainName owner = name.owner();
    Stated.Pooled record = name.pooled().get(type);
    for (Stated.Client client : Stated.Client.values()) {
      SortedSet<String> left = was.answer(type, client);
      SortedSet<String> answer = name.answer(type, client);
      if (left.stream().anyMatch(value -> !world.isFoundDown(owner, record.probe(value)))
          && answer.stream()
              .noneMatch(value ->
                  was.answer(type).contains(value)
                      || world.ballots().isFresh(owner, record.probe(value)))
          && !world.exempts(Situation.STALE_MOVE_TO_DEFAULT, answer.contains(record.own()))
          && !world.exempts(
              Situation.STALE_MOVE_FORCED,
              present.values.stream().anyMatch(it -> it.drained == World.Drained.FORCED))
          && !world.exempts(Situation.STALE_MOVE_WITH_OTHER_CAUSE, hasOtherCause(earlier, present))
          && !world.exempts(
              Situation.STALE_MOVE_FROM_WEAK_POOL, wouldLeaveAnyway(owner, record, left))
          && !world.exempts(
              Situation.STALE_MOVE_TO_UNDRAINED,
              answer.stream()
                  .anyMatch(value ->
                      keptOut.get(owner).contains(value)
                          || world.drained(view, owner, record.probe(value))
                              != World.Drained.NO))) {
        throw Property.FAIL_OVER.broken(
            "a drain moves clients because of a stale health state", was, name);
      }
    }
  }

  /// Whether less than half of the answer's pool works, so that the clients would leave it if there
  /// were no drain at all.
  private boolean wouldLeaveAnyway(DomainName owner, Stated.Pooled record, Set<String> answer) {
    return record.pools().stream()
        .filter(pool -> pool.containsAll(answer))
        .anyMatch(pool ->
            pool.stream()
                    .mapToInt(it ->
                        (world.isFoundDown(owner, record.probe(it)) ? -1 : 1) * record.weight(it))
                    .sum()
                < 0);
  }

  private boolean liftsMinAddresses(DomainName owner) {
    return world.guards(owner).minAddresses().isPresent()
        && world.hasOverride(MinAddresses.RULE, owner);
  }

  /// A guard only keeps values, so the end of its wait adds none. Only `min-addresses` keeps
  /// working ones.
  private boolean endsWait(View view, View.Name was, View.Name name, boolean mayLoseWorking) {
    DomainName owner = name.owner();
    return name.pooled().entrySet().stream()
        .allMatch(it -> {
          SortedSet<String> earlier = was.answer(it.getKey());
          SortedSet<String> answer = name.answer(it.getKey());
          return earlier.containsAll(answer)
              && (mayLoseWorking
                  || earlier.stream()
                      .filter(value -> !answer.contains(value))
                      .map(it.getValue()::probe)
                      .allMatch(probe ->
                          world.isFoundDown(owner, probe)
                              || world.drained(view, owner, probe) != World.Drained.NO));
        });
  }
}
