package dev.holdfast.agents.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.agents.outside.Adoption;
import dev.holdfast.agents.outside.DnsUpdateTarget;
import dev.holdfast.agents.outside.Target;
import dev.holdfast.agents.outside.TargetPass;
import dev.holdfast.agents.outside.TsigKey;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.lab.FreePorts;
import dev.holdfast.lab.NameServer;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.TestCluster;
import dev.holdfast.server.TestNodeFile;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.testing.dns.SecondaryServer;
import dev.holdfast.testing.dns.Unbound;
import dev.holdfast.v1.GrantOverrideRequest;
import dev.holdfast.v1.GuardSettings;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.SetGuardsRequest;
import dev.holdfast.v1.SignZoneRequest;
import dev.holdfast.wanted.Placeholder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Goal: validating resolvers, secondaries and external providers follow a failover, and none of
/// them answers from a wildcard for a name that has failed closed.
@Tag("thorough")
class FailOverAtOtherServersTest {

  private static final int SECONDARY = FreePorts.next();
  private static final String WILDCARD = "192.0.2.99";

  /// No check runs in these tests, so nothing contacts the addresses.
  private static final String FILE =
      """
      '*': {type: A, ttl: 1, value: 192.0.2.99}
      www:
        type: A
        ttl: 1
        value: 192.0.2.1
        dynamic:
          pools: {main: {values: [{value: 192.0.2.1}, {value: 192.0.2.2}, {value: 192.0.2.3}, {value: 192.0.2.4}]}}
          rules: [{pool: main}]
        holdfast: {policy: fail-closed}
      """;

  private static final List<String> BACKENDS =
      Stream.of(1, 2, 3, 4).map(it -> "192.0.2." + it).toList();

  @AutoClose
  private static final TestCluster cluster =
      TestCluster.start(TestNodeFile.single().withSecret().withSecondary(SECONDARY));

  @AutoClose private static final HoldfastClient client = cluster.client("operator");

  private final InetSocketAddress node = cluster.leader().config().self().dns().toSocketAddress();
  private final LiveZone zone = LiveZone.create(client);
  private final DomainName apex = DomainName.of(zone.name());
  @TempDir private Path directory;
  private SteppedPlanner planner;

  @BeforeEach
  void publish() throws Exception {
    planner = new SteppedPlanner("one", zone, directory, cluster);
    planner.publish(FILE);
    client
        .overrides()
        .grant(
            GrantOverrideRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setReason("a test"))
                .addRules("fail-closed")
                .addEndpoints(zone.name())
                .setWithoutEnd(true)
                .build());
  }

  @AfterEach
  void stop() {
    planner.close();
  }

  @Test
  void noPlannerPlansBecauseOfThePlaceholder() throws Exception {
    leaveHealthy(0);
    assertThat(zone.addresses("www")).containsExactly('"' + Placeholder.TEXT + '"');

    assertThat(planner.runAfter(Duration.ofHours(2))).isEmpty();
    planner.restart();
    assertThat(planner.run()).isEmpty();
    assertThat(planner.drift()).isEmpty();
  }

  @Test
  void aResolverValidatesTheEmptyAnswerOfTheNodeAndOfASecondary() throws Exception {
    client.signing().sign(SignZoneRequest.newBuilder().setZone(zone.name()).build());
    try (SecondaryServer knot =
        SecondaryServer.start(
            SecondaryServer.Kind.KNOT,
            directory.resolve("knot"),
            SECONDARY,
            zone.name(),
            List.of(node))) {
      awaitAnswer(knot.address(), 4);
      eventually(() -> assertThat(keys(knot.address())).isNotEmpty());
      Path anchor = Files.write(directory.resolve("anchor"), keys(node));

      leaveHealthy(0);

      for (InetSocketAddress server : List.of(node, knot.address())) {
        awaitAnswer(server, 0);
        try (Unbound resolver =
            Unbound.strict(server, anchor, directory.resolve("u" + server.getPort()))) {
          awaitAnswer(resolver.address(), 0);
          assertThat(
                  ask(resolver.address(), zone.endpoint("www"), Type.A)
                      .getHeader()
                      .getFlag(Flags.AD))
              .as(resolver.log())
              .isTrue();
        }
      }
      leaveHealthy(1);
      awaitAnswer(knot.address(), 1);
    }
  }

  /// The history has only the last two failovers, and each pass here is that of a new enactor.
  @Test
  void anOutsideTargetCatchesUpAfterItHasMissedFailOvers() throws Exception {
    planner.publish(
        FILE + "'': {type: ALIAS, ttl: 1, value: %s}\n".formatted(zone.endpoint("www")));
    try (NameServer bind =
        NameServer.start(NameServer.Kind.BIND, directory, List.of(zone.name()), "")) {
      Target target = adopt(bind);
      leaveHealthy(3);
      assertThat(pass(target)).isEmpty();

      leaveHealthy(2);
      leaveHealthy(1);
      leaveHealthy(0);
      client
          .guards()
          .set(
              SetGuardsRequest.newBuilder()
                  .setZone(zone.name())
                  .setSettings(GuardSettings.newBuilder().setMaxRemovalPercent(50))
                  .build());
      assertThat(pass(target)).isEmpty();
      awaitAnswer(bind.address(), 0);

      leaveHealthy(1);
      leaveHealthy(2);
      leaveHealthy(3);
      assertThat(pass(target)).isEmpty();
      awaitAnswer(bind.address(), 3);
    }
  }

  @Test
  void anOutsideTargetKeepsAnAddressThatNoPoolHas() throws Exception {
    try (NameServer bind =
        NameServer.start(NameServer.Kind.BIND, directory, List.of(zone.name()), "")) {
      Target target = adopt(bind);
      leaveHealthy(3);
      pass(target);
      Update update = new Update(Name.fromString(zone.name()));
      update.add(Name.fromString(zone.endpoint("www")), Type.A, 1, "192.0.2.50");
      SimpleResolver signed = new SimpleResolver(bind.address());
      signed.setTimeout(TestTimeouts.WAIT);
      signed.setTSIGKey(key().tsig());
      assertThat(signed.send(update).getRcode()).isEqualTo(Rcode.NOERROR);

      leaveHealthy(1);
      leaveHealthy(0);

      assertThat(pass(target)).singleElement().asString().contains("never-empty");
    }
  }

  private TsigKey key() throws IOException {
    return TsigKey.read(Files.writeString(directory.resolve("key"), NameServer.KEY));
  }

  private Target adopt(NameServer server) throws IOException {
    Target target = new DnsUpdateTarget("edge", server.address(), key());
    new Adoption(client, target, apex).adopt();
    return target;
  }

  private List<String> pass(Target target) {
    return new TargetPass(client, target, apex, false).run().notices();
  }

  private void leaveHealthy(int count) {
    planner.down(BACKENDS.stream().skip(count).toArray(String[]::new));
    awaitAnswer(node, count);
  }

  private void awaitAnswer(InetSocketAddress server, int healthy) {
    eventually(() -> {
      assertThat(values(server, "other", Type.A)).containsExactly(WILDCARD);
      assertThat(values(server, "www", Type.A)).hasSameElementsAs(BACKENDS.subList(0, healthy));
      assertThat(values(server, "www", Type.TXT)).hasSize(healthy == 0 ? 1 : 0);
    });
  }

  private List<String> values(InetSocketAddress server, String label, int type) throws IOException {
    Message response = ask(server, zone.endpoint(label), type);
    assertThat(response.getRcode()).isEqualTo(Rcode.NOERROR);
    return response.getSection(Section.ANSWER).stream().map(Record::rdataToString).toList();
  }

  private List<String> keys(InetSocketAddress server) throws IOException {
    return ask(server, zone.name(), Type.DNSKEY).getSection(Section.ANSWER).stream()
        .map(Record::toString)
        .toList();
  }

  private static Message ask(InetSocketAddress server, String name, int type) throws IOException {
    Message query = Message.newQuery(Record.newRecord(Name.fromString(name), type, DClass.IN));
    query.getHeader().setFlag(Flags.AD);
    return new SimpleResolver(server).send(query);
  }

  private static void eventually(ThrowingRunnable assertion) {
    await()
        .pollDelay(Duration.ZERO)
        .atMost(TestTimeouts.WAIT)
        .ignoreExceptionsInstanceOf(IOException.class)
        .untilAsserted(assertion);
  }
}
