package dev.holdfast.agents.directory;

import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.layout.PlanLayout;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Commit;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/// Keeps the commit or number of each zone's contents in force, for the thread that polls a
/// [WatchedDirectory].
///
/// A checkout belongs to contents. New contents have none until a search has found it, and contents
/// that stay keep theirs until a search has found another one.
final class WatchedCheckouts implements FilesHistory, AutoCloseable {

  /// A search that takes longer is a problem, and so is an operation of git.
  private static final Duration OVERDUE = Duration.ofSeconds(10);

  /// Contents without a checkout are a problem after this time and the settle time.
  private static final Duration MAX_CHANGE = Duration.ofMinutes(1);

  /// After this time a new thread tries again, because the clone may have been replaced.
  private static final Duration GIVEN_UP = Duration.ofMinutes(5);

  /// Zones without a result are examined again after this many times as long as the search took.
  private static final int RETRY_FACTOR = 20;

  private static final Duration MAX_RETRY = Duration.ofSeconds(5);

  private static final class Zone {
    private final PlannedContents contents;
    private final Instant readAt;
    private Optional<CheckoutResult.Known> known = Optional.empty();
    private Optional<String> problem = Optional.empty();
    private Optional<Instant> unfinishedSince = Optional.empty();

    Zone(PlannedContents contents, Instant readAt) {
      this.readAt = readAt;
      this.contents = contents;
    }
  }

  private record Search(
      CompletableFuture<CheckoutFinder.Found> result,
      Map<DomainName, Zone> zones,
      Instant since,
      long startNanos) {}

  private final PlanSource source;
  private final WatchContext context;
  private final Runnable onResult;
  private final Consumer<DomainName> onChange;
  private SortedTable<DomainName, Zone> zones = SortedTable.empty();
  private SortedTable<DomainName, ZoneSnapshot> snapshots = SortedTable.empty();

  /// The zones with a snapshot that no search has examined.
  private final Set<DomainName> fresh = new HashSet<>();

  private final Set<DomainName> undecided = new HashSet<>();
  private volatile CheckoutThread thread;
  private Optional<Search> search = Optional.empty();
  private long retryNanos = System.nanoTime();
  private boolean hasResult;
  private boolean isUnordered;
  private volatile Optional<String> unreadable = Optional.empty();

  /// @param onResult runs in another thread when a poll has not waited for its search
  /// @param onChange receives each zone for which [#describe] may have changed
  WatchedCheckouts(
      PlanSource source, WatchContext context, Runnable onResult, Consumer<DomainName> onChange) {
    this.source = source;
    this.context = context;
    this.onResult = onResult;
    this.onChange = onChange;
    this.thread = new CheckoutThread(source, context);
  }

  /// Records the contents that are in force for a zone.
  ///
  /// @param snapshot is empty until the files of these contents are known for certain
  void put(DomainName name, PlannedContents contents, Optional<ZoneSnapshot> snapshot) {
    if (!zones.containsKey(name) || zones.get(name).contents != contents) {
      remove(name);
      zones = zones.plus(name, new Zone(contents, context.clock().instant()));
    }
    if (snapshot.isPresent() && snapshot.get() != snapshots.get(name)) {
      snapshots = snapshots.plus(name, snapshot.get());
      fresh.add(name);
    }
  }

  /// Makes the searches also look for files of zones that are not among `known`. [#describe] gives
  /// the result under the name [ZoneSnapshot#OTHERS].
  void putOthers(PlanLayout layout, Set<DomainName> known) {
    ZoneSnapshot before = snapshots.get(ZoneSnapshot.OTHERS);
    if (before == null || before.layout() != layout || !before.known().equals(known)) {
      remove(ZoneSnapshot.OTHERS);
      put(
          ZoneSnapshot.OTHERS,
          PlannedContents.NONE,
          Optional.of(ZoneSnapshot.ofOthers(layout, known)));
    }
  }

  void remove(DomainName name) {
    zones = zones.minus(name);
    snapshots = snapshots.minus(name);
    fresh.remove(name);
    undecided.remove(name);
  }

  /// Whether a later poll will find checkouts even if no file changes.
  boolean isSearching() {
    return search.isPresent() || (!isUnordered && !fresh.isEmpty());
  }

  /// Whether the files are known to have an order.
  boolean isOrdered() {
    return hasResult && !isUnordered;
  }

  /// Starts a search unless one is running, and waits for it until `endNanos` at most.
  void poll(PlanLayout layout, long endNanos) throws InterruptedException {
    if (search.isPresent() && !hasEnded(search.get())) {
      return;
    }
    Set<DomainName> due = new HashSet<>(fresh);
    fresh.clear();
    if (System.nanoTime() - retryNanos >= 0) {
      due.addAll(undecided);
    }
    Search started =
        new Search(
            thread.find(layout, snapshots, due),
            zones,
            context.clock().instant(),
            System.nanoTime());
    search = Optional.of(started);
    try {
      take(started, started.result().get(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS));
      search = Optional.empty();
    } catch (TimeoutException _) {
      started.result().thenRun(onResult);
    } catch (ExecutionException e) {
      throw new IllegalStateException("the failure of a search cannot be described", e);
    }
  }

  private boolean hasEnded(Search running) {
    if (running.result().isDone()) {
      take(running, running.result().join());
      return true;
    }
    if (hasPassed(OVERDUE, running.since()) && !isUnordered) {
      CheckoutResult overdue =
          new CheckoutResult.Unreadable(
              "%s: finding its commit or number has not ended after %d s; check the file system of the files and of their git repository"
                  .formatted(source.path(), OVERDUE.toSeconds()));
      Set<String> problems = new HashSet<>();
      snapshots.keySet().forEach(name -> take(name, overdue, problems));
      problems.forEach(DirectoryLog::checkout);
    }
    if (hasPassed(GIVEN_UP, running.since())) {
      thread.close();
      thread = new CheckoutThread(source, context);
      return true;
    }
    return false;
  }

  private void take(Search ended, CheckoutFinder.Found found) {
    hasResult = true;
    if (!found.unreadable().equals(unreadable)) {
      unreadable = found.unreadable();
      unreadable.ifPresent(DirectoryLog::unreadableRepository);
    }
    if (found.isUnordered() != isUnordered) {
      isUnordered = found.isUnordered();
      zones.keySet().forEach(onChange);
      undecided.clear();
      fresh.addAll(snapshots.keySet());
      fresh.removeAll(found.zones().keySet());
    }
    Set<String> problems = new HashSet<>();
    found
        .zones()
        .forEach((name, checkoutResult) -> {
          // The zone may have got other contents during the search.
          if (zones.get(name) == ended.zones().get(name)) {
            take(name, checkoutResult, problems);
          }
        });
    problems.forEach(DirectoryLog::checkout);
    if (!found.zones().isEmpty()) {
      long now = System.nanoTime();
      retryNanos = now + Math.min((now - ended.startNanos()) * RETRY_FACTOR, MAX_RETRY.toNanos());
    }
  }

  /// @param problems receives the zone's problem if it is new
  private void take(DomainName name, CheckoutResult checkoutResult, Set<String> problems) {
    Zone zone = zones.get(name);
    Optional<String> before = zone.problem;
    Instant since = zone.unfinishedSince.orElseGet(context.clock()::instant);
    zone.problem = Optional.empty();
    zone.unfinishedSince = Optional.empty();
    undecided.add(name);
    switch (checkoutResult) {
      case CheckoutResult.Known known -> {
        zone.known = Optional.of(known);
        undecided.remove(name);
      }
      case CheckoutResult.Changing _ -> {
        if (zone.known.isEmpty() && hasPassed(context.settle().plus(MAX_CHANGE), zone.readAt)) {
          zone.problem =
              Optional.of(
                  source.path()
                      + ": the files do not stay unchanged for long enough to find their commit or number; check the program that writes them, and the clock of their file system");
        }
      }
      case CheckoutResult.Unfinished(String reason) -> {
        zone.unfinishedSince = Optional.of(since);
        zone.problem = Optional.of(reason).filter(_ -> hasPassed(OVERDUE, since));
      }
      case CheckoutResult.Unreadable(String reason) -> {
        zone.known = Optional.empty();
        zone.problem = Optional.of(reason);
      }
    }
    if (!zone.problem.equals(before)) {
      zone.problem.ifPresent(problems::add);
    }
    onChange.accept(name);
  }

  private boolean hasPassed(Duration time, Instant since) {
    return !context.clock().instant().isBefore(since.plus(time));
  }

  /// @param problem of the zone's own files
  DirectoryContents.Zone describe(DomainName name, boolean isRead, Optional<String> problem) {
    if (isUnordered) {
      return new DirectoryContents.Zone(isRead, problem);
    }
    Optional<Zone> zone = Optional.ofNullable(zones.get(name));
    Optional<CheckoutResult.Known> known = zone.flatMap(it -> it.known);
    return new DirectoryContents.Zone(
        isRead,
        problem.or(() -> zone.flatMap(it -> it.problem)),
        known.map(CheckoutResult.Known::checkout),
        known.filter(CheckoutResult.Known::isEdited).isPresent());
  }

  @Override
  public Checkout.Ancestry ancestry(Commit own, Commit head) {
    return thread.ancestry(own.id(), head.id());
  }

  @Override
  public List<String> ancestors(Commit own) {
    return thread.ancestors(own.id());
  }

  @Override
  public String location() {
    return thread.location();
  }

  @Override
  public String checkedOutBranch() {
    return thread.checkedOutBranch();
  }

  @Override
  public boolean isOnBranch(Commit own, String branch) {
    return thread.isOnBranch(own.id(), branch);
  }

  @Override
  public Optional<Commit> fetched(String branch) {
    return thread.fetched(branch);
  }

  @Override
  public Optional<String> unreadable() {
    return unreadable;
  }

  @Override
  public void close() {
    thread.close();
  }
}
