package dev.holdfast.spec.conformance.machine;

import dev.holdfast.endpoint.Provenance;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.rejection.Rejection;
import dev.holdfast.rollout.Gate;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.spec.conformance.Counterpart;
import dev.holdfast.zone.NameState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.pcollections.HashTreePSet;
import org.pcollections.PSet;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/// The state machine in the terms of `Undo.tla`.
final class UndoMachine implements Counterpart<UndoMachine.World> {

  /// @param entry of all names in the newest commit
  /// @param plans their generations; the module numbers them from 1
  record World(Sender store, int commit, Map<?, ?> entry, PVector<Long> plans) {

    World sending(Command command) {
      return new World(store.trying(Sender.ROOT, command), commit, entry, plans);
    }

    World later() {
      return new World(store.later(Sender.TICK), commit, entry, plans);
    }

    long plan(Object number) {
      return plans.get((Integer) number - 1);
    }

    /// The number of the newest plan up to this generation.
    int number(long generation) {
      return (int) plans.stream().filter(it -> it <= generation).count();
    }

    Optional<RollOut> rollOut() {
      return store.state().zones().find(Numbers.APEX).orElseThrow().rollOut();
    }
  }

  private static final List<String> VALUES = List.of("old", "wrong", "new", "put");

  private final List<String> names;
  private final boolean isStaged;

  UndoMachine(Map<String, Object> constants) {
    this.names = Sender.members(constants.get("Names"), String.class);
    this.isStaged = (Boolean) constants.get("Staged");
  }

  @Override
  public World start() {
    Map<String, String> first = Map.of("A", "old", "TXT", "old");
    Sender joined =
        Sender.EMPTY.withZone(Numbers.APEX).with(SourceCommands.join("", SourceCommands.SOURCE));
    Optional<RollOutPolicy> policy =
        isStaged
            ? Optional.of(new RollOutPolicy(List.of(100), Sender.TICK, Gate.APPROVAL))
            : Optional.empty();
    Sender store =
        SourceCommands.withLivePlan(joined, 1, edits(first, names))
            .with(new Command.SetRollOutPolicy(Numbers.APEX, policy));
    return new World(store, 1, first, TreePVector.empty());
  }

  @Override
  public World after(World world, String action, List<Object> arguments) {
    if (arguments.isEmpty()) {
      return after(world, action);
    }
    Object first = arguments.getFirst();
    Object last = arguments.getLast();
    return switch (action) {
      case "Commit" ->
          plan(new World(world.store(), (Integer) first, (Map<?, ?>) last, world.plans()), names);
      case "Plan" -> plan(world, Sender.members(first, String.class));
      case "EnactPlan" ->
          world.sending(
              new Command.EnactPlan(
                  world.plan(first),
                  new Command.Scope.Named(List.of(owner(last))),
                  Command.Mode.INDEPENDENT,
                  List.of()));
      case "RollBackPlan" ->
          world.sending(
              rollBack(new Command.Selection.LiveFrom(world.plan(first)), Optional.empty()));
      case "RollBackName" ->
          world.sending(
              rollBack(
                  new Command.Selection.Endpoints(List.of(owner(first))),
                  last.equals(Set.of("A")) ? Optional.of(RecordType.A) : Optional.empty()));
      case "GiveBack" -> world.sending(new Command.GiveBack(List.of(owner(first))));
      case "GiveBackPlan" -> world.sending(new Command.GiveBack(List.of(), world.plan(first)));
      case "Put" -> world.sending(put(first, last));
      case "SwitchFreeze" -> world.sending(world.store().freezeOrUnfreeze(owner(first)));
      default -> throw new IllegalArgumentException("Undo has no action " + action);
    };
  }

  private World after(World world, String action) {
    Optional<RollOut> rollOut = world.rollOut();
    return switch (action) {
      case "Submit" -> plan(world, names);
      case "PassGate" ->
          world
              .later()
              .sending(
                  new Command.ApproveStage(
                      Numbers.APEX, rollOut.orElseThrow().stage().step(), List.of()));
      case "AbortRollOut" ->
          world.sending(new Command.AbortRollOut(Numbers.APEX, rollOut.orElseThrow().id()));
      case "ResumeRollOut" ->
          world.sending(new Command.ResumeRollOut(Numbers.APEX, rollOut.orElseThrow().id()));
      default -> throw new IllegalArgumentException("Undo has no action " + action);
    };
  }

  /// An hour passes first, so that the plan is no return.
  private static World plan(World world, List<String> planned) {
    Sender sealed =
        SourceCommands.withSealedPlan(
            world.later().store(), world.commit(), edits(world.entry(), planned));
    return new World(
        sealed, world.commit(), world.entry(), world.plans().plus(sealed.state().lastGeneration()));
  }

  static Command put(Object name, Object type) {
    return new Command.PutRecordSets(
        List.of(new Command.Put(owner(name), recordSet(type, "put"))), List.of(), List.of());
  }

  static Command rollBack(Command.Selection selection, Optional<RecordType> type) {
    return new Command.RollBack(
        selection, new Command.Destination.Previous(), List.of(), false, type);
  }

  static List<Command.Desired> edits(Map<?, ?> entry, List<String> planned) {
    RecordSets contents =
        RecordSets.of(recordSet("A", entry.get("A")), recordSet("TXT", entry.get("TXT")));
    return planned.stream().map(name -> new Command.Desired(owner(name), contents)).toList();
  }

  /// Those of `names` that have this entry.
  static PSet<String> having(Sender store, List<String> names, Map<String, String> entry) {
    return HashTreePSet.from(
        names.stream()
            .filter(it -> entry(store.state().zones().contents(owner(it))).equals(entry))
            .toList());
  }

  static PSet<String> withRejections(Sender store, List<String> names) {
    return HashTreePSet.from(
        names.stream().filter(it -> !store.state().rejections().at(owner(it)).isEmpty()).toList());
  }

  private static DomainName owner(Object name) {
    return Numbers.owner((String) name);
  }

  /// The fourth octet of either type is the place of the value in `VALUES`.
  private static RecordSet recordSet(Object type, Object value) {
    int place = VALUES.indexOf(value);
    return type.equals("A")
        ? RecordSet.of(RecordType.A, Sender.TTL_SECONDS, Sender.value(place))
        : RecordSet.of(
            RecordType.TXT, Sender.TTL_SECONDS, Rdata.of(new byte[] {3, 'v', '=', (byte) place}));
  }

  private static String value(RecordSets contents, RecordType type) {
    return contents
        .find(type)
        .map(set -> VALUES.get(set.rdata().getFirst().octetAt(3)))
        .orElse("none");
  }

  static Map<String, String> entry(RecordSets contents) {
    return Map.of("A", value(contents, RecordType.A), "TXT", value(contents, RecordType.TXT));
  }

  @Override
  public Object compared(World world) {
    State state = world.store().state();
    Map<String, Object> live = new HashMap<>();
    Map<String, Object> copies = new HashMap<>();
    Set<Object> rejected = new HashSet<>();
    for (String name : names) {
      NameState found = state.zones().at(owner(name));
      live.put(
          name,
          Map.of(
              "wanted",
              entry(found.contents()),
              "mark",
              mark(found.provenance()),
              "fence",
              world.number(found.generation())));
      world
          .rollOut()
          .map(it -> it.copies().get(owner(name)))
          .ifPresent(copy -> copies.put(name, entry(copy.contents())));
      for (Rejection it : state.rejections().at(owner(name))) {
        rejected.add(
            Map.of(
                "name",
                name,
                "type",
                it.type().toString(),
                "value",
                value(it.contents(), it.type()),
                "plan",
                world.number(it.plan())));
      }
    }
    String phase =
        switch (world.rollOut().map(RollOut::phase).orElse(RollOut.Phase.DONE)) {
          case RUNNING -> "running";
          case ABORTED -> "aborted";
          case DONE, RESUMED -> "idle";
        };
    return Map.of(
        "live", live, "rejected", rejected, "rollOut", Map.of("phase", phase, "copies", copies));
  }

  private static Map<String, Object> mark(Provenance provenance) {
    return provenance instanceof Provenance.ByHand edit
        ? Map.of(
            "planned",
            entry(edit.planned()),
            "types",
            edit.types().stream().map(RecordType::toString).collect(Collectors.toSet()))
        : Map.of("planned", entry(RecordSets.NONE), "types", Set.of());
  }
}
