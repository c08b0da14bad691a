package dev.holdfast.agents.directory;

import dev.holdfast.agents.planfile.CombinedZones;
import dev.holdfast.agents.planfile.ReverseZones;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.layout.PlanLayout;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.DomainName;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// Keeps the parsed contents of a planner's plan files current. The files are a directory of plan
/// files, the directory of a split zone, a single file, or the files that a configuration of
/// octoDNS names.
///
/// One thread calls [#poll] repeatedly. That thread never accesses the file system, because a read
/// can hang on a network file system, and a large zone takes long to parse. Other threads do that
/// work, and a poll waits for them for about a second at most. Each poll takes these steps:
///
/// - It lists the directory, to find the zones that were added or removed.
/// - It starts a check of each zone that is `due` because of an event or a timer. Events can be
///   lost, so a rolling scan also checks all files in turn.
/// - It collects the checks that have ended, and combines the contents of their zones.
/// - It finds the commit or version number of the new contents, and publishes the result.
///
/// Zones are independent. If the files of a zone are invalid, half written or unreadable, that zone
/// keeps its last good contents and gets a problem, while the other zones go on. Only reverse zones
/// with derived PTR records depend on others; see [ReverseZones] and [DerivedVersions].
///
/// For example, a deployment renames a new `eu.example.yaml` into place, and overwrites
/// `us.example.yaml` in place. The next poll reads the first file at once. The second file may be
/// incomplete, so `us.example.` keeps its contents until the file has not changed for the settle
/// time. A timer then makes the zone due, and a later poll returns its new contents.
public final class WatchedDirectory implements AutoCloseable {

  /// How long a poll waits for the checks that it has started.
  private static final Duration MAX_POLL_TIME = Duration.ofSeconds(1);

  /// How long a poll waits for the commit or number, even if the checks have used up its time.
  private static final Duration MIN_SEARCH = Duration.ofMillis(200);

  /// A check that takes longer is a problem.
  private static final Duration OVERDUE = Duration.ofSeconds(10);

  private static final Duration MAX_PARSE = Duration.ofMinutes(10);

  /// Up to this many files, each poll scans all of them.
  static final int SMALL_DIRECTORY = 200;

  /// A larger directory is scanned once in this time, within these limits of files per second.
  private static final int SCAN_SECONDS = 60;

  private static final int SLOWEST_SCAN = 200;
  private static final int FASTEST_SCAN = 2000;

  private final Path directory;
  private final WatchContext context;
  private final WatchedSource source;
  private final WatchedCheckouts checkouts;
  private final Wakeup wakeup = new Wakeup();
  private final ReaderPool readers = new ReaderPool();
  private final ExecutorService lister =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("plan directory lister").factory());

  private final Map<DomainName, Zone> zones = new HashMap<>();
  private final CombinedZones combined =
      new CombinedZones(remark -> DirectoryLog.warn(List.of(remark)));
  private final ReverseZones reverse =
      new ReverseZones(combined, remark -> DirectoryLog.warn(List.of(remark)));
  private final DerivedVersions derivedVersions = new DerivedVersions(reverse);

  /// The zones that have to be checked as soon as their running check has ended.
  private final Set<DomainName> due = ConcurrentHashMap.newKeySet();

  private final AtomicBoolean isReloadDue = new AtomicBoolean();

  private final Set<Check> running = new HashSet<>();
  private final BlockingQueue<Check> reports = new LinkedBlockingQueue<>();
  private final PriorityQueue<Timer> timers =
      new PriorityQueue<>((a, b) -> Long.signum(a.nanos() - b.nanos()));

  /// The zones whose entry in the result may be out of date.
  private final Set<DomainName> touched = new HashSet<>();

  private final List<Path> newlyAwaited = new ArrayList<>();

  /// The rest of the present round of the rolling scan.
  private final Deque<TopDirectory.ZonePath> toScan = new ArrayDeque<>();

  private double scanBudget;
  private Instant scannedAt;

  private Optional<CompletableFuture<WatchedSource.Listed>> listing = Optional.empty();
  private Instant listingSince;
  private Optional<String> problem = Optional.empty();
  private PlanLayout layout;
  private boolean isListed;
  private int entries;
  private int files;

  private final List<Path> others = new ArrayList<>();
  private CompletableFuture<Void> loggingOthers = CompletableFuture.completedFuture(null);
  private boolean hasLoggedEmpty;
  private DirectoryContents result = DirectoryContents.NONE;

  private record Timer(long nanos, Zone zone) {}

  /// The state of one zone. Only the polling thread uses it.
  private static final class Zone {
    private final DomainName name;
    private WatchedZone watched;
    private WatchedZone.State state = WatchedZone.State.UNREAD;
    private Optional<Check> check = Optional.empty();
    private Optional<Timer> timer = Optional.empty();
    private Optional<String> overdue = Optional.empty();
    private List<String> logged = List.of();
    private int files;

    Zone(DomainName name) {
      this.name = name;
    }
  }

  /// @param settle how long a file that was written in place must stay unchanged
  public WatchedDirectory(PlanSource plans, Duration settle) {
    this(
        plans,
        new WatchContext(
            settle,
            InstantSource.system(),
            new FileEvents(FileEvents.ofSystem(), settle),
            FileStamp::of));
  }

  WatchedDirectory(PlanSource plans, WatchContext context) {
    this.directory = plans.path().toAbsolutePath();
    this.context = context;
    this.source = new WatchedSource(plans.absolute(), context, wakeup::signal);
    this.checkouts = new WatchedCheckouts(plans.absolute(), context, wakeup::signal, touched::add);
    this.scannedAt = context.clock().instant();
  }

  /// Polls for changes and reads what has changed, for about a second at most. What takes longer is
  /// in the result of a later poll.
  ///
  /// @return the same object as before if nothing has changed
  public DirectoryContents poll() throws InterruptedException {
    wakeup.reset();
    long endNanos = System.nanoTime() + MAX_POLL_TIME.toNanos();
    takeReports(new HashSet<>(), endNanos);
    list(endNanos);
    if (problem.isEmpty()) {
      takeTimers();
      Set<Check> awaited = startChecks();
      scanSome();
      takeReports(awaited, endNanos);
      findOverdue();
      combine();
      findCheckouts(endNanos);
      publish();
      planWakeup();
    }
    if (!problem.equals(result.problem())) {
      DirectoryLog.directory(problem);
      result = new DirectoryContents(result.contents(), result.zones(), problem);
    }
    return result;
  }

  /// Makes the next poll read all files again, also those that were written in place and have not
  /// settled. Any thread may call it.
  public void reload() {
    isReloadDue.set(true);
    wakeup.signal();
  }

  /// The history of the commits that [#poll] returns. A call takes a few seconds at most.
  public FilesHistory history() {
    return checkouts;
  }

  /// Returns after `longest`, or earlier when the next poll is due. Any thread may call it.
  public void awaitChange(Duration longest) throws InterruptedException {
    wakeup.await(longest);
  }

  /// Whether the last poll left a listing or a read unfinished. A caller that needs the files as
  /// they are, however slow the machine is, polls again while this holds. The rolling scan does not
  /// count, because it never ends.
  public boolean isReading() {
    return listing.isPresent()
        || problem.isEmpty()
            && (checkouts.isSearching()
                || running.stream()
                    .anyMatch(check -> !check.isScan || due.contains(check.zone.name)));
  }

  /// How many entries of YAML files have been parsed, for tests of the cost of a change.
  long entriesRead() {
    return zones.values().stream().mapToLong(zone -> zone.watched.entriesRead()).sum();
  }

  /// See [ReverseZones#namesVisited].
  long namesSearchedForAddresses() {
    return reverse.namesVisited();
  }

  private boolean isSmall() {
    return Math.max(entries, files) <= SMALL_DIRECTORY;
  }

  private void list(long endNanos) throws InterruptedException {
    listing.filter(Future::isDone).ifPresent(done -> takeListing(done.join()));
    if (listing.isPresent()) {
      if (isOverdue(listingSince)) {
        problem = Optional.of(overdue(directory));
      }
      return;
    }
    boolean isScan = isSmall() || toScan.isEmpty() && scanBudget >= 0;
    Supplier<WatchedSource.Listed> task =
        isReloadDue.getAndSet(false) ? source::reload : () -> source.check(isScan);
    CompletableFuture<WatchedSource.Listed> started =
        CompletableFuture.supplyAsync(task, lister)
            .exceptionally(cause -> source.failure(directory + ": " + defect(directory, cause)));
    listing = Optional.of(started);
    listingSince = context.clock().instant();
    try {
      takeListing(started.get(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS));
    } catch (TimeoutException _) {
      started.thenRun(wakeup::signal);
    } catch (ExecutionException e) {
      throw new IllegalStateException("the failure of a listing cannot be described", e);
    }
  }

  private void takeListing(WatchedSource.Listed listed) {
    TopDirectory.Found found = listed.found();
    listing = Optional.empty();
    problem = found.problem();
    if (problem.isPresent()) {
      return;
    }
    if (listed.layout() != layout) {
      changeLayout(listed.layout());
    }
    isListed = true;
    entries = found.entries();
    for (TopDirectory.ZonePath zonePath : found.changed()) {
      Zone zone = zone(zonePath);
      if (found.replaced().contains(zonePath.path())
          && zone.check.filter(Check::seemsToHang).isPresent()) {
        restart(zone);
      }
      zone.watched.notice(zonePath.path(), false);
      due.add(zone.name);
    }
    if (!found.all().isEmpty()) {
      toScan.clear();
      toScan.addAll(found.all());
    }
    if (isSmall() || listed.isReload()) {
      toScan.forEach(this::scan);
      toScan.clear();
      due.addAll(zones.keySet());
    }
    if (listed.isReload()) {
      zones.values().forEach(zone -> zone.watched.reload());
    }
    DirectoryLog.warn(found.misnamed());
    others.addAll(found.others());
    if (!others.isEmpty() && loggingOthers.isDone()) {
      List<Path> logged = List.copyOf(others);
      others.clear();
      loggingOthers =
          CompletableFuture.runAsync(() -> DirectoryLog.ignored(logged), readers::execute);
    }
  }

  /// Resets all zones, so that they have no zone paths. Each zone keeps its contents until it has
  /// been read by the new layout, or until a check finds that it has no files there.
  private void changeLayout(PlanLayout next) {
    layout = next;
    toScan.clear();
    running.clear();
    for (Zone zone : zones.values()) {
      zone.check = Optional.empty();
      zone.watched.close();
      zone.watched = watch(new TopDirectory.ZonePath(zone.name, directory));
      due.add(zone.name);
    }
  }

  private Zone zone(TopDirectory.ZonePath zonePath) {
    return zones.computeIfAbsent(
        zonePath.zone(),
        name -> {
          Zone zone = new Zone(name);
          zone.watched = watch(zonePath);
          combined.expect(name);
          reverse.announce(name);
          touched.add(name);
          return zone;
        });
  }

  private WatchedZone watch(TopDirectory.ZonePath zonePath) {
    return new WatchedZone(
        zonePath.zone(),
        zonePath.path(),
        layout,
        context,
        () -> {
          due.add(zonePath.zone());
          wakeup.signal();
        });
  }

  /// Gives up a check that hangs, because the file may have been replaced. Its thread stays
  /// occupied.
  private void restart(Zone zone) {
    running.remove(zone.check.orElseThrow());
    zone.check = Optional.empty();
    renew(zone);
  }

  /// Forgets what is known of the zone's files, but not its contents.
  private void renew(Zone zone) {
    WatchedZone old = zone.watched;
    old.close();
    zone.watched = watch(new TopDirectory.ZonePath(zone.name, old.accessed()));
    old.zonePaths().forEach(path -> zone.watched.notice(path, true));
  }

  private Zone scan(TopDirectory.ZonePath zonePath) {
    Zone zone = zone(zonePath);
    zone.watched.notice(zonePath.path(), true);
    return zone;
  }

  /// Continues the rolling scan by as many files as the time since the last poll allows.
  private void scanSome() {
    Instant now = context.clock().instant();
    int rate = Math.clamp(Math.max(entries, files) / SCAN_SECONDS, SLOWEST_SCAN, FASTEST_SCAN);
    double seconds = Math.max(0, Duration.between(scannedAt, now).toNanos() / 1e9);
    scannedAt = now;
    scanBudget += rate * seconds;
    while (scanBudget > 0 && !toScan.isEmpty()) {
      TopDirectory.ZonePath zonePath = toScan.remove();
      if (zones.containsKey(zonePath.zone())) {
        Zone zone = scan(zonePath);
        // Each zone path also pays for its share of the other entries, which each round lists too.
        scanBudget -= Math.max(zone.files, Math.max(1.0, (double) entries / zones.size()));
        if (zone.check.isEmpty()) {
          start(zone).isScan = true;
        }
      }
    }
    scanBudget = Math.min(scanBudget, 0);
  }

  private void takeTimers() {
    long now = System.nanoTime();
    while (!timers.isEmpty() && timers.peek().nanos() - now <= 0) {
      Timer timer = timers.remove();
      if (timer.zone().timer.equals(Optional.of(timer))) {
        timer.zone().timer = Optional.empty();
        due.add(timer.zone().name);
      }
    }
  }

  private Set<Check> startChecks() {
    Set<Check> started = new HashSet<>();
    for (DomainName name : due) {
      Zone zone = zones.get(name);
      if (zone == null) {
        due.remove(name);
      } else if (zone.check.isEmpty()) {
        due.remove(name);
        started.add(start(zone));
      }
    }
    return started;
  }

  private Check start(Zone zone) {
    Check check = new Check(zone);
    zone.check = Optional.of(check);
    running.add(check);
    readers.execute(check);
    return check;
  }

  /// Collects the checks that have ended, and waits for those in `awaited`.
  private void takeReports(Set<Check> awaited, long endNanos) throws InterruptedException {
    while (true) {
      long left = awaited.isEmpty() ? 0 : endNanos - System.nanoTime();
      Check check = reports.poll(left, TimeUnit.NANOSECONDS);
      if (check == null) {
        return;
      }
      awaited.remove(check);
      take(check);
    }
  }

  private void take(Check check) {
    WatchedZone.Checked checked = check.checked;
    if (checked == null) {
      return;
    }
    Zone zone = check.zone;
    if (!running.remove(check)) {
      if (check.watched != zone.watched) {
        check.watched.close();
      }
      return;
    }
    zone.check = Optional.empty();
    files += checked.files() - zone.files;
    zone.files = checked.files();
    if (zone.overdue.isPresent() || !checked.state().isSame(zone.state)) {
      zone.overdue = Optional.empty();
      change(zone, checked.state());
    }
    checked.again().ifPresent(pause -> setTimer(zone, pause));
    if (check.hasFailed) {
      renew(zone);
    } else if (!zone.state.hasFiles() && zone.files == 0 && !due.contains(zone.name)) {
      zone.watched.close();
      zones.remove(zone.name);
    }
  }

  private void change(Zone zone, WatchedZone.State state) {
    WatchedZone.State before = zone.state;
    // A zone that was reset has no contents of its own until a read succeeds.
    Optional<PlannedContents> contents =
        state.hasFiles() ? state.contents().or(before::contents) : Optional.empty();
    zone.state =
        new WatchedZone.State(
            state.hasFiles(),
            contents,
            state.problems(),
            state.awaited(),
            state.ignored(),
            state.snapshot());
    touched.add(zone.name);
    if (state.hasFiles() && !before.hasFiles()) {
      combined.expect(zone.name);
      reverse.announce(zone.name);
    }
    if (!state.hasFiles() || contents.orElse(null) != before.contents().orElse(null)) {
      reverse.offer(zone.name, contents);
      if (!remarks(contents).equals(remarks(before.contents()))) {
        DirectoryLog.warn(remarks(contents));
      }
    }
    if (before.awaited().isEmpty()) {
      state.awaited().ifPresent(newlyAwaited::add);
    }
  }

  private static List<PlanProblem> remarks(Optional<PlannedContents> contents) {
    return contents.map(PlannedContents::remarks).orElse(List.of());
  }

  /// An earlier timer stays: the check that it causes sets the next one.
  private void setTimer(Zone zone, Duration pause) {
    Timer timer = new Timer(System.nanoTime() + pause.toNanos(), zone);
    if (zone.timer.filter(set -> set.nanos() - timer.nanos() <= 0).isEmpty()) {
      zone.timer = Optional.of(timer);
      timers.add(timer);
    }
  }

  private void findOverdue() {
    boolean isExhausted = readers.isExhausted();
    for (Check check : running) {
      Zone zone = check.zone;
      if (zone.overdue.isEmpty() && (check.hasStarted || isExhausted) && isOverdue(check.since)) {
        zone.overdue =
            Optional.of(
                check.hasStarted
                    ? overdue(check.watched.accessed())
                    : "%s: it cannot be read while %d reads of other zones have not ended"
                        .formatted(check.watched.accessed(), ReaderPool.MAX_THREADS));
        touched.add(zone.name);
      }
    }
  }

  private boolean isOverdue(Instant since) {
    return !context.clock().instant().isBefore(since.plus(OVERDUE));
  }

  private static String overdue(Path file) {
    return "%s: reading it has not ended after %d s; it is very large, or its file system does not answer"
        .formatted(file, OVERDUE.toSeconds());
  }

  private static String defect(Path file, Throwable cause) {
    DirectoryLog.defect(file, cause);
    return "reading it failed unexpectedly: " + cause;
  }

  private void combine() {
    if (!isListed) {
      return;
    }
    Set<DomainName> derivedBefore = reverse.derived();
    touched.addAll(reverse.combine(layout));
    if (reverse.derived() != derivedBefore) {
      derivedVersions.retain(reverse.derived());
      // Without its derived records, a zone has other contents than its version had.
      derivedBefore.stream()
          .filter(it -> !reverse.derived().contains(it))
          .forEach(checkouts::remove);
    }
    for (DomainName name : touched) {
      Zone zone = zones.get(name);
      if (zone == null || !zone.state.hasFiles() || !combined.isRead(name)) {
        checkouts.remove(name);
      } else if (combined.conflict(name).isEmpty()) {
        zone.state.contents().ifPresent(it -> checkouts.put(name, it, zone.state.snapshot()));
      }
    }
    if (reverse.derived().isEmpty()) {
      checkouts.remove(ZoneSnapshot.OTHERS);
    } else if (!touched.isEmpty()) {
      checkouts.putOthers(layout, reverse.withFiles());
    }
  }

  /// The search waits while many zones are being read, as after a change of the configuration. They
  /// then get their commit in one poll, which costs the store one command.
  private void findCheckouts(long endNanos) throws InterruptedException {
    boolean hasQueue =
        running.stream()
            .anyMatch(check -> !check.isScan && !check.hasStarted && !isOverdue(check.since));
    if (isListed && !(hasQueue && checkouts.isOrdered())) {
      long now = System.nanoTime();
      checkouts.poll(layout, now + Math.max(endNanos - now, MIN_SEARCH.toNanos()));
    }
  }

  private void publish() {
    SortedTable<DomainName, DirectoryContents.Zone> table = result.zones();
    for (DomainName name : touched) {
      if (!reverse.derived().contains(name)) {
        table = with(table, name, describeFiles(name));
      }
    }
    if (!touched.isEmpty() && !reverse.derived().isEmpty()) {
      table = withDerived(table);
    }
    touched.clear();
    DirectoryLog.waiting(newlyAwaited);
    newlyAwaited.clear();
    PlannedContents contents = combined.contents();
    if (contents != result.contents() || table != result.zones()) {
      logLeftNames(contents);
      result = new DirectoryContents(contents, table, result.problem());
    }
    if (!contents.isEmpty()) {
      hasLoggedEmpty = false;
    } else if (isListed
        && !hasLoggedEmpty
        && table.values().stream().allMatch(DirectoryContents.Zone::isRead)) {
      hasLoggedEmpty = true;
      DirectoryLog.empty();
    }
  }

  private SortedTable<DomainName, DirectoryContents.Zone> withDerived(
      SortedTable<DomainName, DirectoryContents.Zone> others) {
    DirectoryContents.Zone forward =
        DerivedVersions.ofForward(
            others, checkouts.describe(ZoneSnapshot.OTHERS, true, Optional.empty()));
    SortedTable<DomainName, DirectoryContents.Zone> table = others;
    for (DomainName name : reverse.derived()) {
      table =
          with(
              table,
              name,
              Optional.of(derivedVersions.describe(name, describeFiles(name), forward)));
    }
    return table;
  }

  /// Returns the same table if it has that status already.
  private static SortedTable<DomainName, DirectoryContents.Zone> with(
      SortedTable<DomainName, DirectoryContents.Zone> table,
      DomainName name,
      Optional<DirectoryContents.Zone> status) {
    if (status.equals(Optional.ofNullable(table.get(name)))) {
      return table;
    }
    return status.map(it -> table.plus(name, it)).orElseGet(() -> table.minus(name));
  }

  /// The result is empty if the zone has no files.
  private Optional<DirectoryContents.Zone> describeFiles(DomainName name) {
    return Optional.ofNullable(zones.get(name))
        .filter(it -> it.state.hasFiles())
        .map(this::describe);
  }

  /// Also logs the problems of the zone if they have changed.
  private DirectoryContents.Zone describe(Zone zone) {
    List<String> problems = zone.overdue.map(List::of).orElse(zone.state.problems());
    if (problems.isEmpty()) {
      problems = combined.conflict(zone.name).stream().map(PlanProblem::toString).toList();
    }
    boolean isRead = combined.isRead(zone.name);
    if (!problems.equals(zone.logged)) {
      zone.logged = problems;
      DirectoryLog.zone(zone.name, problems, isRead);
    }
    return checkouts.describe(
        zone.name,
        isRead,
        problems.stream().findFirst().or(() -> zone.state.ignored().map(PlanProblem::toString)));
  }

  private void logLeftNames(PlannedContents contents) {
    List<DomainName> left = new ArrayList<>();
    result
        .contents()
        .endpoints()
        .differences(
            contents.endpoints(),
            (owner, _, now) -> {
              if (now.isEmpty() && !combined.has(owner)) {
                left.add(owner);
              }
            });
    DirectoryLog.left(left);
  }

  private void planWakeup() {
    if (!timers.isEmpty()) {
      wakeup.signalAt(timers.peek().nanos());
    }
    running.forEach(check -> check.isLeftRunning = true);
    if (reports.stream().anyMatch(Check::needsPoll)
        || due.stream().map(zones::get).anyMatch(zone -> zone != null && zone.check.isEmpty())) {
      wakeup.signal();
    }
  }

  /// One call of [WatchedZone#check] in another thread. It is put into `reports` when it has ended,
  /// and before that if it is not worth waiting for.
  private final class Check implements Runnable {

    private final Zone zone;
    private final WatchedZone watched;
    private final WatchedZone.State before;
    private boolean isScan;
    private volatile Instant since = context.clock().instant();
    private volatile boolean hasStarted;
    private volatile boolean isLongRead;
    private volatile boolean hasFailed;
    private volatile boolean isLeftRunning;
    private volatile WatchedZone.Checked checked;

    Check(Zone zone) {
      this.zone = zone;
      this.watched = zone.watched;
      this.before = zone.state;
    }

    @Override
    public void run() {
      since = context.clock().instant();
      hasStarted = true;
      try {
        checked = watched.check(this::beginLongRead);
      } catch (InterruptedException _) {
        // The planner is stopping.
        return;
      } catch (RuntimeException | OutOfMemoryError | StackOverflowError e) {
        hasFailed = true;
        checked = failure(e);
      }
      reports.add(this);
      if (isLeftRunning && needsPoll()) {
        wakeup.signal();
      }
    }

    private void beginLongRead() {
      isLongRead = true;
      reports.add(this);
    }

    /// A large file gets more time, because a new check would have to parse all of it again.
    boolean seemsToHang() {
      return hasStarted && isOverdue(isLongRead ? since.plus(MAX_PARSE) : since);
    }

    private WatchedZone.Checked failure(Throwable cause) {
      List<String> problems =
          List.of("%s: reading it failed unexpectedly: %s".formatted(watched.accessed(), cause));
      if (!problems.equals(before.problems())) {
        DirectoryLog.defect(watched.accessed(), cause);
      }
      return new WatchedZone.Checked(
          new WatchedZone.State(true, before.contents(), problems, Optional.empty()),
          Optional.empty(),
          1);
    }

    boolean needsPoll() {
      WatchedZone.Checked done = checked;
      return done != null
          && (!done.state().isSame(before)
              || done.again().isPresent()
              || due.contains(zone.name)
              || isOverdue(since));
    }
  }

  @Override
  public void close() {
    lister.shutdownNow();
    checkouts.close();
    readers.close();
    context.events().close();
  }
}
