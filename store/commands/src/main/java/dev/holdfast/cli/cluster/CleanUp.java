package dev.holdfast.cli.cluster;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.v1.CleanUpRequest;
import dev.holdfast.v1.CleanUpResponse;
import dev.holdfast.v1.SparedPlan;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Deletes old plans, and forgets deleted names.
@Command(
    name = "cleanup",
    description = {
      "Deletes the contents of old plans, and forgets old deleted names.",
      "Live records stay, and rollbacks to earlier records still work. A plan that"
          + " still waits to be enacted, or that an external provider holds or has claimed, is"
          + " kept and listed with the reason."
    },
    footer = {
      "  holdfast cleanup",
      "  holdfast cleanup --keep 20 --open-older-than 1h",
      "  holdfast cleanup --deleted-older-than 1d"
    })
public final class CleanUp extends ClusterCommand {

  @Option(
      names = "--keep",
      paramLabel = "N",
      defaultValue = "10",
      description = "How many of the newest sealed plans to keep. Default: ${DEFAULT-VALUE}.")
  private int keep;

  @Option(
      names = "--open-older-than",
      converter = Durations.class,
      paramLabel = "TIME",
      description =
          "Also abandon the plans that were opened this long ago and are still not sealed."
              + " Default: 24h.")
  private Optional<Duration> openOlderThan = Optional.empty();

  @Option(
      names = "--deleted-older-than",
      converter = Durations.class,
      paramLabel = "TIME",
      description =
          "Forget the names that were deleted this long ago, to free their memory. Their deletion"
              + " can then no longer be rolled back. Default: 7d, and only in zones with at least"
              + " 1000 deleted names.")
  private Optional<Duration> deletedOlderThan = Optional.empty();

  @Mixin private ChangeOptions change = new ChangeOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    CleanUpRequest.Builder request =
        CleanUpRequest.newBuilder().setHeader(change.header()).setKeepNewest(keep);
    openOlderThan.map(TimeMessages::message).ifPresent(request::setOpenOlderThan);
    deletedOlderThan.map(TimeMessages::message).ifPresent(request::setDeletedOlderThan);
    CleanUpResponse response = client.cleanUp(request.build());
    console.show(response, () -> text(response) + forgotten(response));
    return ExitCode.DONE;
  }

  private String forgotten(CleanUpResponse response) {
    return response.getForgottenNameCount() == 0 && deletedOlderThan.isEmpty()
        ? ""
        : " Forgot %s.".formatted(Texts.counted(response.getForgottenNameCount(), "deleted name"));
  }

  private static String text(CleanUpResponse response) {
    String text =
        "Deleted %s.".formatted(Texts.counted(response.getCleanedGenerationsCount(), "plan"));
    return response.getSparedCount() == 0
        ? text
        : text
            + " Kept: "
            + response.getSparedList().stream()
                .map(spared -> spared.getGeneration() + " (" + reason(spared) + ")")
                .collect(Collectors.joining(", "))
            + ".";
  }

  private static String reason(SparedPlan spared) {
    return switch (spared.getReason()) {
      case REASON_LIVE -> "live";
      case REASON_HELD -> "held by a target";
      case REASON_CLAIMED -> "claimed for a target";
      case REASON_IN_HISTORY -> "in history";
      case REASON_WANTED -> "not enacted yet";
      case REASON_UNSPECIFIED, UNRECOGNIZED -> "unknown reason";
    };
  }
}
