package dev.holdfast.spec.trace;

import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/// Cuts a section into runs of `Holdfast.tla`: one for each name, head and health check.
///
/// The model has one head and one set of dead addresses, while a store has a head for each zone of
/// each source, and a health state for each check. Its names do not depend on each other, so each
/// run gets only the steps that concern it. For example, the run of `www` has the opening, the seal
/// and the cleanup of those plans that were enacted at `www`. The cost of the check thus follows
/// the changes, and not the size of the store.
final class ModelRuns {

  /// @param subject the name, head or check, for people
  record Run(String subject, List<ModelStep> steps) {}

  private record HeadKey(String source, String zone) {}

  /// One head, from its first commit until its source forgets the zone.
  private record Head(CommitOrder order, Run run) {}

  private record Move(Head head, ModelStep.SealPlan seal) {}

  /// The events in the life of a plan.
  private static final class Plan {
    private int opened;
    private OptionalInt sealed = OptionalInt.empty();
    private final Map<String, Move> moves = new HashMap<>();
    private final List<Run> enactedAt = new ArrayList<>();
    private OptionalInt cleaned = OptionalInt.empty();
  }

  private final List<Run> runs = new ArrayList<>();
  private final Map<String, Fields> atStart = new HashMap<>();
  private final Map<String, Run> names = new HashMap<>();

  /// The head that orders the commits of each name. Those of other heads have another order.
  private final Map<String, Head> headOfName = new HashMap<>();

  private final Map<HeadKey, Head> heads = new HashMap<>();
  private final Map<Long, Plan> plans = new HashMap<>();
  private final Map<String, Boolean> isDown = new HashMap<>();

  private ModelRuns() {}

  /// Whether the section has values, all of them written by today's rules.
  static boolean canJudge(Section section) {
    return section.start().has("values")
        && !section.start().has("earlier_rules")
        && section.events().stream().noneMatch(it -> it.fields("after").has("earlier_rules"));
  }

  /// The runs with an event; none unless the model [can judge][#canJudge] the section.
  static List<Run> of(Section section) {
    if (!canJudge(section)) {
      return List.of();
    }
    ModelRuns cut = new ModelRuns();
    cut.start(section.start());
    section.events().forEach(record -> cut.add(Event.of(record)));
    for (Run run : cut.runs) {
      // The state at the start is built in the order of its generations.
      run.steps()
          .sort(
              Comparator.comparingInt(ModelStep::event)
                  .thenComparingLong(it -> it.event() == 0 ? it.generation() : 0));
    }
    return cut.runs.stream().filter(run -> run.steps().getLast().event() > 0).toList();
  }

  private Run begin(String subject) {
    Run run = new Run(subject, new ArrayList<>());
    runs.add(run);
    return run;
  }

  private void start(Fields start) {
    start.list("values").forEach(name -> atStart.put(name.text("name"), name));
    for (Fields head : start.list("heads")) {
      beginHead(new HeadKey(head.text("source"), head.text("zone")), head)
          .run()
          .steps()
          .add(new ModelStep.OfferCommit(0, CommitOrder.FIRST, ""));
    }
    for (Fields plan : start.list("plans")) {
      if (plan.text("status").equals("sealed")) {
        plan(plan.number("generation")).sealed = OptionalInt.of(0);
      }
    }
    start.listOrNone("health").forEach(this::remember);
  }

  private Head beginHead(HeadKey key, Fields commit) {
    Head head =
        new Head(
            new CommitOrder(commit),
            begin("the head of %s in the source %s".formatted(key.zone(), key.source())));
    heads.put(key, head);
    return head;
  }

  private Plan plan(long generation) {
    return plans.computeIfAbsent(generation, _ -> new Plan());
  }

  private void add(Event event) {
    Fields after = event.after();
    after.listOrNone("values").forEach(name -> change(event.number(), name));
    for (Fields check : after.listOrNone("health")) {
      remember(check);
      for (Fields ballot : check.list("ballots")) {
        begin("the health check " + check.text("check"))
            .steps()
            .add(new ModelStep.ReportHealth(event.number(), ballot));
      }
    }
    if (after.has("commit")) {
      after.fields("commit").list("zones").forEach(zone -> moveHead(event, zone));
    }
    if (event.changed()) {
      followPlans(event);
    }
  }

  private void remember(Fields check) {
    List<Fields> ballots = check.list("ballots");
    if (ballots.size() == 1) {
      isDown.put(check.text("check"), ballots.getFirst().flag("down"));
    } else {
      isDown.remove(check.text("check"));
    }
  }

  private void followPlans(Event event) {
    int number = event.number();
    switch (event.action()) {
      case "OpenPlan" -> plan(event.lastGeneration()).opened = number;
      case "SealPlan" ->
          plan(event.arguments().number("generation")).sealed = OptionalInt.of(number);
      case "AbandonPlan" -> cleanUp(number, event.arguments().number("generation"));
      case "DeleteZone" -> deleteZone(number, event);
      default -> {}
    }
    if (event.after().has("cleaned")) {
      event.after().numbers("cleaned").forEach(generation -> cleanUp(number, generation));
    }
  }

  private void cleanUp(int event, long generation) {
    Plan plan = plan(generation);
    if (plan.cleaned.isEmpty()) {
      plan.cleaned = OptionalInt.of(event);
      plan.enactedAt.forEach(run -> run.steps().add(new ModelStep.CleanUp(event, generation)));
    }
  }

  /// `Trace.tla` judges whether the zone may go. Here its names only become empty.
  private void deleteZone(int number, Event event) {
    String apex = event.arguments().text("zone");
    Fields deleted =
        new Fields(
            event.record().line(),
            "values",
            JsonParser.parseString("{fence: 0, desired: {}, answer: {}, may_empty: [deletion]}")
                .getAsJsonObject());
    atStart.keySet().removeIf(name -> Endpoints.isWithin(name, apex));
    names.forEach((name, run) -> {
      if (Endpoints.isWithin(name, apex)) {
        run.steps().add(new ModelStep.Change(number, deleted, Map.of()));
      }
    });
  }

  private void moveHead(Event event, Fields zone) {
    Fields commit = event.after().fields("commit");
    HeadKey key = new HeadKey(commit.text("source"), zone.text("zone"));
    Head head =
        zone.flag("first") || !heads.containsKey(key) ? beginHead(key, commit) : heads.get(key);
    String about = head.order().moveTo(commit);
    long number = head.order().accept(commit, zone);
    List<ModelStep> steps = head.run().steps();
    if (event.action().equals("SealPlan")) {
      long generation = event.arguments().number("generation");
      ModelStep.SealPlan seal = new ModelStep.SealPlan(event.number(), generation, number, about);
      plan(generation).moves.put(key.zone(), new Move(head, seal));
      steps.add(new ModelStep.OpenPlan(plan(generation).opened, generation));
      steps.add(seal);
    } else {
      steps.add(new ModelStep.OfferCommit(event.number(), number, about));
    }
  }

  private void change(int event, Fields values) {
    String name = values.text("name");
    Run run = names.computeIfAbsent(name, this::beginName);
    ModelStep.Change change = new ModelStep.Change(event, values, healthStates(values));
    if (change.by().equals("plan")) {
      addPlan(run, change.generation());
    }
    run.steps().add(change);
  }

  private Run beginName(String name) {
    Run run = begin(name);
    Optional.ofNullable(atStart.remove(name))
        .ifPresent(values -> run.steps().add(new ModelStep.Change(0, values, Map.of())));
    return run;
  }

  private Map<String, Boolean> healthStates(Fields values) {
    Map<String, Boolean> states = new HashMap<>();
    for (Fields routing : values.members("routing").values()) {
      for (Fields fact : routing.members("facts").values()) {
        if (fact.has("check") && isDown.containsKey(fact.text("check"))) {
          states.put(fact.text("check"), isDown.get(fact.text("check")));
        }
      }
    }
    return states;
  }

  /// Adds the earlier steps of a plan to the run of a name at which it is enacted.
  private void addPlan(Run run, long generation) {
    Plan plan = plan(generation);
    plan.enactedAt.add(run);
    run.steps().add(new ModelStep.OpenPlan(plan.opened, generation));
    plan.sealed.ifPresent(event ->
        run.steps()
            .add(
                moveAt(run.subject(), plan)
                    .orElse(new ModelStep.SealPlan(event, generation, 0, ""))));
    plan.cleaned.ifPresent(event -> run.steps().add(new ModelStep.CleanUp(event, generation)));
  }

  /// A plan can move several heads. That of the innermost zone is the one of the name.
  private Optional<ModelStep.SealPlan> moveAt(String name, Plan plan) {
    return plan.moves.entrySet().stream()
        .filter(it -> Endpoints.isWithin(name, it.getKey()))
        .max(Comparator.comparingInt(it -> it.getKey().length()))
        .map(Map.Entry::getValue)
        .filter(move ->
            headOfName.computeIfAbsent(name, _ -> move.head()).order() == move.head().order())
        .map(Move::seal);
  }
}
