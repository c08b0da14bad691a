package dev.holdfast.protocol.undo;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.endpoint.SetEdit;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.plans.AddedNames;
import dev.holdfast.protocol.plans.PlanChanges;
import dev.holdfast.protocol.plans.PlanEdits;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.NewNames;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a rollback restores, name by name. It leaves out the names that would stay as they are.
public final class EarlierValues {

  private final State state;
  private final Command.RollBack command;
  private final SequencedMap<DomainName, Wanted> byName = new LinkedHashMap<>();
  private final List<Refusal> refusals = new ArrayList<>();

  /// The names that the plan has added. Deleting them would leave them empty, so they go only if a
  /// wildcard then answers for them as it did before.
  private final List<DomainName> added = new ArrayList<>();

  private final Optional<PlanEdits> plan;

  public EarlierValues(State state, Command.RollBack command) {
    this.state = state;
    this.command = command;
    this.plan =
        command.selection() instanceof Command.Selection.LiveFrom(long generation)
            ? state.plans().find(generation).map(it -> PlanEdits.of(state, it))
            : Optional.empty();
    NameLookup names = new NameLookup(state.zones());
    PlanChanges.selected(state, command).stream().distinct().map(names::at).forEach(this::add);
  }

  private void add(NameState name) {
    if (plan.isEmpty() || !(command.destination() instanceof Command.Destination.Previous)) {
      addFromHistory(name);
      return;
    }
    long first = plan.get().firstGeneration();
    List<SetEdit> edits = plan.get().inForce(name);
    AddedNames addedNames = new AddedNames(state, plan.get());
    // Earlier contents that were restated after the plan have a newer fence, as if they had come
    // later.
    if (NewNames.isAdded(name, first)
        && edits.stream().allMatch(it -> it.before().wanted().isEmpty())) {
      added.add(name.owner());
      if (addedNames.isBelowWildcard(name)) {
        List<RecordType> types = types(edits, addedNames.firstSets(name));
        restore(name, types.isEmpty() ? name.wanted().differing(Wanted.NONE) : types, Wanted.NONE);
      }
    } else if (edits.isEmpty()) {
      addFromHistory(name);
    } else {
      Wanted earlier = before(edits);
      List<RecordType> gone = firstSetsToDelete(addedNames, name, earlier);
      restore(name, types(edits, gone), earlier.taking(gone, Wanted.NONE).orElseThrow());
    }
  }

  /// The name before the oldest edit. A put may lie between a plan and its repeat, so a record set
  /// that one of them has edited is as it was before that edit, unless a CNAME would not stand
  /// alone.
  private Wanted before(List<SetEdit> edits) {
    Wanted earlier =
        edits.stream()
            .map(SetEdit::before)
            .min(Comparator.comparingLong(Live::generation))
            .orElseThrow()
            .wanted();
    if (state.has(Feature.RESTORED_BY_RECORD_SET)) {
      for (SetEdit edit : edits) {
        if (plan.orElseThrow().standsFor(edit.generation())) {
          earlier = earlier.taking(List.of(edit.type()), edit.before().wanted()).orElse(earlier);
        }
      }
    }
    return earlier;
  }

  /// The name stays, because the rollback restores other record sets there. So its first record
  /// sets go only if it keeps an address without them.
  private static List<RecordType> firstSetsToDelete(
      AddedNames addedNames, NameState name, Wanted earlier) {
    List<RecordType> first = addedNames.firstSets(name);
    boolean keepsAddress =
        Stream.of(RecordType.A, RecordType.AAAA)
            .anyMatch(it -> !first.contains(it) && earlier.has(it) && name.wanted().has(it));
    return !first.isEmpty() && keepsAddress && addedNames.isBelowWildcard(name) ? first : List.of();
  }

  private static List<RecordType> types(List<SetEdit> edits, List<RecordType> firstSets) {
    return Stream.concat(edits.stream().map(SetEdit::type), firstSets.stream()).toList();
  }

  private void addFromHistory(NameState name) {
    name.endpoint()
        .flatMap(endpoint -> destination(name, endpoint))
        .map(Live::wanted)
        .ifPresentOrElse(
            earlier -> restore(name, name.wanted().differing(earlier), earlier),
            () -> refusals.add(notInHistory(name, command.destination())));
  }

  private Optional<Live> destination(NameState name, Endpoint endpoint) {
    return switch (command.destination()) {
      case Command.Destination.Previous() ->
          command
              .type()
              .map(type -> beforeLastEdit(name, endpoint, type))
              .orElseGet(endpoint::previousOther);
      case Command.Destination.Generation(long generation) ->
          endpoint.at(generation).or(() -> endpoint.editedIn(generation));
    };
  }

  /// Edits of other record sets may have pushed the last edit out of a full history.
  private static Optional<Live> beforeLastEdit(NameState name, Endpoint endpoint, RecordType type) {
    boolean isWhole =
        endpoint.history().size() < name.zone().orElseThrow().settings().historyLimit();
    return SetEdit.last(endpoint, type)
        .map(SetEdit::before)
        .or(() -> Optional.of(endpoint.live()).filter(_ -> isWhole));
  }

  private void restore(NameState name, List<RecordType> types, Wanted earlier) {
    Optional<Wanted> restored =
        name.wanted().taking(types.stream().filter(command::covers).toList(), earlier);
    if (restored.isEmpty() && plan.isEmpty()) {
      refusals.add(
          new Refusal.CnameNotAlone(
              name.owner(), "a CNAME must be alone, and the roll-back keeps other record sets"));
    }
    restored
        .filter(it -> !it.isSameAs(name.wanted()))
        .ifPresent(it -> byName.put(name.owner(), it));
  }

  public static Refusal notInHistory(NameState name, Command.Destination destination) {
    List<Long> kept =
        name.endpoint().stream()
            .flatMap(found -> Stream.concat(Stream.of(found.live()), found.history().stream()))
            .map(Live::generation)
            .toList();
    return switch (destination) {
      case Command.Destination.Previous() -> new Refusal.NoEarlierContents(name.owner(), kept);
      case Command.Destination.Generation(long generation) ->
          new Refusal.NotInHistory(name.owner(), generation, kept);
    };
  }

  public SequencedMap<DomainName, Wanted> all() {
    return byName;
  }

  SequencedMap<DomainName, Wanted> withoutAdded() {
    SequencedMap<DomainName, Wanted> rest = new LinkedHashMap<>(byName);
    added.forEach(rest::remove);
    return rest;
  }

  /// Leaves out only the added names that have one of these refusals.
  SequencedMap<DomainName, Wanted> withoutAdded(List<Refusal> refused) {
    Set<DomainName> owners =
        refused.stream().flatMap(it -> it.endpoint().stream()).collect(Collectors.toSet());
    SequencedMap<DomainName, Wanted> rest = new LinkedHashMap<>(byName);
    added.stream().filter(owners::contains).forEach(rest::remove);
    return rest;
  }

  Optional<PlanEdits> plan() {
    return plan;
  }

  List<Refusal> refusals() {
    return refusals;
  }

  /// Why the rollback of a plan finds nothing to do.
  List<Refusal> refusalsOfPlan() {
    return added.isEmpty()
        ? List.of(new Refusal.PlanChangedNothing())
        : added.stream()
            .map(owner -> notInHistory(state.zones().at(owner), command.destination()))
            .toList();
  }
}
