package dev.holdfast.agents.planfile;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// A plan file in YAML. Its top level maps names, relative to the zone, to one record set or a list
/// of several; an empty list retires the endpoint.
final class YamlPlanFile {

  /// A file with more is not read as a whole only to describe a mistake better.
  private static final int MOST_OCTETS_AT_ONCE = 8 << 20;

  private final ContentsBuilder.Source source;
  private final ContentsBuilder contents;
  private final PlanProblems problems;
  private final PlanRemarks.OnFile remarks;

  private final YamlEntryReader reader;

  private YamlPlanFile(
      ContentsBuilder.Source source,
      DomainName zone,
      ContentsBuilder contents,
      PlanProblems problems,
      PlanRemarks remarks) {
    this.source = source;
    this.contents = contents;
    this.problems = problems;
    this.remarks = new PlanRemarks.OnFile(source.file(), remarks::add);
    this.reader = new YamlEntryReader(source.file(), zone);
  }

  /// @param before the entries that the file had when it was read last
  /// @return those that it has; none if it is not written entry by entry, or has problems
  static YamlEntries read(
      ContentsBuilder.Source source,
      DomainName zone,
      YamlEntries before,
      ContentsBuilder contents,
      PlanProblems problems,
      PlanRemarks remarks)
      throws IOException {
    YamlPlanFile file = new YamlPlanFile(source, zone, contents, problems, remarks);
    try {
      YamlEntries entries = file.read(before);
      contents.keepNameServers(zone);
      return entries;
    } catch (YamlProblem problem) {
      problems.add(problem.in(source.file()));
      return YamlEntries.NONE;
    }
  }

  /// The entries of a file that had `before`; nothing if it has to be read as a whole, or if there
  /// are problems.
  static Optional<YamlEntries> readAgain(Path path, YamlEntries before) throws IOException {
    Path folder = path.toAbsolutePath().getParent();
    DomainName zone =
        SplitZone.isNamedAsOne(folder)
            ? SplitZone.zone(folder)
            : PlanFileName.of(path).orElseThrow().zone();
    return readAgain(path, zone, before);
  }

  static Optional<YamlEntries> readAgain(Path path, DomainName zone, YamlEntries before)
      throws IOException {
    if (!Files.exists(path) || Files.size(path) > YamlReader.MAX_OCTETS) {
      return Optional.empty();
    }
    try {
      YamlEntries entries =
          YamlFile.readEntries(path, new YamlEntryReader(path.toString(), zone), before);
      return Optional.of(entries).filter(read -> read.problems().isEmpty());
    } catch (YamlEntries.IrregularException _) {
      return Optional.empty();
    }
  }

  private YamlEntries read(YamlEntries before) throws IOException {
    Path path = Path.of(source.file());
    requireSize(path, YamlReader.MAX_OCTETS);
    try {
      YamlEntries entries = YamlFile.readEntries(path, reader, before);
      entries.problems().forEach(problem -> problems.add(problem.in(source.file())));
      entries.all().forEach(this::add);
      return entries.problems().isEmpty() ? entries : YamlEntries.NONE;
    } catch (YamlEntries.IrregularException irregular) {
      if (irregular.problem().isPresent() && Files.size(path) > MOST_OCTETS_AT_ONCE) {
        throw irregular.problem().get();
      }
      YamlFile.read(path, remarks).ifPresent(this::readNames);
      return YamlEntries.NONE;
    }
  }

  private static void requireSize(Path path, int most) throws IOException {
    if (Files.size(path) > most) {
      throw new YamlProblem(
          0,
          "",
          "it has %d octets; the limit of a YAML file is %d; split the plan, or write a zone file"
              .formatted(Files.size(path), most));
    }
  }

  private void readNames(YamlTree root) {
    switch (root) {
      case YamlTree.Mapping mapping when OctodnsConfiguration.is(mapping) ->
          OctodnsConfiguration.remark(mapping, remarks);
      case YamlTree.Mapping mapping -> mapping.entries().forEach(this::readName);
      case YamlTree.Nothing _ -> {
        // Comments only: a file that names no endpoint.
      }
      case YamlTree.Text _, YamlTree.Sequence _ ->
          throw new YamlProblem(
              root.line(),
              "",
              "the file is %s; write names with their record sets, 'www: {type: A, ...}'"
                  .formatted(root.kind()));
    }
  }

  private void readName(String name, YamlTree tree) {
    try {
      add(reader.read(name, tree));
    } catch (YamlProblem problem) {
      problems.add(problem.in(source.file()));
    }
  }

  private void add(PlannedEntry entry) {
    try {
      entry.remarks().forEach(remarks.all());
      entry.addTo(contents, source);
    } catch (InvalidRecordException problem) {
      problems.add(
          new PlanProblem(
              source.file(), entry.line(), reader.key(entry.owner()), problem.getMessage()));
    }
  }
}
