package dev.holdfast.spec.conformance.machine;

import static dev.holdfast.spec.conformance.machine.WantedValues.owner;

import dev.holdfast.endpoint.Provenance;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.VelocityLimit;
import dev.holdfast.protocol.refresh.AnswerIndex;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.Gate;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.spec.conformance.Counterpart;
import dev.holdfast.spec.conformance.machine.WantedValues.Entry;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.pcollections.PMap;
import org.pcollections.PVector;
import org.pcollections.TreePMap;
import org.pcollections.TreePVector;

/// The state machine in the terms of `Wanted.tla`. Conditions and due refreshes come from an
/// [AnswerIndex] that has followed the last step, as on a node.
final class WantedMachine implements Counterpart<WantedMachine.World> {

  /// @param previous the store before the last step
  /// @param isUp what the planners still report of each address
  /// @param plans their generations; the module numbers them from 1
  record World(
      Sender sender,
      Sender previous,
      PMap<String, Entry> files,
      PMap<Integer, Boolean> isUp,
      PVector<Long> plans) {
    World with(Sender changed) {
      return new World(changed, previous, files, isUp, plans);
    }

    World sending(Command command) {
      return with(sender.trying(Sender.ROOT, command));
    }

    World reporting(PMap<Integer, Boolean> results) {
      return new World(WantedValues.reporting(sender, results), previous, files, results, plans);
    }

    /// The planners renew their reports meanwhile.
    World later(Duration time) {
      return with(sender.later(time)).reporting(isUp);
    }

    boolean isDown(Object address) {
      return sender.state().verdicts().ballots(WantedValues.check((Integer) address)).stream()
          .anyMatch(it -> it.verdict().isDown());
    }

    long plan(Object number) {
      return plans.get((Integer) number - 1);
    }

    Zone zone() {
      return sender.state().zones().find(Numbers.APEX).orElseThrow();
    }
  }

  private static final Duration WINDOW = Sender.window(1);

  /// Longer than a TTL and than the life of a report, and much shorter than the window.
  private static final Duration PAUSE = Duration.ofMinutes(2);

  private final List<String> names;
  private final World start;

  WantedMachine(Map<String, Object> constants) {
    this.names = Sender.members(constants.get("Names"), String.class);
    World filled = filled((String) constants.get("Start"));
    Sender guarded = guarded(filled, constants);
    this.start = new World(guarded, guarded, filled.files(), filled.isUp(), TreePVector.empty());
  }

  private World filled(String definition) {
    Sender sender =
        Sender.EMPTY
            .withZone(Numbers.APEX)
            .withZone(WantedValues.OTHER_ZONE)
            .putting(List.of(Numbers.APEX.wildcard()), List.of(1));
    PMap<String, Entry> files = TreePMap.empty();
    for (String name : names) {
      files =
          files.plus(
              name,
              name.equals("new")
                  ? new Entry(WantedValues.NONE, WantedValues.NONE)
                  : new Entry(name.equals("alias") ? name : definition, "text 1"));
    }
    PMap<Integer, Boolean> isUp = TreePMap.empty();
    for (int address : WantedValues.members(definition)) {
      isUp = isUp.plus(address, true);
    }
    World world = new World(sender, sender, files, isUp, TreePVector.empty()).reporting(isUp);
    List<String> existing = names.stream().filter(it -> !it.equals("new")).toList();
    return enact(plan(world, existing), 1, existing).later(Sender.TICK);
  }

  private static Sender guarded(World world, Map<String, Object> constants) {
    int share = (Integer) constants.get("Share");
    int velocity = (Integer) constants.get("Velocity");
    GuardSettings guards =
        new GuardSettings(
            OptionalInt.empty(),
            OptionalInt.empty(),
            velocity == 100 ? Optional.empty() : Optional.of(new VelocityLimit(velocity, WINDOW)),
            share == 0
                ? OptionalInt.empty()
                : OptionalInt.of(Math.ceilDiv(100 * share, world.zone().answering())),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            share == 0 ? Optional.empty() : Optional.of(WINDOW));
    Optional<RollOutPolicy> policy =
        (Boolean) constants.get("Staged")
            ? Optional.of(new RollOutPolicy(List.of(1, 100), PAUSE, Gate.APPROVAL))
            : Optional.empty();
    return world
        .sender()
        .withGuards(Optional.empty(), guards)
        .with(
            new Command.SetGuards(
                WantedValues.OTHER_ZONE, Optional.empty(), Operations.settings(2)))
        .with(new Command.SetRollOutPolicy(Numbers.APEX, policy));
  }

  @Override
  public World start() {
    return start;
  }

  @Override
  public World after(World before, String action, List<Object> arguments) {
    World world =
        new World(before.sender(), before.sender(), before.files(), before.isUp(), before.plans());
    if (arguments.isEmpty()) {
      return after(world, action);
    }
    Object first = arguments.getFirst();
    Object last = arguments.getLast();
    return switch (action) {
      case "EditFiles" -> editFiles(world, Sender.members(first, String.class), (String) last);
      case "Plan" -> plan(world, Sender.members(first, String.class));
      case "EnactPlan" -> enact(world, first, Sender.members(last, String.class));
      case "Refresh" -> world.sending(new Command.Refresh(List.of(owner((String) first))));
      case "Check" -> world.reporting(world.isUp().plus((Integer) first, !world.isDown(first)));
      case "ChangeHealth" ->
          world.reporting(world.isUp().plus((Integer) first, world.isDown(first)));
      case "ReportExpires" ->
          world.with(world.sender().later(PAUSE)).reporting(world.isUp().minus(first));
      case "SetDrain" ->
          world.sending(
              WantedValues.drain(world.sender().state(), (Integer) first, (Integer) last));
      case "Put" -> {
        Command.Put put =
            new Command.Put(owner((String) first), WantedValues.staticSet((String) last));
        yield world.sending(new Command.PutRecordSets(List.of(put), List.of(), List.of()));
      }
      case "GiveBack" -> world.sending(new Command.GiveBack(List.of(owner((String) first))));
      case "RollBack" ->
          world.sending(
              new Command.RollBack(
                  new Command.Selection.LiveFrom(world.plan(first)),
                  new Command.Destination.Previous(),
                  List.of(),
                  false));
      case "SwitchFreeze" -> world.sending(world.sender().freezeOrUnfreeze(owner((String) first)));
      case "DeletePlan" -> world.sending(new Command.AbandonPlan(world.plan(first)));
      default -> throw new IllegalArgumentException("Wanted has no action " + action);
    };
  }

  private static World after(World world, String action) {
    Optional<RollOut> rollOut = world.zone().rollOut();
    return switch (action) {
      case "TimePasses" -> world.later(Sender.TICK);
      case "PassGate" ->
          world
              .later(PAUSE)
              .sending(
                  new Command.ApproveStage(
                      Numbers.APEX, rollOut.orElseThrow().stage().step(), List.of()));
      case "AbortRollOut" ->
          world.sending(new Command.AbortRollOut(Numbers.APEX, rollOut.orElseThrow().id()));
      case "ResumeRollOut" ->
          world.sending(new Command.ResumeRollOut(Numbers.APEX, rollOut.orElseThrow().id()));
      default -> throw new IllegalArgumentException("Wanted has no action " + action);
    };
  }

  private static World editFiles(World world, List<String> edited, String value) {
    PMap<String, Entry> files = world.files();
    for (String name : edited) {
      files = files.plus(name, files.get(name).with(value));
    }
    return new World(world.sender(), world.previous(), files, world.isUp(), world.plans());
  }

  private static World plan(World world, List<String> planned) {
    Sender sealed =
        world
            .sender()
            .withSealedPlan(
                WantedValues.origin(world.files()),
                planned.stream().map(name -> world.files().get(name).at(name)).toList());
    return new World(
        sealed,
        world.previous(),
        world.files(),
        world.isUp(),
        world.plans().plus(sealed.state().lastGeneration()));
  }

  /// The apex comes first in the command, as it does in the order of names.
  private static World enact(World world, Object plan, List<String> slice) {
    Command.Scope scope =
        new Command.Scope.Named(slice.stream().map(WantedValues::owner).sorted().toList());
    return world.sending(
        new Command.EnactPlan(world.plan(plan), scope, Command.Mode.INDEPENDENT, List.of()));
  }

  @Override
  public Object compared(World world) {
    Sender sender = world.sender();
    AnswerIndex index = WantedValues.index(List.of(world.previous(), sender));
    // The index learns of a new freeze when a refresh that it has proposed changes nothing.
    if (!sender.state().freezes().equals(world.previous().state().freezes())
        && index.nextRefresh().isPresent()) {
      index.moveTo(sender.state(), sender.now());
    }
    return Map.of(
        "live",
            names.stream()
                .collect(Collectors.toMap(it -> it, it -> live(sender, index, owner(it)))),
        "spent", world.zone().spent().within(WINDOW, sender.now()),
        "stages", stages(world.zone().rollOut()));
  }

  private Map<String, Object> live(Sender sender, AnswerIndex index, DomainName owner) {
    NameState name = sender.state().zones().at(owner);
    List<RecordType> byHand =
        name.provenance() instanceof Provenance.ByHand edit ? edit.types() : List.of();
    NameCondition.Kind condition =
        Optional.ofNullable(index.abnormal().get(owner))
            .map(NameCondition::kind)
            .orElse(NameCondition.Kind.NORMAL);
    return Map.of(
        "wanted", WantedValues.inSpec(name.wanted()),
        "fence", inSpec(name.generation()),
        "answer", WantedValues.answer(name.contents()),
        "generation", inSpec(name.endpoint().map(it -> it.live().generation()).orElse(0L)),
        "removed", name.endpoint().map(it -> it.removals().within(WINDOW, sender.now())).orElse(0),
        "byHand", byHand.stream().map(RecordType::toString).collect(Collectors.toSet()),
        "condition", condition.name().toLowerCase(Locale.ROOT).replace('_', ' '),
        "isDue", index.nextRefresh().filter(it -> it.names().contains(owner)).isPresent());
  }

  private int inSpec(long generation) {
    return Math.toIntExact(Math.max(0, generation - start.sender().state().lastGeneration()));
  }

  private Map<String, Object> stages(Optional<RollOut> rollOut) {
    Optional<RollOut.Stage> stage = rollOut.filter(RollOut::isRunning).map(RollOut::stage);
    boolean isAborted = rollOut.filter(RollOut::isAborted).isPresent();
    Map<String, Object> copies = new HashMap<>();
    for (String name : names) {
      rollOut
          .map(it -> it.copies().get(owner(name)))
          .ifPresent(copy -> copies.put(name, WantedValues.inSpec(copy.wanted())));
    }
    return Map.of(
        "phase",
        stage.isPresent() ? "running" : isAborted ? "aborted" : "idle",
        "isFirstStage",
        stage.map(RollOut.Stage::index).orElse(0) == 0,
        "changed",
        stage.map(RollOut.Stage::changed).orElse(0),
        "copies",
        copies);
  }
}
