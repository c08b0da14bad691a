package dev.holdfast.replica.heap;

import dev.holdfast.plan.PlanContents;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.traits.Work;
import dev.holdfast.protocol.undo.EarlierValues;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.Zone;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a command may make names want, as far as it matters to [FailoverReservation].
///
/// @param lookup gives nothing for a name that stays as it is, and one value for each put at a name
record Edits(Collection<DomainName> names, Function<DomainName, List<Wanted>> lookup) {

  static final Edits NONE = new Edits(List.of(), _ -> List.of());

  List<Wanted> at(DomainName owner) {
    return lookup.apply(owner);
  }

  /// @param unapplied the chunks that are on their way into `state`. A client sends the command
  ///   that seals or imports a plan without waiting for them
  static Edits of(Work work, State state, List<Command.StageRecordSets> unapplied) {
    return switch (work) {
      case Work.Sealing(var seal) -> ofPlan(seal.generation(), state, unapplied);
      case Work.Enacting enact -> {
        Edits all = ofPlan(enact.generation(), state, unapplied);
        yield all != NONE && enact.scope() instanceof Command.Scope.Named(var names)
            ? new Edits(names, all.lookup)
            : all;
      }
      case Work.Direct direct -> ofPuts(direct.puts(), state);
      case Work.RollingBack(var back) -> ofRollBack(back, state);
      case Work.Aborting(var zone) -> ofAbort(zone, state);
      case Work.Little _, Work.Staging _, Work.Rewriting _, Work.Signing _, Work.DeletingZone _ ->
          NONE;
    };
  }

  private static Edits ofPlan(
      long generation, State state, List<Command.StageRecordSets> unapplied) {
    PlanContents plan = StateHeap.planContents(state.plans().find(generation));
    List<Command.Desired> coming =
        unapplied.stream()
            .filter(it -> it.generation() == generation)
            .flatMap(it -> it.endpoints().stream())
            .toList();
    if (state.zones().aliases().followers() == 0
        && plan.intents().isEmpty()
        && coming.stream().allMatch(it -> it.intent().isEmpty())) {
      return NONE;
    }
    Map<DomainName, Wanted> more = new HashMap<>();
    coming.stream()
        .filter(it -> !plan.covers(it.owner()))
        .forEach(it ->
            more.put(
                it.owner(),
                new Wanted(it.contents(), it.intent().orElse(Intent.NONE).definition())));
    Set<DomainName> staged = plan.endpoints().keySet();
    return new Edits(
        more.isEmpty() ? staged : Stream.concat(staged.stream(), more.keySet().stream()).toList(),
        owner -> {
          Wanted wanted = plan.covers(owner) ? plan.wanted(owner) : more.get(owner);
          return wanted == null || state.zones().at(owner).generation() >= generation
              ? List.of()
              : List.of(wanted);
        });
  }

  /// A put brings no definition, so it matters only at the target of an ALIAS.
  private static Edits ofPuts(Stream<Command.Put> puts, State state) {
    if (state.zones().aliases().followers() == 0) {
      return NONE;
    }
    // The store refuses an SOA, which contents cannot hold.
    return of(
        puts.filter(it -> !it.recordSet().type().equals(RecordType.SOA))
            .collect(
                Collectors.groupingBy(
                    Command.Put::owner,
                    Collectors.mapping(
                        it -> Wanted.of(RecordSets.of(it.recordSet())), Collectors.toList()))));
  }

  private static Edits of(Map<DomainName, List<Wanted>> byName) {
    return new Edits(byName.keySet(), owner -> byName.getOrDefault(owner, List.of()));
  }

  private static Edits ofRollBack(Command.RollBack back, State state) {

    boolean hasFollowers = state.zones().aliases().followers() > 0;

    Map<DomainName, List<Wanted>> restored = new HashMap<>();
    new EarlierValues(state, back)
        .all()
        .forEach((owner, wanted) -> {
          if (hasFollowers || !wanted.definition().isEmpty()) {
            restored.put(owner, List.of(wanted));
          }
        });
    return of(restored);
  }

  private static Edits ofAbort(DomainName apex, State state) {
    return state
        .zones()
        .find(apex)
        .flatMap(Zone::rollOut)
        .map(RollOut::copies)
        .map(copies ->
            new Edits(
                copies.keySet(),
                owner ->
                    copies.containsKey(owner) ? List.of(copies.get(owner).wanted()) : List.of()))
        .orElse(NONE);
  }
}
