package dev.holdfast.cli.drain;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.EffectText;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Progress;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.contract.Limits;
import dev.holdfast.v1.DrainSummary;
import dev.holdfast.v1.Effect;
import dev.holdfast.v1.PageRequest;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.SurveyDrainRequest;
import dev.holdfast.v1.SurveyDrainResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/// The options and the steps that `drain` and `drains ID` share.
final class ScanOptions {

  /// A node that is healthy applies a change within a fraction of this time.
  private static final Duration NODE_STALL = Duration.ofSeconds(10);

  /// The interval of progress lines without a terminal.
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "List at most this many names. The counts cover all names. Default: 100.")
  private int limit = 100;

  @Option(
      names = "--stall-timeout",
      paramLabel = "TIME",
      converter = Durations.Positive.class,
      description =
          "Stop waiting when the drain has made no progress for this long. The"
              + " drain stays in force. Default: 90s.")
  private Duration stallTimeout = Duration.ofSeconds(90);

  private long notedNanos = System.nanoTime();

  void check() {
    if (limit < 1) {
      throw CommandException.usage("--limit is %d; give at least 1.".formatted(limit));
    }
  }

  /// Prints what a drain would do.
  ExitCode preview(
      HoldfastClient client, Console console, SurveyDrainRequest request, Optional<Effect> effect) {
    SurveyDrainResponse survey = read(client, request);
    SurveyDrainResponse.Builder shown = survey.toBuilder();
    effect.ifPresent(shown.getHeaderBuilder()::setEffect);
    console.show(
        shown,
        () -> effect.map(it -> EffectText.of(it) + "\n\n").orElse("") + DrainText.preview(survey));
    notes(console, survey);
    DrainSummary summary = survey.getSummary();
    return summary.getRemainingCount() == summary.getPendingCount()
        ? ExitCode.DONE
        : ExitCode.REFUSED;
  }

  /// Prints how far a drain has come.
  ExitCode show(HoldfastClient client, Console console, long id, ReadOptions options) {
    SurveyDrainResponse survey =
        read(client, SurveyDrainRequest.newBuilder().setId(id).setRead(options).build());
    console.show(
        survey, () -> DrainText.started(survey.getDrain()) + "\n" + DrainText.result(survey));
    notes(console, survey);
    return ExitCode.DONE;
  }

  /// Waits for a drain, and prints what has become of it.
  ExitCode await(HoldfastClient client, Console console, long id) throws InterruptedException {
    Progress progress = new Progress(console.err());
    SurveyDrainResponse settled;
    try {
      settled = DrainWait.untilSettled(client, id, stallTimeout, it -> report(progress, it));
    } finally {
      progress.clear();
    }
    SurveyDrainResponse survey =
        settled.getSummary().getRemainingCount() == 0
            ? settled
            : read(client, SurveyDrainRequest.newBuilder().setId(id).build());
    List<String> behind =
        DrainWait.untilAnswered(
            client,
            survey.getHeader().getRevision(),
            stallTimeout.compareTo(NODE_STALL) < 0 ? stallTimeout : NODE_STALL);
    console.show(
        survey,
        () ->
            DrainText.result(survey)
                + DrainText.caches(survey.getSummary(), behind.isEmpty(), Instant.now()));
    notes(console, survey);
    if (survey.getSummary().getPendingCount() > 0) {
      console.note(
          "Nothing has changed for %s, so the command has stopped waiting. The drain stays in force. To wait again: holdfast drains %d --wait"
              .formatted(Durations.print(stallTimeout), id));
    }
    if (!behind.isEmpty()) {
      console.note(
          "Some nodes may still answer with the addresses: %s. 'holdfast status' shows the nodes."
              .formatted(String.join("; ", behind)));
      return ExitCode.UNREACHABLE;
    }
    return survey.getSummary().getRemainingCount() == 0 ? ExitCode.DONE : ExitCode.REFUSED;
  }

  private void report(Progress progress, DrainSummary summary) {
    String line = DrainText.progress(summary);
    progress.show(line);
    if (System.nanoTime() - notedNanos > PROGRESS_INTERVAL.toNanos()) {
      notedNanos = System.nanoTime();
      progress.print(line);
    }
  }

  private SurveyDrainResponse read(HoldfastClient client, SurveyDrainRequest request) {
    SurveyDrainResponse.Builder survey = page(client, request, "", limit).toBuilder();
    while (!survey.getNextPageToken().isEmpty() && survey.getNamesCount() < limit) {
      SurveyDrainResponse next =
          page(client, request, survey.getNextPageToken(), limit - survey.getNamesCount());
      survey.addAllNames(next.getNamesList()).setNextPageToken(next.getNextPageToken());
    }
    return survey.build();
  }

  private static SurveyDrainResponse page(
      HoldfastClient client, SurveyDrainRequest request, String token, int size) {
    PageRequest.Builder page =
        PageRequest.newBuilder()
            .setPageSize(Math.min(size, Limits.PAGE_SIZE_MAX))
            .setPageToken(token);
    return client.drains().survey(request.toBuilder().setPage(page).build());
  }

  private void notes(Console console, SurveyDrainResponse survey) {
    if (!survey.getNextPageToken().isEmpty()) {
      long all = Math.max(survey.getSummary().getRemainingCount(), limit + 1L);
      long id = survey.getDrain().getId();
      console.note(
          "Only the first %d of %d names are listed. To see all, %s --limit %d."
              .formatted(
                  limit, all, id == 0 ? "add" : "run holdfast drains %d".formatted(id), all));
    }
    if (survey.getSummary().getPartial()) {
      console.note("The drain also covers names that you may not read. They are not counted.");
    }
  }
}
