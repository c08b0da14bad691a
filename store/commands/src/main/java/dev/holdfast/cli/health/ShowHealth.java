package dev.holdfast.cli.health;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.MessageOrBuilder;
import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planner.HealthPreview;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ConsistencyOptions;
import dev.holdfast.cli.connect.ZoneOrName;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Json;
import dev.holdfast.client.BrokenException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.translation.health.BackendVerdicts;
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
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Shows the health of backends.
@Command(
    name = "health",
    description = {
      "Shows the health checks: whether each backend is up or down, and how each planner votes.",
      "A backend is down while more than half of the votes are down. The store keeps this health"
          + " state when planners stop, and shows it as stale. The planners check the backends of"
          + " the zones in their directories; see 'holdfast planner --help'. The drains that are"
          + " in force are listed too."
    },
    footer = {
      "  holdfast health",
      "  holdfast health web.eu.example.",
      "  holdfast health --plans plans/",
      "  holdfast health --output json"
    })
public final class ShowHealth extends ClusterCommand {

  @Parameters(
      paramLabel = "ZONE|NAME",
      arity = "0..1",
      description =
          "Show only the backends of this zone, or of this name and the names to which its CNAME or ALIAS leads. You need this if you may not read the whole store.")
  private Optional<String> subject = Optional.empty();

  @Mixin private ConsistencyOptions reading = new ConsistencyOptions();

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "Show only the backends of this zone.")
  private String zone = "";

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Show only the backends of this name, even if it is the apex of a zone.")
  private String name = "";

  @Option(
      names = "--plans",
      paramLabel = "FILE|DIR",
      description =
          "The plan files that the planners use. With them, the command also shows what"
              + " each record set would become if a backend went up or down.")
  private Optional<Path> plans = Optional.empty();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws IOException {
    ListBackendsRequest request = request(client);
    List<Backend> backends = client.backends().list(request).toList();
    Function<Backend, List<String>> preview = preview(backends, !request.getName().isEmpty());
    List<DrainInForce> drains = drains(client);
    console
        .out()
        .println(
            console.isJson()
                ? json(backends, drains)
                : HealthText.of(request, backends, drains, preview));
    console.out().flush();
    if (request.getName().isEmpty()
        && backends.stream().anyMatch(it -> it.getPoolsCount() >= Limits.POOLS_OF_BACKEND)) {
      console.note(
          "A backend that many names share is listed only in the first of their pools. 'holdfast health NAME' shows the pools of one name.");
    }
    return ExitCode.DONE;
  }

  private ListBackendsRequest request(HoldfastClient client) {
    var request =
        ListBackendsRequest.newBuilder().setZone(zone).setName(name).setRead(reading.message());
    if (subject.isEmpty()) {
      return request.build();
    }
    if (!zone.isEmpty() || !name.isEmpty()) {
      throw CommandException.usage("Give only one of ZONE|NAME, --zone and --name.");
    }
    ZoneOrName given = ZoneOrName.of(client, subject.get(), reading.message());
    return (given.isZone() ? request.setZone(given.zone()) : request.setName(given.name())).build();
  }

  private Function<Backend, List<String>> preview(List<Backend> backends, boolean isOfOneName)
      throws IOException {
    if (plans.isEmpty()) {
      return _ -> List.of();
    }
    HealthPreview preview = new HealthPreview(PlanDirectory.read(plans.get()), backends);
    Set<DomainName> listed =
        backends.stream()
            .flatMap(it -> it.getPoolsList().stream())
            .flatMap(pool -> BackendVerdicts.owner(pool).stream())
            .collect(Collectors.toSet());
    return backend ->
        preview.afterChangeOf(backend, owner -> !isOfOneName || listed.contains(owner));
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
