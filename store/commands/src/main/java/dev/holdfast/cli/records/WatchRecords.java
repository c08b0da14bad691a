package dev.holdfast.cli.records;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.WeightedValues;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.Watch;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.WatchRecordSetsRequest;
import dev.holdfast.v1.WatchRecordSetsResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Prints changes as they happen.
@Command(
    name = "watch",
    description = {
      "Prints the changes of records as they happen, until you interrupt it.",
      "The changes come in order and without gaps. With --output json, each event is" + " one line."
    },
    footer = {
      "  holdfast records watch eu.example.",
      "  holdfast records watch api.eu.example. --current",
      "  holdfast records watch --after 1042 --output json"
    })
final class WatchRecords extends ClusterCommand {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  @Mixin private SelectionOptions selection = new SelectionOptions();

  @ArgGroup private Start start = new Start();

  static final class Start {

    @Option(
        names = "--after",
        paramLabel = "REVISION",
        description =
            "Start with the changes after this revision of the store. Default: start with the"
                + " next change.")
    private Optional<Long> after = Optional.empty();

    @Option(
        names = "--current",
        description = "Print the live records first, and then their changes.")
    private boolean current;
  }

  @Option(
      names = "--for",
      paramLabel = "TIME",
      converter = Durations.class,
      description = "Stop after this time, such as 30s.")
  private Optional<Duration> time = Optional.empty();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws InterruptedException {
    WatchRecordSetsRequest.Builder request =
        WatchRecordSetsRequest.newBuilder()
            .setSelection(selection.message(client, ReadOptions.getDefaultInstance()))
            .setCurrentFirst(start.current);
    start.after.ifPresent(request::setAfterRevision);
    long longest = time.orElse(Duration.ofDays(36_500)).toNanos();
    try (Watch<WatchRecordSetsResponse> watch = client.recordSets().watch(request.build())) {
      printStart(watch, console);
      long began = System.nanoTime();
      while (System.nanoTime() - began < longest && !console.out().checkError()) {
        watch.next(POLL_INTERVAL).ifPresent(event -> print(event, console));
      }
    }
    return ExitCode.DONE;
  }

  /// Prints the first message, and all live records that `--current` asks for. This does not count
  /// against `--for`, because a part of the records would look like all of them.
  private void printStart(Watch<WatchRecordSetsResponse> watch, Console console)
      throws InterruptedException {
    WatchRecordSetsResponse event;
    do {
      event =
          watch
              .next(timeout())
              .orElseThrow(() ->
                  CommandException.unreachable(
                      "The live records are incomplete, because no node has sent the rest in time. Check 'holdfast status', and try again."));
      print(event, console);
    } while (event.getCurrent() && !console.out().checkError());
  }

  private static void print(WatchRecordSetsResponse event, Console console) {
    if (console.isJson()) {
      console.showLine(event, () -> "");
    } else {
      event
          .getEndpointsList()
          .forEach(
              endpoint -> console.showLine(endpoint, () -> line(event.getRevision(), endpoint)));
    }
  }

  private static String line(long revision, LiveEndpoint endpoint) {
    String contents =
        endpoint.getRecordSetsCount() == 0
            ? "(no records)"
            : endpoint.getRecordSetsList().stream()
                .map(WatchRecords::set)
                .collect(Collectors.joining("; "));
    return "revision %d  generation %d  %s  %s"
        .formatted(revision, endpoint.getGeneration(), endpoint.getName(), contents);
  }

  private static String set(RecordSet set) {
    return "%d %s %s"
        .formatted(
            set.getTtlSeconds(), set.getType(), String.join(", ", WeightedValues.print(set)));
  }
}
