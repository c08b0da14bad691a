package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.lab.FreePorts;
import dev.holdfast.testing.dns.SecondaryServer;
import dev.holdfast.v1.DeleteZoneRequest;
import dev.holdfast.v1.ListSecondariesRequest;
import dev.holdfast.v1.Secondary;
import dev.holdfast.v1.SecondaryState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Secondaries that read the catalog zone add and remove zones by themselves, and their copy of the
/// catalog is not reported as behind.
@Tag("thorough")
class CatalogSecondaryTest {

  private static final String CATALOG = "catalog.example.";
  private static final int SECONDARY = FreePorts.next();

  @RegisterExtension
  private final OneNode one =
      new OneNode(file -> file.withSecondary(SECONDARY).with("dns.catalog", CATALOG));

  @TempDir private Path directory;

  /// Knot answers queries for a catalog only from those who may transfer it.
  @ParameterizedTest
  @CsvSource({"'notify, transfer', SECONDARY_STATE_CURRENT", "notify, SECONDARY_STATE_NOTIFIED"})
  void knotFollowsTheCatalog(String actions, SecondaryState state) throws IOException {
    follow(
        SecondaryServer.Kind.KNOT,
        state,
        """
          - id: nodes
            address: 127.0.0.1
            action: [ACTIONS]
        remote:
          - id: holdfast
            address: 127.0.0.1@%1$d
        template:
          - id: member
            master: holdfast
            acl: here
            zonefile-sync: -1
        zone:
          - domain: catalog.example.
            master: holdfast
            acl: nodes
            zonefile-sync: -1
            catalog-role: interpret
            catalog-template: member
        """
            .replace("ACTIONS", actions));
  }

  @Test
  void bindFollowsTheCatalog() throws IOException {
    follow(
        SecondaryServer.Kind.BIND,
        SecondaryState.SECONDARY_STATE_CURRENT,
        """
        view "all" {
          catalog-zones {
            zone "catalog.example." default-primaries { 127.0.0.1 port %1$d; } min-update-interval 1;
          };
          zone "catalog.example." {
            type secondary;
            file "catalog.example.zone";
            primaries { 127.0.0.1 port %1$d; };
          };
        };
        """);
  }

  private void follow(SecondaryServer.Kind kind, SecondaryState state, String configuration)
      throws IOException {
    assertThat(new Dig(one.config().self().dns().port()).ask(CATALOG, "SOA").rcode())
        .isEqualTo("NOERROR");
    try (SecondaryServer server =
        SecondaryServer.start(
            kind,
            directory,
            SECONDARY,
            configuration.formatted(one.config().self().dns().port()))) {
      awaitCatalog(state);

      new Planner(one.node(), "first.example.").importZone();
      awaitResponse(server, "first.example.", "NOERROR");
      awaitResponse(server, "second.example.", "REFUSED");

      new Planner(one.node(), "second.example.").importZone();
      awaitResponse(server, "second.example.", "NOERROR");

      one.node()
          .zones()
          .deleteZone(DeleteZoneRequest.newBuilder().setName("second.example.").build());
      awaitResponse(server, "second.example.", "REFUSED");
      awaitResponse(server, "first.example.", "NOERROR");
      awaitCatalog(state);
    }
  }

  private void awaitCatalog(SecondaryState state) {
    await()
        .atMost(Duration.ofSeconds(60))
        .untilAsserted(() ->
            assertThat(
                    one.node()
                        .zones()
                        .listSecondaries(ListSecondariesRequest.getDefaultInstance())
                        .getSecondariesList())
                .filteredOn(it -> it.getZone().equals(CATALOG))
                .singleElement()
                .returns(state, Secondary::getState)
                .returns(false, Secondary::hasBehind));
  }

  private static void awaitResponse(SecondaryServer server, String zone, String rcode) {
    Dig dig = new Dig(server.address().getPort());
    await()
        .atMost(Duration.ofSeconds(60))
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(dig.ask(zone, "SOA").rcode()).isEqualTo(rcode));
  }
}
