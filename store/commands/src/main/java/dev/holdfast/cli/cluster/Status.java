package dev.holdfast.cli.cluster;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.Quorum;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ErrorReport;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Json;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NodeReport;
import dev.holdfast.client.NotPermittedException;
import dev.holdfast.v1.Expiry;
import dev.holdfast.v1.GetOverviewResponse;
import dev.holdfast.v1.Member;
import dev.holdfast.v1.StatusRequest;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Shows every node as it sees itself and the others.
@Command(
    name = "status",
    description = {
      "Shows the cluster's health, what needs attention, and which command to run next. Start"
          + " here.",
      "It lists the nodes, the certificates and keys that expire soon, and then the problems, the"
          + " most severe first. For details, it points to 'conditions' (what clients get),"
          + " 'drift' (what differs from the plan files) and 'health' (why a backend is down)."
          + " The exit code is 3 if no node answers, 1 if the nodes deny you access, and"
          + " otherwise 0. With --output json, it prints one line for each node that answers."
    },
    footer = {
      "  holdfast status",
      "  holdfast status --hash",
      "  holdfast status --check",
      "  holdfast status --server 127.0.0.1:7202 --output json"
    })
public final class Status extends ClusterCommand {

  @Option(
      names = "--hash",
      description =
          "Also show the hash of each node's whole state, and compare the hashes. This"
              + " consistency check takes longer in a large store.")
  private boolean hash;

  @Option(
      names = "--expiries",
      description =
          "List the expiry dates of all certificates, tokens and TSIG keys, and the last backup."
              + " Default: only the most urgent entry of each kind, if it expires soon.")
  private boolean allExpiries;

  @Option(
      names = "--check",
      description = "Also exit with 3 if no node has a leader. Use this in scripts and probes.")
  private boolean check;

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws IOException {
    StatusRequest request =
        StatusRequest.newBuilder().setWithStateHash(hash).setWithDrift(true).build();
    List<NodeReport> reports = client.cluster().reports(request);
    if (reports.stream().noneMatch(NodeReport.Answered.class::isInstance)) {
      if (wasDenied()) {
        throwDenial(client);
      }
      throw CommandException.unreachable(
          "No node answers.\n" + failures(reports) + "." + withoutTls());
    }
    List<NodeReport> nonMembers = nonMembers(reports);
    List<NodeReport> members =
        reports.stream().filter(report -> !nonMembers.contains(report)).toList();
    Optional<GetOverviewResponse> overview = overview(client, members, console);
    List<Expiry> expiries = overview.map(GetOverviewResponse::getExpiriesList).orElse(List.of());
    if (console.isJson()) {
      NodeReport.answers(reports)
          .forEach(status ->
              console
                  .out()
                  .println(Json.line(status.toBuilder().addAllExpiries(expiries).build())));
    } else {
      console
          .out()
          .println(
              StatusText.of(
                  members,
                  overview,
                  allExpiries ? expiries : ExpiryText.expiringSoon(expiries),
                  hash));
      console.out().println(details(overview.filter(GetOverviewResponse::getPartial).isPresent()));
    }
    console.out().flush();
    if (members.stream().anyMatch(NodeReport.Silent.class::isInstance)) {
      console.note(failures(members));
    }
    nonMembers.forEach(nonMember ->
        console.note(
            "%s does not answer, and no member has that address".formatted(nonMember.address())));
    return check && !Quorum.of(reports).isLed() ? ExitCode.UNREACHABLE : ExitCode.DONE;
  }

  /// A report has only the text of a failure, so this repeats the call to get the refusal itself.
  private static void throwDenial(HoldfastClient client) {
    try {
      client.cluster().status(StatusRequest.getDefaultInstance());
    } catch (NotPermittedException denied) {
      throw new CommandException(
          ExitCode.REFUSED,
          denied.refusals().stream().map(ErrorReport::line).collect(Collectors.joining("\n"))
              + "\nThe status needs the role reader, for any zone or for the store. An admin can"
              + " grant it with: holdfast access grant PRINCIPAL reader --store",
          denied);
    }
  }

  /// The commands that show further details.
  private String details(boolean needsZone) {
    return """

    For details, %1$s:
      Which names lack healthy backends?       holdfast conditions%2$s
      Which names differ from the plan files?  holdfast drift%2$s
      Which backends are down, and why?        holdfast health%2$s\
    """
        .formatted(
            needsZone ? "add one of your zones to these commands" : "also of one zone or name",
            connection());
  }

  /// Asks the node that has come furthest.
  private static Optional<GetOverviewResponse> overview(
      HoldfastClient client, List<NodeReport> reports, Console console) {
    String address =
        reports.stream()
            .filter(NodeReport.Answered.class::isInstance)
            .map(NodeReport.Answered.class::cast)
            .max(Comparator.comparingLong(it -> it.status().getRevision()))
            .orElseThrow()
            .address();
    try {
      return Optional.of(client.cluster().overview(address));
    } catch (StatusRuntimeException failed) {
      if (failed.getStatus().getCode() != Code.UNIMPLEMENTED) {
        console.note(
            "%s could not list what needs attention: %s".formatted(address, failed.getMessage()));
      }
      return Optional.empty();
    }
  }

  /// Nodes that do not answer and are not members: the caller may have the address of a removed
  /// one.
  private static List<NodeReport> nonMembers(List<NodeReport> reports) {
    Set<String> known =
        NodeReport.answers(reports).stream()
            .flatMap(status -> status.getMembersList().stream())
            .map(Member::getGrpcAddress)
            .collect(Collectors.toSet());
    return reports.stream()
        .filter(NodeReport.Silent.class::isInstance)
        .filter(silent -> !known.contains(silent.address()))
        .toList();
  }

  private static String failures(List<NodeReport> reports) {
    return reports.stream()
        .filter(NodeReport.Silent.class::isInstance)
        .map(NodeReport.Silent.class::cast)
        .map(silent -> "%s does not answer: %s".formatted(silent.address(), silent.trouble()))
        .collect(Collectors.joining("\n"));
  }

  @Override
  public Optional<String> adviceForName() {
    return Optional.of(
        "The status covers the whole cluster. For a zone or a name, run 'holdfast conditions NAME', 'holdfast drift NAME' or 'holdfast health NAME'.");
  }
}
