package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Scope;
import dev.holdfast.backend.Reporter;
import dev.holdfast.chaos.simulation.judge.ForwardOnly;
import dev.holdfast.chaos.simulation.judge.Promise;
import dev.holdfast.chaos.simulation.single.Store;
import dev.holdfast.drain.Drain;
import dev.holdfast.endpoint.Change;
import dev.holdfast.guard.GuardOverride;
import dev.holdfast.protocol.plans.PlanPreview;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.drift.DrainScan;
import dev.holdfast.server.drift.DriftScan;
import dev.holdfast.server.drift.WaitingNames;
import dev.holdfast.server.refresh.NameConditions;
import dev.holdfast.source.SourceZone;
import dev.holdfast.v1.DriftEntry;
import dev.holdfast.v1.UndrainedName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/// Passes every command of a store to the judges of the protections, in their terms.
final class Judges {

  private final World world;
  private final Store store;
  private final Chronicle chronicle = new Chronicle();
  private final HoldJudge holds = new HoldJudge(chronicle);
  private final UndoJudge undos;
  private final PutJudge puts;
  private final EditJudge edits;
  private final List<LimitJudge> limits;
  private final FailOverJudge failOvers;
  private final CauseJudge causes;
  private final TruthJudge truth;
  private final RetirementJudge retirements;
  private final VerdictJudge verdicts;
  private final ClosingJudge closings;
  private final DeadEditJudge deadEdits;
  private final HistoryJudge histories = new HistoryJudge();
  private final Resolver resolver;
  private final ResolverJudge resolvers;
  private final AtomicJudge atomics;
  private final AdviceJudge advice;
  private final AuditJudge audit;
  private final Promise forwardOnly = new ForwardOnly();
  private final WaitingNames waiting = new WaitingNames();
  private final Map<Long, Act.Submitted> plans = new HashMap<>();
  private final List<Long> enacted = new ArrayList<>();
  private long events;
  private long revisionBefore;
  private View view;

  /// The names from which the leader has made its last refresh.
  private View viewOfLeader;

  /// What the command that is being applied reports, if it is a report of backends.
  private Optional<Reports.Part> part = Optional.empty();

  static Judges of(World world, Store store) {
    Judges judges = new Judges(world, store);
    store.listen(judges::judge);
    return judges;
  }

  private Judges(World world, Store store) {
    this.world = world;
    this.store = store;
    this.edits = new EditJudge(world, chronicle);
    this.undos = new UndoJudge(world, chronicle, edits);
    this.puts = new PutJudge(world, chronicle);
    this.limits =
        Catalogue.ZONES.stream()
            .map(zone -> new LimitJudge(world, chronicle, edits, holds, zone))
            .toList();
    this.failOvers = new FailOverJudge(world);
    this.causes = new CauseJudge(world);
    this.verdicts = new VerdictJudge(world);
    this.closings = new ClosingJudge(world);
    this.deadEdits = new DeadEditJudge(world);
    this.truth = new TruthJudge(world);
    this.retirements = new RetirementJudge(world, chronicle);
    this.resolver = new Resolver(() -> store.state().zones());
    this.resolvers = new ResolverJudge(world, resolver);
    this.atomics = new AtomicJudge(world, chronicle);
    this.advice = new AdviceJudge(world);
    this.audit = new AuditJudge(world, resolver);
    this.view = View.empty(world.namespace());
    this.viewOfLeader = view;
  }

  AdviceJudge advice() {
    return advice;
  }

  void published(PlanFiles files) {
    chronicle.published(files);
    atomics.published(files);
  }

  RetirementJudge retirements() {
    return retirements;
  }

  Chronicle chronicle() {
    return chronicle;
  }

  HoldJudge holds() {
    return holds;
  }

  View view() {
    return view;
  }

  /// The generation of each enactment that has changed the desired state of a name.
  List<Long> enacted() {
    return enacted;
  }

  /// Records the files from which a plan is made.
  void opened(long generation, PlanFiles files, Act.Author author, boolean isOfNewestFiles) {
    plans.put(
        generation,
        new Act.Submitted(
            generation,
            files,
            author,
            isOfNewestFiles,
            world.now(),
            view,
            chronicle.inAtomicPlans(view)));
  }

  /// Applies a report of backends.
  ///
  /// @param reported what the command reports, in the judges' terms
  void report(Command.ReportBackends command, Reports.Part reported) {
    part = Optional.of(reported);
    store.apply(reported.planner().caller(), command);
    part = Optional.empty();
  }

  private void judge(State before, Request request, Step step) {
    State state = step.state();
    Command command = request.command();
    revisionBefore = before.revision();
    View next = state.zones() == before.zones() ? view : view.next(state.zones());
    Act act =
        new Act(
            command,
            step.reply().outcome(),
            view,
            next,
            planOf(command),
            overridesOf(command.enactedPlan()));
    view = next;
    world.eventLog().log(request.caller(), () -> words(act));
    world.count(Situation.COMMAND);
    events += isEvent(act) ? 1 : 0;
    List<DomainName> plannedBefore = zonesOfGrantee(command);
    world.follow(command, act.outcome());
    judgeVerdicts(act, plannedBefore);
    retirements.judge(act);
    forwardOnly.judge(before, request, step);
    resolvers.judge(act);
    advice.judge(act, before);
    audit.judge(act, before, request, step);
    undos.judge(act);
    puts.judge(act);
    limits.forEach(judge -> judge.judge(act));
    edits.judge(act);
    causes.judge(act);
    failOvers.judge(act);
    closings.judge(act, state.zones());
    deadEdits.judge(act);
    histories.judge(act, before, state);
    holds.follow(act);
    chronicle.follow(act);
    atomics.judge(act, request.caller(), state);
    if (act.isEnactment() && !act.edited().isEmpty()) {
      enacted.add(command.enactedPlan());
    }

    if (command instanceof Command.EnactPlan enact
        && !world.exempts(Situation.PREVIEW_SKIPPED, state.audit().last() % 3 != 0)
        && PlanPreview.refusalsOfRequest(before, enact, world.now()).isEmpty()) {
      truth.judgePreview(
          act,
          PlanPreview.of(before, enact, world.now()),
          ((Command.Scope.Named) enact.scope()).endpoints());
    }
  }

  /// The zones in which the principal may plan whose role this command grants or revokes.
  private List<DomainName> zonesOfGrantee(Command command) {
    return switch (command) {
      case Command.GrantRole(Grant grant) -> world.zonesOf(grant.principal());
      case Command.RevokeRole(Grant grant) -> world.zonesOf(grant.principal());
      default -> List.of();
    };
  }

  private void judgeVerdicts(Act act, List<DomainName> plannedBefore) {
    Optional<Reports.Part> accepted =
        part.filter(_ -> act.outcome() instanceof Outcome.BackendsReported);
    accepted.ifPresent(world.reports()::follow);
    List<DomainName> planned = zonesOfGrantee(act.command());
    List<DomainName> withOtherPlanners =
        Catalogue.ZONES.stream()
            .filter(zone -> planned.contains(zone) != plannedBefore.contains(zone))
            .toList();
    verdicts.judge(
        store.state().verdicts(),
        new VerdictJudge.StepEvents(
            accepted,
            withOtherPlanners,
            view,
            act.command() instanceof Command.Refresh ? viewOfLeader : view,
            store.state().revision()));
  }

  /// Makes a backup, and restores it at once. The agents keep running.
  void restore() {
    store.restore(store.backUp(), Commands.CALLER);
    view = view.next(store.state().zones());
    events++;
    enacted.clear();
    world.restored();
    chronicle.restored();
    atomics.restored();
    limits.forEach(LimitJudge::restored);
    verdicts.judge(
        store.state().verdicts(),
        new VerdictJudge.StepEvents(
            Optional.empty(), List.of(), view, view, store.state().revision()));
  }

  private static boolean isEvent(Act act) {
    return act.isEnactment()
        ? act.outcome().refusals().isEmpty() || !act.edited().isEmpty()
        : !(act.command() instanceof Command.ReportPlanner
            || act.command() instanceof Command.OfferVersions
            || act.command() instanceof Command.Retire && act.retired().isEmpty()
            || act.command() instanceof Command.ReportBackends report
                && report.backends().isEmpty()
                && act.outcome().equals(new Outcome.BackendsReported(0)));
  }

  /// Counts the commands after which a refused plan may pass.
  long events() {
    return events;
  }

  private Optional<Act.Submitted> planOf(Command command) {
    if (command instanceof Command.SealPlan seal) {
      return Optional.ofNullable(plans.get(seal.generation()));
    }
    return Optional.ofNullable(
        plans.get(
            command instanceof Command.RollBack back
                    && back.selection() instanceof Command.Selection.LiveFrom(long generation)
                ? generation
                : command.enactedPlan()));
  }

  private List<Long> overridesOf(long plan) {
    return plan == 0
        ? List.of()
        : store.state().overrides().values().stream()
            .filter(it ->
                it.plans().stream()
                    .anyMatch(user ->
                        user == plan
                            || plans.containsKey(user)
                                && plans.get(user).isSameChangeAs(plans.get(plan))))
            .map(GuardOverride::id)
            .toList();
  }

  private static String words(Act act) {
    StringBuilder words = new StringBuilder();
    if (act.command() instanceof Command.StageRecordSets stage) {
      words.append(stage.endpoints().stream().map(Command.Desired::owner).toList());
    } else if (act.command() instanceof Command.ReportBackends report) {
      words.append(
          "%s reports %d results, removes %d, and finds down %s"
              .formatted(
                  report.planner(),
                  report.backends().size(),
                  report.removed().size(),
                  report.backends().stream()
                      .filter(it -> !it.problem().isEmpty())
                      .map(it -> Checks.probe(it.check()).value())
                      .distinct()
                      .toList()));
    } else {
      words.append(act.command());
    }
    words.append(": ").append(act.outcome().summary());
    act.outcome().refusals().forEach(refusal -> words.append("\n      refused: ").append(refusal));
    act.written().forEach(owner -> words.append("\n      ").append(act.after().at(owner)));
    return words.toString();
  }

  /// The leader has looked for refreshes in the present state.
  void leaderHasLooked(boolean hasFoundRefresh) {
    viewOfLeader = view;
    if (!hasFoundRefresh) {
      causes.settle(view);
    }
  }

  /// The zones whose heads the last command has moved.
  List<DomainName> movedHeads() {
    return store
        .state()
        .sources()
        .all()
        .filter(it -> it.head().movedAt() > revisionBefore)
        .map(SourceZone::zone)
        .toList();
  }

  /// Compares the preview of a drain in a state at rest with its result.
  ///
  /// @param carryOut starts the drain, refreshes all answers, and returns the id of the drain
  void judgeDrain(Command.Drain command, LongSupplier carryOut) {
    View before = view;
    DrainScan survey =
        survey(
            new Drain(
                0,
                command.networks(),
                command.scopes(),
                Optional.empty(),
                new Change("", "", world.now(), 0),
                command.isForced()));
    List<UndrainedName> preview =
        survey.remaining(Optional.empty(), Integer.MAX_VALUE).stream()
            .map(survey::message)
            .toList();
    long id = carryOut.getAsLong();
    DrainScan status = survey(store.state().drains().find(id).orElseThrow());
    truth.judgeDrain(
        command,
        before,
        view,
        preview,
        status.summary(status.remaining(Optional.empty(), Integer.MAX_VALUE), false));
  }

  private DrainScan survey(Drain drain) {
    return new DrainScan(
        waiting,
        store.state(),
        world.now(),
        drain,
        List.of(new Scope.WholeStore()),
        resolver.views());
  }

  /// Judges a state in which no agent has anything left to do.
  ///
  /// @param files that all planners have, unless they are broken
  /// @param running the planners that check backends
  void judgeRest(Optional<PlanFiles> files, List<Reporter> running) {
    world.count(Situation.REST);
    verdicts.judgeRest(view);
    closings.judgeRest(view);
    retirements.countSpared(view);
    atomics.countWaiting();
    failOvers.judgeKnowledge(view, running);
    failOvers.judgeRest(view, store.abnormal());
    if (!world.exempts(Situation.FILES_UNKNOWN, files.isEmpty())) {
      PlanFiles known = files.orElseThrow();
      limits.forEach(judge ->
          judge.judgeRest(
              view, known, owner -> waitsForPerson(owner, known), chronicle.inAtomicPlans(view)));
      puts.judgeRest(known, store.abnormal());
      Set<DomainName> drift = new TreeSet<>();
      driftScan()
          .entries(Optional.empty())
          .forEachRemaining(entry -> drift.add(entry.key().name()));
      truth.judgeDrift(view, known, drift);
      truth.judgeOrphans(retirements.lost(), drift);
    }
  }

  /// Judges a state at rest in which an operator has lifted all that held these files.
  void judgeArrival(PlanFiles files) {
    for (View.Name name : view.names().values()) {
      if (!files.differences(name).isEmpty()
          && !world.exempts(
              Situation.WAITS_FOR_CLOSED_TARGET,
              new Slot(name.owner(), RecordType.CNAME)
                  .in(files).stream()
                      .flatMap(it -> it.values().stream())
                      .anyMatch(target ->
                          !target.equals(Catalogue.CDN)
                              && ClosingJudge.endsAtClosedName(view, DomainName.of(target))))) {
        throw Property.PROGRESS.broken(
            "the newest files do not arrive", name, files.entries().get(name.owner()));
      }
    }
  }

  private boolean waitsForPerson(DomainName owner, PlanFiles files) {
    return store.state().plans().sealedNewestFirst().stream()
        .filter(plan -> plan.contents().covers(owner))
        .findFirst()
        .filter(plan ->
            plans.get(plan.generation()).isManual()
                && isSameOrOnlyText(
                    plans.get(plan.generation()).files().entries().get(owner),
                    files.entries().get(owner))
                && plan.generation() > store.state().zones().at(owner).generation())
        .isPresent();
  }

  private static boolean isSameOrOnlyText(
      Map<RecordType, Stated> ofPlan, Map<RecordType, Stated> ofFiles) {
    return ofPlan.equals(ofFiles) || ofPlan.keySet().equals(Set.of(RecordType.TXT));
  }

  /// The rows of `holdfast drift`.
  List<DriftEntry> drift() {
    DriftScan scan = driftScan();
    List<DriftEntry> rows = new ArrayList<>();
    scan.entries(Optional.empty()).forEachRemaining(entry -> rows.add(scan.message(entry)));
    return rows;
  }

  private DriftScan driftScan() {
    return new DriftScan(
        waiting,
        NameConditions.NONE.next(store.abnormal(), world.now()),
        store.state(),
        world.now(),
        Optional.empty());
  }
}
