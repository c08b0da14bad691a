package dev.holdfast.agents.directory;

import dev.holdfast.agents.git.GitDirectory;
import dev.holdfast.agents.git.GitRepository;
import dev.holdfast.agents.git.UnreadableRepositoryException;
import dev.holdfast.agents.planfile.layout.NumberFile;
import dev.holdfast.agents.planfile.layout.PlanLayout;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/// Finds the commit or number of contents that were read earlier. It accesses the file system and
/// so may hang; one thread at a time calls it.
///
/// It relies on no event and on no timing. A search reads the commit or number, checks that the
/// disk has exactly the bytes of each [ZoneSnapshot], and reads the commit or number again. Its
/// results count only if both are the same.
final class CheckoutFinder implements AutoCloseable {

  /// The commit or version number that orders the files at one moment.
  sealed interface Origin {}

  private record Plain() implements Origin {}

  /// The files lie in a repository that cannot be read. It may have nothing to do with them, as
  /// when etckeeper keeps `/etc` in git. So they are unversioned, and the store refuses them if
  /// their source has commits.
  private record Unreadable(String reason) implements Origin {}

  private record Numbered(long number, Optional<GitDirectory> gitDirectory) implements Origin {}

  /// @param planPath the real path of the plan files
  private record Cloned(GitRepository repository, String head, Path planPath) implements Origin {}

  private record Undecided(CheckoutResult checkoutResult) implements Origin {}

  /// @param isUnordered whether all files have no order, also those that will be read later
  /// @param zones is empty if `isUnordered`
  record Found(Origin origin, boolean isUnordered, Map<DomainName, CheckoutResult> zones) {
    boolean hasCommit() {
      return origin instanceof Cloned;
    }

    boolean hasNumber() {
      return origin instanceof Numbered;
    }

    Optional<String> unreadable() {
      return origin instanceof Unreadable(String reason) ? Optional.of(reason) : Optional.empty();
    }
  }

  /// @param settled from when the number counts
  private record SeenNumber(Path real, FileStamp stamp, Instant since, Instant settled) {}

  private final PlanSource source;
  private final Duration settle;
  private final InstantSource clock;
  private final Map<DomainName, Map<Path, DiskFile>> hashed = new HashMap<>();
  private ZonePaths zonePaths;

  /// The files of a configuration that are known to give the layout of `zonePaths`.
  private Map<Path, DiskFile> configuration = Map.of();

  private Optional<GitRepository> repository = Optional.empty();
  private Optional<SeenNumber> seenNumber = Optional.empty();

  /// The last origin at which git tracked some plan file.
  private Origin withTrackedFiles = new Plain();

  private volatile String location = "";

  CheckoutFinder(PlanSource source, Duration settle, InstantSource clock) {
    this.source = source;
    this.settle = settle;
    this.clock = clock;
    this.zonePaths = new ZonePaths(PlanLayout.ofDirectory(source));
  }

  /// See [FilesHistory#location]. Any thread may call it.
  String location() {
    return location;
  }

  GitRepository repository() {
    return repository.orElseThrow(() ->
        new UnreadableRepositoryException(
            source.path() + ": its git repository is gone; clone it again"));
  }

  /// @param due the zones to examine if the origin is still `before`. Otherwise all are examined
  Found find(
      PlanLayout layout,
      Map<DomainName, ZoneSnapshot> all,
      Set<DomainName> due,
      Optional<Found> before) {
    if (layout != zonePaths.layout()) {
      zonePaths = new ZonePaths(layout);
      configuration = Map.of();
    }
    if (hashed.size() > all.size()) {
      hashed.keySet().retainAll(all.keySet());
    }
    try {
      Links links = new Links();
      Origin origin = origin(links);
      boolean isSame = before.isPresent() && before.get().origin().equals(origin);
      if (isSame && due.isEmpty()) {
        return new Found(origin, before.get().isUnordered(), Map.of());
      }
      Map<DomainName, ZoneSnapshot> snapshots = new HashMap<>();
      if (isSame) {
        due.forEach(zone -> snapshots.put(zone, all.get(zone)));
      } else {
        snapshots.putAll(all);
      }
      Found found =
          switch (origin) {
            case Plain _, Unreadable _ -> new Found(origin, true, Map.of());
            case Undecided(CheckoutResult checkoutResult) -> undecided(checkoutResult, snapshots);
            case Numbered numbered -> byNumber(numbered, snapshots, links);
            case Cloned cloned -> byCommit(cloned, snapshots, links);
          };
      return origin.equals(origin(new Links()))
          ? found
          : undecided(new CheckoutResult.Changing(), all);
    } catch (UnreadableRepositoryException e) {
      close();
      return new Found(new Unreadable(e.getMessage()), true, Map.of());
    } catch (IOException e) {
      return undecided(
          new CheckoutResult.Unfinished(source.path() + ": " + FileStamp.reason(e)), all);
    }
  }

  static Found undecided(CheckoutResult checkoutResult, Map<DomainName, ZoneSnapshot> snapshots) {
    return new Found(new Undecided(checkoutResult), false, each(snapshots, checkoutResult));
  }

  private static Map<DomainName, CheckoutResult> each(
      Map<DomainName, ZoneSnapshot> snapshots, CheckoutResult checkoutResult) {
    Map<DomainName, CheckoutResult> checkoutResults = new HashMap<>();
    snapshots.keySet().forEach(zone -> checkoutResults.put(zone, checkoutResult));
    return checkoutResults;
  }

  private Origin origin(Links links) throws IOException {
    if (source.number().isPresent()) {
      return new Numbered(source.number().getAsLong(), Optional.empty());
    }
    Path planPath = links.real(source.path());
    if (!Files.exists(planPath)) {
      return new Undecided(new CheckoutResult.Changing());
    }
    Optional<GitDirectory> clone = GitDirectory.around(planPath);
    List<Path> tops = zonePaths.layout().isConfigured() ? zonePaths.layout().tops() : List.of();
    if (!tops.isEmpty()) {
      // A configuration may be kept outside the repository of its zones.
      Path zones = links.real(tops.getFirst());
      if (clone.filter(it -> zones.startsWith(it.root())).isEmpty()) {
        planPath = zones;
        clone = GitDirectory.around(zones);
      }
    }
    Optional<Path> numberFile = NumberFile.find(source, zonePaths.layout());
    if (numberFile.isPresent()) {
      return number(numberFile.get(), links.real(numberFile.get()), clone);
    }
    if (repository.isPresent()
        && (!clone.equals(Optional.of(repository().directory())) || repository().isOutdated())) {
      close();
    }
    if (clone.isEmpty()) {
      return new Plain();
    }
    if (repository.isEmpty()) {
      repository = clone.map(GitRepository::open);
    }
    Optional<String> head = repository().head();
    return head.isPresent() ? new Cloned(repository(), head.get(), planPath) : new Plain();
  }

  private Origin number(Path file, Path real, Optional<GitDirectory> clone) {
    FileStamp stamp = FileStamp.of(real);
    if (!hasSettled(real, stamp)) {
      return new Undecided(new CheckoutResult.Changing());
    }
    String problem = stamp.problem();
    if (stamp.kind() == FileStamp.Kind.FILE) {
      try {
        OptionalLong number = NumberFile.read(real);
        if (number.isPresent()) {
          return new Numbered(number.getAsLong(), clone);
        }
        problem = NumberFile.INVALID;
      } catch (IOException e) {
        problem = FileStamp.reason(e);
      }
    }
    return new Undecided(new CheckoutResult.Unreadable(file + ": " + problem));
  }

  /// A program that copies a directory may bring the number before the plan files, so even a number
  /// that was renamed into place has to settle. A switched link brings all files at once.
  private boolean hasSettled(Path real, FileStamp stamp) {
    Instant now = clock.instant();
    if (seenNumber.filter(it -> it.stamp().equals(stamp)).isEmpty()) {
      boolean isSwitched =
          seenNumber.filter(it -> !it.real().getParent().equals(real.getParent())).isPresent();
      Instant since = seenNumber.isEmpty() && stamp.changed().isBefore(now) ? stamp.changed() : now;
      seenNumber =
          Optional.of(new SeenNumber(real, stamp, since, isSwitched ? now : since.plus(settle)));
    }
    return settle.isZero() || !now.isBefore(seenNumber.orElseThrow().settled());
  }

  private Found byNumber(Numbered origin, Map<DomainName, ZoneSnapshot> snapshots, Links links)
      throws IOException {
    // Git may have written the number, and not yet the plan files.
    Optional<String> unfinished =
        origin.gitDirectory().flatMap(it -> it.unfinishedWrite().or(it::unfinishedSeries));
    if (unfinished.isPresent()) {
      return undecided(new CheckoutResult.Unfinished(unfinished.get()), snapshots);
    }
    Map<DomainName, CheckoutResult> checkoutResults =
        each(snapshots, new CheckoutResult.Changing());
    CheckoutResult known = new CheckoutResult.Known(Checkout.of(origin.number()), false);
    for (DomainName zone : unchanged(snapshots, links).keySet()) {
      if (hashed.get(zone).values().stream().noneMatch(this::mayPrecedeItsNumber)) {
        checkoutResults.put(zone, known);
      }
    }
    return new Found(origin, false, checkoutResults);
  }

  /// A copy may also bring the plan files first. So a file that is younger than the number counts
  /// as an edit only when no other number has followed it.
  private boolean mayPrecedeItsNumber(DiskFile file) {
    Instant changed = file.stamp().changed();
    return !settle.isZero()
        && seenNumber.filter(it -> changed.isAfter(it.since())).isPresent()
        && clock.instant().isBefore(changed.plus(settle));
  }

  private Found byCommit(Cloned origin, Map<DomainName, ZoneSnapshot> snapshots, Links links)
      throws IOException {
    Map<DomainName, List<Path>> unchanged = unchanged(snapshots, links);
    try (CommitComparison commit =
        new CommitComparison(origin.repository(), origin.head(), links)) {
      Map<DomainName, List<Path>> expected = zonePaths.files(commit::names, snapshots);
      expected.keySet().retainAll(unchanged.keySet());
      Set<DomainName> tracked = new HashSet<>(expected.keySet());
      for (Map.Entry<DomainName, List<Path>> zone : unchanged.entrySet()) {
        // A link that git does not track may lead to a file that it does.
        if (!tracked.contains(zone.getKey()) && commit.tracks(zone.getValue().getFirst())) {
          tracked.add(zone.getKey());
        }
      }
      if (tracked.stream().allMatch(ZoneSnapshot.OTHERS::equals)
          && !origin.equals(withTrackedFiles)
          && !zonePaths.hasAny(commit::names)
          && !commit.hasOutdatedSubmodule()) {
        return new Found(origin, true, Map.of());
      }
      withTrackedFiles = origin;
      location = origin.repository().location(origin.planPath());
      Map<Path, DiskFile> shared = commit.tracks(source.path()) ? configuration : Map.of();
      Map<DomainName, CheckoutResult> checkoutResults =
          each(snapshots, new CheckoutResult.Changing());
      for (DomainName zone : unchanged.keySet()) {
        Map<Path, DiskFile> files = new HashMap<>(hashed.get(zone));
        files.putAll(shared);
        checkoutResults.put(
            zone,
            commit.compare(files, expected.getOrDefault(zone, List.of()), tracked.contains(zone)));
      }
      return new Found(origin, false, checkoutResults);
    }
  }

  /// The zones that a new reading would find as they were read, with their plan files.
  private Map<DomainName, List<Path>> unchanged(
      Map<DomainName, ZoneSnapshot> snapshots, Links links) throws IOException {
    if (zonePaths.layout().isConfigured() && !hasSameConfiguration(links)) {
      return Map.of();
    }
    Map<DomainName, List<Path>> listed =
        zonePaths.files(directory -> names(links.real(directory)), snapshots);
    Map<DomainName, List<Path>> unchanged = new HashMap<>();
    for (Map.Entry<DomainName, List<Path>> zone : listed.entrySet()) {
      ZoneSnapshot snapshot = snapshots.get(zone.getKey());
      Map<Path, DiskFile> files =
          hash(snapshot.files(), hashed.getOrDefault(zone.getKey(), Map.of()), links);
      hashed.put(zone.getKey(), files);
      boolean isSame =
          snapshot.layout() == zonePaths.layout() && files.size() == snapshot.files().size();
      for (Map.Entry<Path, DiskFile> file : files.entrySet()) {
        isSame &= snapshot.isOf(file.getKey(), file.getValue());
      }
      for (Path file : zone.getValue()) {
        isSame &=
            files.containsKey(file)
                || Files.isDirectory(file)
                || zonePaths.layout().isNamedAsSplitZone(file);
      }
      if (isSame) {
        unchanged.put(zone.getKey(), zone.getValue());
      }
    }
    return unchanged;
  }

  private boolean hasSameConfiguration(Links links) throws IOException {
    Set<Path> paths = new HashSet<>(zonePaths.layout().included());
    paths.add(source.path());
    Map<Path, DiskFile> files = hash(paths, configuration, links);
    try {
      boolean isSame =
          files.size() == paths.size()
              && (files.equals(configuration)
                  || (PlanLayout.ofConfiguration(source).equals(zonePaths.layout())
                      && files.entrySet().stream()
                          .allMatch(
                              it -> FileStamp.of(it.getKey()).equals(it.getValue().stamp()))));
      configuration = isSame ? files : Map.of();
      return isSame;
    } catch (InvalidPlanException _) {
      // The listing of the plan files reports the error.
      return false;
    }
  }

  private static Map<Path, DiskFile> hash(Set<Path> paths, Map<Path, DiskFile> before, Links links)
      throws IOException {
    Map<Path, DiskFile> files = HashMap.newHashMap(paths.size());
    for (Path path : paths) {
      DiskFile.of(links.real(path), Optional.ofNullable(before.get(path)))
          .ifPresent(it -> files.put(path, it));
    }
    return files;
  }

  private static List<String> names(Path directory) {
    String[] names = directory.toFile().list();
    return names == null ? List.of() : List.of(names);
  }

  /// Closes the repository. The next search opens it again.
  @Override
  public void close() {
    // A method reference would load JGit for a plain directory too.
    if (repository.isPresent()) {
      repository.get().close();
    }
    repository = Optional.empty();
  }
}
