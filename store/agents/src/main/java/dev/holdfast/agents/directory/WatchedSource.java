package dev.holdfast.agents.directory;

import dev.holdfast.agents.directory.TopDirectory.Found;
import dev.holdfast.agents.directory.TopDirectory.ZonePath;
import dev.holdfast.agents.planfile.layout.PlanLayout;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Finds the zone paths of all zones, with a [TopDirectory] for each directory of the present
/// layout. If the planner's path is a configuration file of octoDNS, a change of that file changes
/// the layout. One thread at a time calls [#check].
final class WatchedSource {

  /// @param layout by which the zone paths were found; the same object until the configuration
  ///   changes
  /// @param isReload whether the files of all zones have to be read again
  record Listed(PlanLayout layout, Found found, boolean isReload) {

    Listed(PlanLayout layout, Found found) {
      this(layout, found, false);
    }
  }

  private final PlanSource source;
  private final WatchContext context;
  private final Runnable onEvent;
  private final Debouncer debouncer;
  private PlanLayout layout;
  private List<TopDirectory> tops = List.of();

  /// Stays true, because an emptied configuration would look like the plan file of an empty zone.
  private boolean isConfigured;

  private boolean isReadDue;
  private boolean isNewLayout;
  private Optional<String> problem = Optional.empty();

  /// The changes that some directories have reported while another directory could not be listed.
  private final Set<ZonePath> changed = new LinkedHashSet<>();

  WatchedSource(PlanSource source, WatchContext context, Runnable onEvent) {
    this.source = source;
    this.context = context;
    this.onEvent = onEvent;
    this.debouncer = new Debouncer(context);
    use(PlanLayout.ofDirectory(source));
  }

  Listed check(boolean isScan) {
    followConfiguration(/* isReload= */ false);
    return list(isScan);
  }

  /// Reads the configuration, whether or not it has changed or settled, and lists all directories.
  Listed reload() {
    followConfiguration(/* isReload= */ true);
    Listed listed = list(/* isScan= */ true);
    return new Listed(listed.layout(), listed.found(), true);
  }

  private Listed list(boolean isScan) {
    if (problem.isPresent()) {
      return failure(problem.get());
    }
    return isConfigured ? listAll(isScan) : new Listed(layout, tops.getFirst().check(isScan));
  }

  Listed failure(String reason) {
    return new Listed(
        layout,
        new Found(Optional.of(reason), List.of(), Set.of(), List.of(), List.of(), List.of(), 0));
  }

  private void followConfiguration(boolean isReload) {
    Path path = source.path();
    FileStamp stamp = context.stamp(path);
    if (stamp.kind() != FileStamp.Kind.FILE && !isConfigured) {
      return;
    }
    isReadDue |= debouncer.update(path, stamp);
    for (Path included : layout.included()) {
      isReadDue |= debouncer.update(included, context.stamp(included));
    }
    if (isReload) {
      debouncer.files().forEach(debouncer::accept);
      isReadDue = true;
    }
    if (!isReadDue) {
      return;
    }
    try {
      Instant start = Instant.now();
      if (!isConfigured && isConfiguration(path)) {
        isConfigured = true;
        context.events().watch(path.getParent());
        problem = Optional.of(path + ": it was written in place, and is read when it has settled");
      }
      if (isConfigured && !(debouncer.incomplete().isEmpty() && read(stamp))) {
        return;
      }
      isReadDue = stamp.isRecentAt(start);
    } catch (IOException e) {
      problem = Optional.of(path + ": " + FileStamp.reason(e));
    } catch (InvalidPlanException e) {
      problem = e.getMessage().lines().findFirst();
    }
  }

  private static boolean isConfiguration(Path path) {
    try {
      return PlanLayout.isConfiguration(path);
    } catch (IOException _) {
      // The file is then read as a plan file, which reports the failure.
      return false;
    }
  }

  /// @return false if the file has to be read again
  private boolean read(FileStamp stamp) throws IOException {
    if (stamp.kind() != FileStamp.Kind.FILE) {
      problem = Optional.of(source.path() + ": " + stamp.problem());
      return false;
    }
    PlanLayout read = PlanLayout.ofConfiguration(source);
    if (!context.stamp(source.path()).equals(stamp)) {
      return false;
    }
    problem = Optional.empty();
    if (!read.equals(layout)) {
      use(read);
      DirectoryLog.warn(read.remarks());
      read.included().forEach(file -> context.events().watch(file.getParent()));
    }
    return true;
  }

  private void use(PlanLayout next) {
    tops.forEach(TopDirectory::close);
    layout = next;
    tops = next.tops().stream().map(top -> new TopDirectory(top, next, context, onEvent)).toList();
    changed.clear();
    isNewLayout = true;
  }

  /// A repository has many other files beside its zones, so these files are not logged.
  private Listed listAll(boolean isScan) {
    List<Found> found = tops.stream().map(top -> top.check(isScan)).toList();
    Set<Path> replaced = new HashSet<>();
    List<ZonePath> all = new ArrayList<>();
    for (Found one : found) {
      changed.addAll(one.changed());
      replaced.addAll(one.replaced());
      all.addAll(one.all());
      DirectoryLog.warn(one.misnamed());
    }
    Optional<String> failure = found.stream().flatMap(one -> one.problem().stream()).findFirst();
    if (failure.isPresent()) {
      return failure(failure.get());
    }
    if (isNewLayout) {
      isNewLayout = false;
      DirectoryLog.warn(
          layout.missing(changed.stream().map(ZonePath::zone).collect(Collectors.toSet())));
    }
    List<ZonePath> zonePaths = List.copyOf(changed);
    changed.clear();
    int entries = found.stream().mapToInt(Found::entries).sum();
    return new Listed(
        layout,
        new Found(Optional.empty(), zonePaths, replaced, all, List.of(), List.of(), entries));
  }
}
