package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.lab.FreePorts;
import dev.holdfast.testing.dns.SecondaryServer;
import dev.holdfast.v1.DeleteZoneRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Secondaries that read the catalog zone add and remove zones by themselves.
@Tag("thorough")
class CatalogSecondaryTest {

  private static final int SECONDARY = FreePorts.next();

  @RegisterExtension
  private final OneNode one =
      new OneNode(file -> file.withSecondary(SECONDARY).with("dns.catalog", "catalog.example."));

  @TempDir private Path directory;

  @Test
  void knotFollowsTheCatalog() throws IOException {
    follow(
        SecondaryServer.Kind.KNOT,
        """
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
            acl: here
            zonefile-sync: -1
            catalog-role: interpret
            catalog-template: member
        """);
  }

  @Test
  void bindFollowsTheCatalog() throws IOException {
    follow(
        SecondaryServer.Kind.BIND,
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

  private void follow(SecondaryServer.Kind kind, String configuration) throws IOException {
    new Planner(one.node(), "first.example.").importZone();
    try (SecondaryServer server =
        SecondaryServer.start(
            kind,
            directory,
            SECONDARY,
            configuration.formatted(one.config().self().dns().port()))) {
      awaitResponse(server, "first.example.", "NOERROR");
      awaitResponse(server, "second.example.", "REFUSED");

      new Planner(one.node(), "second.example.").importZone();
      awaitResponse(server, "second.example.", "NOERROR");

      one.node()
          .zones()
          .deleteZone(DeleteZoneRequest.newBuilder().setName("second.example.").build());
      awaitResponse(server, "second.example.", "REFUSED");
      awaitResponse(server, "first.example.", "NOERROR");
    }
  }

  private static void awaitResponse(SecondaryServer server, String zone, String rcode) {
    Dig dig = new Dig(server.address().getPort());
    await()
        .atMost(Duration.ofSeconds(60))
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(dig.ask(zone, "SOA").rcode()).isEqualTo(rcode));
  }
}
