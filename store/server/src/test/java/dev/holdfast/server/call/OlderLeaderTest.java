package dev.holdfast.server.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.holdfast.client.BrokenException;
import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.contract.Failure;
import dev.holdfast.replica.ReplicaStatus;
import dev.holdfast.server.service.Services;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.AccessServiceGrpc;
import dev.holdfast.v1.GrantRoleRequest;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerInterceptors;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// During an upgrade the leader may run a release without a method that this node has. The error
/// names the member that has to be upgraded.
class OlderLeaderTest {

  private Server leader;
  private Server follower;
  private Peers peers;
  private ManagedChannel channel;

  @BeforeEach
  void start() throws IOException {
    leader = Grpc.newServerBuilderForPort(0, InsecureServerCredentials.create()).build().start();
    peers =
        new Peers(
            () -> Map.of("n1", address(leader)), InsecureChannelCredentials.create(), Map.of());
    Forwarding forwarding =
        new Forwarding(Services.lanes(), OlderLeaderTest::following, peers, List.of());
    follower =
        Grpc.newServerBuilderForPort(0, InsecureServerCredentials.create())
            .addService(
                ServerInterceptors.intercept(
                    new AccessServiceGrpc.AccessServiceImplBase() {}, forwarding))
            .build()
            .start();
    channel =
        Grpc.newChannelBuilder(address(follower), InsecureChannelCredentials.create()).build();
  }

  @AfterEach
  void stop() {
    channel.shutdownNow();
    peers.close();
    follower.shutdownNow();
    leader.shutdownNow();
  }

  @Test
  void followerNamesTheLeaderThatHasToBeUpgraded() {
    Throwable thrown =
        catchThrowable(() ->
            AccessServiceGrpc.newBlockingStub(channel)
                .grantRole(GrantRoleRequest.getDefaultInstance()));

    assertThat(Failure.of(thrown))
        .isInstanceOfSatisfying(
            Failure.Refused.class,
            refused -> {
              assertThat(refused.refusals().getFirst().getRule()).isEqualTo("format-not-yet");
              assertThat(refused.message())
                  .startsWith("format-not-yet at GrantRole: the cluster is being upgraded")
                  .contains("the leader, n1, runs an older release");
            });
  }

  @Test
  void clientNamesTheNodeThatHasToBeUpgraded() {
    try (HoldfastClient client =
        HoldfastClient.connect(
            List.of(address(leader)),
            ClientOptions.DEFAULT
                .withDeadline(TestTimeouts.WAIT)
                .withTryTimeout(TestTimeouts.WAIT))) {
      assertThat(catchThrowable(() -> client.access().grant(GrantRoleRequest.getDefaultInstance())))
          .isInstanceOf(BrokenException.class)
          .hasMessageContaining("format-not-yet")
          .hasMessageContaining(
              "The node at %s does not support GrantRole".formatted(address(leader)));
    }
  }

  private static String address(Server server) {
    return "127.0.0.1:" + server.getPort();
  }

  private static ReplicaStatus following() {
    return new ReplicaStatus(
        "n2", ReplicaStatus.Role.FOLLOWER, 1, Optional.of("n1"), Duration.ZERO, 0);
  }
}
