package dev.holdfast.agents.planfile.check;

import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.contents.AliasTargets;
import dev.holdfast.agents.planfile.contents.Delegation;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.layout.NumberFile;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.dns.zonefile.FilePosition;
import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The errors and warnings of plan files, as `holdfast plan check` prints them. The check needs no
/// store and no network.
///
/// @param errorCount also counts the errors beyond those that are kept
/// @param contents of the zones without errors
public record PlanCheck(
    List<PlanProblem> errors,
    long errorCount,
    List<PlanProblem> warnings,
    PlannedContents contents) {

  public static PlanCheck of(PlanSource source) throws IOException {
    Map<DomainName, Map<DomainName, FilePosition>> positions = new HashMap<>();
    PlanDirectory directory;
    try {
      directory =
          new PlanDirectory(
              source,
              (zone, owner, position) ->
                  positions
                      .computeIfAbsent(zone, _ -> new HashMap<>())
                      .putIfAbsent(owner, position));
    } catch (InvalidPlanException invalid) {
      return new PlanCheck(invalid.all(), invalid.total(), List.of(), PlannedContents.NONE);
    }
    List<PlanProblem> errors = new ArrayList<>();
    long unlisted = 0;
    try {
      var _ = directory.read();
    } catch (InvalidPlanException invalid) {
      errors.addAll(invalid.all());
      unlisted = invalid.total() - errors.size();
    }
    Optional<Path> number =
        NumberFile.find(source, directory.layout()).filter(_ -> source.number().isEmpty());
    if (number.isPresent()
        && (!Files.isRegularFile(number.get()) || NumberFile.read(number.get()).isEmpty())) {
      errors.add(new PlanProblem(number.get().toString(), 0, "", NumberFile.INVALID));
    }
    PlannedContents files = directory.readSoFar();
    for (DomainName owner : files.pools().keySet()) {
      if (new AliasTargets(files).isLoop(owner)) {
        FilePosition position =
            positions.get(Delegation.zoneOf(owner, files).orElseThrow()).get(owner);
        errors.add(
            new PlanProblem(
                position.file(), position.line(), "", "the ALIAS leads back to " + owner));
      }
    }
    if (errors.isEmpty() && files.isEmpty()) {
      errors.add(new PlanProblem(source.path().toString(), 0, "", "it contains no names"));
    }
    List<PlanProblem> warnings =
        Stream.concat(
                onFiles(directory, files).stream(), onRecords(directory, files, positions).stream())
            .toList();
    return new PlanCheck(errors, errors.size() + unlisted, warnings, files);
  }

  private static List<PlanProblem> onFiles(PlanDirectory directory, PlannedContents files) {
    Set<Path> read = new HashSet<>(directory.opened());
    read.add(directory.source().path());
    read.addAll(directory.layout().included());
    return UnreadFiles.addedTo(files.remarks(), directory.layout(), read);
  }

  private static List<PlanProblem> onRecords(
      PlanDirectory directory,
      PlannedContents files,
      Map<DomainName, Map<DomainName, FilePosition>> positions) {
    StatedNames names = new StatedNames(files, directory.zones());
    Map<DomainName, DomainName> loops = names.cnameLoops();
    List<PlanProblem> warnings = new ArrayList<>();
    for (DomainName zone : files.zones().stream().sorted().toList()) {
      warnings.addAll(
          new ZoneCheck(
                  zone, directory.contentsOf(zone), positions.getOrDefault(zone, Map.of()), names)
              .run(loops, directory.hasYaml(zone)));
      if (!files.isEmpty() && !files.mentions(zone) && !files.hasNamesBelow(zone)) {
        warnings.add(
            new PlanProblem(
                directory.source().path().toString(),
                0,
                "",
                "the files of zone %s are empty".formatted(zone)));
      }
    }
    return warnings;
  }
}
