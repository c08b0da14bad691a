package dev.holdfast.cli.audit;

import com.google.protobuf.Timestamp;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ConsistencyOptions;
import dev.holdfast.cli.connect.ZoneOrName;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.PastTimes;
import dev.holdfast.client.BrokenException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.OverLimitException;
import dev.holdfast.client.UnreachableException;
import dev.holdfast.client.Watch;
import dev.holdfast.contract.JournalOrder;
import dev.holdfast.contract.Limits;
import dev.holdfast.v1.AuditEntry;
import dev.holdfast.v1.JournalGap;
import dev.holdfast.v1.ReadJournalRequest;
import dev.holdfast.v1.ReadJournalResponse;
import dev.holdfast.v1.StreamAuditRequest;
import dev.holdfast.v1.StreamAuditResponse;
import io.grpc.Status;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Prints the journal, oldest entry first.
@Command(
    name = "audit",
    description = {
      "Shows the audit log: changes and refusals, who made them, and the records before and"
          + " after.",
      "The entries come from the audit log, which keeps 90 days or 1 GiB by default. Missing entries are reported as a gap."
          + " To collect all entries, use --follow --output json, which prints one object per line."
          + " After an interruption, continue with the last sequence number that you received, as in --since 1042."
    },
    footer = {
      "  holdfast audit --since 1h",
      "  holdfast audit api.eu.example. --since 12h --until 8h",
      "  holdfast audit --since 2026-01-31T12:00:00Z --output json",
      "  holdfast audit --since 1042 --follow --output json >> audit.jsonl"
    })
public final class ShowAudit extends ClusterCommand {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  @Parameters(
      paramLabel = "NAME",
      arity = "0..1",
      description =
          "Show only the commands that changed or mentioned this name, or were refused at it.")
  private Optional<String> name = Optional.empty();

  @Option(
      names = "--under",
      paramLabel = "NAME",
      description =
          "Show only the commands at and below this name, such as a zone. You need the role reader for the whole store.")
  private Optional<String> under = Optional.empty();

  @Option(
      names = "--since",
      paramLabel = "SEQUENCE|TIME",
      converter = Since.class,
      description =
          "Where to start: after a sequence number (1042), some time ago (1h30m), or at a"
              + " point in time (2026-01-31T12:00:00Z). Default: at the oldest entry with NAME, --under or"
              + " --until, and otherwise 10 000 entries before the end.")
  private StreamAuditRequest since = StreamAuditRequest.getDefaultInstance();

  @Option(
      names = "--until",
      paramLabel = "TIME",
      converter = PastTimes.class,
      description = "Where to end: some time ago, or at a point in time.")
  private Optional<Timestamp> until = Optional.empty();

  @Option(names = "--follow", description = "Keep running, and print new entries as they arrive.")
  private boolean follow;

  @Option(
      names = "--for",
      paramLabel = "TIME",
      converter = Durations.class,
      description = "With --follow: stop after this time.")
  private Optional<Duration> time = Optional.empty();

  @Mixin private ConsistencyOptions reading = new ConsistencyOptions();

  /// Everything up to this sequence has been printed.
  private long position;

  private boolean hasCaughtUp;

  private boolean hasNotedUnknownChanges;

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws InterruptedException {
    if (follow && until.isPresent()) {
      throw CommandException.usage(
          "--follow has no end, and --until sets one. Give only one of them.");
    }
    try {
      position = start(client, console);
      printToEnd(client, console);
      name.ifPresent(
          it -> ZoneOrName.noteIfApex(client, console, it, reading.message(), "--under"));
      hasCaughtUp = true;
      follow(client, console);
    } catch (BrokenException broken) {
      if (broken.code() != Status.Code.UNIMPLEMENTED || hasNames() || until.isPresent()) {
        throw broken;
      }
      printAuditLog(client, console);
    }
    return ExitCode.DONE;
  }

  private boolean hasNames() {
    return name.isPresent() || under.isPresent();
  }

  private ReadJournalRequest.Builder request() {
    ReadJournalRequest.Builder request =
        ReadJournalRequest.newBuilder().setRead(reading.message()).setLimit(Limits.PAGE_SIZE_MAX);
    name.ifPresent(request::addNames);
    under.ifPresent(request::setUnder);
    until.ifPresent(request::setUntil);
    return since.hasSince() ? request.setSince(since.getSince()) : request;
  }

  /// Without any condition, the start is that of the audit log, because the journal may have
  /// millions of entries.
  private long start(HoldfastClient client, Console console) throws InterruptedException {
    if (since.hasAfterSequence() || since.hasSince() || hasNames() || until.isPresent()) {
      return since.getAfterSequence();
    }
    try (Watch<StreamAuditResponse> watch =
        client.audit().follow(since.toBuilder().setRead(reading.message()).build())) {
      StreamAuditResponse first = watch.next(POLL_INTERVAL).orElseThrow();
      if (first.getEarlierGone()) {
        console.note("These are the last entries. For earlier ones, give --since.");
      }
      return first.getLastSequence();
    }
  }

  /// Prints the entries that exist at the first call. In a busy cluster, there are always newer
  /// ones.
  private void printToEnd(HoldfastClient client, Console console) {
    long end = Long.MAX_VALUE;
    while (position < end && !console.out().checkError()) {
      ReadJournalResponse page =
          client.audit().journal(request().setAfterSequence(position).build());
      JournalOrder.forEach(page, false, entry -> print(entry, console), gap -> print(gap, console));
      end = Math.min(end, page.getNewestSequence());
      position =
          Math.max(
              position,
              page.getContinueFrom() == 0 ? page.getNewestSequence() : page.getContinueFrom());
    }
  }

  private void follow(HoldfastClient client, Console console) throws InterruptedException {
    long began = System.nanoTime();
    boolean isReachable = true;
    while (isFollowing(began, console)) {
      Thread.sleep(POLL_INTERVAL);
      try {
        printToEnd(client, console);
        isReachable = true;
      } catch (UnreachableException | OverLimitException failed) {
        if (isReachable) {
          console.note(failed.getMessage() + " The command keeps trying.");
        }
        isReachable = false;
      }
    }
  }

  private boolean isFollowing(long beganNanos, Console console) {
    return follow
        && !console.out().checkError()
        && time.map(it -> System.nanoTime() - beganNanos < it.toNanos()).orElse(true);
  }

  private void print(AuditEntry entry, Console console) {
    if (entry.getChangesUnknown() && !hasNotedUnknownChanges) {
      console.note(
          "No node has the entries from %d on in its files, so they lack the records before and after."
              .formatted(entry.getSequence()));
    }
    hasNotedUnknownChanges = entry.getChangesUnknown();
    console.showLine(entry, () -> AuditText.of(entry));
  }

  /// A program that collects all entries must not miss a gap, so the command fails for it.
  private void print(JournalGap gap, Console console) {
    boolean isCollecting = !hasNames() && (since.hasAfterSequence() || hasCaughtUp);
    if (isCollecting && gap.getCause() != JournalGap.Cause.CAUSE_RESTORED) {
      throw CommandException.refused(
          "%s Continue with --since %d.".formatted(AuditText.of(gap), gap.getLastSequence()));
    }
    if (console.isJson()) {
      console.note(AuditText.of(gap));
    } else {
      console.showLine(gap, () -> AuditText.of(gap));
    }
  }

  /// Nodes of earlier releases have no journal.
  private void printAuditLog(HoldfastClient client, Console console) throws InterruptedException {
    StreamAuditRequest.Builder request = since.toBuilder().setRead(reading.message());
    try (Watch<StreamAuditResponse> watch =
        client
            .audit()
            .follow((position > 0 ? request.setAfterSequence(position) : request).build())) {
      StreamAuditResponse first = watch.next(POLL_INTERVAL).orElseThrow();
      if (first.getEarlierGone()) {
        console.note("Earlier entries are no longer kept; this is the oldest one.");
      }
      long began = System.nanoTime();
      while (watch.revision() < first.getNewestSequence() || isFollowing(began, console)) {
        watch
            .next(POLL_INTERVAL)
            .ifPresent(message -> message.getEntriesList().forEach(entry -> print(entry, console)));
      }
    }
  }
}
