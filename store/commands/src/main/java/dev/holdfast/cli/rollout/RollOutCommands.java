package dev.holdfast.cli.rollout;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.GetRollOutRequest;
import dev.holdfast.v1.ZoneRollOut;
import picocli.CommandLine.Command;

/// The group of the `rollout` commands.

@Command(
    name = "rollout",
    description = {
      "Configures, shows and controls staged (canary) rollouts of plans in a zone.",
      "After each stage, a gate decides whether the next one may begin. If the gate fails, the"
          + " store restores what the rollout has changed. Failovers and drains never wait."
    },
    subcommands = {
      SetPolicy.class,
      ShowRollOut.class,
      ApproveStage.class,
      AbortRollOut.class,
      ResumeRollOut.class
    },
    footer = {
      "  holdfast rollout set eu.example. --wait 10m --gate https://probe.example.net/healthy",
      "  holdfast rollout show eu.example. --wait"
    })
public final class RollOutCommands {

  static ZoneRollOut read(HoldfastClient client, String zone) {
    return client.rollOuts().get(GetRollOutRequest.newBuilder().setZone(zone).build()).getZone();
  }

  /// The zone with its latest rollout, for a command that needs one.
  static ZoneRollOut withRollOut(HoldfastClient client, String zone) {
    ZoneRollOut found = read(client, zone);
    if (!found.hasRollout()) {
      throw CommandException.refused("Zone %s has no rollout.".formatted(found.getZone()));
    }
    return found;
  }
}
