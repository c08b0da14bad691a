package dev.holdfast.chaos.run;

import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.report.Check;
import dev.holdfast.chaos.run.client.Zone;
import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.client.NotPermittedException;
import dev.holdfast.v1.AccessRole;
import dev.holdfast.v1.AccessScope;
import dev.holdfast.v1.Consistency;
import dev.holdfast.v1.EnableAccessRequest;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.GrantRoleRequest;
import dev.holdfast.v1.ReadOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Enables access control, with the least role for each client of a run. The nodes know the clients
/// by their certificates.
final class AccessControl {

  private static final Map<AccessRole, List<String>> PRINCIPALS =
      Map.of(
          AccessRole.ACCESS_ROLE_ADMIN,
          List.of(Cluster.OPERATOR, "stager", "signer"),
          AccessRole.ACCESS_ROLE_OPERATOR,
          List.of("git-operator", "outside-operator", "region"),
          AccessRole.ACCESS_ROLE_PLANNER,
          List.of(
              "planner-1",
              "planner-2",
              "git-planner-1",
              "git-planner-2",
              "git-planner-3",
              "region-planner-1",
              "region-planner-2",
              "region-planner-3",
              "staged-planner"),
          AccessRole.ACCESS_ROLE_ENACTOR,
          List.of(
              "enactor-1",
              "enactor-2",
              "enactor-3",
              "target-enactor-0",
              "target-enactor-1",
              "target-enactor-2",
              "housekeeper"),
          AccessRole.ACCESS_ROLE_WRITER,
          List.of("writer-1", "writer-2", "writer-3", "echo-1", "echo-2"),
          AccessRole.ACCESS_ROLE_READER,
          List.of("reader", "watcher", "prober", "observer", "states", "auditor"));

  private AccessControl() {}

  /// @param operator a client with the name [Cluster#OPERATOR]
  static void enable(HoldfastClient operator) {
    GrantRoleRequest.Builder grant =
        GrantRoleRequest.newBuilder().setScope(AccessScope.newBuilder().setStore(true));
    PRINCIPALS.forEach((role, principals) ->
        principals.forEach(
            name -> operator.access().grant(grant.setPrincipal(name).setRole(role).build())));
    operator.access().enable(EnableAccessRequest.getDefaultInstance());
  }

  /// Asks every node in the name of a principal without a role.
  static Check check(Cluster cluster) {
    List<String> against = new ArrayList<>();
    GetRecordSetsRequest read =
        GetRecordSetsRequest.newBuilder()
            .addNames(Zone.PLANNED.getFirst())
            .setRead(ReadOptions.newBuilder().setConsistency(Consistency.CONSISTENCY_LOCAL))
            .build();
    long refusals = 0;
    for (NodeProcess node : cluster.nodes()) {
      try (HoldfastClient stranger =
          HoldfastClient.connect(
              List.of(node.grpcAddress()), cluster.identify("stranger", ClientOptions.DEFAULT))) {
        stranger.recordSets().read(read);
        against.add("node %s has let a principal without a role read".formatted(node.id()));
      } catch (NotPermittedException _) {
        refusals++;
      } catch (HoldfastException failure) {
        against.add("node %s has not refused the read: %s".formatted(node.id(), failure));
      }
    }
    return Check.of(
        "access control",
        "After the faults, every node refuses a principal without a role.",
        Map.of("refusals", refusals),
        against);
  }
}
