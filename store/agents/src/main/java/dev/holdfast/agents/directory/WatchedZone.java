package dev.holdfast.agents.directory;

import dev.holdfast.agents.planfile.ZoneReader;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.layout.PlanLayout;
import dev.holdfast.agents.planfile.layout.SkippedFile;
import dev.holdfast.agents.planfile.layout.SplitZone;
import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/// The files of one zone. [#check] finds out which have changed, and reads them when all are
/// complete. It accesses the file system and so may hang; one thread at a time calls it. Any thread
/// may call the other methods.
final class WatchedZone implements AutoCloseable {

  /// A read of more bytes takes too long to wait for it.
  private static final long LARGE_BYTES = 512 << 10;

  /// A failed read is repeated, because its cause may pass without a change of any known file: an
  /// error of the disk, a lack of memory, a missing include. The pause doubles between these two.
  private static final Duration FIRST_RETRY = Duration.ofSeconds(1);

  private static final Duration LAST_RETRY = Duration.ofMinutes(1);

  /// The pause is also at least this many times as long as the read took.
  private static final int RETRY_FACTOR = 20;

  /// Waiting for complete files is a problem when it lasts this much longer than the settle time.
  private static final Duration MAX_WAIT = Duration.ofMinutes(1);

  /// @param contents the newest good ones
  /// @param problems why the newest files are not these contents, a line for each
  /// @param awaited a file that was written in place or deleted, and has not settled
  /// @param ignored a file whose names may be live, and that is not read. The other files are in
  ///   force
  /// @param snapshot the files of `contents`; empty while a write could have left their stamps as
  ///   they are
  record State(
      boolean hasFiles,
      Optional<PlannedContents> contents,
      List<String> problems,
      Optional<Path> awaited,
      Optional<PlanProblem> ignored,
      Optional<ZoneSnapshot> snapshot) {

    State(
        boolean hasFiles,
        Optional<PlannedContents> contents,
        List<String> problems,
        Optional<Path> awaited) {
      this(hasFiles, contents, problems, awaited, Optional.empty(), Optional.empty());
    }

    static final State UNREAD = new State(true, Optional.empty(), List.of(), Optional.empty());
    static final State NO_FILES = new State(false, Optional.empty(), List.of(), Optional.empty());

    /// Compares the contents by identity, which takes no time.
    boolean isSame(State other) {
      return hasFiles == other.hasFiles
          && contents.orElse(null) == other.contents.orElse(null)
          && problems.equals(other.problems)
          && awaited.equals(other.awaited)
          && ignored.equals(other.ignored)
          && snapshot.equals(other.snapshot);
    }
  }

  /// @param again when to check again even if nothing changes
  /// @param files how many a scan of the zone has to check; 0 if none of its zone paths exists
  record Checked(State state, Optional<Duration> again, int files) {}

  private final DomainName zone;
  private final PlanLayout layout;
  private final WatchContext context;
  private final Runnable onEvent;
  private final FileEvents.Listener listener;

  private final Set<Path> zonePaths = ConcurrentHashMap.newKeySet(1);
  private final Set<Path> includes = ConcurrentHashMap.newKeySet(0);
  private final Map<Path, Listing> directories = new ConcurrentHashMap<>(0);
  private final Set<Path> noticed = ConcurrentHashMap.newKeySet(1);
  private final AtomicBoolean isScanDue = new AtomicBoolean();
  private final AtomicBoolean isReloadDue = new AtomicBoolean();
  private volatile Path accessed;

  private final Debouncer debouncer;
  private final SortedSet<Path> planFiles = new TreeSet<>();
  private final SortedMap<Path, String> unusable = new TreeMap<>();
  private final Set<Path> skipped = new HashSet<>();
  private ZoneReader reader;

  /// The files that the reader has not read in their present form.
  private Set<Path> changed = new HashSet<>();

  /// All files of the zone while none of them is a plan file.
  private List<SkippedFile> foreign = List.of();

  private boolean isReadDue;
  private boolean isReloading;
  private Optional<PlannedContents> contents = Optional.empty();
  private Optional<ZoneSnapshot> snapshot = Optional.empty();
  private List<String> errors = List.of();
  private Optional<Instant> waitingSince = Optional.empty();
  private Optional<Instant> retryAt = Optional.empty();
  private Duration retryPause = FIRST_RETRY;

  /// @param onEvent runs when [#check] has something to do
  WatchedZone(
      DomainName zone, Path zonePath, PlanLayout layout, WatchContext context, Runnable onEvent) {
    this.layout = layout;
    this.zone = zone;
    this.context = context;
    this.onEvent = onEvent;
    this.accessed = zonePath;
    this.debouncer = new Debouncer(context);
    this.reader = new ZoneReader(zone, layout);
    this.listener =
        (file, _) -> {
          noticed.add(file);
          onEvent.run();
        };
  }

  /// The next check examines this zone path, and at all other files of the zone if `isScan`.
  void notice(Path zonePath, boolean isScan) {
    if (zonePaths.add(zonePath) && !layout.isNamedAsSplitZone(zonePath)) {
      context.events().listen(zonePath, listener);
    }
    noticed.add(zonePath);
    isScanDue.compareAndSet(false, isScan);
  }

  /// The next check reads all files, whether or not they have changed or settled.
  void reload() {
    isReloadDue.set(true);
  }

  Set<Path> zonePaths() {
    return zonePaths;
  }

  /// The file that the running check has accessed last.
  Path accessed() {
    return accessed;
  }

  long entriesRead() {
    return reader.entriesRead();
  }

  /// @param onLongRead runs before a read that takes a while
  Checked check(Runnable onLongRead) throws InterruptedException {
    isReloading = isReloadDue.getAndSet(false);
    candidates().forEach(this::observe);
    if (isReloading) {
      debouncer.files().forEach(debouncer::accept);
      changed.addAll(debouncer.files());
    }
    boolean isRetryDue = retryAt.filter(at -> !context.clock().instant().isBefore(at)).isPresent();
    isReadDue |= isRetryDue || !changed.isEmpty();
    if (isForeign()) {
      return new Checked(State.NO_FILES, Optional.empty(), debouncer.files().size());
    }
    if (isReadDue && debouncer.incomplete().isEmpty() && unusable.isEmpty()) {
      read(onLongRead);
    }
    long present =
        directories.values().stream().filter(one -> !one.stamp().equals(FileStamp.MISSING)).count();
    return new Checked(state(), again(), debouncer.files().size() + (int) present);
  }

  /// Whether the zone has only files that are not plan files, or has just lost the last of these.
  /// Files that were read once never count as such, so any later damage to them is an error.
  private boolean isForeign() {
    if (!isReadDue || contents.isPresent()) {
      return !foreign.isEmpty();
    }
    Set<Path> files = new TreeSet<>(planFiles);
    files.addAll(unusable.keySet());
    List<SkippedFile> before = foreign;
    foreign = layout.skipped(files);
    foreign.stream().filter(it -> !before.contains(it)).forEach(DirectoryLog::skipped);
    if (foreign.isEmpty() && (before.isEmpty() || !files.isEmpty())) {
      return false;
    }
    changed.clear();
    finish(Optional.empty(), List.of(), Duration.ZERO);
    return true;
  }

  private Set<Path> candidates() {
    boolean isScan = isScanDue.getAndSet(false) || isReloading;
    Set<Path> candidates = new HashSet<>(debouncer.incomplete());
    for (Path file : noticed) {
      noticed.remove(file);
      candidates.add(file);
    }
    if (isScan) {
      candidates.addAll(debouncer.files());
    }
    if (!candidates.isEmpty()) {
      // A link that leads to a zone file may lead to its includes too.
      candidates.addAll(includes);
    }
    for (Path zonePath : zonePaths) {
      if (layout.isNamedAsSplitZone(zonePath)) {
        candidates.remove(zonePath);
        candidates.addAll(list(zonePath, isScan));
      }
    }
    return candidates;
  }

  private Set<Path> list(Path directory, boolean isScan) {
    Listing listing =
        directories.computeIfAbsent(
            directory, _ -> new Listing(directory, context, SplitZone::isRead, onEvent));
    accessed = directory;
    unusable.remove(directory);
    try {
      Set<Path> touched = listing.update(isScan);
      touched.forEach(file -> logIfSkipped(file, listing));
      FileStamp.Kind kind = listing.stamp().kind();
      if (kind == FileStamp.Kind.UNUSABLE || kind == FileStamp.Kind.BROKEN_LINK) {
        unusable.put(directory, listing.stamp().problem());
      }
      return touched;
    } catch (IOException e) {
      unusable.put(directory, FileStamp.reason(e));
      return Set.of();
    }
  }

  private void logIfSkipped(Path file, Listing listing) {
    Optional<PlanProblem> remark = SplitZone.remarkIfSkipped(file);
    if (!listing.entries().contains(file)) {
      skipped.remove(file);
    } else if (remark.isPresent() && skipped.add(file)) {
      DirectoryLog.warn(List.of(remark.get()));
    }
  }

  private boolean isPlanFile(Path file) {
    return zonePaths.contains(file)
        || directories.containsKey(file.getParent()) && SplitZone.isRead(file);
  }

  /// Records the current stamp of a file.
  private void observe(Path file) {
    boolean isPlanFile = isPlanFile(file);
    if (!isPlanFile && !includes.contains(file)) {
      return;
    }
    accessed = file;
    FileStamp stamp = context.stamp(file);
    boolean hasLeft =
        zonePaths.contains(file)
            && layout.zoneOfSoa(file).filter(it -> !it.equals(zone)).isPresent();
    if (stamp.kind() == FileStamp.Kind.DIRECTORY || hasLeft) {
      stamp = FileStamp.MISSING;
    }
    if (debouncer.update(file, stamp)) {
      changed.add(file);
      retryPause = FIRST_RETRY;
    }
    if (isPlanFile && stamp.kind() == FileStamp.Kind.FILE) {
      planFiles.add(file);
    } else {
      planFiles.remove(file);
    }
    if (isPlanFile && stamp.kind() != FileStamp.Kind.FILE && !stamp.equals(FileStamp.MISSING)) {
      unusable.put(file, stamp.problem());
    } else {
      unusable.remove(file);
    }
  }

  private void read(Runnable onLongRead) throws InterruptedException {
    if (planFiles.isEmpty()) {
      reader = new ZoneReader(zone, layout);
      changed.clear();
      keepIncludes(Set.of());
      snapshot = Optional.empty();
      finish(Optional.empty(), List.of(), Duration.ZERO);
      return;
    }
    if (bytes(changed.isEmpty() ? debouncer.files() : changed) > LARGE_BYTES) {
      onLongRead.run();
      // A file that is read within a tick of its last write has to be read twice.
      Thread.sleep(FileStamp.TICK);
    }
    Instant start = Instant.now();
    Set<Path> outdated = changed;
    changed = new HashSet<>();
    Inputs inputs = new Inputs();
    Optional<PlannedContents> read = contents;
    List<String> problems = List.of();
    accessed = planFiles.size() == 1 ? planFiles.first() : planFiles.first().getParent();
    try {
      read = Optional.of(reader.read(planFiles, outdated, inputs));
    } catch (InvalidPlanException e) {
      problems = e.getMessage().lines().toList();
    } catch (IOException e) {
      problems = List.of(describe(e));
    } catch (UncheckedIOException e) {
      problems = List.of(describe(e.getCause()));
    }
    inputs.files.forEach(this::observe);
    boolean isComplete = changed.isEmpty() && debouncer.incomplete().isEmpty();
    if (isComplete) {
      finish(read, problems, Duration.between(start, Instant.now()));
    }
    inputs.files.stream()
        .filter(file -> debouncer.stamp(file).isRecentAt(start))
        .forEach(changed::add);
    if (isComplete && problems.isEmpty()) {
      snapshot =
          changed.isEmpty()
              ? Optional.of(new ZoneSnapshot(layout, debouncer.stamps()))
              : Optional.empty();
    }
  }

  private long bytes(Set<Path> files) {
    return files.stream().mapToLong(file -> debouncer.stamp(file).size()).sum();
  }

  private String describe(IOException failure) {
    Object file =
        failure instanceof FileSystemException known && known.getFile() != null
            ? known.getFile()
            : accessed;
    return file + ": " + FileStamp.reason(failure);
  }

  private void finish(Optional<PlannedContents> read, List<String> problems, Duration took) {
    contents = read;
    errors = problems;
    isReadDue = false;
    retryAt = Optional.empty();
    if (!problems.isEmpty()) {
      Duration pause = Collections.max(List.of(retryPause, took.multipliedBy(RETRY_FACTOR)));
      retryAt = Optional.of(context.clock().instant().plus(pause));
      retryPause = Collections.min(List.of(retryPause.multipliedBy(2), LAST_RETRY));
    }
  }

  private void keepIncludes(Set<Path> used) {
    for (Path file : includes) {
      if (!used.contains(file) && includes.remove(file) && !isPlanFile(file)) {
        context.events().forget(file, listener);
        debouncer.forget(file);
      }
    }
  }

  private State state() {
    Optional<PlanProblem> ignored =
        skipped.stream()
            .filter(SplitZone::isMisnamed)
            .sorted()
            .findFirst()
            .flatMap(SplitZone::remarkIfSkipped);
    Instant now = context.clock().instant();
    if (debouncer.incomplete().isEmpty()) {
      waitingSince =
          isReadDue && unusable.isEmpty()
              ? waitingSince.or(() -> Optional.of(now))
              : Optional.empty();
      if (planFiles.isEmpty() && unusable.isEmpty() && ignored.isEmpty()) {
        return State.NO_FILES;
      }
    } else if (waitingSince.isEmpty()) {
      waitingSince = Optional.of(now);
    }
    List<String> problems =
        unusable.entrySet().stream()
            .filter(file -> !debouncer.incomplete().contains(file.getKey()))
            .map(file -> file.getKey() + ": " + file.getValue())
            .toList();
    Optional<Path> awaited = debouncer.awaited();
    Duration longest = context.settle().plus(MAX_WAIT);
    if (waitingSince.filter(since -> since.plus(longest).isBefore(now)).isPresent()) {
      problems =
          List.of(
              "%s: it has kept changing for more than %d s; write it under another name, then rename it"
                  .formatted(awaited.orElse(accessed), longest.toSeconds()));
    }
    return new State(
        true, contents, problems.isEmpty() ? errors : problems, awaited, ignored, snapshot);
  }

  private Optional<Duration> again() {
    if (!debouncer.incomplete().isEmpty()) {
      return Optional.of(debouncer.remaining());
    }
    if (!unusable.isEmpty()) {
      return Optional.empty();
    }
    return changed.isEmpty()
        ? retryAt.map(at -> Duration.between(context.clock().instant(), at))
        : Optional.of(FileStamp.TICK);
  }

  /// The files that a read has used.
  private final class Inputs implements ZoneReader.Inputs {

    private final Set<Path> files = new HashSet<>();

    @Override
    public void planFile(Path file) {
      files.add(file);
    }

    @Override
    public void included(Path file) {
      if (files.add(file)) {
        context.events().watch(file.getParent());
      }
      if (includes.add(file)) {
        context.events().listen(file, listener);
        observe(file);
        changed.remove(file);
        if (isReloading) {
          debouncer.accept(file);
        }
      }
    }

    @Override
    public void complete() {
      keepIncludes(files);
    }
  }

  @Override
  public void close() {
    zonePaths.forEach(zonePath -> context.events().forget(zonePath, listener));
    includes.forEach(file -> context.events().forget(file, listener));
    directories.values().forEach(Listing::close);
  }
}
