package dev.holdfast.cli.rollout;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ConsistencyOptions;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Progress;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.GetRollOutRequest;
import dev.holdfast.v1.GetRollOutResponse;
import dev.holdfast.v1.ListRollOutsRequest;
import dev.holdfast.v1.ListRollOutsResponse;
import dev.holdfast.v1.RollOut;
import dev.holdfast.v1.ZoneRollOut;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Lists the staged zones, or shows or follows the rollout of one.
@Command(
    name = "show",
    description = {
      "Shows the stage of a zone's rollout, what is live, and the gate's last answer.",
      "Without a zone, it lists all zones that have a rollout policy."
    },
    footer = {
      "  holdfast rollout show",
      "  holdfast rollout show eu.example.",
      "  holdfast rollout show eu.example. --wait"
    })
final class ShowRollOut extends ClusterCommand {

  private static final Duration PAUSE = Duration.ofMillis(250);

  @Parameters(paramLabel = "ZONE", arity = "0..1", description = "The zone.")
  private Optional<String> zone = Optional.empty();

  @Option(
      names = "--wait",
      description =
          "Show the progress until the rollout has ended and no plan waits for the next one. The"
              + " exit code is 1 if it was aborted.")
  private boolean waits;

  @Mixin private ConsistencyOptions reading = new ConsistencyOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws InterruptedException {
    if (zone.isEmpty()) {
      return list(client, console);
    }
    var request =
        GetRollOutRequest.newBuilder().setZone(zone.get()).setRead(reading.message()).build();
    GetRollOutResponse last =
        waits ? follow(client, console, request) : client.rollOuts().get(request);
    console.show(last, () -> RollOutText.of(last.getZone()));
    return waits && RollOutText.isAborted(last.getZone()) ? ExitCode.REFUSED : ExitCode.DONE;
  }

  private ExitCode list(HoldfastClient client, Console console) {
    if (waits) {
      throw CommandException.usage("--wait needs a zone.");
    }
    List<ZoneRollOut> zones =
        client
            .rollOuts()
            .list(ListRollOutsRequest.newBuilder().setRead(reading.message()).build())
            .toList();
    console.show(
        ListRollOutsResponse.newBuilder().addAllZones(zones),
        () -> zones.isEmpty() ? "No zone has a rollout policy." : RollOutText.table(zones));
    return ExitCode.DONE;
  }

  /// Without a terminal, a line is printed for each stage and each new verdict.
  private static GetRollOutResponse follow(
      HoldfastClient client, Console console, GetRollOutRequest request)
      throws InterruptedException {
    Progress progress = new Progress(console.err());
    List<Object> printed = List.of();
    try {
      while (true) {
        GetRollOutResponse response = client.rollOuts().get(request);
        ZoneRollOut found = response.getZone();
        if (RollOutText.isAborted(found)
            || !RollOutText.isRunning(found) && found.getPendingPlansCount() == 0) {
          return response;
        }
        RollOut rollOut = found.getRollout();
        List<Object> position =
            List.of(rollOut.getPhase(), rollOut.getStage(), rollOut.getAnswer().getVerdict());
        if (!position.equals(printed)) {
          printed = position;
          progress.print(RollOutText.progress(found));
        }
        progress.show(RollOutText.progress(found));
        Thread.sleep(PAUSE);
      }
    } finally {
      progress.clear();
    }
  }
}
