package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.cli.importing.ZoneImport;
import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.RefusedException;
import dev.holdfast.dns.zonefile.ZoneFileReader;
import dev.holdfast.server.TestCluster;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.EnactMode;
import dev.holdfast.v1.EnactPlanRequest;
import dev.holdfast.v1.ListPlansRequest;
import dev.holdfast.v1.PlanState;
import dev.holdfast.v1.RequestHeader;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: a zone that is too large for one request goes live completely or not at all, although an
/// enactor takes all sealed plans before each call of the import.
@Tag("thorough")
class LargeImportIT {
  private static final String NAME = "n1.large.test.";

  @TempDir Path directory;
  @AutoClose private final TestCluster cluster = TestCluster.start();
  @AutoClose private final HoldfastClient enactor = cluster.client("enactor");
  private final List<String> methods = new ArrayList<>();

  @Test
  void aRefusedImportChangesNoName() throws IOException {
    importZone("first", "A 192.0.2.1");

    assertThatThrownBy(() -> importZone("second", "TXT gone"))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("never-empty");

    enactSealedPlans();
    assertThat(live()).contains("first");
    assertThat(methods).contains("StageRecordSets");
  }

  @Test
  void anAcceptedImportCanBeRolledBack() throws IOException {
    importZone("first", "A 192.0.2.1");
    long plan = importZone("second", "A 192.0.2.1");
    assertThat(live()).contains("second");

    Cli.at(
            cluster.grpcAddresses(),
            "plan",
            "rollback",
            "--plan",
            "" + plan,
            "--reason",
            "wrong file")
        .succeeded();

    assertThat(live()).contains("first");
  }

  private String live() {
    return enactor.recordSets().find(NAME).orElseThrow().getRecordSets(0).getValues(0);
  }

  /// @return the generation of the import
  private long importZone(String text, String www) throws IOException {
    StringBuilder zone =
        new StringBuilder(
            """
            $TTL 60
            large.test. SOA ns.example. hostmaster.example. 1 3600 600 1209600 60
            large.test. NS ns.example.
            www.large.test. %s
            """
                .formatted(www));
    String padding = (" " + "x".repeat(250)).repeat(4);
    for (int n = 0; n < 1_100; n++) {
      zone.append("n%d.large.test. TXT %s%s\n".formatted(n, text, padding));
    }
    Path file = Files.writeString(directory.resolve("large.test.zone"), zone);
    var options = new ClientOptions("ada", TestTimeouts.WAIT, TestTimeouts.WAIT);
    try (var client =
        HoldfastClient.connect(cluster.grpcAddresses(), options, List.of(new EagerEnactor()))) {
      return new ZoneImport(client, RequestHeader.getDefaultInstance(), List.of())
          .run(ZoneFileReader.read(file), text)
          .getGeneration();
    }
  }

  private void enactSealedPlans() {
    enactor
        .plans()
        .list(ListPlansRequest.newBuilder().addStates(PlanState.PLAN_STATE_SEALED).build())
        .forEach(plan -> {
          try {
            enactor
                .plans()
                .enact(
                    EnactPlanRequest.newBuilder()
                        .setGeneration(plan.getGeneration())
                        .setAllEndpoints(true)
                        .setMode(EnactMode.ENACT_MODE_INDEPENDENT)
                        .build());
          } catch (RefusedException refused) {
            assertThat(refused.names("plan-cleaned")).as(refused.getMessage()).isTrue();
          }
        });
  }

  private final class EagerEnactor implements ClientInterceptor {
    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(
        MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
      methods.add(method.getBareMethodName());
      enactSealedPlans();
      return next.newCall(method, options);
    }
  }
}
