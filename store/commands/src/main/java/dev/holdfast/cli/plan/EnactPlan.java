package dev.holdfast.cli.plan;

import com.google.protobuf.ByteString;
import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.FailOnWarnings;
import dev.holdfast.cli.connect.OverrideOptions;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.EnactPlanRequest;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Makes a sealed plan live.
@Command(
    name = "enact",
    description = {
      "Makes a sealed plan live, at all of its names or at the given ones.",
      "The exit code is 1 if any name was refused. To see the changes first, run 'holdfast plan"
          + " diff'."
    },
    footer = {
      "  holdfast plan enact 17",
      "  holdfast plan enact 17 --atomic",
      "  holdfast plan enact 17 api.eu.example. www.eu.example."
    })
final class EnactPlan extends ClusterCommand {

  @Parameters(index = "0", paramLabel = "GEN", description = "The generation (number) of the plan.")
  private long generation;

  @Parameters(
      index = "1..*",
      paramLabel = "NAME",
      description = "Enact the plan only at these names. Default: all names of the plan.")
  private List<String> names = new ArrayList<>();

  @Option(
      names = "--atomic",
      description =
          "If any name is refused, change none. Default: enact each name that is not refused, unless the plan is atomic.")
  private boolean atomic;

  @Option(
      names = "--reviewed",
      paramLabel = "DIGEST",
      converter = Digests.class,
      description =
          "The digest that 'holdfast plan diff' printed. The plan is enacted only if it and"
              + " the live records are still as that command showed them.")
  private ByteString reviewed = ByteString.EMPTY;

  @Mixin private ChangeOptions change = new ChangeOptions();
  @Mixin private FailOnWarnings warnings = new FailOnWarnings();
  @Mixin private OverrideOptions overrides = new OverrideOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    EnactPlanRequest request =
        EnactPlanRequest.newBuilder()
            .setHeader(warnings.in(change.headerOfAct()))
            .setGeneration(generation)
            .addAllEndpoints(names)
            .setAllEndpoints(names.isEmpty())
            .setMode(Enactments.mode(atomic))
            .addAllOverrideIds(overrides.ids())
            .setReviewedDigest(reviewed)
            .build();
    return Enactments.show(console, generation, client.plans().enact(request));
  }
}
