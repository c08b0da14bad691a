package dev.holdfast.spec.trace;

import dev.holdfast.spec.CheckException;
import dev.holdfast.spec.TlcPool;
import dev.holdfast.spec.TlcReport;
import dev.holdfast.spec.TraceRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Checks with TLC whether a trace is a behaviour of the specification.
public final class TraceCheck {

  private TraceCheck() {}

  /// Checks each section of the trace in `file`, up to the first event that is not explained.
  ///
  /// @throws CheckException if `file` holds no trace, or one that cannot be checked
  public static TraceReport check(Path file) throws InterruptedException {
    try (TlcPool pool = TlcPool.forShortUse()) {
      return check(file, pool);
    }
  }

  static TraceReport check(Path file, TlcPool pool) throws InterruptedException {
    List<SectionReport> reports = new ArrayList<>();
    List<Section> sections = TraceReader.read(file);
    if (sections.stream().allMatch(section -> section.events().isEmpty())) {
      throw new CheckException(
          "%s holds no whole event, so there is nothing to explain. It ends %s."
              .formatted(file, sections.getLast().ending()));
    }
    for (Section section : sections) {
      SectionReport report = check(section, pool);
      reports.add(report);
      if (report.unexplained().isPresent()) {
        break;
      }
    }
    return new TraceReport(reports);
  }

  private static SectionReport check(Section section, TlcPool pool) throws InterruptedException {
    Translation.Translated translated = Translation.of(section);
    List<String> names = EquivalentEndpoints.names(translated.endpoints(), translated.rows());
    String recorded = DataModule.text(translated, names);
    LargeNumbers numbers = new LargeNumbers(recorded);
    String data = numbers.shrink(recorded);
    int explained = explained(TraceRun.of("Trace", "TraceData", data, 0, pool));
    Optional<UnexplainedEvent> ofStore = Optional.empty();
    if (explained < translated.rows().size()) {
      List<String> rejected =
          TraceRun.of("Trace", "TraceData", data, explained + 1, pool).loose().stream()
              .map(numbers::restore)
              .toList();
      Row row = translated.rows().get(explained);
      ofStore = Optional.of(UnexplainedEvent.of(section, translated, names, row, rejected));
    }

    // Holdfast.tla may reject an earlier event.
    Section before = ofStore.map(it -> section.before(it.event())).orElse(section);
    List<ModelRuns.Run> runs = ModelRuns.of(before);
    Optional<UnexplainedEvent> first =
        Stream.concat(AnswerCheck.rejected(before, runs, pool).stream(), ofStore.stream())
            .findFirst();
    return SectionReport.of(section, translated, names, runs, first);
  }

  /// The number of explained rows; the initial state is not one.
  private static int explained(TlcReport report) {
    String complaint = TraceRun.complaint(report);
    if (!complaint.isEmpty()) {
      throw new CheckException("TLC cannot check the trace. " + complaint);
    }
    return report
            .depth()
            .orElseThrow(
                () -> new CheckException("TLC did not report how many events it explained."))
        - 1;
  }
}
