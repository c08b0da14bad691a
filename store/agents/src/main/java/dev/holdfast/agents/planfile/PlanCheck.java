package dev.holdfast.agents.planfile;

import dev.holdfast.dns.text.TypeText;
import dev.holdfast.dns.zonefile.Place;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Definition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// All that is wrong or doubtful in plan files. The check needs no store and no network.
///
/// @param errorCount also counts the errors beyond those that are kept
/// @param contents of the zones without errors
public record PlanCheck(
    List<PlanProblem> errors,
    long errorCount,
    List<PlanProblem> warnings,
    PlannedContents contents) {

  /// The position of the name in the data of an MX record.
  private static final int MX_OFFSET = 2;

  public static PlanCheck of(PlanSource source) throws IOException {
    Map<DomainName, Place> places = new HashMap<>();
    PlanFolder folder;
    try {
      folder = new PlanFolder(source, places::putIfAbsent);
    } catch (InvalidPlanException invalid) {
      return new PlanCheck(invalid.all(), invalid.total(), List.of(), PlannedContents.NONE);
    }
    List<PlanProblem> errors = new ArrayList<>();
    long unlisted = 0;
    try {
      var _ = folder.read();
    } catch (InvalidPlanException invalid) {
      errors.addAll(invalid.all());
      unlisted = invalid.total() - errors.size();
    }
    Optional<Path> number =
        NumberFile.find(source, folder.layout()).filter(_ -> source.number().isEmpty());
    if (number.isPresent()
        && (!Files.isRegularFile(number.get()) || NumberFile.read(number.get()).isEmpty())) {
      errors.add(new PlanProblem(number.get().toString(), 0, "", NumberFile.INVALID));
    }
    PlannedContents files = folder.readSoFar();
    List<PlanProblem> warnings = new ArrayList<>(files.remarks());
    for (DomainName owner : files.endpoints().keySet()) {
      Place place = places.get(owner.plain());
      if (new AliasTargets(files).isLoop(owner)) {
        errors.add(
            new PlanProblem(place.file(), place.line(), "", "the ALIAS leads back to " + owner));
      }
      targets(files, owner)
          .forEach((target, type) -> {
            if (isMissing(target, files, folder.zones())) {
              warnings.add(
                  new PlanProblem(
                      place.file(),
                      place.line(),
                      "",
                      "the %s of %s leads to %s, which is not in the files"
                          .formatted(type, owner.plain(), target)));
            }
          });
    }
    if (errors.isEmpty() && files.isEmpty()) {
      errors.add(new PlanProblem(source.path().toString(), 0, "", "it names no endpoint"));
    }
    files.zones().stream()
        .sorted()
        .filter(zone -> !files.isEmpty() && !files.mentions(zone) && !files.hasNamesBelow(zone))
        .forEach(zone ->
            warnings.add(
                new PlanProblem(
                    source.path().toString(),
                    0,
                    "",
                    "the files of zone %s are empty".formatted(zone))));
    return new PlanCheck(errors, errors.size() + unlisted, warnings, files);
  }

  /// The names to which the entry leads, each with the type of its record.
  private static Map<DomainName, String> targets(PlannedContents files, DomainName owner) {
    Map<DomainName, String> targets = new TreeMap<>();
    Definition definition = files.definition(owner);
    if (definition.hasTargets()) {
      definition
          .targets()
          .forEach(
              target -> targets.put(target, definition.aliases().isEmpty() ? "CNAME" : "ALIAS"));
    }
    for (RecordType type : List.of(RecordType.CNAME, RecordType.MX, RecordType.NS)) {
      for (Rdata value :
          files.endpoints().get(owner).find(type).map(RecordSet::rdata).orElse(List.of())) {
        targets.put(
            DomainName.fromWire(value.toBytes(), type.equals(RecordType.MX) ? MX_OFFSET : 0),
            TypeText.print(type));
      }
    }
    return targets;
  }

  /// Whether the target is in a zone of the files, and neither an entry, a wildcard nor a
  /// delegation answers for it.
  private static boolean isMissing(
      DomainName target, PlannedContents files, Set<DomainName> zones) {
    if (exists(target, files)) {
      return false;
    }
    boolean mayHaveWildcard = true;
    for (int labels = target.labelCount(); labels >= 0; labels--) {
      DomainName above = target.ancestor(labels);
      RecordSets sets = files.endpoints().getOrDefault(above, RecordSets.NONE);
      if (sets.has(RecordType.DNAME)
          || mayHaveWildcard && !above.equals(target) && exists(above.wildcard(), files)) {
        return false;
      }
      if (zones.contains(above)) {
        return files.zones().contains(above);
      }
      if (sets.has(RecordType.NS)) {
        return false;
      }
      DomainName next =
          files.endpoints().tailMap(above, true).keySet().stream()
              .findFirst()
              .orElse(DomainName.ROOT);
      mayHaveWildcard &= !next.isWithin(above);
    }
    return false;
  }

  private static boolean exists(DomainName owner, PlannedContents files) {
    return files.mentions(owner) && !RecordSets.NONE.equals(files.endpoints().get(owner));
  }
}
