package dev.holdfast.agents.planfile;

import dev.holdfast.agents.planfile.contents.PlannedEntry;
import dev.holdfast.agents.planfile.layout.OctodnsConfiguration;
import dev.holdfast.agents.planfile.layout.PlanLayout;
import dev.holdfast.agents.planfile.layout.YamlOptions;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.agents.planfile.problem.PlanProblems;
import dev.holdfast.agents.planfile.problem.PlanRemarks;
import dev.holdfast.agents.planfile.record.YamlEntryReader;
import dev.holdfast.agents.planfile.yaml.YamlFile;
import dev.holdfast.agents.planfile.yaml.YamlIncludes;
import dev.holdfast.agents.planfile.yaml.YamlProblem;
import dev.holdfast.agents.planfile.yaml.YamlReader;
import dev.holdfast.agents.planfile.yaml.YamlTree;
import dev.holdfast.dns.textfile.FileEncoding;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// A plan file in YAML. Its top level maps names, relative to the zone, to one record set or a list
/// of several; an empty list retires the endpoint.
final class YamlPlanFile {

  /// After a syntax error in one entry, the file is parsed again as one document, which gives a
  /// better message. A file larger than this is not, because that takes too much memory.
  private static final int MAX_BYTES_AT_ONCE = 8 << 20;

  private final PlanLayout.Input source;
  private final ContentsBuilder contents;
  private final PlanProblems problems;
  private final PlanRemarks allRemarks;
  private final PlanRemarks.OnFile remarks;
  private final YamlEntryReader reader;
  private final ZoneFiles.Observer observer;
  private boolean isConfiguration;

  private YamlPlanFile(
      PlanLayout.Input source,
      DomainName zone,
      ContentsBuilder contents,
      PlanProblems problems,
      PlanRemarks remarks,
      ZoneFiles.Observer observer) {
    this.source = source;
    this.observer = observer;
    this.contents = contents;
    this.problems = problems;
    this.allRemarks = remarks;
    this.remarks = new PlanRemarks.OnFile(source.file().toString(), remarks::add);
    this.reader = new YamlEntryReader(source.file().toString(), zone, source.options());
  }

  /// Adds the file's contents to `contents`.
  ///
  /// @param before the file's entries at the previous reading
  /// @return the file's entries, or [YamlEntries#NONE] if it is irregular or has problems
  static YamlEntries read(
      PlanLayout.Input source,
      DomainName zone,
      YamlEntries before,
      ContentsBuilder contents,
      PlanProblems problems,
      PlanRemarks remarks,
      ZoneFiles.Observer observer)
      throws IOException {
    YamlPlanFile file = new YamlPlanFile(source, zone, contents, problems, remarks, observer);
    try {
      YamlEntries entries = file.read(before);
      if (!file.isConfiguration) {
        contents.keepNameServers();
      }
      return entries;
    } catch (YamlProblem problem) {
      problems.add(problem.in(source.file().toString()));
      return YamlEntries.NONE;
    }
  }

  /// Reads the entries of a file that had the entries `before`. Returns empty if the file is
  /// irregular or has problems.
  static Optional<YamlEntries> readAgain(
      Path path, DomainName zone, YamlOptions options, YamlEntries before) throws IOException {
    if (!Files.exists(path) || Files.size(path) > YamlReader.MAX_BYTES) {
      return Optional.empty();
    }
    try {
      YamlEntries entries =
          readEntries(path, new YamlEntryReader(path.toString(), zone, options), before);
      return Optional.of(entries).filter(read -> read.problems().isEmpty());
    } catch (YamlEntries.IrregularException _) {
      return Optional.empty();
    }
  }

  private YamlEntries read(YamlEntries before) throws IOException {
    Path path = source.file();
    YamlFile.requireSize(path);
    try {
      YamlEntries entries = readEntries(path, reader, before);
      entries.problems().forEach(this::addInvalid);
      entries.all().forEach(this::add);
      return entries.problems().isEmpty() ? entries : YamlEntries.NONE;
    } catch (YamlEntries.IrregularException irregular) {
      if (irregular.problem().isPresent() && Files.size(path) > MAX_BYTES_AT_ONCE) {
        throw irregular.problem().get();
      }
      YamlFile.read(
              path, YamlIncludes.of(path, source.options().root(), observer::included), remarks)
          .ifPresent(this::readNames);
      return YamlEntries.NONE;
    }
  }

  private void readNames(YamlTree root) {
    switch (root) {
      case YamlTree.Mapping mapping when OctodnsConfiguration.is(mapping) -> {
        isConfiguration = true;
        OctodnsConfiguration.remark(mapping, source.options(), remarks);
      }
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
      addInvalid(name, problem);
    }
  }

  private void addInvalid(String name, YamlProblem problem) {
    if (source.options().skipsInvalid()) {
      allRemarks.addSkipped(problem.in(remarks.file()));
      reader.ownerIfValid(name).ifPresent(contents::skip);
    } else {
      problems.add(problem.in(remarks.file()));
    }
  }

  private void add(PlannedEntry entry) {
    try {
      entry.remarks().forEach(remarks.all());
      contents.add(entry, source);
      observer.entry(entry.owner(), remarks.file(), entry.line());
    } catch (InvalidRecordException problem) {
      problems.add(
          new PlanProblem(
              remarks.file(), entry.line(), reader.key(entry.owner()), problem.getMessage()));
    }
  }

  /// @param before the file's entries at the previous reading
  private static YamlEntries readEntries(Path file, YamlEntryReader reader, YamlEntries before)
      throws IOException, YamlEntries.IrregularException {
    try (InputStream in = YamlFile.open(file)) {
      return YamlEntries.read(FileEncoding.detect(in).reader(in), reader, before);
    } catch (CharacterCodingException _) {
      throw new YamlEntries.IrregularException(Optional.empty());
    }
  }
}
