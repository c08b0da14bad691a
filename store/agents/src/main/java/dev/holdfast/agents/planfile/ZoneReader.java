package dev.holdfast.agents.planfile;

import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.contents.PlannedEntry;
import dev.holdfast.agents.planfile.layout.PlanFileName;
import dev.holdfast.agents.planfile.layout.PlanLayout;
import dev.holdfast.agents.planfile.layout.YamlOptions;
import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.dns.zonefile.OutOfHeapException;
import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/// Reads the plan files of one zone repeatedly. If only [plain][PlannedEntry#isPlain] entries of
/// YAML files have changed, it parses just those entries and patches its previous result. After any
/// other change it combines the zone's files anew. In both cases the result shares structure with
/// the previous one, and is the same object if nothing has changed.
public final class ZoneReader {

  private final DomainName zone;
  private final PlanLayout layout;

  /// The rules by which `entries` were read; null before the first reading.
  private PlanLayout.Rules rules;

  /// The entries of the YAML files from which `last` was made.
  private Map<String, YamlEntries> entries = new HashMap<>();

  /// The files that have changed since `last` was made.
  private final Set<Path> outdated = new HashSet<>();

  /// A change of one of these files also concerns the files that include it.
  private final Set<Path> included = new HashSet<>();

  private Set<DomainName> shared = Set.of();
  private PlannedContents last = PlannedContents.NONE;
  private long entriesRead;

  /// Receives the files on which a result depends.
  public interface Inputs {
    void planFile(Path file);

    /// Called before the file is read.
    void included(Path file);

    /// Called if the zone was read as a whole. Only then have all its files been reported: a patch
    /// reports just the changed ones.
    void complete();
  }

  public ZoneReader(DomainName zone, PlanLayout layout) {
    this.zone = zone;
    this.layout = layout;
  }

  /// How many entries of YAML files have been parsed, for tests of the cost of a change.
  public long entriesRead() {
    return entriesRead;
  }

  /// @param files all plan files of the zone, at least one
  /// @param changed the plan files and included files that may have changed, appeared or
  ///   disappeared since the last call
  /// @throws InvalidPlanException if something in the files is invalid or not supported
  public PlannedContents read(SortedSet<Path> files, Set<Path> changed, Inputs inputs)
      throws IOException {
    outdated.addAll(changed);
    PlanLayout.Rules present = layout.rules(zone, files);
    if (!present.equals(rules)) {
      rules = present;
      forget();
    }
    try {
      Map<String, YamlEntries> fresh = new HashMap<>();
      Optional<PlannedContents> patched =
          last.zones().isEmpty() ? Optional.empty() : patch(files, fresh, inputs);
      fresh.values().forEach(file -> entriesRead += file.added().size());
      last = sharing(patched.isPresent() ? patched.get() : readAll(files, fresh, inputs));
      outdated.clear();
      return last;
    } catch (OutOfHeapException | OutOfMemoryError _) {
      // The entries may be newer than `last`, so the next call must not build on them.
      forget();
      throw new InvalidPlanException(
          List.of(new PlanProblem(files.first().toString(), 0, "", OutOfHeapException.reason())),
          1);
    }
  }

  private void forget() {
    entries = new HashMap<>();
    last = PlannedContents.NONE;
  }

  private PlannedContents readAll(
      SortedSet<Path> files, Map<String, YamlEntries> fresh, Inputs inputs) throws IOException {
    files.forEach(inputs::planFile);
    Map<String, YamlEntries> known = new HashMap<>(entries);
    known.putAll(fresh);
    ZoneFiles.Read read =
        ZoneFiles.read(
            zone,
            files,
            rules,
            known,
            file -> {
              included.add(file);
              inputs.included(file);
            });
    inputs.complete();
    entries = read.entries();
    shared = read.shared();
    entries.values().forEach(file -> entriesRead += file.added().size());
    return read.contents();
  }

  /// Applies the changes of the outdated files to the last contents. Returns empty if anything
  /// other than plain entries has changed.
  ///
  /// @param fresh receives the entries of the files that were read
  private Optional<PlannedContents> patch(
      SortedSet<Path> files, Map<String, YamlEntries> fresh, Inputs inputs) throws IOException {
    List<PlannedEntry> removed = new ArrayList<>();
    List<PlannedEntry> added = new ArrayList<>();
    List<String> gone = new ArrayList<>();
    for (Path file : outdated) {
      YamlEntries before = entries.get(file.toString());
      boolean isPresent = files.contains(file);
      Optional<YamlOptions> options = rules.options(file);
      if (before == YamlEntries.NONE
          || included.contains(file)
          || options.isEmpty()
          || PlanFileName.isZoneFile(file)
          || before == null && !isPresent) {
        return Optional.empty();
      }
      if (!isPresent) {
        removed.addAll(before.all());
        gone.add(file.toString());
        continue;
      }
      inputs.planFile(file);
      Optional<YamlEntries> now =
          YamlPlanFile.readAgain(
              file, zone, options.get(), before == null ? YamlEntries.NONE : before);
      if (now.isEmpty()) {
        return Optional.empty();
      }
      fresh.put(file.toString(), now.get());
      removed.addAll(now.get().removed());
      added.addAll(now.get().added());
    }
    Optional<PlannedContents> patched = patch(removed, added);
    if (patched.isEmpty()) {
      return patched;
    }
    boolean hasSameFiles = gone.isEmpty() && entries.keySet().containsAll(fresh.keySet());
    gone.forEach(entries::remove);
    entries.putAll(fresh);
    return hasSameFiles
        ? patched
        : Optional.of(
            patched.get().withFiles(last.zones(), files.stream().map(Path::toString).toList()));
  }

  private Optional<PlannedContents> patch(List<PlannedEntry> removed, List<PlannedEntry> added) {
    Set<DomainName> removedOwners = new HashSet<>();
    for (PlannedEntry entry : removed) {
      if (!isPlain(entry) || shared.contains(entry.owner())) {
        return Optional.empty();
      }
      removedOwners.add(entry.owner());
    }
    SortedMap<DomainName, PlannedEntry> addedByOwner = new TreeMap<>();
    for (PlannedEntry entry : added) {
      boolean isElsewhere =
          shared.contains(entry.owner())
              || last.endpoints().containsKey(entry.owner())
                  && !removedOwners.contains(entry.owner());
      if (!isPlain(entry) || isElsewhere || addedByOwner.put(entry.owner(), entry) != null) {
        return Optional.empty();
      }
    }
    return Optional.of(
        last.replaced(removedOwners, addedByOwner)
            .withoutKept(removedOwners)
            .keeping(rules.keptTypes(), addedByOwner.keySet()));
  }

  private boolean isPlain(PlannedEntry entry) {
    return entry.isPlain() && !entry.owner().equals(zone);
  }

  private PlannedContents sharing(PlannedContents read) {
    if (last == PlannedContents.NONE) {
      return read;
    }
    PlannedContents next =
        new PlannedContents(
            TableChanges.sharing(last.endpoints(), read.endpoints(), Object::equals),
            TableChanges.sharing(last.kept(), read.kept(), Object::equals),
            TableChanges.sharing(last.pools(), read.pools(), TableChanges::isSamePools),
            read.zones().equals(last.zones()) ? last.zones() : read.zones(),
            read.files().equals(last.files()) ? last.files() : read.files(),
            List.of(),
            List.of(),
            read.remarks(),
            TableChanges.sharing(last.ptrPriorities(), read.ptrPriorities(), Object::equals),
            TableChanges.sharing(last.soas(), read.soas(), Object::equals));
    return next.hasTablesAndFilesOf(last) && next.remarks().equals(last.remarks()) ? last : next;
  }
}
