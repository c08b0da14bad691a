package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.Rules;
import dev.holdfast.protocol.state.State;
import dev.holdfast.server.config.ConfigLoader;
import dev.holdfast.server.config.ConfigSources;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.ClusterServiceGrpc;
import dev.holdfast.v1.ExplainRequest;
import dev.holdfast.v1.ExplainServiceGrpc;
import dev.holdfast.v1.GetOverviewRequest;
import dev.holdfast.v1.OverviewServiceGrpc;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.StatusRequest;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.xbill.DNS.ClientSubnetOption;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;

/// Goal: a running node follows its reloaded configuration file, and reports what it cannot follow.
class ReloadTest {
  private static final TestNodeFile FILE =
      TestNodeFile.single().with("dns.identity", "auto").with("dns.version", "Some DNS 1");

  @RegisterExtension private static final OneNode ONE = new OneNode(_ -> FILE);

  private static ConfigLoader loader;

  @BeforeAll
  static void createZone() {
    loader = new ConfigLoader(ConfigSources.of(FILE.write(directory())));
    RecordSet.Builder split = Planner.set("", "A", "192.0.2.1").toBuilder();
    split.addVariantsBuilder().addSubnets("10.0.0.0/8").addValues("10.0.0.2");
    ONE.planner()
        .importZone(
            Planner.address("www.example.", "10.0.0.1"),
            Planner.endpoint("split.example.", split.build()));
  }

  @AfterEach
  void restoreFile() {
    reload(FILE);
  }

  private static Path directory() {
    return ONE.config().dataDirectory().getParent();
  }

  private static void reload(TestNodeFile file) {
    file.write(directory());
    ONE.node().reload(loader.reload());
  }

  private static String overview() {
    return OverviewServiceGrpc.newBlockingStub(ONE.node().channel())
        .getOverview(GetOverviewRequest.getDefaultInstance())
        .toString();
  }

  private static String rcodeOfWww() {
    return ONE.node().dig().ask("www.example.", "A").rcode();
  }

  private static SimpleResolver resolver() {
    SimpleResolver resolver = new SimpleResolver(ONE.config().self().dns().toSocketAddress());
    resolver.setTimeout(TestTimeouts.WAIT);
    return resolver;
  }

  private static Message query(String name, int type, int dnsClass) throws IOException {
    return Message.newQuery(Record.newRecord(Name.fromString(name), type, dnsClass));
  }

  private static Message ask(String name, int type, int dnsClass) throws IOException {
    return resolver().send(query(name, type, dnsClass));
  }

  @Test
  void aZoneBecomesPrivateAndPublicAgainDespiteCachedAnswers() {
    assertThat(rcodeOfWww()).isEqualTo("NOERROR");

    reload(FILE.with("dns.private_zones", "example.=10.0.0.0/8, misspelt.test.=10.0.0.0/8"));
    assertThat(rcodeOfWww()).isEqualTo("REFUSED");
    await().atMost(TestTimeouts.WAIT).until(() -> overview().contains("misspelt.test."));

    reload(FILE.with("dns.private_zones", "example.=127.0.0.0/8"));
    assertThat(rcodeOfWww()).isEqualTo("NOERROR");
  }

  @Test
  void theSettingForParentRecordsOverridesWhatAnUpgradeHasKept() {
    TestNodeFile hiding = FILE.with("dns.private_zones", "www.example.=10.0.0.0/8");
    State fresh = ONE.replica().applied().state();
    reload(hiding);
    assertThat(rcodeOfWww()).isEqualTo("NOERROR");
    reload(hiding.with("dns.parent_records", "hide"));
    assertThat(rcodeOfWww()).isEqualTo("NXDOMAIN");

    reload(hiding);
    ONE.replica().continueFrom(Protocol.reaching(fresh.with(Rules.of(8)), Formats.NEWEST));
    try {
      assertThat(rcodeOfWww()).isEqualTo("NXDOMAIN");
      assertThat(
              ExplainServiceGrpc.newBlockingStub(ONE.node().channel())
                  .explain(
                      ExplainRequest.newBuilder()
                          .setName("www.example.")
                          .setClient("192.0.2.9")
                          .build())
                  .toString())
          .contains("NXDOMAIN", "set dns.parent_records to publish");
      assertThat(
              ClusterServiceGrpc.newBlockingStub(ONE.node().channel())
                  .status(StatusRequest.getDefaultInstance())
                  .getHidesParentRecords())
          .isTrue();

      reload(hiding.with("dns.parent_records", "publish"));
      assertThat(rcodeOfWww()).isEqualTo("NOERROR");
    } finally {
      ONE.replica().continueFrom(fresh);
    }
  }

  @Test
  void newInternalNetworksEndTheTrustInAClaimedSubnet() throws IOException {
    SimpleResolver resolver = resolver();
    resolver.setEDNS(0, 0, 0, new ClientSubnetOption(24, InetAddress.ofLiteral("10.1.2.0")));
    Message query = query("split.example.", Type.A, DClass.IN);
    assertThat(resolver.send(query).toString()).contains("10.0.0.2");

    reload(FILE.with("dns.internal_networks", "10.0.0.0/8"));

    assertThat(resolver.send(query).toString()).contains("192.0.2.1").doesNotContain("10.0.0.2");
  }

  @Test
  void aNewSecondaryIsContactedAndMayTransferUntilItIsRemoved() throws IOException {
    try (DatagramSocket secondary = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      secondary.setSoTimeout((int) TestTimeouts.WAIT.toMillis());
      DatagramPacket packet = new DatagramPacket(new byte[512], 512);

      reload(FILE.withSecondary(secondary.getLocalPort()));
      secondary.receive(packet);
      assertThat(new Message(packet.getData()).getQuestion().getName()).hasToString("example.");
      assertThat(ask("example.", Type.AXFR, DClass.IN).toString()).contains("10.0.0.1");

      reload(FILE);
      assertThatIOException()
          .isThrownBy(() -> ask("example.", Type.AXFR, DClass.IN))
          .withMessageContaining("REFUSED");
      await()
          .atMost(TestTimeouts.WAIT)
          .until(() -> ONE.node().get("/metrics").body().contains("holdfast_secondary_zones 0.0"));
    }
  }

  @Test
  void aBadFileChangesNothingAndShowsUntilTheNextGoodOne() {
    reload(FILE.with("dns.private_zones", "example.=10.0.0.0/8").with("dns.proxies", "nginx"));

    assertThat(rcodeOfWww()).isEqualTo("NOERROR");
    assertThat(overview())
        .contains("n1 has refused its configuration file", "n1.yaml:6: dns.proxies: ");
    assertThat(ONE.node().get("/metrics").body()).contains("holdfast_config_reload_failed 1.0");

    reload(FILE);
    assertThat(overview()).doesNotContain("configuration file");
    assertThat(ONE.node().get("/metrics").body()).contains("holdfast_config_reload_failed 0.0");
  }

  @Test
  void aKeyThatNeedsARestartIsNamed() {
    reload(FILE.with("dns.threads", 2));

    assertThat(overview()).contains("n1 needs a restart", "A reload cannot change dns.threads");
    assertThat(ONE.node().get("/metrics").body())
        .contains("holdfast_config_keys_pending_restart 1.0");
  }

  @Test
  void answersTheIdentityAndVersionInClassChaos() throws IOException {
    assertThat(ask("ID.server.", Type.TXT, DClass.CH).getSection(Section.ANSWER))
        .containsExactly(new TXTRecord(Name.fromString("id.server."), DClass.CH, 0, "n1"));
    assertThat(ask("version.bind.", Type.TXT, DClass.CH).getSection(Section.ANSWER))
        .containsExactly(
            new TXTRecord(Name.fromString("version.bind."), DClass.CH, 0, "Some DNS 1"));
    assertThat(
            List.of(
                ask("id.server.", Type.TXT, DClass.IN),
                ask("id.server.", Type.TXT, DClass.HS),
                ask("id.server.", Type.A, DClass.CH),
                ask("www.example.", Type.TXT, DClass.CH)))
        .extracting(Message::getRcode)
        .containsOnly(Rcode.REFUSED);
  }
}
