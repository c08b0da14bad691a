package dev.holdfast.protocol.undo;

import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.format.Feature;
import dev.holdfast.freeze.Freeze;
import dev.holdfast.freeze.Freezes;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.rejection.Rejection;
import dev.holdfast.rejection.Rejections;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// GiveBack: a person lets plans change what was changed manually or rolled back. No record changes
/// in this step.
public final class GiveBackTransition {

  private final State state;
  private final Set<DomainName> given = new LinkedHashSet<>();
  private final Map<DomainName, EndpointUpdate> unmarked = new LinkedHashMap<>();
  private Rejections rejections;
  private Freezes freezes;

  private GiveBackTransition(State state) {
    this.state = state;
    this.rejections = state.rejections();
    this.freezes = state.freezes();
  }

  public static Transition giveBack(State state, Command.GiveBack command, Change change) {
    GiveBackTransition step = new GiveBackTransition(state);
    state.rejections().ofRollBack(command.plan()).forEach(step::endRollBack);
    command.names().forEach(owner -> step.giveBackWhole(state.zones().at(owner)));
    return step.conclude(change);
  }

  /// Other manual changes at the name stay.
  private void endRollBack(DomainName owner, List<Rejection> ended) {
    given.add(owner);
    rejections = rejections.without(owner, ended::contains);
    NameState name = state.zones().at(owner);
    if (name.provenance() instanceof Provenance.ByHand edit) {
      unmark(
          name,
          edit,
          ended.stream().filter(it -> it.isIn(edit.wanted())).map(Rejection::type).toList());
    }
    if (rejections.at(owner).isEmpty()
        && freezes.ofEndpoint(owner).filter(Freeze::isOfRollBack).isPresent()) {
      freezes = freezes.withoutEndpoint(owner);
    }
  }

  private void giveBackWhole(NameState name) {
    if (!rejections.at(name.owner()).isEmpty()) {
      given.add(name.owner());
      rejections = rejections.without(name.owner(), _ -> true);
    }
    if (name.provenance() instanceof Provenance.ByHand edit) {
      given.add(name.owner());
      unmark(name, edit, edit.types());
    } else if (name.provenance() instanceof Provenance.InDoubt) {
      given.add(name.owner());
      mark(name, new Provenance.Planned(FilesVersion.UNKNOWN));
    }
  }

  private void unmark(NameState name, Provenance.ByHand edit, List<RecordType> types) {
    // No files have brought these contents, so the plan that replaces them is no return.
    FilesVersion files = state.sources().have(name) ? FilesVersion.UNKNOWN : edit.files();
    List<RecordType> left = edit.types().stream().filter(type -> !types.contains(type)).toList();
    // The rest of the mark still has the exact records of the source.
    if (!left.isEmpty()
        && files.isUnknown()
        && edit.files().hasSource()
        && state.has(Feature.EXACT_MARKS)) {
      files = FilesVersion.UNKNOWN_OF_SOURCE;
    }
    Provenance next =
        left.isEmpty()
            ? new Provenance.Planned(files)
            : new Provenance.ByHand(files, edit.planned(), left, edit.definition());
    mark(name, next);
  }

  private void mark(NameState name, Provenance next) {
    unmarked.put(name.owner(), new EndpointUpdate(name, name.endpoint().orElseThrow().with(next)));
  }

  private Transition conclude(Change change) {
    State next =
        given.isEmpty()
            ? state
            : state
                .with(atFirstStages(state.zones().with(unmarked.values()), change))
                .with(rejections)
                .with(freezes);
    return Transition.of(next, new Outcome.GivenBack(List.copyOf(given)));
  }

  /// The same files may have passed stages without the rejected values.
  private Zones atFirstStages(Zones zones, Change change) {
    List<DomainName> apexes =
        given.stream()
            .filter(owner -> !state.rejections().at(owner).isEmpty())
            .flatMap(owner -> zones.at(owner).zone().stream())
            .filter(zone ->
                zone.rollOut()
                    .filter(it ->
                        it.isRunning() && !(it.stage().index() == 0 && it.stage().changed() == 0))
                    .isPresent())
            .map(Zone::name)
            .distinct()
            .toList();
    Zones after = zones;
    for (DomainName apex : apexes) {
      Zone zone = zones.find(apex).orElseThrow();
      after = after.with(zone.with(zone.rollOut().map(it -> it.repaired(change))));
    }
    return after;
  }
}
