package dev.holdfast.protocol.undo;

import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.Live;
import dev.holdfast.endpoint.SetEdit;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.plans.PlanEdits;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Takes the values of a plan that is rolled back out of what an abort would restore. A correction
/// may have replaced such a value already, and its failing gate must not bring the value back.
record RollOutCopies(PlanEdits plan, Command.RollBack command, String caller) {
  /// Returns the same object if no rollout has a copy with a value of the plan.
  State revised(State state) {
    Zones zones = state.zones();
    for (Zone zone : state.zones().all()) {
      if (zone.rollOut().isPresent()) {
        RollOut rollOut = zone.rollOut().get();
        SortedTable<DomainName, RollOut.Copy> copies = revised(state, zone, rollOut.copies());
        if (copies != rollOut.copies()) {
          zones = zones.with(zone.with(Optional.of(rollOut.with(copies))));
        }
      }
    }
    return zones == state.zones() ? state : state.with(zones);
  }

  private SortedTable<DomainName, RollOut.Copy> revised(
      State state, Zone zone, SortedTable<DomainName, RollOut.Copy> copies) {
    SortedTable<DomainName, RollOut.Copy> next = copies;
    for (Map.Entry<DomainName, RollOut.Copy> entry : copies.entrySet()) {
      NameState name = state.zones().at(state.zones().nameIn(zone.name(), entry.getKey()));
      RollOut.Copy copy = entry.getValue();
      Wanted earlier = withoutPlan(state, name, copy.wanted());
      if (!earlier.isSameAs(copy.wanted())
          && Permissions.judge(state, caller, Role.OPERATOR, new Area.Name(name.owner()))
              .isEmpty()) {
        next =
            earlier.isSameAs(name.wanted())
                ? next.minus(entry.getKey())
                : next.plus(
                    entry.getKey(),
                    new RollOut.Copy(earlier.contents(), copy.pools(), earlier.definition()));
      }
    }
    return next;
  }

  /// A name that the plan has added keeps its copy, because an abort may not empty it.
  private Wanted withoutPlan(State state, NameState name, Wanted copy) {
    boolean includesCarried = state.has(Feature.COMPLETE_ROLL_BACKS);
    List<SetEdit> edits =
        name.endpoint().stream()
            .flatMap(endpoint ->
                SetEdit.types(endpoint).stream()
                    .filter(command::covers)
                    .flatMap(type -> plan.origin(endpoint, type, copy).stream()))
            .filter(it -> !copy.isSameAt(it.type(), name.wanted()))
            .filter(it ->
                plan.standsFor(it.generation()) || includesCarried && plan.isCarried(name, it))
            .toList();
    return edits.stream()
        .map(SetEdit::before)
        .min(Comparator.comparingLong(Live::generation))
        .map(Live::wanted)
        .filter(it -> !it.isEmpty())
        .flatMap(it -> copy.taking(edits.stream().map(SetEdit::type).toList(), it))
        .orElse(copy);
  }
}
