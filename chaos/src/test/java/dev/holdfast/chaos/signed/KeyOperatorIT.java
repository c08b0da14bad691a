package dev.holdfast.chaos.signed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.EmptyZone;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NotFoundException;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.config.HostPort;
import dev.holdfast.v1.ParentServers;
import dev.holdfast.v1.SignZoneRequest;
import dev.holdfast.v1.SigningSettings;
import java.net.InetAddress;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A run in which the store refuses all signing commands shows nothing about them, and must fail.
@Tag("thorough")
class KeyOperatorIT {

  private static final String ZONE = "signed.example.";

  @Test
  void countsRefusalsAndGoesOnAfterThem() throws Exception {
    try (Cluster cluster = Cluster.start(ClusterOptions.small("key-operator").withNodes("a"));
        HoldfastClient client = cluster.client("signer");
        Parent parent = new Parent(DomainName.of(ZONE), InetAddress.getLoopbackAddress())) {
      SigningSettings settings =
          SigningSettings.newBuilder()
              .setPropagation(SignedRun.seconds(0))
              .setParentServers(
                  ParentServers.newBuilder().addAddresses(HostPort.of(parent.address()).toString()))
              .build();
      KeyOperator operator = new KeyOperator(client.signing(), ZONE, settings, parent, 1);

      // The store accepts no command while the zone does not exist.
      runUntil(operator, "commands refused", 19);
      assertThat(operator.wasAlwaysRefused()).isFalse();
      runUntil(operator, "commands refused", 20);
      assertThat(operator.wasAlwaysRefused()).isTrue();

      client.zones().create(EmptyZone.named(ZONE));
      // With one key, a rollover of the ZSK is invalid input instead of a refusal.
      client
          .signing()
          .sign(
              SignZoneRequest.newBuilder()
                  .setZone(ZONE)
                  .setSettings(settings)
                  .setKeyCount(1)
                  .build());
      runUntil(operator, "commands accepted", 20);
      assertThat(operator.wasAlwaysRefused()).isFalse();
    }
  }

  private static void runUntil(KeyOperator operator, String outcome, long count) {
    for (int i = 0; i < 100 && operator.counts().getOrDefault(outcome, 0L) < count; i++) {
      try {
        operator.runCommand();
      } catch (NotFoundException _) {
        // Some commands begin with a read of the missing zone. That failure is no refusal.
      }
    }
    assertThat(operator.counts()).containsEntry(outcome, count);
  }
}
