package dev.holdfast.cli.drift;

import dev.holdfast.backend.Reporter;
import dev.holdfast.cli.condition.ConditionText;
import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ConsistencyOptions;
import dev.holdfast.cli.connect.ZoneOrName;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.SourceName;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NotFoundException;
import dev.holdfast.client.NotPermittedException;
import dev.holdfast.contract.Limits;
import dev.holdfast.v1.CheckCommitRequest;
import dev.holdfast.v1.DriftSummary;
import dev.holdfast.v1.ForgetPlannerRequest;
import dev.holdfast.v1.ListBackendsRequest;
import dev.holdfast.v1.ListDriftRequest;
import dev.holdfast.v1.ListDriftResponse;
import dev.holdfast.v1.PageRequest;
import dev.holdfast.v1.VoteState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Lists drift and planners, or removes the report of a planner.
@Command(
    name = "drift",
    description = {
      "Lists the names whose live records differ from the plan files, and why.",
      "It also shows the next step for each cause, the commit of each source, and the state of each planner. A"
          + " planner that has not reported for a minute counts as stuck or gone. Drift"
          + " changes the exit code only if you give --check."
    },
    footer = {
      "  holdfast drift",
      "  holdfast drift eu.example. --check",
      "  holdfast drift --wait 3f2a9c1e --for 30m",
      "  holdfast drift --limit 5000 --output json",
      "  holdfast drift --forget planner-2 --reason 'its machine is gone'"
    })
public final class ShowDrift extends ClusterCommand {
  @Parameters(
      paramLabel = "ZONE|NAME",
      arity = "0..1",
      description =
          "Show only this zone or name, and its planners. A role for the zone is enough. --check"
              + " and --wait need a zone.")
  private String zone = "";

  /// The only name to list; empty for all.
  private String owner = "";

  @Option(
      names = "--limit",
      paramLabel = "N",
      description =
          "List at most this many names. A note reports if there are more. Default:"
              + " ${DEFAULT-VALUE}.",
      defaultValue = "100")
  private int limit;

  @Option(
      names = "--check",
      description =
          "Exit with 1 if a name differs, if a planner is stuck, gone or reports trouble,"
              + " or if there is no planner. Also exit with 1 if 'holdfast conditions --check' would.")
  private boolean check;

  @Option(
      names = "--forget",
      paramLabel = "PLANNER",
      description =
          "Remove the last report of a planner that you have stopped permanently, which"
              + " ends its alert. No record changes.")
  private Optional<String> forget = Optional.empty();

  @Option(
      names = "--wait",
      paramLabel = "COMMIT",
      description =
          "Wait until this commit or a later one is fully applied in all zones of its source, or"
              + " in ZONE. Give at least 7 digits of its id, the number of a version or, in a git"
              + " clone, a revision such as HEAD. The exit code is 1 on a timeout, or if the"
              + " source was reverted to an earlier version.")
  private Optional<String> commit = Optional.empty();

  @Option(
      names = "--for",
      paramLabel = "TIME",
      converter = Durations.class,
      description = "With --wait: give up after this time. 0s checks once. Default: 10m.")
  private Optional<Duration> time = Optional.empty();

  @Option(
      names = "--source",
      converter = SourceName.class,
      paramLabel = "NAME",
      description =
          "With --wait: wait only for this source. Default: all sources that share a history with the commit.")
  private Optional<String> source = Optional.empty();

  @Option(
      names = "--clone",
      paramLabel = "DIR",
      description =
          "With --wait: the git clone in which to look up revisions, and commits that the store"
              + " does not remember. Default: the clone that contains the current directory, if"
              + " there is one.")
  private Optional<Path> clone = Optional.empty();

  @Mixin private ConsistencyOptions reading = new ConsistencyOptions();
  @Mixin private ChangeOptions change = new ChangeOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console)
      throws InterruptedException, IOException {
    if (commit.isPresent()) {
      return await(client, console, commit.get());
    }
    if (time.isPresent() || source.isPresent() || clone.isPresent()) {
      throw CommandException.usage(
          "--for, --source and --clone belong to --wait; add --wait COMMIT.");
    }
    if (limit < 1) {
      throw CommandException.usage("--limit is %d; give at least 1.".formatted(limit));
    }
    if (forget.isPresent()) {
      if (check || !zone.isEmpty()) {
        throw CommandException.usage(
            "--forget removes a planner's report for all its zones; give it without a zone and"
                + " without --check.");
      }
      return forget(client, console, forget.get());
    }
    ListDriftResponse.Builder drift = firstPage(client).toBuilder();
    while (!drift.getNextPageToken().isEmpty() && drift.getEntriesCount() < limit) {
      ListDriftResponse next =
          page(client, drift.getNextPageToken(), limit - drift.getEntriesCount());
      drift.addAllEntries(next.getEntriesList()).setNextPageToken(next.getNextPageToken());
    }
    console.show(drift, () -> DriftText.of(drift.build(), zone, owner));
    if (!drift.getNextPageToken().isEmpty()) {
      long all = Math.max(DriftText.count(drift.getSummary()), limit + 1L);
      console.note(
          "Only the first %d of %d entries are shown. Add --limit %d to see all%s."
              .formatted(limit, all, all, zone.isEmpty() ? ", or name a zone" : ""));
    }
    return check && !isInOrder(drift.getSummary()) ? ExitCode.REFUSED : ExitCode.DONE;
  }

  private ExitCode await(HoldfastClient client, Console console, String wanted)
      throws InterruptedException, IOException {
    if (check || forget.isPresent()) {
      throw CommandException.usage(
          "--wait has an exit code of its own; give it without --check and --forget.");
    }
    LocalClone local = new LocalClone(clone.orElse(Path.of("")), console);
    return new CommitWait(client, console, local)
        .run(
            CheckCommitRequest.newBuilder()
                .setCommit(local.resolve(wanted))
                .setZone(zone)
                .setSource(source.orElse(""))
                .setRead(reading.message())
                .build(),
            time.orElse(Duration.ofMinutes(10)));
  }

  private static boolean isInOrder(DriftSummary summary) {
    return summary.getPlannerCount() > 0
        && DriftText.inShort(summary).isEmpty()
        && !ConditionText.needsAttention(summary);
  }

  /// The argument is first tried as a zone, because a zone that only has plan files can drift too.
  private ListDriftResponse firstPage(HoldfastClient client) {
    try {
      return page(client, "", limit);
    } catch (NotFoundException | NotPermittedException failed) {
      if (zone.isEmpty() || check) {
        throw failed;
      }
      ZoneOrName given =
          ZoneOrName.find(client, zone, reading.message())
              .filter(it -> !it.isZone())
              .orElseThrow(() -> failed);
      zone = given.zone();
      owner = given.name();
      return page(client, "", limit);
    }
  }

  private ListDriftResponse page(HoldfastClient client, String token, int size) {
    return client
        .planners()
        .drift(
            ListDriftRequest.newBuilder()
                .setName(owner)
                .setZone(zone)
                .setRead(reading.message())
                .setPage(
                    PageRequest.newBuilder()
                        .setPageSize(Math.min(size, Limits.PAGE_SIZE_MAX))
                        .setPageToken(token))
                .build());
  }

  private ExitCode forget(HoldfastClient client, Console console, String name) {
    Reporter planner = find(client, name);
    ForgetPlannerRequest request =
        ForgetPlannerRequest.newBuilder()
            .setHeader(change.header())
            .setPlanner(planner.planner())
            .setCaller(planner.caller())
            .build();
    console.show(
        client.planners().forget(request),
        () ->
            "The report of planner %s was removed. If the planner still runs, it reports again."
                .formatted(planner.key()));
    return ExitCode.DONE;
  }

  /// The planner's name is enough, unless several principals run a planner of that name.
  private Reporter find(HoldfastClient client, String name) {
    List<Reporter> all =
        page(client, "", 1).getPlannersList().stream().map(DriftText::reporter).toList();
    List<Reporter> named = all.stream().filter(one -> one.planner().equals(name)).toList();
    if (named.isEmpty() && Reporter.of(name).caller().isEmpty()) {
      named = lostPlanners(client, name);
    }
    if (named.isEmpty() || all.contains(Reporter.of(name))) {
      return Reporter.of(name);
    }
    if (named.size() > 1) {
      throw CommandException.usage(
          "Several principals run a planner named %s. Give one of these: %s."
              .formatted(
                  name,
                  named.stream()
                      .map(one -> "'" + one.key() + "'")
                      .collect(Collectors.joining(", "))));
    }
    return named.getFirst();
  }

  /// Drift no longer lists a silent planner whose zones a peer has, but its backends do.
  private static List<Reporter> lostPlanners(HoldfastClient client, String name) {
    return client
        .backends()
        .list(ListBackendsRequest.getDefaultInstance())
        .flatMap(backend -> backend.getNotCountedList().stream())
        .filter(it -> it.getVote() == VoteState.VOTE_STATE_LOST && it.getPlanner().equals(name))
        .map(it -> new Reporter(name, it.getCaller()))
        .distinct()
        .toList();
  }
}
