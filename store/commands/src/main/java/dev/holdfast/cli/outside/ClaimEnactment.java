package dev.holdfast.cli.outside;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Times;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.v1.ClaimEnactmentRequest;
import dev.holdfast.v1.ClaimEnactmentResponse;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Claims a plan for a target.
@Command(
    name = "claim",
    description = {
      "Claims a plan for an external provider, so that the cleanup keeps the plan's" + " contents.",
      "Claim a plan before you write it to the target with your own tools. Claiming it"
          + " again renews the claim."
    },
    footer = "  holdfast target claim edge-1 --plan 17 --for 1h --reason 'manual push'")
final class ClaimEnactment extends ClusterCommand {

  @Parameters(
      paramLabel = "TARGET",
      description = "The name under which the store lists the external provider.")
  private String name;

  @Option(
      names = "--plan",
      required = true,
      paramLabel = "GENERATION",
      description = "The generation (number) of the sealed plan.")
  private long plan;

  @Option(
      names = "--for",
      required = true,
      converter = Durations.class,
      paramLabel = "TIME",
      description = "How long the claim lasts, from 1s to 7d.")
  private Duration time;

  @Mixin private ChangeOptions change = new ChangeOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    ClaimEnactmentResponse response =
        client
            .targets()
            .claim(
                ClaimEnactmentRequest.newBuilder()
                    .setHeader(change.header())
                    .setTarget(name)
                    .setGeneration(plan)
                    .setValidFor(TimeMessages.message(time))
                    .build());
    console.show(
        response,
        () ->
            "Plan %d is claimed for %s until %s."
                .formatted(plan, name, Times.print(response.getExpiresAt())));
    return ExitCode.DONE;
  }
}
