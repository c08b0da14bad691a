package dev.holdfast.cli.records;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import dev.holdfast.cli.audit.AuditText;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ConsistencyOptions;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.PastTimes;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.cli.console.Times;
import dev.holdfast.client.BrokenException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NotFoundException;
import dev.holdfast.contract.JournalOrder;
import dev.holdfast.contract.Limits;
import dev.holdfast.server.translation.FreezeText;
import dev.holdfast.v1.AuditEntry;
import dev.holdfast.v1.FreezeInForce;
import dev.holdfast.v1.GetHistoryRequest;
import dev.holdfast.v1.GetHistoryResponse;
import dev.holdfast.v1.PageRequest;
import dev.holdfast.v1.ReadJournalRequest;
import dev.holdfast.v1.ReadJournalResponse;
import io.grpc.Status;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Shows what was live.
@Command(
    name = "history",
    description = {
      "Shows the live and earlier records of a name, newest first, with author, time and reason.",
      "The generation is that of the plan or other edit that published the records. 'holdfast plan"
          + " rollback --plan GEN' undoes that plan, and 'holdfast plan rollback NAME --to GEN'"
          + " restores the records. A failover also gets a new generation, which 'holdfast"
          + " records get' shows. It is not an edit and cannot be rolled back, so this table"
          + " shows a dash for it."
    },
    footer = {
      "  holdfast records history api.eu.example.",
      "  holdfast records history api.eu.example. --since 12h --until 8h",
      "  holdfast records history api.eu.example. --output json"
    })
final class ShowHistory extends ClusterCommand {

  @Parameters(paramLabel = "NAME", description = "The DNS name.")
  private String name;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      converter = PastTimes.class,
      description =
          "Go back to the version that was live some time ago (1h30m), or at a point in time"
              + " (2026-01-31T12:00:00Z).")
  private Timestamp since = Timestamps.MIN_VALUE;

  @Option(
      names = "--until",
      paramLabel = "TIME",
      converter = PastTimes.class,
      description = "Begin with the version that was live at this time.")
  private Timestamp until = Timestamps.MAX_VALUE;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Show at most this many versions. Default: 200.")
  private int limit = 200;

  @Mixin private ConsistencyOptions reading = new ConsistencyOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    if (limit < 1) {
      throw CommandException.usage("--limit is %d; give at least 1.".formatted(limit));
    }
    if (Timestamps.compare(until, since) < 0) {
      throw CommandException.usage("--until is before --since; swap the two.");
    }
    GetHistoryResponse history = history(client, console);
    console.show(history, () -> text(history));
    return ExitCode.DONE;
  }

  /// The journal is read last, so that it reaches the live version. It also has names that the
  /// store has forgotten.
  private GetHistoryResponse history(HoldfastClient client, Console console) {
    try {
      GetHistoryResponse.Builder kept = keptVersions(client);
      return kept.setJournal(journal(client, console, kept.getHeader().getRevision())).build();
    } catch (NotFoundException unknown) {
      ReadJournalResponse journal = journal(client, console, Long.MAX_VALUE);
      if (journal.getEntriesCount() == 0) {
        journal.getGapsList().forEach(gap -> console.note(AuditText.of(gap)));
        throw unknown;
      }
      return GetHistoryResponse.newBuilder()
          .setHeader(journal.getHeader())
          .setJournal(journal)
          .build();
    }
  }

  /// The changes up to `revision`, back to the first one before `--since`.
  private ReadJournalResponse journal(HoldfastClient client, Console console, long revision) {
    ReadJournalRequest.Builder request =
        ReadJournalRequest.newBuilder()
            .addNames(name)
            .setChangesOnly(true)
            .setNewestFirst(true)
            .setUntil(until)
            .setRead(reading.message());
    ReadJournalResponse.Builder whole = ReadJournalResponse.newBuilder();
    try {
      do {
        ReadJournalResponse page =
            client.audit().journal(request.setBeforeSequence(whole.getContinueFrom()).build());
        whole
            .setHeader(page.getHeader())
            .setNewestSequence(page.getNewestSequence())
            .setContinueFrom(page.getContinueFrom());
        JournalOrder.forEach(
            page,
            true,
            entry -> {
              if (entry.getRevision() <= revision && goesOn(whole)) {
                whole.addEntries(entry);
              }
            },
            gap -> {
              if (goesOn(whole)) {
                whole.addGaps(gap);
              }
            });
      } while (whole.getContinueFrom() != 0 && goesOn(whole));
    } catch (BrokenException broken) {
      if (broken.code() != Status.Code.UNIMPLEMENTED) {
        throw broken;
      }
      console.note(
          "The node runs an earlier release without an audit log on disk, so versions may be missing.");
    }
    return whole.build();
  }

  /// Whether older changes are wanted. If not, `whole` gets the place at which they continue.
  private boolean goesOn(ReadJournalResponse.Builder whole) {
    if (whole.getEntriesCount() == 0) {
      return true;
    }
    AuditEntry oldest = whole.getEntries(whole.getEntriesCount() - 1);
    if (whole.getEntriesCount() < limit && Timestamps.compare(oldest.getAt(), since) >= 0) {
      return true;
    }
    whole.setContinueFrom(oldest.getSequence());
    return false;
  }

  private GetHistoryResponse.Builder keptVersions(HoldfastClient client) {
    GetHistoryResponse.Builder whole = GetHistoryResponse.newBuilder();
    do {
      GetHistoryResponse page = client.recordSets().history(request(whole.getNextPageToken()));
      whole.mergeFrom(page).setNextPageToken(page.getNextPageToken());
    } while (!whole.getNextPageToken().isEmpty());
    return whole;
  }

  private GetHistoryRequest request(String token) {
    return GetHistoryRequest.newBuilder()
        .setName(name)
        .setRead(reading.message())
        .setPage(PageRequest.newBuilder().setPageSize(Limits.PAGE_SIZE_MAX).setPageToken(token))
        .build();
  }

  private String text(GetHistoryResponse history) {
    List<String> lines = new HistoryTable(history, since, until, limit).lines();
    if (history.getContentsCount() > 0) {
      lines.add(
          "Its zone keeps %s of each name for rollbacks."
              .formatted(Texts.counted(history.getHistoryLimit(), "earlier version")));
    }
    if (history.hasFreeze()) {
      lines.add(frozen(history.getFreeze()));
    }
    return String.join("\n", lines);
  }

  private static String frozen(FreezeInForce freeze) {
    return FreezeText.inForce(freeze, Times.print(freeze.getFrozenAt()));
  }
}
