package dev.holdfast.server.overview;

import dev.holdfast.server.call.MemberReports;
import dev.holdfast.v1.ConcernKind;
import dev.holdfast.v1.Severity;
import dev.holdfast.v1.StatusResponse;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The concerns about the nodes' private zones and internal networks.
final class PrivateZoneConcerns {
  private PrivateZoneConcerns() {}

  static void add(MemberReports members, Concerns concerns) {
    List<StatusResponse> nodes =
        members.byId().values().stream().flatMap(Optional::stream).toList();
    Set<String> privateSomewhere =
        nodes.stream().flatMap(it -> it.getPrivateZonesList().stream()).collect(Collectors.toSet());
    for (StatusResponse node : nodes) {
      addMissingNetworks(node, nodes, concerns);
      addPublishedParentRecords(node, nodes, concerns);
      for (String warning : node.getPrivateZoneWarningsList()) {
        concerns
            .add(
                ConcernKind.CONCERN_KIND_NODE,
                Severity.SEVERITY_WARNING,
                "The private zones of %s do not match the store's zones"
                    .formatted(node.getNodeId()))
            .setCause(warning)
            .setNextStep("See 'Warnings' in docs/tasks/split-horizon.md.");
      }
      SortedSet<String> exposed = new TreeSet<>(privateSomewhere);
      node.getPrivateZonesList().forEach(exposed::remove);
      if (!exposed.isEmpty()) {
        concerns
            .add(
                ConcernKind.CONCERN_KIND_NODE,
                Severity.SEVERITY_WARNING,
                "Private zones are public at " + node.getNodeId())
            .setCause("Only other nodes restrict these zones: " + Concerns.few(exposed))
            .setNextStep(
                "List the same zones in dns.private_zones on all nodes, and reload the changed nodes.");
      }
    }
  }

  private static void addPublishedParentRecords(
      StatusResponse node, List<StatusResponse> nodes, Concerns concerns) {
    if (node.hasHidesParentRecords()
        && !node.getHidesParentRecords()
        && nodes.stream().anyMatch(StatusResponse::getHidesParentRecords)) {
      concerns
          .add(
              ConcernKind.CONCERN_KIND_NODE,
              Severity.SEVERITY_WARNING,
              "Parent records are public at " + node.getNodeId())
          .setCause(
              "Only other nodes hide the records that a parent zone has at and below the name of a private zone.")
          .setNextStep(
              "Give dns.parent_records the same value on all nodes, and reload the changed nodes.");
    }
  }

  private static void addMissingNetworks(
      StatusResponse node, List<StatusResponse> nodes, Concerns concerns) {
    SortedSet<String> missing = new TreeSet<>();
    nodes.forEach(it -> missing.addAll(it.getInternalNetworksList()));
    node.getInternalNetworksList().forEach(missing::remove);
    if (!missing.isEmpty()) {
      concerns
          .add(
              ConcernKind.CONCERN_KIND_NODE,
              Severity.SEVERITY_WARNING,
              "Internal networks are missing at " + node.getNodeId())
          .setCause("Only other nodes keep outside senders from claiming " + Concerns.few(missing))
          .setNextStep(
              "List the same networks in dns.internal_networks on all nodes, and reload the changed nodes.");
    }
  }
}
