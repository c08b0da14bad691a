package dev.holdfast.spec.conformance.machine;

import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.plan.PlanDigest;
import dev.holdfast.protocol.plans.ReviewDigest;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.spec.conformance.Bounds;
import dev.holdfast.spec.conformance.SpecCommand;
import dev.holdfast.spec.conformance.SpecState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/// Builds the state machine's command for a specified one, as a caller who has read `state` would:
/// with the next chunk's index, the right digest and counts, and preconditions that hold.
record RequestBuilder(State state, InitialState setting) {

  private static final List<Boolean> EITHER = List.of(false, true);

  /// All commands on plans, record sets and zones within the bounds.
  static Set<SpecCommand> all(Bounds bounds) {
    Set<SpecCommand> all = new HashSet<>();
    all.add(SpecCommand.of("OpenPlan"));
    all.add(SpecCommand.of("CreateZone"));
    all.add(SpecCommand.of("DeleteZone"));
    all.add(SpecCommand.of("DeleteEmptyZone"));
    bounds.drawn().forEach(generation -> addOfPlan(generation, bounds, all));
    for (String endpoint : bounds.endpoints()) {
      all.add(SpecCommand.of("PutRecordSets", endpoint));
      all.add(SpecCommand.of("DeleteRecordSets", endpoint));
      bounds.drawn().forEach(to -> all.add(SpecCommand.of("RollBack", endpoint, to)));
    }
    bounds.subsets().forEach(endpoints -> addOfEndpoints(endpoints, bounds, all));
    for (int keep : bounds.keeps()) {
      all.add(SpecCommand.of("CleanUp", keep, 0));
      bounds.drawn().forEach(expired -> all.add(SpecCommand.of("CleanUp", keep, expired)));
    }
    return all;
  }

  private static void addOfPlan(int generation, Bounds bounds, Set<SpecCommand> all) {
    all.add(SpecCommand.of("SealPlan", generation));
    all.add(SpecCommand.of("EnactWanted", generation, "atomic"));
    all.add(SpecCommand.of("AbandonPlan", generation));
    for (SortedMap<String, Integer> chunk : chunks(generation, bounds)) {
      all.add(SpecCommand.of("StageRecordSets", generation, chunk));
    }
    for (String mode : SpecCommand.MODES) {
      for (SortedSet<String> endpoints : bounds.subsets()) {
        all.add(SpecCommand.of("EnactPlan", generation, endpoints, mode));
        all.add(SpecCommand.of("EnactPlanOverriding", generation, endpoints, mode));
      }
    }
    for (boolean override : EITHER) {
      for (String mode : SpecCommand.MODES) {
        all.add(SpecCommand.of("EnactWholePlan", generation, mode, override));
      }
      all.add(SpecCommand.of("ImportZone", generation, override));
      bounds
          .destinations()
          .forEach(to -> all.add(SpecCommand.of("RollBackPlan", generation, to, override)));
    }
  }

  /// A put without record sets is left out, because the API refuses it.
  private static void addOfEndpoints(
      SortedSet<String> endpoints, Bounds bounds, Set<SpecCommand> all) {
    if (!endpoints.isEmpty()) {
      all.add(SpecCommand.of("PutAll", endpoints));
    }
    for (boolean override : EITHER) {
      all.add(SpecCommand.of("DeleteAll", endpoints, override));
      bounds
          .destinations()
          .forEach(to -> all.add(SpecCommand.of("RollBackAll", endpoints, to, override)));
    }
  }

  /// Each endpoint is either not in the chunk, or in it with the plan's addresses, or in it with
  /// none.
  private static List<SortedMap<String, Integer>> chunks(int generation, Bounds bounds) {
    List<SortedMap<String, Integer>> chunks = new ArrayList<>(List.of(new TreeMap<>()));
    for (String endpoint : bounds.endpoints()) {
      for (SortedMap<String, Integer> without : List.copyOf(chunks)) {
        for (int content : List.of(SpecState.NO_ADDRESS, generation)) {
          SortedMap<String, Integer> with = new TreeMap<>(without);
          with.put(endpoint, content);
          chunks.add(with);
        }
      }
    }
    return chunks;
  }

  Command of(SpecCommand command) {
    List<Long> overrides = command.bringsOverride() ? List.of(setting.lasting()) : setting.beside();
    return switch (command.action()) {
      case "OpenPlan" -> new Command.OpenPlan();
      case "StageRecordSets" -> stage(command.number(0), command.contents(1));
      case "SealPlan" -> seal(Numbers.generation(command.number(0)));
      case "EnactPlan", "EnactPlanOverriding" ->
          enact(command.number(0), named(command.names(1)), command.name(2), overrides);
      case "EnactWholePlan" ->
          enact(command.number(0), new Command.Scope.All(), command.name(1), overrides);
      case "EnactWanted" ->
          new Command.EnactPlan(
              Numbers.generation(command.number(0)),
              new Command.Scope.All(),
              Command.Mode.ATOMIC,
              overrides,
              Optional.empty(),
              true);
      case "EnactPlanBringing" ->
          enact(command.number(0), named(command.names(1)), command.name(2), granted(command, 3));
      case "RollBack" -> rollBack(selected(command.name(0)), command.number(1), overrides, false);
      case "RollBackAndFreeze" ->
          rollBack(selected(command.name(0)), command.number(1), overrides, true);
      case "RollBackBringing" ->
          rollBack(selected(command.name(0)), command.number(1), granted(command, 2), false);
      case "RollBackAll" ->
          rollBack(selected(command.names(0)), command.number(1), overrides, false);
      case "RollBackAllAndFreeze" ->
          rollBack(selected(command.names(0)), command.number(1), overrides, true);
      case "RollBackPlan" ->
          rollBack(liveFrom(command.number(0)), command.number(1), overrides, false);
      case "RollBackPlanAndFreeze" ->
          rollBack(liveFrom(command.number(0)), command.number(1), overrides, true);
      case "PutRecordSets" -> put(Set.of(command.name(0)));
      case "PutAll" -> put(command.names(0));
      case "Transact" -> transact(command.name(0), command.number(1), command.names(2));
      case "DeleteRecordSets" -> delete(Set.of(command.name(0)), overrides);
      case "DeleteAll" -> delete(command.names(0), overrides);
      case "DeleteRecordSetsBringing" -> delete(Set.of(command.name(0)), granted(command, 1));
      case "CleanUp" ->
          new Command.CleanUp(command.number(0), openFor(command.number(1)), Optional.empty());
      case "CleanUpDeleted" ->
          new Command.CleanUp(command.number(0), openFor(0), Optional.of(Duration.ZERO));
      case "AbandonPlan" -> new Command.AbandonPlan(Numbers.generation(command.number(0)));
      case "CreateZone" ->
          new Command.CreateZone(
              Numbers.APEX, InitialState.SOA, InitialState.SERIAL, InitialState.APEX_CONTENTS);
      case "ImportZone" ->
          new Command.ImportZone(
              Numbers.APEX,
              InitialState.SOA,
              InitialState.SERIAL,
              Numbers.generation(command.number(0)),
              overrides);
      case "DeleteZone", "DeleteEmptyZone" -> new Command.DeleteZone(Numbers.APEX, overrides);
      case "DeleteZoneBringing" -> new Command.DeleteZone(Numbers.APEX, granted(command, 0));
      default -> Operations.of(command);
    };
  }

  /// The granted override that a command names.
  private static List<Long> granted(SpecCommand command, int index) {
    return List.of(InitialState.idOf(command.number(index)));
  }

  private Command stage(int plan, SortedMap<String, Integer> contents) {
    long generation = Numbers.generation(plan);
    List<Command.Desired> chunk =
        contents.entrySet().stream()
            .map(entry ->
                new Command.Desired(
                    Numbers.owner(entry.getKey()), Numbers.recordSets(entry.getValue())))
            .toList();
    return new Command.StageRecordSets(generation, chunksStaged(generation), chunk);
  }

  private int chunksStaged(long generation) {
    return state.plans().find(generation).orElse(null) instanceof Plan.Open open
        ? open.chunks()
        : 0;
  }

  private Command seal(long generation) {
    Optional<Plan> plan = state.plans().find(generation);
    PlanContents contents =
        switch (plan.orElse(null)) {
          case Plan.Open open -> open.contents();
          case Plan.Sealed sealed -> sealed.contents();
          case Plan.Cleaned _ -> PlanContents.NONE;
          case null -> PlanContents.NONE;
        };
    Digest digest = plan.map(Plan::digest).orElse(PlanDigest.EMPTY);
    return new Command.SealPlan(
        generation, digest, contents.endpoints().size(), contents.recordSets());
  }

  /// Enacts what was reviewed just before, if there is anything to review.
  private Command enact(int generation, Command.Scope scope, String mode, List<Long> overrides) {
    Optional<Digest> reviewed =
        state.plans().find(Numbers.generation(generation)).orElse(null) instanceof Plan.Sealed plan
            ? Optional.of(ReviewDigest.digest(state, plan, scope))
            : Optional.empty();
    return new Command.EnactPlan(
        Numbers.generation(generation),
        scope,
        Command.Mode.valueOf(mode.toUpperCase(Locale.ROOT)),
        overrides,
        reviewed);
  }

  private static Command.Scope named(Set<String> endpoints) {
    return new Command.Scope.Named(Numbers.owners(endpoints));
  }

  private static Command.Selection liveFrom(int generation) {
    return new Command.Selection.LiveFrom(Numbers.generation(generation));
  }

  private static Command rollBack(
      Command.Selection selection, int to, List<Long> overrides, boolean freeze) {
    Command.Destination destination =
        to == SpecCommand.PREVIOUS
            ? new Command.Destination.Previous()
            : new Command.Destination.Generation(Numbers.generation(to));
    return new Command.RollBack(selection, destination, overrides, freeze);
  }

  private static Command.Selection selected(String endpoint) {
    return selected(Set.of(endpoint));
  }

  private static Command.Selection selected(Set<String> endpoints) {
    return new Command.Selection.Endpoints(Numbers.owners(endpoints));
  }

  private Command put(Set<String> endpoints) {
    int content = Numbers.inSpec(state.lastGeneration()) + 1;
    List<Command.Put> puts = new ArrayList<>();
    for (DomainName owner : Numbers.owners(endpoints)) {
      puts.add(new Command.Put(owner, Numbers.address(content)));
    }
    return new Command.PutRecordSets(puts, expectations(endpoints), setting.beside());
  }

  private Command delete(Set<String> endpoints, List<Long> overrides) {
    List<Command.Deletion> deletions = new ArrayList<>();
    for (DomainName owner : Numbers.owners(endpoints)) {
      deletions.add(new Command.Deletion(owner, Optional.empty()));
    }
    return new Command.DeleteRecordSets(deletions, expectations(endpoints), overrides);
  }

  private Command transact(String compared, int generation, Set<String> endpoints) {
    int content = Numbers.inSpec(state.lastGeneration()) + 1;
    List<Command.Put> puts = new ArrayList<>();
    List<Command.Deletion> deletions = new ArrayList<>();
    for (DomainName owner : Numbers.owners(endpoints)) {
      puts.add(new Command.Put(owner, Numbers.address(content)));
      deletions.add(new Command.Deletion(owner, Optional.empty()));
    }
    return new Command.Transact(
        List.of(
            new Command.Comparison(
                Numbers.owner(compared),
                Optional.empty(),
                new Command.Condition.AtGeneration(Numbers.generation(generation)))),
        new Command.Branch(puts, List.of()),
        new Command.Branch(List.of(), deletions),
        setting.beside());
  }

  /// The preconditions of a caller who has just read the endpoints.
  private List<Command.Expectation> expectations(Set<String> endpoints) {
    List<Command.Expectation> expectations = new ArrayList<>();
    for (DomainName owner : Numbers.owners(endpoints)) {
      for (Command.Precondition holding : Preconditions.holding(state, owner)) {
        expectations.add(new Command.Expectation(owner, holding));
      }
    }
    return expectations;
  }

  /// The age from which an open plan is too old, so that it applies to those up to `expired`.
  private Duration openFor(int expired) {
    int next = Numbers.inSpec(state.lastGeneration()) + 1;
    Duration age = Duration.between(Numbers.drawnAt(expired), Numbers.drawnAt(next));
    return age.isNegative() ? Duration.ZERO : age;
  }
}
