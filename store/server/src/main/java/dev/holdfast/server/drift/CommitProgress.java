package dev.holdfast.server.drift;

import dev.holdfast.access.Area;
import dev.holdfast.contract.Limits;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.endpoint.Change;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.VersionMessages;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.sources.OrphanScan;
import dev.holdfast.protocol.state.State;
import dev.holdfast.server.drift.HeadScan.Place;
import dev.holdfast.server.translation.plan.RetirementMessages;
import dev.holdfast.server.translation.plan.SourceRequests;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Head;
import dev.holdfast.source.Source;
import dev.holdfast.source.SourceZone;
import dev.holdfast.source.VersionComparison;
import dev.holdfast.v1.CheckCommitRequest;
import dev.holdfast.v1.CheckCommitResponse;
import dev.holdfast.v1.HeadState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds out whether a commit or number, or a later one, is fully applied. A deployment goes on
/// when it is, so each doubt counts against it. For one thread.
public final class CommitProgress {

  /// A shorter id could match another of the commits that a source remembers.
  private static final Pattern ID = Pattern.compile("[0-9a-f]{7,64}");

  private static final Pattern NUMBER = Pattern.compile("0*[1-9][0-9]{0,17}");

  /// A report that was already under way when a head moved does not have the zones of the new
  /// commit.
  private static final Duration REPORT_DELAY = Duration.ofSeconds(2);

  private static final int LISTED_ZONES = 20;
  private static final int LISTED_ORPHANS = 20;
  private static final int LISTED_COMMITS = 100;

  private final HeadScan heads;
  private final State state;
  private final CheckCommitRequest request;
  private final String caller;
  private final Predicate<Place> isVisible;
  private final Optional<String> id;
  private final Optional<Long> number;
  private final Set<String> later;

  /// By source and commit, because thousands of zones share a head.
  private final Map<List<String>, Boolean> reached = new HashMap<>();

  public CommitProgress(HeadScan heads, CheckCommitRequest request, String caller) {
    this.heads = heads;
    this.state = heads.state();
    this.request = request;
    this.caller = caller;
    this.isVisible = heads.visibleTo(caller);
    Optional<String> text = Optional.of(request.getCommit().toLowerCase(Locale.ROOT));
    this.id = text.filter(ID.asMatchPredicate());
    this.number = text.filter(NUMBER.asMatchPredicate()).map(Long::parseLong);
    if (!isCommitOrNumber(request.getCommit())) {
      throw Field.of("commit")
          .invalid(
              "is neither 7 to 64 hexadecimal digits of a commit's id nor the number of a version");
    }
    Field.of("later_commits")
        .count(request.getLaterCommitsCount(), 0, Limits.NAMES_PER_CALL, "commits");
    this.later = Set.copyOf(request.getLaterCommitsList());
  }

  public static boolean isCommit(String text) {
    return ID.matcher(text.toLowerCase(Locale.ROOT)).matches();
  }

  public static boolean isCommitOrNumber(String text) {
    return isCommit(text) || NUMBER.matcher(text).matches();
  }

  public CheckCommitResponse.Builder response() {
    Optional<String> named = SourceRequests.optionalName(request.getSource());
    SortedMap<String, List<Place>> candidates =
        heads.places().stream()
            .filter(it -> named.map(it.source()::equals).orElse(true))
            .filter(it -> heads.stateOf(it) != HeadState.HEAD_STATE_NO_FILES)
            .collect(Collectors.groupingBy(Place::source, TreeMap::new, Collectors.toList()));
    candidates.values().removeIf(places -> places.stream().noneMatch(isVisible));
    requireOneCommit(candidates.keySet());
    List<String> sources =
        named.isEmpty() ? sourcesAmong(candidates) : List.copyOf(candidates.keySet());
    List<Place> places = sources.stream().flatMap(it -> candidates.get(it).stream()).toList();
    List<Place> pending =
        places.stream()
            .filter(it -> !isReached(it) || heads.stateOf(it) != HeadState.HEAD_STATE_LIVE)
            .toList();
    CheckCommitResponse.Builder response =
        CheckCommitResponse.newBuilder()
            .addAllSources(sources)
            .setZoneCount(places.size())
            .setPendingCount(pending.size())
            .setLive(
                !places.isEmpty()
                    && pending.isEmpty()
                    && stored(places).noneMatch(this::mayLackReport))
            .setRejected(
                pending.stream()
                    .filter(it -> !isReached(it))
                    .map(Place::source)
                    .distinct()
                    .anyMatch(this::hasRejected))
            .setEdited(stored(places).anyMatch(it -> it.head().version().isEdited()));
    if (pending.isEmpty()) {
      stored(places).filter(it -> !it.marks().isEmpty()).forEach(it -> addOrphans(it, response));
    }
    pending.stream()
        .filter(isVisible)
        .limit(LISTED_ZONES)
        .forEach(it ->
            response
                .addPendingZonesBuilder()
                .setHead(heads.message(it).toBuilder().clearCopies())
                .setReached(isReached(it)));
    checkouts(
            candidates.values().stream()
                .flatMap(List::stream)
                .filter(it -> isVisible.test(it) && !isReached(it))
                .toList())
        .filter(it -> it.commit().isPresent())
        .limit(LISTED_COMMITS)
        .forEach(it -> response.addOtherCommits(VersionMessages.message(it).getCommit()));
    return response;
  }

  /// An orphan may stay for hours or for good, so a deployment does not wait for it. The exception
  /// is a name that a revert takes back, because its deletion is the purpose of that commit.
  private void addOrphans(SourceZone stored, CheckCommitResponse.Builder response) {
    OrphanScan scan =
        OrphanScan.of(state, stored, new Change("", "", state.clock(), state.revision() + 1));
    scan.fates()
        .forEach((owner, fate) -> {
          if (scan.isReverted(owner)) {
            response.setLive(false).setRevertingCount(response.getRevertingCount() + 1);
          }
          if (Permissions.mayRead(state, caller, new Area.Name(owner))
              && !fate.equals(new OrphanScan.Fate.Kept(OrphanScan.Reason.OTHER_SOURCE))) {
            response.setOrphanCount(response.getOrphanCount() + 1);
            if (response.getOrphansCount() < LISTED_ORPHANS) {
              response.addOrphans(
                  RetirementMessages.previewed(owner, fate, state).toBuilder()
                      .setDetail(RetirementMessages.text(fate, state)));
            }
          }
        });
  }

  /// Several sources may be directories of one repository. One whose planner has not pulled yet
  /// does not know the commit, but shares earlier commits with one that does.
  private List<String> sourcesAmong(SortedMap<String, List<Place>> candidates) {
    List<String> all = List.copyOf(candidates.keySet());
    if (number.isPresent()
        && candidates.values().stream().flatMap(this::checkouts).anyMatch(it -> it.number() > 0)) {
      List<String> possible =
          all.stream()
              .filter(source ->
                  checkouts(candidates.get(source))
                      .anyMatch(it -> it.number() > 0 || (id.isPresent() && it.isOrdered())))
              .toList();
      if (possible.size() > 1) {
        throw Field.of("source")
            .invalid(
                "is needed, because %s could be a version of several sources, such as %s and %s. Give it with --source"
                    .formatted(request.getCommit(), possible.get(0), possible.get(1)));
      }
      return possible;
    }
    Set<String> history =
        all.stream()
            .filter(it ->
                hasRejected(it)
                    || commitsOf(it).anyMatch(this::matches)
                    || candidates.get(it).stream().anyMatch(this::isReached))
            .flatMap(this::commitsOf)
            .collect(Collectors.toSet());
    return all.stream().filter(it -> commitsOf(it).anyMatch(history::contains)).toList();
  }

  private void requireOneCommit(Set<String> sources) {
    if (sources.stream().flatMap(this::commitsOf).filter(this::matches).distinct().count() > 1) {
      throw Field.of("commit").invalid("is the beginning of several commits; give more digits");
    }
  }

  /// The keys of the heads of a source, and of their known ancestors.
  private Stream<String> commitsOf(String source) {
    return source(source).lineages().stream()
        .flatMap(it -> Stream.concat(Stream.of(it.key()), it.ancestors().stream()))
        .filter(ID.asMatchPredicate());
  }

  private boolean hasRejected(String source) {
    return source(source).rejected().stream().anyMatch(this::matches);
  }

  private boolean matches(String key) {
    return id.filter(it -> key.startsWith(it) || it.startsWith(key)).isPresent();
  }

  private boolean isReached(Place place) {
    Checkout head =
        heads.find(place).map(it -> it.head().version().checkout()).orElse(Checkout.NONE);
    return head.commit().isEmpty()
        ? number.filter(it -> it <= head.number()).isPresent()
        : reached.computeIfAbsent(
            List.of(place.source(), head.key()),
            _ ->
                later.contains(head.commit().get().id())
                    || source(place.source()).historyOf(head).stream().anyMatch(this::matches));
  }

  /// A planner sends reports and offers in separate threads. So it may move the heads of the other
  /// zones before it reports a new zone whose file is broken or still settling. Its next report
  /// shows that, unless it has stopped.
  private boolean mayLackReport(SourceZone stored) {
    Instant moved = stored.head().by().at();
    List<String> planners =
        stored.head().copies().stream()
            .filter(it -> it.standing() == VersionComparison.AT_HEAD)
            .map(Head.Copy::planner)
            .toList();
    boolean isReported =
        planners.stream()
            .flatMap(it -> Stream.ofNullable(state.planners().byKey().get(it)))
            .anyMatch(it -> !it.reportedAt().isBefore(moved));
    return !planners.isEmpty()
        && moved
            .plus(isReported ? REPORT_DELAY : PlannerStatus.SILENT_AFTER)
            .isAfter(state.clock());
  }

  private Source source(String name) {
    return state.sources().byName().get(name);
  }

  private Stream<SourceZone> stored(List<Place> places) {
    return places.stream().flatMap(it -> heads.find(it).stream());
  }

  private Stream<Checkout> checkouts(List<Place> places) {
    return stored(places).map(it -> it.head().version().checkout()).distinct();
  }
}
