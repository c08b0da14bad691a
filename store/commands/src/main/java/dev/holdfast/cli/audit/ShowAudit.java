package dev.holdfast.cli.audit;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.Watch;
import dev.holdfast.v1.StreamAuditRequest;
import dev.holdfast.v1.StreamAuditResponse;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Prints the audit log.
@Command(
    name = "audit",
    description = {
      "Shows the audit log: changes and refusals, with their callers and results.",
      "The store keeps the last 10 000 entries, numbered in order and without gaps. To"
          + " collect all entries, use --follow --output json, which prints one object per"
          + " line. After an interruption, continue with the last sequence number that you"
          + " received, as in --since 1042."
    },
    footer = {
      "  holdfast audit --since 1h",
      "  holdfast audit --since 2026-01-31T12:00:00Z --output json",
      "  holdfast audit --since 1042 --follow --output json >> audit.jsonl"
    })
public final class ShowAudit extends ClusterCommand {

  private static final Duration GLANCE = Duration.ofMillis(200);

  @Option(
      names = "--since",
      paramLabel = "SEQUENCE|TIME",
      converter = Since.class,
      description =
          "Where to start: after a sequence number (1042), some time ago (1h30m), or at a"
              + " point in time (2026-01-31T12:00:00Z). Default: at the oldest entry.")
  private StreamAuditRequest since = StreamAuditRequest.getDefaultInstance();

  @Option(names = "--follow", description = "Keep running, and print new entries as they arrive.")
  private boolean follow;

  @Option(
      names = "--for",
      paramLabel = "TIME",
      converter = Durations.class,
      description = "With --follow: stop after this time.")
  private Optional<Duration> time = Optional.empty();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws InterruptedException {
    long began = System.nanoTime();
    long longest = time.orElse(Duration.ofDays(36_500)).toNanos();
    try (Watch<StreamAuditResponse> watch = client.audit().follow(since)) {
      StreamAuditResponse first = watch.next(GLANCE).orElseThrow();
      if (first.getEarlierGone()) {
        console.note("Earlier entries are no longer kept; this is the oldest one.");
      }
      print(first, console);
      long end = follow ? Long.MAX_VALUE : first.getNewestSequence();
      while (watch.revision() < end
          && System.nanoTime() - began < longest
          && !console.out().checkError()) {
        watch.next(GLANCE).ifPresent(message -> print(message, console));
      }
    }
    return ExitCode.DONE;
  }

  private static void print(StreamAuditResponse message, Console console) {
    message.getEntriesList().forEach(entry -> console.showLine(entry, () -> AuditText.of(entry)));
  }
}
