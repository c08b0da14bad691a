package dev.holdfast.spec.conformance.machine;

import dev.holdfast.drift.Orphans;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.guard.Retirement;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.spec.conformance.Counterpart;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The state machine in the terms of `Retirement.tla`.
final class RetirementMachine implements Counterpart<Sender> {

  private static final List<String> NAMES = List.of("apex", "alias", "target", "other");

  private final List<String> planners;
  private final int budget;

  RetirementMachine(Map<String, Object> constants) {
    this.planners = Sender.members(constants.get("Planners"), String.class);
    this.budget = (Integer) constants.get("Budget");
  }

  private static DomainName owner(Object name) {
    return name.equals("apex") ? Numbers.APEX : DomainName.of(name + "." + Numbers.APEX);
  }

  /// The further names keep the module's names below half of the zone.
  @Override
  public Sender start() {
    RecordSets alias =
        RecordSets.of(
            RecordSet.of(RecordType.CNAME, Sender.TTL_SECONDS, Rdata.of(owner("target").toWire())));
    List<Command.Desired> all =
        Stream.of("alias", "other", "target", "x", "y", "z")
            .map(name ->
                new Command.Desired(
                    owner(name), name.equals("alias") ? alias : Sender.contents(List.of(1))))
            .toList();
    return reporting(
        Sender.EMPTY.withZone(Numbers.APEX).withPlan(PlanOrigin.Source.FILES, all), planners);
  }

  /// A silent planner would be replaced by the first one that reports again. So each also has a
  /// zone of its own.
  private static Sender reporting(Sender before, Collection<String> planners) {
    Sender sender = before;
    for (String planner : planners) {
      List<Command.ReportedZone> zones =
          List.of(
              new Command.ReportedZone(Numbers.APEX, ""),
              new Command.ReportedZone(DomainName.of(planner + ".invalid."), ""));
      sender =
          sender.with(
              new Command.ReportPlanner(
                  planner,
                  new PlannerStatus.Summary("", 0, 0),
                  false,
                  zones,
                  List.of(),
                  List.of(),
                  List.of()));
    }
    return sender;
  }

  @Override
  public Sender after(Sender before, String action, List<Object> arguments) {
    return switch (action) {
      case "ReportOrphans" ->
          before.with(
              new Command.ReportOrphans(
                  (String) arguments.getFirst(),
                  new Orphans.Report(
                      Numbers.APEX,
                      Sender.members(arguments.get(1), String.class).stream()
                          .map(RetirementMachine::owner)
                          .toList(),
                      0,
                      false)));
      case "Depart" -> before.with(new Command.ForgetPlanner((String) arguments.getFirst()));
      case "Delete" ->
          before.trying(
              Sender.ROOT,
              new Command.DeleteRecordSets(
                  List.of(new Command.Deletion(owner(arguments.getFirst()), Optional.empty())),
                  List.of(),
                  List.of()));
      case "RollBack" ->
          before.with(
              new Command.RollBack(
                  new Command.Selection.Endpoints(List.of(owner(arguments.getFirst()))),
                  new Command.Destination.Previous(),
                  List.of(),
                  false));
      case "SetRetirement" ->
          before.with(
              new Command.SetRetirement(
                  Numbers.APEX,
                  Optional.of(new Retirement.Terms(Sender.window(1), budget, Sender.window(1)))));
      case "Tick" ->
          reporting(before.later(Sender.TICK), before.state().planners().byKey().keySet());
      default -> throw new IllegalArgumentException("the store has no action " + action);
    };
  }

  @Override
  public Object compared(Sender machine) {
    State state = machine.state();
    Map<String, Object> orphans = new HashMap<>();
    Map<String, Object> disputed = new HashMap<>();
    for (String planner : planners) {
      Orphans list =
          Optional.ofNullable(state.planners().byKey().get(planner))
              .map(it -> it.zones().get(Numbers.APEX).listed())
              .orElse(Orphans.NONE);
      orphans.put(planner, names(owner -> list.find(owner).isPresent()));
      disputed.put(
          planner, names(owner -> list.find(owner).filter(Orphans.Name::isDisputed).isPresent()));
    }
    return Map.of(
        "live",
        names(owner -> !state.zones().contents(owner).isEmpty()),
        "orphans",
        orphans,
        "disputed",
        disputed);
  }

  private static Set<String> names(Predicate<DomainName> test) {
    return NAMES.stream().filter(name -> test.test(owner(name))).collect(Collectors.toSet());
  }
}
