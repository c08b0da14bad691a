package dev.holdfast.agents.outside;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.lab.NameServer;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.TestCluster;
import dev.holdfast.v1.HeldEndpoint;
import dev.holdfast.v1.ListHeldEndpointsRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A real PowerDNS that confirms updates and leaves out some of their records.
@Tag("thorough")
class ReadBackTest {

  /// Lets an update delete the address of `www`, but not add the next one.
  private static final String POLICY =
      """
      function updatepolicy(request)
        if request:getQType() ~= pdns.A or not request:getQName():toString():find("^www") then return true end
        seen = (seen or 0) + 1
        return seen % 2 == 1
      end
      """;

  private static final String PLAIN = "dnsupdate=yes";

  @Test
  void aRecordThatTheServerDropsIsReportedAndWrittenAgain(@TempDir Path directory)
      throws Exception {
    try (HoldfastClient client = TestCluster.shared().client("target")) {
      LiveZone live = LiveZone.create(client);
      DomainName zone = DomainName.of(live.name());
      try (NameServer server =
          NameServer.start(NameServer.Kind.POWERDNS, directory, List.of(live.name()), "")) {
        Target target =
            new DnsUpdateTarget(
                "read-back",
                server.address(),
                TsigKey.read(Files.writeString(directory.resolve("key"), NameServer.KEY)));
        enact(live, "192.0.2.1");
        new Adoption(client, target, zone).adopt();
        String withPolicy =
            PLAIN
                + "\nlua-dnsupdate-policy-script="
                + Files.writeString(directory.resolve("policy.lua"), POLICY);
        server.reconfigure(PLAIN, withPolicy);
        long generation = enact(live, "192.0.2.2");
        TargetPass pass = new TargetPass(client, target, zone, false);

        TargetPass.Summary first = pass.run();

        assertThat(target.read(zone).at(DomainName.of(live.endpoint("www"))).contents().isEmpty())
            .isTrue();
        assertThat(first.written()).isEqualTo(1);
        assertThat(first.notices())
            .singleElement()
            .asString()
            .startsWith(live.endpoint("www"))
            .contains("confirmed the update", "A 192.0.2.2");
        assertThat(pass.run()).isEqualTo(new TargetPass.Summary(0, first.notices()));
        assertThat(
                client
                    .targets()
                    .held(ListHeldEndpointsRequest.newBuilder().setTarget(target.name()).build()))
            .filteredOn(it -> it.getGeneration() == generation)
            .extracting(HeldEndpoint::getName)
            .containsExactly(live.endpoint("api"));

        server.reconfigure(withPolicy, PLAIN);
        assertThat(pass.run()).isEqualTo(new TargetPass.Summary(1, List.of()));
      }
    }
  }

  private static long enact(LiveZone live, String address) {
    long generation = live.seal(Map.of("www", List.of(address), "api", List.of(address)));
    live.enact(generation);
    return generation;
  }
}
