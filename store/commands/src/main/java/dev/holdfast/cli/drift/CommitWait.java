package dev.holdfast.cli.drift;

import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.cli.drain.DrainWait;
import dev.holdfast.cli.source.SourceText;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.UnreachableException;
import dev.holdfast.server.reason.ReasonText;
import dev.holdfast.v1.CheckCommitRequest;
import dev.holdfast.v1.CheckCommitResponse;
import dev.holdfast.v1.HeadState;
import dev.holdfast.v1.PendingZone;
import dev.holdfast.v1.SourceHead;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Waits until a commit or a later one is fully applied.
record CommitWait(HoldfastClient client, Console console, LocalClone local) {

  /// A node that is down must not hold up every deployment.
  private static final Duration NODE_TIMEOUT = Duration.ofSeconds(3);

  ExitCode run(CheckCommitRequest request, Duration limit)
      throws InterruptedException, IOException {
    CheckCommitResponse last = poll(request, limit);
    if (last.getLive()) {
      DrainWait.untilAnswered(client, last.getHeader().getRevision(), NODE_TIMEOUT)
          .forEach(node -> console.note("Warning: %s.".formatted(node)));
      if (last.getOrphanCount() > 0) {
        console.note(
            "Still live, although no longer in the files:\n  "
                + String.join("\n  ", orphans(last)));
      }
      if (last.getEdited()) {
        console.note(
            "Warning: some of the live files differ from their commit. 'holdfast source list' shows them as edited.");
      }
    }
    console.show(last, () -> result(request, last, limit));
    return last.getLive() ? ExitCode.DONE : ExitCode.REFUSED;
  }

  private CheckCommitResponse poll(CheckCommitRequest request, Duration limit)
      throws InterruptedException, IOException {
    long endNanos = System.nanoTime() + limit.toNanos();
    String shown = "";
    CheckCommitRequest.Builder withDescendants = request.toBuilder();
    while (true) {
      long beganNanos = System.nanoTime();
      String obstacles;
      try {
        CheckCommitResponse response = check(withDescendants);
        if (response.getLive() || response.getRejected() || beganNanos - endNanos >= 0) {
          return response;
        }
        obstacles = obstacles(request, response);
      } catch (UnreachableException failure) {
        // A cluster that has answered before may only be electing a leader.
        if (shown.isEmpty() || System.nanoTime() - endNanos >= 0) {
          throw failure;
        }
        obstacles = "  " + failure.getMessage();
      }
      if (!obstacles.equals(shown)) {
        console.note("Waiting for %s:\n%s".formatted(request.getCommit(), obstacles));
        shown = obstacles;
      }
      DrainWait.pause(beganNanos);
    }
  }

  /// Adds to `request` the heads that the clone knows to be later than the commit.
  private CheckCommitResponse check(CheckCommitRequest.Builder request) throws IOException {
    CheckCommitResponse response = client.sources().check(request.build());
    List<String> later = local.newDescendants(request.getCommit(), response.getOtherCommitsList());
    return later.isEmpty() ? response : check(request.addAllLaterCommits(later));
  }

  private static String result(
      CheckCommitRequest request, CheckCommitResponse last, Duration limit) {
    if (last.getLive()) {
      return "%s or a later version is fully applied in %s of %s."
          .formatted(
              request.getCommit(),
              Texts.counted(last.getZoneCount(), "zone"),
              (last.getSourcesCount() == 1 ? "source " : "the sources ")
                  + String.join(", ", last.getSourcesList()));
    }
    return last.getRejected()
        ? "%s does not go live, because its source has gone back from it. 'holdfast source list' shows the version in force."
            .formatted(request.getCommit())
        : "%s is not fully applied after %s:\n%s\n'holdfast drift' shows the causes."
            .formatted(request.getCommit(), Durations.print(limit), obstacles(request, last));
  }

  private static String obstacles(CheckCommitRequest request, CheckCommitResponse response) {
    if (response.getSourcesCount() == 0) {
      return "  it has not reached %s%s yet, as far as your roles show"
          .formatted(
              request.getSource().isEmpty() ? "the store" : "source " + request.getSource(),
              request.getZone().isEmpty() ? "" : " in zone " + request.getZone());
    }
    List<String> lines =
        new ArrayList<>(response.getPendingZonesList().stream().map(CommitWait::line).toList());
    if (response.getRevertingCount() > 0) {
      lines.add(
          "the revert has yet to take back " + Texts.counted(response.getRevertingCount(), "name"));
      lines.addAll(orphans(response));
    } else if (response.getPendingCount() == 0) {
      lines.add("the planners may still report new zones");
    } else if (response.getPendingCount() > lines.size()) {
      lines.add(Texts.counted(response.getPendingCount() - lines.size(), "other zone"));
    }
    if (response.getSourcesCount() > 1) {
      lines.add(
          "these sources share its history, and --source selects one: "
              + String.join(", ", response.getSourcesList()));
    }
    return "  " + String.join("\n  ", lines);
  }

  private static List<String> orphans(CheckCommitResponse response) {
    List<String> lines = new ArrayList<>();
    response.getOrphansList().forEach(it -> lines.add(it.getName() + "  " + it.getDetail()));
    if (response.getOrphanCount() > lines.size()) {
      lines.add(
          Texts.counted(response.getOrphanCount() - lines.size(), "other name")
              + ", which 'holdfast drift' lists");
    }
    return lines;
  }

  private static String line(PendingZone pending) {
    SourceHead head = pending.getHead();
    return "zone %s of source %s: %s"
        .formatted(
            head.getZone(),
            head.getSource(),
            pending.getReached() || head.getState() == HeadState.HEAD_STATE_NOT_OFFERED
                ? ReasonText.why(head.getState())
                : "still at " + SourceText.of(head.getVersion()));
  }
}
