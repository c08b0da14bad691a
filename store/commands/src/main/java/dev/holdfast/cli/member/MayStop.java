package dev.holdfast.cli.member;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.google.protobuf.util.Values;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.member.StopRule.Decision;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NodeReport;
import dev.holdfast.client.UnreachableException;
import dev.holdfast.v1.Membership;
import dev.holdfast.v1.Role;
import dev.holdfast.v1.StatusRequest;
import dev.holdfast.v1.StatusResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Asks all nodes for their state, and prints what [StopRule] decides.
@Command(
    name = "may-stop",
    description = {
      "Checks whether a node may stop without costing the cluster its quorum.",
      "Use it for rolling restarts and upgrades. A voter may stop if a majority of voters remains"
          + " that are at least as healthy. The command changes and reserves nothing, so stop"
          + " only one node, and then ask again.",
      "The exit code is 0 if the node may stop, 1 if it may not, and 3 if no node answers."
    },
    footer = {
      "  holdfast cluster may-stop n2",
      "  holdfast cluster may-stop n2 --wait 10m",
      "  holdfast cluster may-stop"
    })
final class MayStop extends ClusterCommand {

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  @Parameters(
      arity = "0..1",
      paramLabel = "ID",
      description =
          "The id of the node. Without it, the command succeeds only if any one member may stop, no matter which.")
  private Optional<String> id = Optional.empty();

  @Option(
      names = "--wait",
      converter = Durations.class,
      paramLabel = "TIME",
      description = "How long to wait until the node may stop. Default: do not wait.")
  private Duration wait = Duration.ZERO;

  @Override
  protected ExitCode run(HoldfastClient client, Console console)
      throws InterruptedException, IOException {
    long begun = System.nanoTime();
    String noted = "";
    while (true) {
      boolean isLast = Duration.ofNanos(System.nanoTime() - begun).compareTo(wait) >= 0;
      String obstacle;
      // The channels of a reused client would pause ever longer before they try a returning node.
      try (HoldfastClient fresh = another(options -> options)) {
        List<Decision> all = pollMembers(fresh).decisions();
        List<Decision> asked = asked(all);
        boolean mayStop = asked.stream().allMatch(Decision::mayStop);
        if (mayStop || isLast) {
          console.show(json(mayStop, all), () -> sentences(asked) + healthLines(all));
          return mayStop ? ExitCode.DONE : ExitCode.REFUSED;
        }
        obstacle = sentences(asked.stream().filter(it -> !it.mayStop()).toList());
      } catch (UnreachableException unreachable) {
        if (isLast) {
          throw unreachable;
        }
        obstacle = "The cluster does not answer.";
      }
      if (!obstacle.equals(noted)) {
        console.note(obstacle + " Waiting.");
        noted = obstacle;
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  /// Asks silent nodes twice, so that one pause of this process does not make them look down.
  private static List<NodeReport> reports(HoldfastClient client) {
    StatusRequest request = StatusRequest.getDefaultInstance();
    // Unlike a report, this call is repeated, and fails with the cause, such as a missing role.
    client.cluster().status(request);
    return client.cluster().reports(request).stream()
        .map(it ->
            it instanceof NodeReport.Silent ? client.cluster().report(it.address(), request) : it)
        .toList();
  }

  private static StopRule pollMembers(HoldfastClient client) {
    List<NodeReport> reports = reports(client);
    List<StatusResponse> answers = NodeReport.answers(reports);
    if (answers.isEmpty()) {
      throw CommandException.unreachable(
          "The nodes have just stopped answering. Run the command again.");
    }
    Set<String> ready = new HashSet<>();
    for (NodeReport report : reports) {
      if (report instanceof NodeReport.Answered answered
          && client.cluster().isReady(report.address())) {
        ready.add(answered.status().getNodeId());
      }
    }
    boolean leaderAnswers = answers.stream().anyMatch(it -> it.getRole() == Role.ROLE_LEADER);
    return new StopRule(
        answers,
        ready,
        leaderAnswers ? client.membership().members() : Membership.getDefaultInstance());
  }

  private List<Decision> asked(List<Decision> all) {
    if (all.isEmpty()) {
      throw CommandException.refused(
          "The node that answers has not joined a cluster. Name a member with --server.");
    }
    List<Decision> asked = all.stream().filter(it -> id.map(it.id()::equals).orElse(true)).toList();
    if (asked.isEmpty()) {
      throw CommandException.refused(
          "%s is not a member. Give one of these ids: %s."
              .formatted(
                  id.orElseThrow(),
                  all.stream().map(Decision::id).collect(Collectors.joining(", "))));
    }
    return asked;
  }

  private static String sentences(List<Decision> decisions) {
    return decisions.stream()
        .map(it ->
            "%s %s stop: %s.".formatted(it.id(), it.mayStop() ? "may" : "must not", it.reason()))
        .collect(Collectors.joining("\n"));
  }

  private static String healthLines(List<Decision> all) {
    return all.stream()
        .map(it -> "\n  %s %s.".formatted(it.id(), it.health().text()))
        .collect(Collectors.joining());
  }

  private static Struct json(boolean mayStop, List<Decision> all) {
    return Struct.newBuilder()
        .putFields("mayStop", Values.of(mayStop))
        .putFields("members", Values.of(all.stream().map(MayStop::json).toList()))
        .build();
  }

  private static Value json(Decision decision) {
    return Values.of(
        Struct.newBuilder()
            .putFields("nodeId", Values.of(decision.id()))
            .putFields("health", Values.of(decision.health().level().name()))
            .putFields("mayStop", Values.of(decision.mayStop()))
            .putFields("reason", Values.of(decision.reason()))
            .build());
  }
}
