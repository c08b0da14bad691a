package dev.holdfast.agents.planner;

import dev.holdfast.agents.directory.DirectoryContents;
import dev.holdfast.agents.directory.FilesHistory;
import dev.holdfast.agents.git.UnreadableRepositoryException;
import dev.holdfast.agents.planner.PlannerStore.NotAcceptedException;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.mapping.Advice;
import dev.holdfast.protocol.sources.PlannerHeads;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Branch;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Commit;
import dev.holdfast.source.FilesSample;
import dev.holdfast.source.HeadProgress;
import dev.holdfast.source.HeadStatus;
import dev.holdfast.source.Membership;
import dev.holdfast.source.Offer;
import dev.holdfast.source.SourceFiles;
import dev.holdfast.source.Version;
import dev.holdfast.source.VersionComparison;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides in which zones a planner may plan, so that a planner with an outdated clone cannot bring
/// old records back.
///
/// A *source* is one team's set of plan files. For each zone of a source, the store keeps a *head*:
/// the version of the files that it has accepted last. This class reads the heads, and keeps each
/// one beside the planner's own version in a [FollowedZone]. A zone then goes through these steps:
///
/// - When its files or its head change, the zone is `unjudged`. [#follow] asks the store to compare
///   the two versions.
/// - If the planner's version is the head or is newer, the planner may plan there, and the names
///   that may differ go into its work queue. Otherwise the zone is `refused`, and is compared again
///   at intervals.
/// - An [Offer] asks the store to move the head to the planner's version. [#seal] sends it together
///   with a plan. [#sendOffers] sends it alone if no record has to change, and also reports the
///   versions that were refused.
///
/// For example, planners A and B both have commit 1, which is the head. A pulls commit 2, which
/// changes `www`, and seals a plan. The same write moves the head to commit 2. B sees that `www`
/// differs from its files, but it also finds that its commit is behind the head, so it proposes
/// nothing. Without heads, B would restore the old address, and the two planners would undo each
/// other's plans until B pulls.
///
/// Each version carries the branch that its commit is on. A strict planner *withholds* the zones
/// whose files are no clean commit of its branch: they have no version, as if their commit were not
/// known, and the planner reports why.
///
/// The rules for comparing versions are in the store, which applies them again in the write, like a
/// compare-and-swap on the head. So an outdated view here leads only to a refused offer.
public final class FollowedHeads {

  /// A refused version can pass later, when other planners stop reporting.
  private static final Duration ASK_AGAIN = Duration.ofSeconds(2);

  /// How long a planner may be behind before it appears in the drift.
  private static final Duration USUAL_LAG = Duration.ofSeconds(15);

  private static final Duration AFTER_REFUSAL = Duration.ofSeconds(10);

  /// A commit of a repository with many zones would log a line for each.
  private static final int LOGGED_ZONES = 3;

  private static final Logger log = LoggerFactory.getLogger(FollowedHeads.class);

  /// Names whose files have one commit, and which can therefore share a plan.
  record Batch(SourceFiles files, List<DomainName> names) {}

  private final Planner.Identity planner;
  private final FilesHistory history;
  private final SourceStore store;
  private final InstantSource clock;
  private final WorkQueue toPropose;
  private final Map<DomainName, FollowedZone> zones = new HashMap<>();

  /// The zones whose files or head have changed since the store last judged them.
  private final Set<FollowedZone> unjudged = byName();

  private final Set<FollowedZone> refused = byName();

  /// The zones that may need an offer.
  private final Set<FollowedZone> unoffered = byName();

  /// The checkouts of the files, each with its branch. The value is empty while the repository has
  /// not answered.
  private final Map<Checkout, Optional<Checkout>> labels = new HashMap<>();

  private CloneBranches branches;
  private volatile SortedTable<DomainName, String> withheld = SortedTable.empty();
  private volatile PlannerStatus.Clone clone;
  private Optional<Instant> lagsSince = Optional.empty();
  private volatile boolean hasIncomparableZone;
  private Checkout announced = Checkout.NONE;
  private FilesInForce files = FilesInForce.NONE;
  private volatile Optional<Membership> membership = Optional.empty();
  private volatile Optional<String> refusal = Optional.empty();
  private Set<DomainName> ofEarlierPlanners = Set.of();

  /// The revision at which the heads were read.
  private long base;

  /// Whether the store keeps SOAs. Otherwise the planner would offer its own without end.
  private boolean storesSoas;

  private int headCount;
  private long acceptedOffers;
  private Instant askAt = Instant.MIN;
  private Instant retryAt = Instant.MIN;

  /// @param toPropose receives the names that have to be compared
  FollowedHeads(
      Planner.Identity planner,
      FilesHistory history,
      SourceStore store,
      InstantSource clock,
      WorkQueue toPropose) {
    this.planner = planner;
    this.history = history;
    this.branches = new CloneBranches(history, planner.branch(), Optional.empty());
    this.clone =
        new PlannerStatus.Clone(
            planner.branch(), branches.isStrict(), Optional.empty(), Optional.empty());
    this.store = store;
    this.clock = clock;
    this.toPropose = toPropose;
  }

  private static Set<FollowedZone> byName() {
    return new TreeSet<>(Comparator.comparing(FollowedZone::name));
  }

  void takeFiles(FilesInForce next) {
    FilesInForce before = files;
    files = next;
    before
        .directory()
        .zones()
        .differences(next.directory().zones(), (zone, _, _) -> takeFilesOf(zone));
    before.digest().byZone().differences(next.digest().byZone(), (zone, _, _) -> takeFilesOf(zone));
    before.contents().soas().differences(next.contents().soas(), (zone, _, _) -> takeFilesOf(zone));
    Collection<DirectoryContents.Zone> present = next.directory().zones().values();
    labels
        .keySet()
        .removeIf(
            plain -> present.stream().noneMatch(it -> it.checkout().equals(Optional.of(plain))));
  }

  private void takeFilesOf(DomainName name) {
    FilesDigest.OfZone entries = files.digest().of(name);
    Optional<Version> version =
        Optional.ofNullable(files.directory().zones().get(name))
            .filter(DirectoryContents.Zone::isRead)
            .flatMap(it ->
                it.checkout()
                    .flatMap(plain -> labels.computeIfAbsent(plain, this::label))
                    .map(checkout ->
                        new Version(
                            entries.sum(),
                            checkout,
                            it.isEdited(),
                            files.contents().soaOf(name).filter(_ -> storesSoas))));
    Optional<String> objection =
        version.flatMap(it -> branches.objection(it.checkout(), it.isEdited()));
    changing(name).takeFiles(version.filter(_ -> objection.isEmpty()), entries);
    if (!objection.equals(Optional.ofNullable(withheld.get(name)))) {
      withheld = objection.map(it -> withheld.plus(name, it)).orElseGet(() -> withheld.minus(name));
      objection
          .filter(_ -> withheld.size() <= LOGGED_ZONES)
          .ifPresent(it -> log.warn("Nothing is proposed for zone {}: {}.", name, it));
    }
  }

  /// The directory reports a repository that gives no answer, so a planner only has to wait.
  private Optional<Checkout> label(Checkout plain) {
    try {
      return Optional.of(branches.labelled(plain));
    } catch (UnreadableRepositoryException unanswered) {
      if (isSubmission()) {
        throw unanswered;
      }
      return Optional.empty();
    }
  }

  /// Notices a fetch, a push or a checkout that has changed no plan file. Call this between plans,
  /// because it may withhold zones.
  void followClone() {
    hasIncomparableZone =
        refused.stream().anyMatch(it -> it.comparison() == VersionComparison.NOT_COMPARABLE);
    relabel();
    String named = branches.named();
    Optional<Commit> fetched = named.isEmpty() ? Optional.empty() : fetched(named);
    lagsSince = fetched.map(_ -> lagsSince.orElseGet(clock::instant));
    // Every pull fetches before it moves, and that must not cost a report.
    Optional<Commit> overdue =
        fetched.filter(_ -> !clock.instant().isBefore(lagsSince.orElseThrow().plus(USUAL_LAG)));
    clone =
        new PlannerStatus.Clone(
            named, branches.isStrict(), overdue, overdue.flatMap(_ -> lagsSince));
  }

  private Optional<Commit> fetched(String branch) {
    try {
      return labels.keySet().stream().anyMatch(it -> it.commit().isPresent())
          ? history.fetched(branch)
          : Optional.empty();
    } catch (UnreadableRepositoryException _) {
      return clone.fetched();
    }
  }

  private void relabel() {
    Map<Checkout, Optional<Checkout>> before = Map.copyOf(labels);
    labels.replaceAll((plain, known) -> label(plain).or(() -> known));
    if (!labels.equals(before)) {
      files.directory().zones().keySet().forEach(this::takeFilesOf);
    }
  }

  private void takeBranch(Optional<Branch> next) {
    Optional<Branch> before = branches.ofSource();
    if (!next.equals(before)) {
      branches = branches.with(next);
      unjudged.addAll(refused);
      if (!next.map(Branch::name).equals(before.map(Branch::name))) {
        unjudged.addAll(zones.values());
        refused.forEach(FollowedZone::reportAgain);
        // The labels of a strict planner do not depend on the source.
        if (!branches.isStrict()) {
          relabel();
        }
      }
    }
  }

  /// Why each withheld zone is withheld. Any thread may call it.
  SortedTable<DomainName, String> withheld() {
    return withheld;
  }

  /// Any thread may call it.
  PlannerStatus.Clone cloneStatus() {
    return clone;
  }

  private FollowedZone changing(DomainName name) {
    FollowedZone zone = zones.computeIfAbsent(name, FollowedZone::new);
    unjudged.add(zone);
    return zone;
  }

  /// Whether [#follow] would find nothing new in a store at this revision, and no offer waits.
  boolean isSettledAt(OptionalLong revision) {
    return membership.isPresent()
        && revision.equals(OptionalLong.of(base))
        && unjudged.isEmpty()
        && refused.isEmpty()
        && unoffered.isEmpty();
  }

  /// Reads the heads, and has the store judge the versions that have changed.
  void follow() {
    if (membership.isEmpty()) {
      attempt(this::join);
    }
    if (membership.isEmpty()) {
      return;
    }
    try {
      readHeads();
      if (!clock.instant().isBefore(askAt)) {
        askAt = clock.instant().plus(ASK_AGAIN);
        unjudged.addAll(refused);
      }
      if (membership.isPresent()) {
        judge();
      }
    } catch (NotAcceptedException failure) {
      forgetHeads();
      membership = Optional.empty();
      note(failure);
    }
  }

  /// A refusal must not stop the planner's other work, or its reports.
  private void attempt(Runnable call) {
    if (!clock.instant().isBefore(retryAt)) {
      try {
        call.run();
        refusal = Optional.empty();
      } catch (NotAcceptedException failure) {
        note(failure);
      }
    }
  }

  /// Files that are submitted once have no planner, and therefore no reports and no later attempt.
  private boolean isSubmission() {
    return planner.name().isEmpty();
  }

  private void note(NotAcceptedException failure) {
    if (isSubmission()) {
      throw failure;
    }
    String text = "The store refuses the version of this planner's files. " + failure.getMessage();
    if (!refusal.equals(Optional.of(text))) {
      log.warn("{}", text);
    }
    refusal = Optional.of(text);
    retryAt = clock.instant().plus(AFTER_REFUSAL);
  }

  /// A part of the files could be taken for those of another team, so a new planner waits until all
  /// have been read.
  private void join() {
    boolean isRead =
        !files.contents().isEmpty()
            && files.directory().zones().values().stream()
                .allMatch(
                    it -> (it.isRead() && it.checkout().isPresent()) || it.problem().isPresent());
    if (isRead
        || !planner.source().isEmpty()
        || store
            .heads(planner.name(), planner.source(), Long.MAX_VALUE)
            .membership()
            .filter(Membership::isCertain)
            .isPresent()) {
      membership =
          Optional.of(
              store.join(
                  planner.name(),
                  planner.source(),
                  FilesSample.of(
                      planner.directory(),
                      history.location(),
                      files.contents().endpoints().keySet(),
                      files.contents().zones())));
      if (!isSubmission()) {
        log.info("The plan files belong to source {}.", source());
      }
    }
  }

  private void readHeads() {
    PlannerHeads read = store.heads(planner.name(), planner.source(), base);
    if (!read.membership().equals(membership) || read.revision() < base) {
      forgetHeads();
      membership = Optional.empty();
      return;
    }
    takeBranch(read.branch());
    if (storesSoas != read.storesSoas()) {
      storesSoas = read.storesSoas();
      files.contents().soas().keySet().forEach(this::takeFilesOf);
    }
    for (HeadStatus head : read.changed()) {
      FollowedZone zone = changing(head.zone());
      headCount += zone.isStored() ? 0 : 1;
      zone.takeHead(Optional.of(head));
    }
    if (base == 0) {
      ofEarlierPlanners = read.ofEarlierPlanners();
    } else if (headCount != read.total()) {
      forgetHeads();
      readHeads();
      return;
    }
    base = read.revision();
  }

  private void forgetHeads() {
    zones.values().forEach(zone -> zone.takeHead(Optional.empty()));
    unjudged.addAll(zones.values());
    base = 0;
    headCount = 0;
  }

  private void judge() {
    unoffered.addAll(unjudged);
    unjudged.forEach(refused::remove);
    unjudged.removeIf(zone -> zone.version().isEmpty());
    int lines = 0;
    for (List<FollowedZone> group : byCheckout(unjudged, Offer.MAX_ZONES)) {
      Iterator<VersionComparison> comparisons =
          store.judge(offer(group, _ -> Optional.empty())).iterator();
      for (FollowedZone zone : group) {
        VersionComparison judged = comparisons.next();
        VersionComparison comparison =
            judged.mayPlan() && isWithinRefusedZone(zone) ? VersionComparison.HEAD_MOVED : judged;
        if (comparison != zone.comparison()
            && !comparison.mayPlan()
            && comparison != VersionComparison.HEAD_MOVED
            && zone.head().isPresent()
            && !isSubmission()
            && lines++ < LOGGED_ZONES) {
          log.info(
              "Nothing is proposed for zone {}, because the files ({}) are not newer than the store's ({}).",
              zone.name(),
              zone.version().orElseThrow().text(),
              zone.head().get().version().text());
        }
        zone.takeComparison(comparison, clock.instant());
        announce(zone);
        if (comparison.mayPlan()) {
          admit(zone);
        } else {
          refused.add(zone);
        }
        unjudged.remove(zone);
      }
    }
  }

  /// A head may have come before the source had a branch, or from another branch that was then
  /// merged by a fast-forward. The report of one zone makes it the last commit of the branch.
  private void announce(FollowedZone zone) {
    Version own = zone.version().orElseThrow();
    if (zone.comparison() == VersionComparison.AT_HEAD
        && !own.isEdited()
        && !own.checkout().equals(announced)
        && branches.isAfterLast(own.checkout())) {
      announced = own.checkout();
      zone.reportAgain();
    }
  }

  /// Whether the zone has no head with files, and newer files of the zone around it may have its
  /// names. Without commits or numbers, only the planner can see that.
  private boolean isWithinRefusedZone(FollowedZone zone) {
    return zone.head().filter(it -> it.extent() != HeadProgress.Extent.NO_FILES).isEmpty()
        && zonesOver(zone.name()).stream()
            .anyMatch(outer ->
                refused.contains(outer) && outer.comparison() != VersionComparison.FORBIDDEN);
  }

  private void admit(FollowedZone zone) {
    if (membership.orElseThrow().isCertain()) {
      zone.listNames(() -> store.names(source(), zone.name()));
    }
    toPropose.add(zone.candidates(base));
  }

  /// Moves the heads of the zones that need no plan, and reports the versions that may not become
  /// heads.
  ///
  /// @return whether it has sent anything, which may lead to more work
  boolean sendOffers() {
    if (membership.isEmpty() || clock.instant().isBefore(retryAt)) {
      return false;
    }
    Instant lateSince = clock.instant().minus(USUAL_LAG);
    unoffered.removeIf(zone ->
        !zone.needsMove()
            && (isSubmission() || !zone.needsReport(lateSince))
            && !hasLostFiles(zone));
    List<FollowedZone> due =
        unoffered.stream()
            .filter(zone ->
                !unjudged.contains(zone)
                    && (zone.version().isEmpty()
                        ? mayReportLoss(zone)
                        : !(zone.mayPlan() && zone.hasUnsettled(toPropose::has))))
            .toList();
    attempt(() -> byCheckout(due, Offer.MAX_ZONES).forEach(this::send));
    return !due.isEmpty();
  }

  long acceptedOffers() {
    return acceptedOffers;
  }

  FollowedZone zone(DomainName name) {
    return zones.get(name);
  }

  /// Reports the zones that a submission lacks, and returns them. A submission never had their
  /// heads, so only a later commit or a higher number shows that the files were removed.
  List<DomainName> offerLostZones() {
    List<Checkout> own =
        files.directory().zones().values().stream()
            .flatMap(it -> it.checkout().stream())
            .filter(Checkout::isOrdered)
            .distinct()
            .toList();
    if (own.size() != 1) {
      return List.of();
    }
    Checkout checkout = labels.get(own.getFirst()).orElseThrow();
    List<FollowedZone> lacking =
        zones.values().stream()
            .filter(zone ->
                zone.version().isEmpty()
                    && zone.head()
                        .filter(it ->
                            it.extent() != HeadProgress.Extent.NO_FILES
                                && it.version().checkout().isComparableWith(checkout)
                                && !it.version().checkout().key().equals(checkout.key()))
                        .isPresent())
            .sorted(Comparator.comparing(FollowedZone::name))
            .toList();
    for (List<FollowedZone> group : byCheckout(lacking, Offer.MAX_ZONES)) {
      var _ = store.offer(offer(checkout, group, _ -> Optional.of(Set.of())));
    }
    if (!lacking.isEmpty()) {
      readHeads();
    }
    return lacking.stream()
        .filter(zone ->
            zone.head().filter(it -> it.extent() == HeadProgress.Extent.NO_FILES).isPresent())
        .map(FollowedZone::name)
        .toList();
  }

  private boolean hasLostFiles(FollowedZone zone) {
    return !files.directory().zones().containsKey(zone.name()) && zone.hasLostFiles();
  }

  /// Files that are behind may only lack a zone that a later commit has added. A zone that is
  /// missing beside the commit of its own head was deleted only in the work tree, and a strict
  /// planner offers no edits.
  private boolean mayReportLoss(FollowedZone zone) {
    return refused.isEmpty()
        && withheld.isEmpty()
        && !files.directory().zones().isEmpty()
        && !(branches.isStrict() && isOwn(zone.head().orElseThrow().version().checkout()));
  }

  /// Whether some of the planner's files have this commit or number.
  private boolean isOwn(Checkout checkout) {
    return labels.keySet().stream().anyMatch(it -> it.key().equals(checkout.key()));
  }

  private void send(List<FollowedZone> group) {
    Offer offer =
        offer(
            group,
            zone ->
                zone.needsMove() || hasLostFiles(zone) ? Optional.of(Set.of()) : Optional.empty());
    unjudged.addAll(group);
    long revision = store.offer(offer);
    if (revision > 0) {
      acceptedOffers++;
      offer
          .zones()
          .forEach(it -> zones.get(it.zone()).accepted(it, Set.of(), offer.base(), revision));
    } else {
      group.stream().filter(this::hasLostFiles).forEach(unjudged::remove);
      group.forEach(unoffered::remove);
    }
  }

  /// Divides names among plans.
  ///
  /// @param unplannable receives the names that can be in no plan at present
  List<Batch> batches(List<DomainName> names, Consumer<List<DomainName>> unplannable) {
    Map<Boolean, List<DomainName>> parts =
        names.stream().collect(Collectors.partitioningBy(owner -> plannable(owner).isPresent()));
    unplannable.accept(parts.get(false));
    SortedMap<FollowedZone, Set<DomainName>> byZone = byZone(parts.get(true));
    // The other half of an offer is left for zones whose waiting names a plan has to repeat.
    return byCheckout(byZone.keySet(), Offer.MAX_ZONES / 2).stream()
        .map(group ->
            new Batch(
                new SourceFiles(
                    source(),
                    offered(group.getFirst()).checkout(),
                    group.stream().anyMatch(it -> offered(it).isEdited())),
                group.stream().flatMap(it -> byZone.get(it).stream()).toList()))
        .toList();
  }

  boolean fitsInto(SourceFiles plan, DomainName owner) {
    return plannable(owner)
        .filter(it -> offered(it).checkout().equals(plan.checkout()))
        .isPresent();
  }

  /// Seals a plan of these names together with the versions of their zones. Call [#follow]
  /// afterwards.
  ///
  /// @param seal returns the revision of its change
  void seal(Collection<DomainName> planned, ToLongFunction<Offer> seal) {
    SortedMap<FollowedZone, Set<DomainName>> byZone = byZone(planned);
    Offer offer = offer(List.copyOf(byZone.keySet()), zone -> Optional.of(byZone.get(zone)));
    long revision;
    try {
      revision = seal.applyAsLong(offer);
    } catch (PlannerStore.OvertakenException overtaken) {
      unjudged.addAll(byZone.keySet());
      throw overtaken;
    }
    for (Offer.OfZone offered : offer.zones()) {
      FollowedZone zone = zones.get(offered.zone());
      zone.accepted(offered, byZone.get(zone), offer.base(), revision);
    }
  }

  private SortedMap<FollowedZone, Set<DomainName>> byZone(Collection<DomainName> names) {
    SortedMap<FollowedZone, Set<DomainName>> byZone =
        new TreeMap<>(Comparator.comparing(FollowedZone::name));
    names.forEach(owner ->
        byZone.computeIfAbsent(zoneOf(owner).orElseThrow(), _ -> new LinkedHashSet<>()).add(owner));
    return byZone;
  }

  private static List<List<FollowedZone>> byCheckout(Collection<FollowedZone> all, int size) {
    return all.stream()
        .collect(
            Collectors.groupingBy(
                it -> offered(it).checkout(), LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .flatMap(group -> group.stream().gather(Gatherers.windowFixed(size)))
        .toList();
  }

  /// A zone that has lost its files offers the head as it is.
  private static Version offered(FollowedZone zone) {
    return zone.version().orElseGet(() -> zone.head().orElseThrow().version());
  }

  /// @param moving gives the planned names of each zone whose head is to move
  private Offer offer(
      List<FollowedZone> group, Function<FollowedZone, Optional<Set<DomainName>>> moving) {
    return offer(offered(group.getFirst()).checkout(), group, moving);
  }

  private Offer offer(
      Checkout checkout,
      List<FollowedZone> group,
      Function<FollowedZone, Optional<Set<DomainName>>> moving) {
    Map<Commit, Checkout.Ancestry> known = new HashMap<>();
    List<Offer.OfZone> parts = new ArrayList<>();
    int namesLeft = Offer.MAX_NAMES;
    boolean isNewHead = false;
    for (FollowedZone zone : group) {
      Checkout.Ancestry ancestry =
          zone.head()
              .flatMap(it -> it.version().checkout().commit())
              .flatMap(head ->
                  checkout
                      .commit()
                      .filter(own -> !own.equals(head))
                      .map(own -> known.computeIfAbsent(head, _ -> history.ancestry(own, head))))
              .orElse(Checkout.Ancestry.UNKNOWN);
      Offer.OfZone part =
          new Offer.OfZone(
              zone.name(),
              offered(zone).digest(),
              offered(zone).isEdited(),
              ancestry,
              zone.hadHead(),
              Optional.empty(),
              offered(zone).soa());
      Optional<Set<DomainName>> planned = moving.apply(zone);
      if (planned.isPresent()) {
        Offer.Move move =
            zone.version().isPresent()
                ? zone.move(planned.get(), namesLeft)
                : new Offer.Move(HeadProgress.Extent.NO_FILES, List.of(), List.of());
        namesLeft -= move.added().size() + move.left().size();
        isNewHead |= zone.mayPlan() && zone.comparison() != VersionComparison.AT_HEAD;
        part = part.with(move);
      }
      parts.add(part);
    }
    return new Offer(
        source(),
        planner.name(),
        base,
        checkout,
        isNewHead ? checkout.commit().map(history::ancestors).orElse(List.of()) : List.of(),
        parts,
        Optional.of(branches.check(checkout, isOwn(checkout))));
  }

  /// Records whether a name keeps its zone from being fully planned.
  void decided(DomainName owner, ReconcileResult decision) {
    // The name may have moved between the files of nested zones.
    for (FollowedZone zone : zonesOver(owner)) {
      zone.settle(owner);
      unoffered.add(zone);
    }
    if (decision.leavesUnplanned()) {
      zoneOf(owner)
          .ifPresent(zone ->
              zone.unsettle(owner, decision.action() instanceof ReconcileResult.Action.Defer));
    } else if (decision.action() instanceof ReconcileResult.Action.Await) {
      zoneOf(owner).ifPresent(zone -> zone.awaits(owner));
    }
  }

  private List<FollowedZone> zonesOver(DomainName owner) {
    DomainName lowest = owner.isOuterSide() ? owner.outerZone() : owner;
    List<FollowedZone> found = new ArrayList<>(1);
    for (int labels = lowest.labelCount(); labels >= 0; labels--) {
      FollowedZone zone = zones.get(lowest.ancestor(labels));
      if (zone != null) {
        found.add(zone);
      }
    }
    return found;
  }

  /// The zone whose files have the name, or would have it.
  public Optional<FollowedZone> zoneOf(DomainName owner) {
    List<FollowedZone> over = zonesOver(owner);
    over.removeIf(zone -> !files.directory().zones().containsKey(zone.name()));
    return over.size() > 1
        ? over.stream()
            .filter(zone -> files.digest().of(zone.name()).entries().containsKey(owner))
            .findFirst()
            .or(() -> Optional.of(over.getFirst()))
        : over.stream().findFirst();
  }

  Optional<FollowedZone> plannable(DomainName owner) {
    return zoneOf(owner).filter(zone -> zone.mayPlan() && !unjudged.contains(zone));
  }

  /// Whether a plan of the planner's source is from files that are no newer than the planner's.
  boolean isPast(DomainName owner, long generation) {
    return zonesOver(owner).stream()
        .anyMatch(zone ->
            zone.head()
                .filter(head ->
                    generation <= head.plan()
                        && (zone.mayPlan() || head.extent() == HeadProgress.Extent.NO_FILES))
                .isPresent());
  }

  /// Whether a planner of an earlier release had a report on the zone when this one joined its
  /// source.
  public boolean hadEarlierPlanner(FollowedZone zone) {
    return ofEarlierPlanners.contains(zone.name());
  }

  /// The name of the source; empty until the planner has joined one.
  String source() {
    return membership.map(Membership::source).orElse("");
  }

  /// An unreadable repository is no trouble for plain files that merely lie within it.
  private Optional<String> repositoryTrouble() {
    return history.unreadable().filter(_ -> hasIncomparableZone);
  }

  Optional<String> trouble() {
    return refusal
        .or(this::repositoryTrouble)
        .or(() ->
            membership
                .filter(it -> !it.isCertain())
                .map(it ->
                    "The plan files share only some names with source %s, so no name is retired. "
                            .formatted(it.source())
                        + Advice.command(
                            "Restart the planner with --source %s if they are the same team's files, or else with a new name.",
                            it.source())));
  }
}
