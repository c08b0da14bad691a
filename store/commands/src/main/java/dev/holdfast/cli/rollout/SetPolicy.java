package dev.holdfast.cli.rollout;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.Addresses;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.v1.GateKind;
import dev.holdfast.v1.RollOutPolicy;
import dev.holdfast.v1.SetRollOutPolicyRequest;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Sets or removes the rollout policy of a zone.
@Command(
    name = "set",
    description = {
      "Sets the canary stages, the waiting time and the gate of a zone, or turns its stages off.",
      "This needs the role admin over the zone. A gate with a URL needs it over the whole store,"
          + " because the enactors contact that address."
    },
    footer = {
      "  holdfast rollout set eu.example. --wait 10m --gate https://probe.example.net/healthy",
      "  holdfast rollout set eu.example. --stages 5%%,100%% --wait 1h --approval",
      "  holdfast rollout set eu.example. --off"
    })
final class SetPolicy extends ClusterCommand {

  @Parameters(paramLabel = "ZONE", description = "The zone.")
  private String zone = "";

  @Option(
      names = "--stages",
      paramLabel = "SHARE",
      split = ",",
      description =
          "The percentage of the zone's names that is changed at the end of each stage, with or"
              + " without a percent sign. The last one is 100. Default: 1,10,100.")
  private List<String> stages = new ArrayList<>();

  @Option(
      names = "--wait",
      paramLabel = "TIME",
      converter = Durations.Positive.class,
      description =
          "How long the gate watches each stage, such as 10m. The store waits longer if the"
              + " replaced records have a longer TTL.")
  private Optional<Duration> waitingTime = Optional.empty();

  @Option(
      names = "--gate",
      paramLabel = "URL",
      converter = Addresses.Url.class,
      description =
          "A URL that must answer 2xx. A status of 4xx or 5xx aborts the rollout. With --query,"
              + " this is the URL of a Prometheus server.")
  private Optional<URI> url = Optional.empty();

  @Option(
      names = "--query",
      paramLabel = "PROMQL",
      description =
          "A Prometheus query that must have a result. Give its bounds with --at-least or --at-most. Without bounds, a value of 0 aborts the rollout.")
  private Optional<String> query = Optional.empty();

  @Option(
      names = "--at-least",
      paramLabel = "NUMBER",
      description = "Abort the rollout if a value of the query is below this number.")
  private Optional<Double> atLeast = Optional.empty();

  @Option(
      names = "--at-most",
      paramLabel = "NUMBER",
      description = "Abort the rollout if a value of the query is above this number.")
  private Optional<Double> atMost = Optional.empty();

  @Option(names = "--approval", description = "Let an operator approve each stage.")
  private boolean approval;

  @Option(
      names = "--off",
      description = "Remove the rollout policy. Plans that wait for a stage then go live at once.")
  private boolean off;

  @Mixin private ChangeOptions change = new ChangeOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    var request = SetRollOutPolicyRequest.newBuilder().setHeader(change.header()).setZone(zone);
    if (!off) {
      request.setPolicy(policy());
    } else if (approval
        || !stages.isEmpty()
        || Stream.of(waitingTime, url, query, atLeast, atMost).anyMatch(Optional::isPresent)) {
      throw CommandException.usage(
          "--off removes the whole rollout policy, and takes no other setting.");
    }
    console.show(
        client.rollOuts().setPolicy(request.build()),
        () ->
            off
                ? "Plans change zone %s at once, including those that wait for a stage."
                    .formatted(zone)
                : "Plans change zone %s in stages: %s"
                    .formatted(zone, RollOutText.policy(request.getPolicy())));
    query.flatMap(QueryWarnings::of).ifPresent(console::note);
    return ExitCode.DONE;
  }

  private RollOutPolicy policy() {
    if (approval == url.isPresent() || approval && query.isPresent()) {
      throw CommandException.usage(
          "Give one gate: --gate URL, --gate URL with --query, or --approval.");
    }
    Duration time =
        waitingTime.orElseThrow(() ->
            CommandException.usage("Give the waiting time of each stage, such as --wait 10m."));
    GateKind ofUrl = query.isPresent() ? GateKind.GATE_KIND_PROMETHEUS : GateKind.GATE_KIND_HTTP;
    if (query.isEmpty() && (atLeast.isPresent() || atMost.isPresent())) {
      throw CommandException.usage("--at-least and --at-most need --query.");
    }
    RollOutPolicy.Builder policy = RollOutPolicy.newBuilder();
    atLeast.ifPresent(policy::setGateAtLeast);
    atMost.ifPresent(policy::setGateAtMost);
    return policy
        .addAllStagePercents(
            stages.isEmpty()
                ? List.of(1, 10, 100)
                : stages.stream().map(SetPolicy::percent).toList())
        .setWait(TimeMessages.message(time))
        .setGate(approval ? GateKind.GATE_KIND_APPROVAL : ofUrl)
        .setGateUrl(url.map(URI::toString).orElse(""))
        .setGateQuery(query.orElse(""))
        .build();
  }

  private static int percent(String text) {
    if (!text.matches("[0-9]{1,3}%?")) {
      throw CommandException.usage(
          "'%s' is not a share; write whole percentages, such as --stages 1%%,10%%,100%%."
              .formatted(text));
    }
    return Integer.parseInt(text.replace("%", ""));
  }
}
