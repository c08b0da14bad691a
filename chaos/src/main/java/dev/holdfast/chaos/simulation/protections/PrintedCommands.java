package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.chaos.simulation.single.Store;
import dev.holdfast.mapping.DriftSteps;
import dev.holdfast.mapping.OverrideAdvice;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.plans.PlanPreview;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.translation.refusal.NeededOverrides;
import dev.holdfast.v1.DriftEntry;
import dev.holdfast.v1.NeededOverride;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// An operator who reads `holdfast drift`, and runs the `override grant` that it prints for a
/// refused plan. The options have the effect that the command's help describes.
final class PrintedCommands {
  private static final Pattern GRANT =
      Pattern.compile(
          "holdfast override grant --plan (\\d+)(?: --rule (\\S+) --at '?([^' ]+)'?)? --reason TEXT");

  private final World world;
  private final Store store;
  private final Judges judges;
  private final Commands commands;

  PrintedCommands(World world, Store store, Judges judges, Commands commands) {
    this.world = world;
    this.store = store;
    this.judges = judges;
    this.commands = commands;
  }

  /// The steps that have such a command.
  List<DriftSteps.Step> steps() {
    return DriftSteps.of(judges.drift()).stream()
        .filter(step -> GRANT.matcher(step.text()).find())
        .toList();
  }

  void run(DriftSteps.Step step) {
    List<DriftEntry> rows = step.entries();
    MatchResult printed = GRANT.matcher(step.text()).results().findFirst().orElseThrow();
    world
        .eventLog()
        .log(
            Commands.CALLER,
            () ->
                "reads the drift of %s, and runs %s"
                    .formatted(rows.stream().map(DriftEntry::getName).toList(), printed.group()));
    long plan = Long.parseLong(printed.group(1));
    NeededOverride needed =
        printed.group(2) == null
            ? liftingAll(plan)
            : NeededOverride.newBuilder()
                .addAllRules(List.of(printed.group(2).split(",")))
                .addAllEndpoints(List.of(printed.group(3).split(",")))
                .build();
    Outcome outcome =
        commands.send(
            new Command.GrantOverride(
                needed.getRulesList(),
                needed.getEndpointsList().stream().map(DomainName::ofEndpoint).toList(),
                Commands.HOUR,
                1,
                true,
                plan));
    if (!(outcome instanceof Outcome.OverrideGranted granted)) {
      throw Property.ADVICE.broken("the store refuses a printed command", printed.group(), outcome);
    }
    judges.advice().granted(granted.override(), rows);
    world.count(Situation.PRINTED_COMMAND_RUN);
  }

  /// Without `--rule` and `--at`, the command lifts all guards that refuse the plan.
  private NeededOverride liftingAll(long generation) {
    Plan.Sealed plan = (Plan.Sealed) store.state().plans().find(generation).orElseThrow();
    List<DomainName> owners = List.copyOf(plan.contents().endpoints().keySet());
    PlanPreview preview = PlanPreview.ofSlice(store.state(), plan, owners, world.now());
    return OverrideAdvice.union(
        Stream.concat(
                preview.refusalsOfWholeChange().stream(),
                owners.stream().flatMap(owner -> preview.at(owner).refusals().stream()))
            .flatMap(refusal -> NeededOverrides.of(refusal).stream())
            .toList());
  }
}
