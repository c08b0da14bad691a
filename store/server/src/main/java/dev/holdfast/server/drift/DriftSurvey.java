package dev.holdfast.server.drift;

import dev.holdfast.backend.Reporter;
import dev.holdfast.drift.Drift;
import dev.holdfast.drift.Orphans;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.endpoint.Change;
import dev.holdfast.guard.MaxEndpointsChanged;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.sources.OldOrphanVotes;
import dev.holdfast.protocol.sources.OrphanSurvey;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Excerpt;
import dev.holdfast.rejection.Rejection;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.server.drift.WaitingNames.Waiting;
import dev.holdfast.server.refresh.NameConditions;
import dev.holdfast.server.translation.ConditionMessages;
import dev.holdfast.server.translation.Disclosure;
import dev.holdfast.server.translation.DriftMessages;
import dev.holdfast.server.translation.RefusalText;
import dev.holdfast.server.translation.RetirementMessages;
import dev.holdfast.server.translation.Times;
import dev.holdfast.source.Membership;
import dev.holdfast.source.SourceZone;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.v1.DriftEntry;
import dev.holdfast.v1.DriftSummary;
import dev.holdfast.v1.PlannerState;
import dev.holdfast.v1.SourceSummary;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The drift in one state, of the whole store or of one zone. For one thread.
public final class DriftSurvey {
  /// A summary begins no further dry run after this many names, so that it stays cheap while a
  /// large plan is enacted.
  private static final int EXAMINED_NAMES = 2_000;

  /// All planners of one response together list this many zones by name.
  private static final int LISTED_ZONES = 10_000;

  /// What drifts: one name, or all names of a zone. A zone stands before its apex.
  ///
  /// @param subject distinguishes the entries of one zone
  public record Key(DomainName name, boolean isZone, String subject) implements Comparable<Key> {
    private static final Comparator<Key> ORDER =
        Comparator.comparing(Key::name)
            .thenComparing(key -> !key.isZone)
            .thenComparing(Key::subject);

    static Key of(DomainName owner) {
      return new Key(owner, false, "");
    }

    @Override
    public int compareTo(Key other) {
      return ORDER.compare(this, other);
    }

    /// The form for page tokens.
    public String text() {
      return isZone ? "z" + name + "\n" + subject : "n" + name;
    }

    public static Key parse(String text) {
      String[] parts = text.replaceFirst("^.", "").split("\n", 2);
      return new Key(
          DomainName.ofEndpoint(parts[0]), text.startsWith("z"), parts.length == 1 ? "" : parts[1]);
    }
  }

  /// A drifting name or zone. [#message] finds its cause.
  public sealed interface Entry {
    Key key();

    Instant since();
  }

  /// @param planned the newest plan of a planner or a source at the name
  /// @param newest the newest plan of anybody, which is the one that enactors write there
  /// @param slice of `newest`
  private record Planned(
      Key key, Instant since, Waiting planned, Waiting newest, PlanTrials.Slice slice)
      implements Entry {}

  private record Reported(Key key, Instant since, Drift drift, String planner, boolean isSilent)
      implements Entry {}

  /// A freeze or a guard keeps the answer from following health checks and drains.
  private record Held(Key key, Instant since, NameCondition condition) implements Entry {}

  /// @param planner of an earlier release that lists the name, if no source has marked it
  private record Orphaned(
      Key key, Instant since, OrphanSurvey.Fate fate, String planner, String source)
      implements Entry {}

  /// A rejection outlasts its plan, and needs no planner to report it.
  private record RolledBack(Key key, Instant since, List<Rejection> rejections) implements Entry {}

  private record OfSource(Key key, Instant since, SourceDrift.Finding finding) implements Entry {
    OfSource(SourceDrift.Finding finding) {
      this(
          new Key(
              finding.stored().zone(),
              true,
              "source %s %s".formatted(finding.stored().source(), finding.planner())),
          finding.since(),
          finding);
    }
  }

  private final NameConditions conditions;
  private final State state;
  private final Instant now;
  private final Optional<DomainName> zone;
  private final PlanTrials trials;
  private final HeadSurvey heads;
  private final List<Entry> entries = new ArrayList<>();
  private final List<Planned> differing = new ArrayList<>();
  private long unlistedOrphans;
  private Instant waitingSince;
  private Instant unfrozenWaitingSince;

  /// @param zone the only zone of interest, if there is one
  public DriftSurvey(
      WaitingNames names,
      NameConditions conditions,
      State state,
      Instant now,
      Optional<DomainName> zone) {
    this.conditions = conditions;
    this.state = state;
    this.now = now.isAfter(state.clock()) ? now : state.clock();
    this.zone = zone;
    this.trials = new PlanTrials(state, this.now);
    this.waitingSince = this.now;
    this.unfrozenWaitingSince = this.now;
    List<Waiting> waiting = names.in(state);
    List<Entry> found = planned(waiting);
    this.heads = new HeadSurvey(state.at(this.now), waiting, zone);
    state.planners().byKey().forEach((planner, status) -> addReported(planner, status, found));
    addOrphans(found);
    addRolledBack(found);
    state
        .sources()
        .all()
        .filter(it -> !it.marks().isEmpty() && heads.isWanted(it.zone()))
        .forEach(it -> addMarked(it, found));
    conditions
        .heldSince()
        .forEach((owner, since) -> {
          if (isWanted(owner)) {
            found.add(
                new Held(
                    Key.of(owner), earlier(this.now, since), conditions.abnormal().get(owner)));
          }
        });
    found.sort(
        Comparator.comparing(Entry::key)
            .thenComparingInt(DriftSurvey::rank)
            .thenComparing(Entry::since));
    for (Entry entry : found) {
      if (entries.isEmpty() || !entries.getLast().key().equals(entry.key())) {
        entries.add(entry);
      }
    }
    SourceDrift ofSources = new SourceDrift(heads);
    entries.addAll(
        Stream.concat(ofSources.ofPlanners(), ofSources.ofHeads(this::isExplained))
            .map(OfSource::new)
            .toList());
    entries.sort(Comparator.comparing(Entry::key));
  }

  private void addRolledBack(List<Entry> found) {
    state
        .rejections()
        .byName()
        .forEach((owner, rejections) -> {
          if (isWanted(owner)) {
            found.add(new RolledBack(Key.of(owner), rejections.getFirst().by().at(), rejections));
          }
        });
  }

  private static String detail(List<Rejection> rejections) {
    Change by = rejections.getLast().by();
    return "%s is rejected after a roll-back by %s%s"
        .formatted(
            DriftMessages.rejected(rejections),
            by.author(),
            by.reason().isEmpty() ? "" : ": " + by.reason());
  }

  /// Whether the entry of one of its names shows why a head is not wholly live.
  private boolean isExplained(SourceZone stored) {
    return HeadSurvey.within(stored.zone(), entries, entry -> entry.key().name())
        .filter(entry -> !entry.key().isZone() && stored.hasOrHad(entry.key().name()))
        .anyMatch(entry ->
            switch (entry) {
              case Planned _, RolledBack _ -> true;
              case Reported reported ->
                  switch (reported.drift().cause()) {
                    case NEWER_FILES, FILE_ERROR, NOT_PROPOSED -> true;
                    case CHANGED_BY_HAND -> stored.rolledBack().containsKey(entry.key().name());
                    case HEALTH_UNKNOWN, REMOVAL_LIMITED, LOOKUP_FAILED -> false;
                  };
              case Held _, Orphaned _, OfSource _ -> false;
            });
  }

  /// A name that has moved to the files of another source is no drift.
  private void addMarked(SourceZone stored, List<Entry> found) {
    OrphanSurvey.of(heads.state(), stored, new Change("", "", now, state.revision() + 1))
        .fates()
        .forEach((owner, fate) -> {
          if (isWanted(owner)
              && !fate.equals(new OrphanSurvey.Fate.Kept(OrphanSurvey.Reason.OTHER_SOURCE))) {
            found.add(
                new Orphaned(
                    Key.of(owner), stored.marks().get(owner).at(), fate, "", stored.source()));
          }
        });
    unlistedOrphans += Math.max(0, stored.marks().size() - Orphans.MOST_LISTED);
  }

  /// The name of the planner, if the entry is about files that cannot become the head.
  public static Optional<String> refusedPlanner(Entry entry) {
    return entry instanceof OfSource it && !it.finding().planner().isEmpty()
        ? Optional.of(Reporter.of(it.finding().planner()).planner())
        : Optional.empty();
  }

  public List<SourceSummary> sources() {
    return heads.summaries();
  }

  /// Of several entries for one name, the one with the lowest rank is listed.
  private static int rank(Entry entry) {
    return switch (entry) {
      case Planned _ -> 0;
      case Held _ -> 1;
      case Orphaned _, OfSource _ -> 2;
      case RolledBack _ -> 3;
      case Reported reported when reported.isSilent() -> 6;
      case Reported reported ->
          switch (reported.drift().cause()) {
            case NEWER_FILES -> 5;
            case CHANGED_BY_HAND -> 4;
            case HEALTH_UNKNOWN, REMOVAL_LIMITED, FILE_ERROR, NOT_PROPOSED, LOOKUP_FAILED -> 2;
          };
    };
  }

  private List<Entry> planned(List<Waiting> all) {
    // The sort is stable, so the newest plan of each name stays first.
    all.sort(Comparator.comparing(Waiting::owner));
    List<Entry> found = new ArrayList<>();
    int end = 0;
    while (end < all.size()) {
      int start = end++;
      while (end < all.size() && all.get(end).owner().equals(all.get(start).owner())) {
        end++;
      }
      addPlanned(all.subList(start, end), found);
    }
    return found;
  }

  /// @param plans all that wait at one name, the newest first
  private void addPlanned(List<Waiting> plans, List<Entry> found) {
    Waiting newest = plans.getFirst();
    PlanTrials.Slice slice = trials.add(newest);
    if (!isWanted(newest.name())) {
      return;
    }
    if (newest.differs()) {
      Instant since = differsSince(plans);
      waitingSince = earlier(waitingSince, since);
      differing.add(new Planned(Key.of(newest.owner()), since, newest, newest, slice));
      if (!isFrozen(newest.name()) && !isRejected(newest) && rollOutCause(newest).isEmpty()) {
        unfrozenWaitingSince = earlier(unfrozenWaitingSince, since);
      }
    }
    for (int i = 0; i < plans.size(); i++) {
      Waiting waiting = plans.get(i);
      if (waiting.plan().origin().followsFiles()) {
        if (waiting.differs()) {
          Instant since = differsSince(plans.subList(i, plans.size()));
          found.add(new Planned(Key.of(waiting.owner()), since, waiting, newest, slice));
        }
        return;
      }
    }
  }

  /// A plan that replaces a waiting one does not make the drift younger.
  private Instant differsSince(List<Waiting> newestFirst) {
    Instant since = now;
    for (int i = 0; i < newestFirst.size() && newestFirst.get(i).differs(); i++) {
      since = earlier(since, newestFirst.get(i).plan().sealed().at());
    }
    return since;
  }

  private static Instant earlier(Instant one, Instant other) {
    return other.isBefore(one) ? other : one;
  }

  private void addReported(String planner, PlannerStatus status, List<Entry> found) {
    boolean isSilent = status.isSilent(now);
    // The survey of the whole store also shows what a planner wants outside its role, so that
    // somebody notices.
    Optional<PlannerScope> scope = zone.map(_ -> PlannerScope.of(state, planner));
    status
        .zones()
        .forEach((apex, files) -> {
          if (!files.problem().isEmpty()
              && zone.map(apex::equals).orElse(true)
              && scope.map(it -> it.reaches(apex)).orElse(true)
              && !(isSilent && hasReportingPlanner(apex))) {
            Drift drift = new Drift(Drift.Cause.FILE_ERROR, files.problem());
            found.add(
                new Reported(
                    new Key(apex, true, "error " + files.problem()),
                    files.since(),
                    drift,
                    planner,
                    isSilent));
          }
        });
    status
        .names()
        .forEach((owner, drifting) -> {
          Optional<DomainName> apex = state.zones().enclosing(owner).map(Zone::name);
          if (isWanted(owner, apex)
              && scope.map(it -> it.covers(owner)).orElse(true)
              && !(isSilent && apex.filter(this::hasReportingPlanner).isPresent())) {
            Key key = Key.of(owner);
            found.add(new Reported(key, drifting.since(), drifting.drift(), planner, isSilent));
          }
        });
  }

  /// Planners with the same files have the same lists, of which one is enough.
  private void addOrphans(List<Entry> found) {
    Set<List<DomainName>> seen = new HashSet<>();
    state
        .planners()
        .byKey()
        .forEach((planner, status) ->
            status
                .zones()
                .forEach((top, files) -> {
                  Orphans list = files.listed();
                  if (!list.isEmpty()
                      && isWanted(top)
                      && seen.add(list.names().stream().map(Orphans.Name::owner).toList())) {
                    var fates =
                        OldOrphanVotes.survey(
                                state.at(now), list, new Change("", "", now, state.revision() + 1))
                            .fates();
                    fates.forEach((owner, fate) ->
                        found.add(
                            new Orphaned(
                                Key.of(owner),
                                list.find(owner).orElseThrow().since(),
                                fate,
                                planner,
                                "")));
                    unlistedOrphans += fates.size() == list.names().size() ? list.unlisted() : 0;
                  }
                }));
  }

  /// The last report of a silent planner only counts for zones that have no other planner.
  private boolean hasReportingPlanner(DomainName apex) {
    return PlannerScope.reportsOn(state, apex).anyMatch(it -> !it.getValue().isSilent(now));
  }

  private boolean isWanted(DomainName owner) {
    return zone.isEmpty() || isWanted(owner, state.zones().enclosing(owner).map(Zone::name));
  }

  private boolean isWanted(NameState name) {
    return zone.isEmpty() || isWanted(name.owner(), name.zone().map(Zone::name));
  }

  /// A zone that has not been created yet has the names below it that are in no zone.
  private boolean isWanted(DomainName owner, Optional<DomainName> apex) {
    return zone.isEmpty() || (apex.isPresent() ? apex.equals(zone) : owner.isWithin(zone.get()));
  }

  private boolean isRejected(Waiting waiting) {
    return WaitingNames.isRejected(state, waiting.plan(), waiting.name());
  }

  private boolean isFrozen(NameState name) {
    return name.zone().flatMap(in -> state.freezes().holding(in.name(), name.owner())).isPresent();
  }

  /// The time of the survey, which is never before the store's.
  public Instant now() {
    return now;
  }

  /// When the oldest plan of anybody was sealed that would still change a name; else [#now].
  public Instant waitingSince() {
    return waitingSince;
  }

  /// As [#waitingSince], for names that are not held by a freeze, a rejection or a roll-out.
  public Instant unfrozenWaitingSince() {
    return unfrozenWaitingSince;
  }

  /// The entries in their order.
  public Iterator<Entry> entries(Optional<Key> after) {
    return entries.stream()
        .dropWhile(entry -> after.isPresent() && entry.key().compareTo(after.get()) <= 0)
        .iterator();
  }

  public DriftEntry message(Entry entry) {
    DriftCause cause = cause(entry);
    DriftEntry.Builder message =
        DriftEntry.newBuilder()
            .setName(entry.key().name().toString())
            .setWholeZone(entry.key().isZone())
            .setSince(Times.message(entry.since()))
            .setCause(cause)
            .setNextStep(DriftMessages.nextStep(cause));
    switch (entry) {
      case Reported reported ->
          message
              .setDetail(reported.drift().detail())
              .setPlanner(Reporter.of(reported.planner()).planner())
              .setPlannerSilent(reported.isSilent());
      case Orphaned orphan ->
          message
              .setDetail(RetirementMessages.text(orphan.fate()))
              .setPlanner(Reporter.of(orphan.planner()).planner())
              .setSource(orphan.source());
      case OfSource(_, _, SourceDrift.Finding finding) ->
          message
              .setDetail(finding.detail())
              .setPlanner(Reporter.of(finding.planner()).planner())
              .setSource(finding.stored().source())
              .setGeneration(finding.generation());
      case RolledBack back ->
          message
              .setRule(Rule.ROLLED_BACK)
              .setGeneration(back.rejections().getLast().plan())
              .setDetail(detail(back.rejections()));
      case Planned planned -> explain(planned, message);
      case Held held ->
          message
              .setRule(held.condition().guard())
              .setNextStep(
                  ConditionMessages.lacksPermissionToFailClosed(held.condition())
                      ? ConditionMessages.nextStep(held.condition())
                      : message.getNextStep())
              .setDetail(
                  cause == DriftCause.DRIFT_CAUSE_FROZEN
                      ? "a freeze keeps the answer from following health checks and drains"
                      : "%s keeps the answer from following health checks and drains"
                          .formatted(held.condition().guard()));
    }
    return message.build();
  }

  private void explain(Planned entry, DriftEntry.Builder message) {
    Plan.Sealed plan = entry.planned().plan();
    Waiting newest = entry.newest();
    Optional<Refusal> refusal = entry.slice().refusal(newest);
    String why = refusal.map(found -> sentence(found, newest.name())).orElse("");
    String replaced =
        newest == entry.planned()
            ? ""
            : "Plan %d, which no planner made, is newer and is enacted instead. "
                .formatted(newest.plan().generation());
    message
        .setGeneration(plan.generation())
        .setPlanner(plan.origin().planner())
        .setRule(refusal.map(Refusal::rule).orElse(""))
        .setDetail((replaced + why + gate(newest)).strip());
  }

  /// The caller may have no role for another zone, so its names and size are left out.
  private String sentence(Refusal refusal, NameState name) {
    if (Disclosure.hides(refusal, this::isWanted)) {
      return "the plan would break a guard at a name of another zone that leads here (%s)"
          .formatted(refusal.rule());
    }
    boolean isOfOtherZone =
        refusal instanceof Refusal.GuardBroken broken
            && broken.rule().equals(MaxEndpointsChanged.RULE)
            && !broken.name().equals(name.zone().orElseThrow().name());
    return isOfOtherZone
        ? "the plan changes too many endpoints of another zone at once (%s)"
            .formatted(refusal.rule())
        : RefusalText.withoutNextStep(refusal);
  }

  private DriftCause cause(Entry entry) {
    return switch (entry) {
      case Reported reported -> DriftMessages.cause(reported.drift().cause());
      case Held held ->
          held.condition().obstacle() == NameCondition.Obstacle.FROZEN
              ? DriftCause.DRIFT_CAUSE_FROZEN
              : DriftCause.DRIFT_CAUSE_REMOVAL_LIMITED;
      case Orphaned orphan ->
          orphan.fate() instanceof OrphanSurvey.Fate.Due
                  || orphan.fate() instanceof OrphanSurvey.Fate.Waits
              ? DriftCause.DRIFT_CAUSE_RETIRING
              : DriftCause.DRIFT_CAUSE_NOT_IN_FILES;
      case RolledBack _ -> DriftCause.DRIFT_CAUSE_ROLLED_BACK;
      case OfSource ofSource -> ofSource.finding().cause();
      case Planned planned -> obviousCause(planned.newest()).orElseGet(() -> triedCause(planned));
    };
  }

  private static DriftCause triedCause(Planned planned) {
    Optional<Refusal> refusal = planned.slice().refusal(planned.newest());
    if (refusal.filter(Refusal.Unchecked.class::isInstance).isPresent()) {
      return DriftCause.DRIFT_CAUSE_HEALTH_UNKNOWN;
    }
    if (refusal.filter(Refusal.DeadAnswer.class::isInstance).isPresent()) {
      return DriftCause.DRIFT_CAUSE_DEAD_ANSWER;
    }
    if (refusal.filter(it -> !it.rule().equals(RollOutPolicy.RULE)).isPresent()) {
      return DriftCause.DRIFT_CAUSE_REFUSED_BY_GUARD;
    }
    if (refusal.isEmpty() && planned.newest().name().contents().isEmpty()) {
      // Most new names do not count for a stage.
      return DriftCause.DRIFT_CAUSE_WAITING_FOR_ENACTOR;
    }
    // A roll-out that has not begun refuses most of a slice, but it waits for an enactor.
    return rollOutCause(planned.newest()).orElse(DriftCause.DRIFT_CAUSE_WAITING_FOR_ENACTOR);
  }

  /// Whether the zone's roll-out decides when this plan goes live at the name.
  private static Optional<DriftCause> rollOutCause(Waiting waiting) {
    Optional<RollOut> rollOut =
        waiting.name().zone().flatMap(Zone::rollOut).filter(_ -> !waiting.plan().isOfHealth());
    if (rollOut.filter(RollOut::isAborted).isPresent()) {
      return Optional.of(DriftCause.DRIFT_CAUSE_ROLLOUT_ABORTED);
    }
    return rollOut.filter(RollOut::isRunning).map(_ -> DriftCause.DRIFT_CAUSE_WAITING_FOR_STAGE);
  }

  private static String gate(Waiting waiting) {
    return rollOutCause(waiting)
        .flatMap(_ -> waiting.name().zone().flatMap(Zone::rollOut))
        .flatMap(rollOut -> rollOut.progress().answer())
        .map(answer -> " [gate: %s]".formatted(Excerpt.of(answer.text())))
        .orElse("");
  }

  /// The causes that need no dry run.
  private Optional<DriftCause> obviousCause(Waiting waiting) {
    NameState name = waiting.name();
    if (isRejected(waiting)) {
      return Optional.of(DriftCause.DRIFT_CAUSE_ROLLED_BACK);
    }
    if (name.zone().isEmpty()) {
      return Optional.of(DriftCause.DRIFT_CAUSE_NO_SUCH_ZONE);
    }
    return isFrozen(name) ? Optional.of(DriftCause.DRIFT_CAUSE_FROZEN) : Optional.empty();
  }

  public DriftSummary summary() {
    DriftSummary.Builder summary = DriftSummary.newBuilder();
    byCause(_ -> true)
        .forEach((cause, found) ->
            summary
                .addCausesBuilder()
                .setCause(cause)
                .setCount(found.size())
                .setSince(Times.message(found.getFirst().since())));
    List<PlannerStatus> planners = ofZone().map(Map.Entry::getValue).toList();
    return summary
        .addAllConditions(
            ConditionMessages.counts(
                conditions.abnormal().entrySet().stream()
                    .filter(it ->
                        it.getValue().kind() != NameCondition.Kind.NORMAL && isWanted(it.getKey()))
                    .map(Map.Entry::getValue)))
        .setConditionsOutdated(conditions.isOutdated())
        .setPlannerCount(planners.size())
        .setSilentPlannerCount((int) planners.stream().filter(it -> it.isSilent(now)).count())
        .setTroubledPlannerCount(
            (int) planners.stream().filter(it -> !it.summary().trouble().isEmpty()).count())
        .setUnlistedCount(
            unlistedOrphans + planners.stream().mapToLong(it -> it.summary().unlisted()).sum())
        .build();
  }

  /// The entries by their causes, each group with its oldest entry first.
  public Map<DriftCause, List<Entry>> byCause(Predicate<Key> isIncluded) {
    // Old plans are examined first, because they are the ones that are likely to be refused.
    return entries.stream()
        .filter(entry -> isIncluded.test(entry.key()))
        .sorted(Comparator.comparing(Entry::since))
        .collect(Collectors.groupingBy(this::affordableCause, TreeMap::new, Collectors.toList()));
  }

  /// For each plan of anybody, the names that it would still change and that have no newer plan.
  public Map<Long, List<Entry>> byWaitingPlan(Predicate<Key> isIncluded) {
    Map<Long, List<Entry>> plans = new TreeMap<>();
    differing.stream()
        .filter(entry -> isIncluded.test(entry.key()))
        .forEach(entry ->
            plans
                .computeIfAbsent(entry.newest().plan().generation(), _ -> new ArrayList<>())
                .add(entry));
    return plans;
  }

  /// The cause of an entry, unless finding it would need too many dry runs.
  public DriftCause affordableCause(Entry entry) {
    return entry instanceof Planned planned
            && trials.triedNames() >= EXAMINED_NAMES
            && !planned.slice().isTried()
        ? obviousCause(planned.newest())
            .or(() -> rollOutCause(planned.newest()))
            .orElse(DriftCause.DRIFT_CAUSE_NOT_EXAMINED)
        : cause(entry);
  }

  /// The planners in the order of their names. For one zone these are its planners, and their other
  /// zones are left out.
  public List<PlannerState> planners() {
    int each = LISTED_ZONES / Math.max(1, state.planners().byKey().size());
    return ofZone()
        .map(planner ->
            DriftMessages.planner(
                    planner.getKey(),
                    planner.getValue(),
                    zone.map(Stream::of)
                        .orElseGet(() -> planner.getValue().zones().keySet().stream().limit(each)),
                    now)
                .setSource(
                    state
                        .sources()
                        .membershipOf(planner.getKey())
                        .map(Membership::source)
                        .orElse(""))
                .setEarlierRelease(
                    HeadSurvey.isOfEarlierRelease(state, planner.getKey(), planner.getValue()))
                .build())
        .toList();
  }

  private Stream<Map.Entry<String, PlannerStatus>> ofZone() {
    return zone.map(apex -> PlannerScope.reportsOn(state, apex))
        .orElseGet(() -> state.planners().byKey().entrySet().stream());
  }
}
