package dev.holdfast.cli.health;

import dev.holdfast.agents.planfile.PlanFolder;
import dev.holdfast.agents.planner.HealthPreview;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ReadingOptions;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.Backend;
import dev.holdfast.v1.ListBackendsRequest;
import dev.holdfast.v1.ListBackendsResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Shows the health of backends.
@Command(
    name = "health",
    description = {
      "Shows whether the backends of each pool are up or down, and what each planner" + " reports.",
      "A backend is down while more than half of the planners that check it report it"
          + " down. The planners check the backends that their plan files name; see 'holdfast"
          + " planner --help'."
    },
    footer = {
      "  holdfast health",
      "  holdfast health --plans plans/",
      "  holdfast health --output json"
    })
public final class ShowHealth extends ClusterCommand {

  @Mixin private ReadingOptions reading = new ReadingOptions();

  @Option(
      names = "--plans",
      paramLabel = "FILE|FOLDER",
      description =
          "The plan files that the planners use. With them, the command also shows what"
              + " each record set would become if a backend went up or down.")
  private Optional<Path> plans = Optional.empty();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws IOException {
    List<Backend> backends =
        client
            .backends()
            .list(ListBackendsRequest.newBuilder().setRead(reading.message()).build())
            .toList();
    Function<Backend, List<String>> preview =
        plans.isPresent()
            ? new HealthPreview(PlanFolder.read(plans.get()), backends)::afterChangeOf
            : _ -> List.of();
    console.show(
        ListBackendsResponse.newBuilder().addAllBackends(backends),
        () -> HealthText.of(backends, preview));
    return ExitCode.DONE;
  }
}
