package dev.holdfast.server.drift;

import dev.holdfast.access.Area;
import dev.holdfast.access.Scope;
import dev.holdfast.backend.Reporter;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.drift.Orphans;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.endpoint.Change;
import dev.holdfast.guard.MaxEndpointsChanged;
import dev.holdfast.mapping.Advice;
import dev.holdfast.mapping.OverrideAdvice;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.sources.OldOrphanVotes;
import dev.holdfast.protocol.sources.OrphanScan;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Excerpt;
import dev.holdfast.server.drift.NameRange.Group;
import dev.holdfast.server.reason.Reason;
import dev.holdfast.server.reason.ReasonText;
import dev.holdfast.server.reason.Reasons;
import dev.holdfast.server.refresh.NameConditions;
import dev.holdfast.server.translation.health.ConditionMessages;
import dev.holdfast.server.translation.plan.DriftMessages;
import dev.holdfast.server.translation.refusal.NeededOverrides;
import dev.holdfast.server.translation.refusal.Redaction;
import dev.holdfast.server.translation.refusal.RefusalText;
import dev.holdfast.source.Branch;
import dev.holdfast.source.Membership;
import dev.holdfast.source.SourceZone;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.v1.DriftEntry;
import dev.holdfast.v1.DriftSummary;
import dev.holdfast.v1.NeededOverride;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The drift in one state, of the whole store or of one zone. For one thread.
///
/// Most entries come from the index of [WaitingNames]. The scan adds those of whole zones, orphans
/// and held answers.
public final class DriftScan {
  /// A summary begins no further dry run after this many names, so that it stays cheap while a
  /// large plan is enacted.
  private static final int EXAMINED_NAMES = 2_000;

  /// All planners of one response together list this many zones by name.
  private static final int LISTED_ZONES = 10_000;

  private static final int FURTHER_NAMES_SHOWN = 3;

  private static final Comparator<Entry> BY_KEY = Comparator.comparing(Entry::key);
  private static final Comparator<Entry> OLDEST_FIRST =
      Comparator.comparing(Entry::since).thenComparing(BY_KEY);
  private static final Comparator<Entry> PREFERRED_FIRST =
      BY_KEY.thenComparingInt(DriftScan::rank).thenComparing(Entry::since);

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

    default DomainName name() {
      return key().name();
    }
  }

  /// What the names have in common that wait for the same plans.
  ///
  /// @param planned the plan that the entry is about. For drift, that is the newest one of a
  ///   planner or a source, or an atomic one
  /// @param newest the newest plan of anybody, which is the one that enactors write there
  /// @param obvious a cause that needs no dry run
  /// @param ofRollOut present if the zone's rollout decides when the newest plan goes live
  record Wait(
      Instant since,
      long planned,
      long newest,
      Optional<DriftCause> obvious,
      Optional<DriftCause> ofRollOut) {}

  /// @param listedAs the name as the newest plan lists it
  record Planned(DomainName name, DomainName listedAs, Wait waits) implements Entry {
    @Override
    public Key key() {
      return Key.of(name);
    }

    @Override
    public Instant since() {
      return waits.since();
    }
  }

  /// A name or zone that drifts for a reason other than a waiting plan.
  record Found(Key key, Instant since, Reason reason) implements Entry {

    Found(DomainName owner, Instant since, Reason reason) {
      this(Key.of(owner), since, reason);
    }
  }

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
  private final HeadScan heads;
  private final NameRanges ranges;

  /// The entries that the index does not have, in their order.
  private final List<Entry> added = new ArrayList<>();

  /// The added entries that take the place of indexed ones, by their names.
  private final NavigableMap<DomainName, Entry> replaced = new TreeMap<>();

  private long unlistedOrphans;

  /// @param zone the only zone of interest, if there is one
  public DriftScan(
      WaitingNames names,
      NameConditions conditions,
      State state,
      Instant now,
      Optional<DomainName> zone) {
    this.conditions = conditions;
    this.ranges = names.at(state, now);
    this.state = ranges.state();
    this.now = this.state.clock();
    this.zone = zone;
    this.trials =
        new PlanTrials(ranges, plan -> ranges.partsOf(plan).map(NameRange.OfPlan::own).toList());
    this.heads = new HeadScan(ranges, zone);
    List<Entry> found = new ArrayList<>();
    addBrokenFiles(found);
    addOrphans(found);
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
                new Found(
                    owner,
                    earlier(this.now, since),
                    new Reason.HeldAnswer(conditions.abnormal().get(owner))));
          }
        });
    oneForEachKey(found).forEach(this::addIfPreferred);
    SourceDrift ofSources = new SourceDrift(heads);
    added.addAll(
        Stream.concat(ofSources.ofPlanners(), ofSources.ofHeads(this::isExplained))
            .map(OfSource::new)
            .toList());
    added.sort(BY_KEY);
  }

  /// Sorts `found`, and returns the preferred entry of each key.
  static List<Entry> oneForEachKey(List<Entry> found) {
    found.sort(PREFERRED_FIRST);
    List<Entry> entries = new ArrayList<>(found.size());
    for (Entry entry : found) {
      if (entries.isEmpty() || !entries.getLast().key().equals(entry.key())) {
        entries.add(entry);
      }
    }
    return entries;
  }

  private void addIfPreferred(Entry entry) {
    List<Entry> indexed =
        NameRange.from(entry.name(), listing(ranges.of(entry.name())).byName(), Entry::name);
    if (indexed.isEmpty() || !indexed.getFirst().key().equals(entry.key())) {
      added.add(entry);
    } else if (PREFERRED_FIRST.compare(entry, indexed.getFirst()) < 0) {
      added.add(entry);
      replaced.put(entry.name(), entry);
    }
  }

  private NameRange.Listing listing(NameRange range) {
    return zone.isPresent() ? range.ofZones() : range.ofStore();
  }

  private List<NameRange> wantedRanges() {
    return ranges.within(zone.orElse(DomainName.ROOT));
  }

  /// The entries of a group that belong to this scan, and lie in `scopes`.
  private List<Entry> wanted(Group<?, Entry> group, List<Scope> scopes) {
    if (zone.isEmpty() || zone.equals(group.apex())) {
      return group.within(scopes, Entry::name);
    }
    return group.apex().isPresent()
        ? List.of()
        : group.within(scopes, Entry::name).stream()
            .filter(it -> isWanted(it.name(), group.apex()))
            .toList();
  }

  /// The entries from the name `least` on, in their order.
  ///
  /// @param some the ranges in which the caller is interested
  private Stream<Entry> from(DomainName least, List<NameRange> some) {
    Merged<Entry> all = new Merged<>(BY_KEY);
    all.add(NameRange.from(least, added, Entry::name));
    for (NameRange range : some) {
      if (zone.isEmpty()
          || listing(range).groups().stream()
              .anyMatch(it -> it.apex().isEmpty() || it.apex().equals(zone))) {
        all.add(NameRange.from(least, listing(range).byName(), Entry::name));
      }
    }
    return all.stream()
        .filter(entry ->
            entry.key().isZone()
                || (isWanted(entry.name())
                    && (!replaced.containsKey(entry.name())
                        || replaced.get(entry.name()).equals(entry))));
  }

  /// Whether the entry of one of its names shows why a head is not fully applied.
  private boolean isExplained(SourceZone stored) {
    return from(stored.zone(), ranges.within(stored.zone()))
        .takeWhile(entry -> entry.name().isWithin(stored.zone()))
        .filter(entry -> !entry.key().isZone() && stored.hasOrHad(entry.key().name()))
        .anyMatch(entry ->
            entry instanceof Planned || (entry instanceof Found it && it.reason().holdsHead()));
  }

  /// A name that has moved to the files of another source is no drift.
  private void addMarked(SourceZone stored, List<Entry> found) {
    OrphanScan.of(heads.state(), stored, new Change("", "", now, state.revision() + 1))
        .fates()
        .forEach((owner, fate) -> {
          if (isWanted(owner)
              && !fate.equals(new OrphanScan.Fate.Kept(OrphanScan.Reason.OTHER_SOURCE))) {
            found.add(
                orphan(owner, stored.source(), "", stored.marks().get(owner.plain()).at(), fate));
          }
        });
    unlistedOrphans += Math.max(0, stored.marks().size() - Orphans.MAX_LISTED);
  }

  private static Entry orphan(
      DomainName owner, String source, String planner, Instant since, OrphanScan.Fate fate) {
    return new Found(owner, since, new Reason.LeftFiles(source, planner, since, Optional.of(fate)));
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
      case OfSource _ -> 2;
      case Found found -> rank(found.reason());
    };
  }

  private static int rank(Reason reason) {
    return switch (reason) {
      case Reason.NoZone _,
          Reason.Frozen _,
          Reason.RollOutAborted _,
          Reason.RollOutRunning _,
          Reason.WaitingPlan _,
          Reason.CoveredPlan _,
          Reason.Refused _ ->
          0;
      case Reason.HeldAnswer _ -> 1;
      case Reason.LeftFiles _ -> 2;
      case Reason.Rejected _, Reason.RolledBack _ -> 3;
      case Reason.ChangedManually _ -> 4;
      case Reason.BrokenFile file -> rank(file.report());
      case Reason.Reported report when report.isSilent() -> 6;
      case Reason.Reported report ->
          switch (report.drift().cause()) {
            case NEWER_FILES -> 5;
            case CHANGED_BY_HAND -> 4;
            case HEALTH_UNKNOWN, REMOVAL_LIMITED, FILE_ERROR, NOT_PROPOSED, LOOKUP_FAILED -> 2;
          };
    };
  }

  static Instant earlier(Instant one, Instant other) {
    return other.isBefore(one) ? other : one;
  }

  /// The scan of the whole store also shows what a planner wants outside its role, so that somebody
  /// notices.
  private void addBrokenFiles(List<Entry> found) {
    for (Reason.BrokenFile file : new Reasons(state).brokenFiles()) {
      Reason.Reported report = file.report();
      if (zone.isEmpty() || (zone.get().equals(file.zone()) && report.isInRole())) {
        found.add(
            new Found(
                new Key(file.zone(), true, "error " + report.drift().detail()),
                report.since(),
                file));
      }
    }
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
                                state, list, new Change("", "", now, state.revision() + 1))
                            .fates();
                    fates.forEach((owner, fate) ->
                        found.add(
                            orphan(
                                owner, "", planner, list.find(owner).orElseThrow().since(), fate)));
                    unlistedOrphans += fates.size() == list.names().size() ? list.unlisted() : 0;
                  }
                }));
  }

  private boolean isWanted(DomainName owner) {
    return zone.isEmpty() || isWanted(owner, state.zones().enclosing(owner).map(Zone::name));
  }

  /// A zone that has not been created yet has the names below it that are in no zone.
  private boolean isWanted(DomainName owner, Optional<DomainName> apex) {
    return zone.isEmpty() || (apex.isPresent() ? apex.equals(zone) : owner.isWithin(zone.get()));
  }

  public NameRanges index() {
    return ranges;
  }

  /// The time of the scan, which is never before the store's.
  public Instant now() {
    return now;
  }

  /// When the oldest plan of anybody was sealed that would still change a name; else [#now].
  public Instant waitingSince() {
    return oldest(_ -> true);
  }

  /// As [#waitingSince], for names that are not held by a freeze, a rejection or a rollout.
  public Instant unfrozenWaitingSince() {
    return oldest(it ->
        it.ofRollOut().isEmpty()
            && it.obvious()
                .filter(cause -> cause != DriftCause.DRIFT_CAUSE_NO_SUCH_ZONE)
                .isEmpty());
  }

  private Instant oldest(Predicate<Wait> counts) {
    Instant since = now;
    for (NameRange range : wantedRanges()) {
      for (Group<Long, Entry> group : range.differing()) {
        if (group.items().getFirst() instanceof Planned first
            && first.since().isBefore(since)
            && counts.test(first.waits())
            && !wanted(group, List.of(Scope.STORE)).isEmpty()) {
          since = first.since();
        }
      }
    }
    return since;
  }

  /// The entries in their order.
  public Iterator<Entry> entries(Optional<Key> after) {
    return from(after.map(Key::name).orElse(DomainName.ROOT), wantedRanges())
        .dropWhile(entry -> after.isPresent() && entry.key().compareTo(after.get()) <= 0)
        .iterator();
  }

  /// The entries about the scan's whole zone, and then the entry of `owner`.
  public Iterator<Entry> entriesOf(DomainName owner, Optional<Key> after) {
    return Stream.concat(
            at(zone.orElseThrow()).filter(it -> it.key().isZone()),
            at(owner).filter(it -> !it.key().isZone()))
        .filter(entry -> after.isEmpty() || entry.key().compareTo(after.get()) > 0)
        .iterator();
  }

  private Stream<Entry> at(DomainName name) {
    return from(name, wantedRanges()).takeWhile(entry -> entry.name().equals(name));
  }

  public DriftEntry message(Entry entry) {
    DriftCause cause = cause(entry);
    DriftEntry.Builder message =
        DriftEntry.newBuilder()
            .setName(entry.key().name().toString())
            .setWholeZone(entry.key().isZone())
            .setSince(TimeMessages.message(entry.since()))
            .setCause(cause)
            .setNextStep(
                Advice.of(ReasonText.nextStep(cause)).with("ZONE", zoneOf(entry, cause)).text());
    switch (entry) {
      case Found found -> ReasonText.describe(found.reason(), state, message);
      case OfSource(_, _, SourceDrift.Finding finding) ->
          message
              .setDetail(finding.detail())
              .setNextStep(finding.isOffBranch() ? ReasonText.OFF_BRANCH : message.getNextStep())
              .setPlanner(Reporter.of(finding.planner()).planner())
              .setSource(finding.stored().source())
              .setGeneration(finding.generation());
      case Planned planned -> explain(planned, message);
    }
    return message.build();
  }

  /// Empty if the zone is missing, because a plan does not say which zone its names are meant for.
  private String zoneOf(Entry entry, DriftCause cause) {
    return cause == DriftCause.DRIFT_CAUSE_NO_SUCH_ZONE
        ? ""
        : state.zones().enclosing(entry.name()).map(Zone::name).orElse(entry.name()).toString();
  }

  private void explain(Planned entry, DriftEntry.Builder message) {
    Plan.Sealed plan = ranges.plan(entry.waits().planned());
    long newest = entry.waits().newest();
    Optional<Refusal> refusal = trials.refusal(newest, entry.listedAs());
    NameState name = state.zones().at(entry.listedAs());
    String why = refusal.map(found -> sentence(found, name)).orElse("");
    if (refusal.flatMap(NeededOverrides::of).isPresent()) {
      why += offerOverride(refusal.get(), entry, message);
    }
    String instead =
        newest == plan.generation()
            ? ""
            : ReasonText.sentence(new Reason.CoveredPlan(plan.generation(), newest)) + " ";
    message
        .setGeneration(plan.generation())
        .setPlanner(plan.origin().planner())
        .setRule(refusal.map(Refusal::rule).orElse(""))
        .setDetail((instead + why + gate(entry)).strip());
  }

  /// Adds the command that lets the row's edit pass, and returns the words for the further refusals
  /// that this command lifts.
  private String offerOverride(Refusal first, Planned entry, DriftEntry.Builder message) {
    long plan = entry.waits().newest();
    NameState name = state.zones().at(entry.listedAs());
    // The command has the names at which the guards refuse, and the caller may not read all zones.
    Predicate<Refusal> isShown =
        it -> !Redaction.hides(it, this::isWanted) && !isBudgetOfOtherZone(it, name);
    if (!isShown.test(first)) {
      message.setNextStep(
          message.getNextStep() + " To see what allows it, run 'holdfast plan diff PLAN'.");
      return "";
    }
    List<Refusal> further =
        first instanceof Refusal.DeadAnswer ? List.of() : trials.liftable(plan, entry.listedAs());
    List<NeededOverride> lifted =
        Stream.concat(Stream.of(first), further.stream().filter(isShown))
            .flatMap(it -> NeededOverrides.of(it).stream())
            .distinct()
            .toList();
    NeededOverride needed = OverrideAdvice.union(lifted);
    String advice = NeededOverrides.adviceForRow(first, needed.getRulesList(), plan, state);
    message
        .setNeededOverride(needed)
        .setNextStep("%s %s.".formatted(message.getNextStep(), advice));
    return alsoRefused(lifted.subList(1, lifted.size()), entry.name());
  }

  /// Such as "; also refused by velocity, and by max-removal at docs.example.".
  private static String alsoRefused(List<NeededOverride> further, DomainName row) {
    Map<String, List<String>> rulesByName = new LinkedHashMap<>();
    further.forEach(it ->
        rulesByName
            .computeIfAbsent(it.getEndpoints(0), _ -> new ArrayList<>())
            .add(it.getRules(0)));
    List<String> parts = new ArrayList<>();
    rulesByName.forEach((name, rules) ->
        parts.add(
            "by "
                + String.join(" and ", rules)
                + (name.equals(row.toString()) ? "" : " at " + name)));
    if (parts.size() > FURTHER_NAMES_SHOWN + 1) {
      int others = parts.size() - FURTHER_NAMES_SHOWN;
      parts.subList(FURTHER_NAMES_SHOWN, parts.size()).clear();
      parts.add("at %d more names, which the next step lists".formatted(others));
    }
    return parts.isEmpty() ? "" : "; also refused " + String.join(", and ", parts);
  }

  private static boolean isBudgetOfOtherZone(Refusal refusal, NameState name) {
    return refusal instanceof Refusal.GuardBroken broken
        && broken.rule().equals(MaxEndpointsChanged.RULE)
        && !broken.name().equals(name.zone().orElseThrow().name());
  }

  /// The caller may have no role for another zone, so its names and size are left out.
  private String sentence(Refusal refusal, NameState name) {
    if (Redaction.hides(refusal, this::isWanted)) {
      return "the plan would break a guard at a name of another zone that leads here (%s)"
          .formatted(refusal.rule());
    }
    return isBudgetOfOtherZone(refusal, name)
        ? "the plan changes too many names of another zone at once (%s)".formatted(refusal.rule())
        : RefusalText.withoutNextStep(refusal, state);
  }

  private DriftCause cause(Entry entry) {
    return entry instanceof Planned planned && needsTrial(planned)
        ? triedCause(planned)
        : untriedCause(entry);
  }

  private static boolean needsTrial(Planned planned) {
    return planned.waits().obvious().isEmpty();
  }

  /// The cause as far as it is known without a dry run.
  static DriftCause untriedCause(Entry entry) {
    return switch (entry) {
      case Found found -> found.reason().cause();
      case OfSource ofSource -> ofSource.finding().cause();
      case Planned planned ->
          planned
              .waits()
              .obvious()
              .or(planned.waits()::ofRollOut)
              .orElse(DriftCause.DRIFT_CAUSE_NOT_EXAMINED);
    };
  }

  private DriftCause triedCause(Planned planned) {
    Optional<Refusal> refusal = trials.refusal(planned.waits().newest(), planned.listedAs());
    if (refusal.isPresent()) {
      DriftCause cause =
          new Reason.Refused(planned.waits().newest(), refusal.get(), List.of()).cause();
      if (cause != DriftCause.DRIFT_CAUSE_WAITING_FOR_STAGE) {
        return cause;
      }
      // An atomic plan that is larger than the first stage never begins a rollout.
      if (planned.waits().ofRollOut().isEmpty()
          && ranges.plan(planned.waits().newest()).isAtomic()) {
        return DriftCause.DRIFT_CAUSE_ATOMIC_PLAN;
      }
    }
    if (refusal.isEmpty() && state.zones().contents(planned.listedAs()).isEmpty()) {
      // Most new names do not count for a stage.
      return DriftCause.DRIFT_CAUSE_WAITING_FOR_ENACTOR;
    }
    // A rollout that has not begun refuses most of a slice, but it waits for an enactor.
    return planned.waits().ofRollOut().orElse(DriftCause.DRIFT_CAUSE_WAITING_FOR_ENACTOR);
  }

  private String gate(Planned entry) {
    return entry
        .waits()
        .ofRollOut()
        .flatMap(_ -> state.zones().enclosing(entry.listedAs()).flatMap(Zone::rollOut))
        .flatMap(rollOut -> rollOut.progress().answer())
        .map(answer -> " [gate: %s]".formatted(Excerpt.of(answer.text())))
        .orElse("");
  }

  public DriftSummary summary() {
    DriftSummary.Builder summary = DriftSummary.newBuilder();
    byCause(List.of(Scope.STORE))
        .forEach((cause, found) ->
            summary
                .addCausesBuilder()
                .setCause(cause)
                .setCount(found.size())
                .setSince(TimeMessages.message(found.first().since())));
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

  /// The entries in `scopes` by their causes, each group with its oldest entry first.
  public Map<DriftCause, Merged<Entry>> byCause(List<Scope> scopes) {
    Map<DriftCause, Merged<Entry>> found = new TreeMap<>();
    BiConsumer<DriftCause, List<Entry>> add =
        (cause, entries) ->
            found.computeIfAbsent(cause, _ -> new Merged<>(OLDEST_FIRST)).add(entries);
    List<List<Entry>> groups = groups(scopes);
    tryOldest(groups);
    for (List<Entry> group : groups) {
      if (group.getFirst() instanceof Planned first
          && needsTrial(first)
          && trials.isAnyTried(first.waits().newest(), first.name(), group.getLast().name())) {
        group.stream().collect(Collectors.groupingBy(this::affordableCause)).forEach(add);
      } else {
        add.accept(untriedCause(group.getFirst()), group);
      }
    }
    added.stream()
        .filter(it -> isIn(scopes, it.key()))
        .sorted(OLDEST_FIRST)
        .collect(Collectors.groupingBy(DriftScan::untriedCause))
        .forEach(add);
    return found;
  }

  private boolean isIn(List<Scope> scopes, Key key) {
    Area area = key.isZone() ? Area.zone(key.name()) : new Area.Name(key.name());
    return scopes.stream().anyMatch(it -> area.isCoveredBy(it, state.zones()));
  }

  /// The indexed entries in `scopes`, in the groups of their ranges. No group is empty.
  private List<List<Entry>> groups(List<Scope> scopes) {
    List<List<Entry>> groups = new ArrayList<>();
    for (NameRange range : wantedRanges()) {
      for (Group<DriftCause, Entry> group : listing(range).groups()) {
        List<Entry> entries = wanted(group, scopes);
        DomainName next = replaced.ceilingKey(group.lowest());
        groups.add(
            next == null || next.compareTo(group.highest()) > 0
                ? entries
                : entries.stream().filter(it -> !replaced.containsKey(it.name())).toList());
      }
    }
    groups.removeIf(List::isEmpty);
    return groups;
  }

  /// Old plans are examined first, because they are the ones that are likely to be refused.
  private void tryOldest(List<List<Entry>> groups) {
    Merged<Entry> untried = new Merged<>(OLDEST_FIRST);
    groups.stream()
        .filter(it -> it.getFirst() instanceof Planned first && needsTrial(first))
        .forEach(untried::add);
    untried.stream()
        .takeWhile(_ -> trials.triedNames() < EXAMINED_NAMES)
        .map(Planned.class::cast)
        .forEach(it -> trials.preview(it.waits().newest(), it.listedAs()));
  }

  /// For each plan of anybody, the names in `scopes` that it would still change and that have no
  /// newer plan.
  public Map<Long, Merged<Entry>> byWaitingPlan(List<Scope> scopes) {
    Map<Long, Merged<Entry>> plans = new TreeMap<>();
    for (NameRange range : wantedRanges()) {
      for (Group<Long, Entry> group : range.differing()) {
        plans.computeIfAbsent(group.key(), _ -> new Merged<>(BY_KEY)).add(wanted(group, scopes));
      }
    }
    plans.values().removeIf(it -> it.size() == 0);
    return plans;
  }

  /// The cause of an entry, unless finding it would need too many dry runs.
  public DriftCause affordableCause(Entry entry) {
    return entry instanceof Planned planned
            && trials.triedNames() >= EXAMINED_NAMES
            && !trials.isTried(planned.waits().newest(), planned.listedAs())
        ? untriedCause(entry)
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
                .setSourceBranch(
                    state
                        .sources()
                        .membershipOf(planner.getKey())
                        .flatMap(it -> heads.branchOf(it.source()))
                        .map(Branch::name)
                        .orElse(""))
                .setEarlierRelease(
                    HeadScan.isOfEarlierRelease(state, planner.getKey(), planner.getValue()))
                .build())
        .toList();
  }

  private Stream<Map.Entry<String, PlannerStatus>> ofZone() {
    return zone.map(apex -> PlannerScope.reportsOn(state, apex))
        .orElseGet(() -> state.planners().byKey().entrySet().stream());
  }
}
