package dev.holdfast.cli.health;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.MessageOrBuilder;
import dev.holdfast.agents.planfile.PlanFolder;
import dev.holdfast.agents.planner.HealthPreview;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ReadingOptions;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Json;
import dev.holdfast.client.BrokenException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.Backend;
import dev.holdfast.v1.DrainInForce;
import dev.holdfast.v1.ListBackendsRequest;
import dev.holdfast.v1.ListBackendsResponse;
import dev.holdfast.v1.ListDrainsRequest;
import dev.holdfast.v1.ListDrainsResponse;
import io.grpc.Status;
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
      "Shows whether the backends of each pool are up or down, and how each planner votes.",
      "A backend is down while more than half of the votes are down. The store keeps this verdict when"
          + " planners stop, and shows it as old. The planners check the backends of the zones in their"
          + " folders; see 'holdfast planner --help'. The drains that are in force are listed too."
    },
    footer = {
      "  holdfast health",
      "  holdfast health --plans plans/",
      "  holdfast health --output json"
    })
public final class ShowHealth extends ClusterCommand {

  @Mixin private ReadingOptions reading = new ReadingOptions();

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description =
          "Show only the backends of this zone. You need this option if you may not read the whole store.")
  private String zone = "";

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
            .list(ListBackendsRequest.newBuilder().setZone(zone).setRead(reading.message()).build())
            .toList();
    Function<Backend, List<String>> preview =
        plans.isPresent()
            ? new HealthPreview(PlanFolder.read(plans.get()), backends)::afterChangeOf
            : _ -> List.of();
    List<DrainInForce> drains = drains(client);
    console
        .out()
        .println(
            console.isJson() ? json(backends, drains) : HealthText.of(backends, drains, preview));
    console.out().flush();
    return ExitCode.DONE;
  }

  private List<DrainInForce> drains(HoldfastClient client) {
    try {
      return client
          .drains()
          .list(ListDrainsRequest.newBuilder().setRead(reading.message()).build())
          .toList();
    } catch (BrokenException failure) {
      // A cluster has no drains while one of its nodes runs a release without them.
      if (failure.code() == Status.Code.UNIMPLEMENTED) {
        return List.of();
      }
      throw failure;
    }
  }

  /// The response of ListBackends, with the field `drains` of ListDrains beside its own.
  private static String json(List<Backend> backends, List<DrainInForce> drains) {
    JsonObject json = parsed(ListBackendsResponse.newBuilder().addAllBackends(backends));
    json.add("drains", parsed(ListDrainsResponse.newBuilder().addAllDrains(drains)).get("drains"));
    return new GsonBuilder().disableHtmlEscaping().setPrettyPrinting().create().toJson(json);
  }

  private static JsonObject parsed(MessageOrBuilder message) {
    return JsonParser.parseString(Json.line(message)).getAsJsonObject();
  }
}
