package dev.holdfast.agents.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.health.HealthChecks;
import dev.holdfast.agents.health.TestBackend;
import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.server.TestCluster;
import dev.holdfast.v1.Backend;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.v1.DriftEntry;
import dev.holdfast.v1.GetPlanRequest;
import dev.holdfast.v1.ListBackendsRequest;
import dev.holdfast.v1.ListDriftRequest;
import dev.holdfast.v1.ListPlansRequest;
import dev.holdfast.v1.Plan;
import dev.holdfast.v1.PlanState;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Type;

/// ALIAS records and pools of CNAMEs, with running planners, real nodes and a resolver on loopback.
/// Nothing connects to the addresses of an ALIAS.
@Tag("thorough")
class NamesAsTargetsTest {

  private static final Duration WAIT_LIMIT = Duration.ofMinutes(1);
  private static final Duration OFTEN = Duration.ofMillis(100);

  private final HoldfastClient client = TestCluster.shared().client("resolving-planner");
  private final LiveZone zone = LiveZone.create(client);
  private final TestResolver resolver = new TestResolver();
  private final List<Thread> planners = new ArrayList<>();

  /// Reports outlast a test, so each test has its own target.
  private final String target = "lb." + zone.name() + "example.";

  @TempDir Path directory;

  NamesAsTargetsTest() throws IOException {}

  @AfterEach
  void stop() throws Exception {
    for (Thread planner : planners) {
      planner.interrupt();
      planner.join();
    }
    resolver.close();
    client.close();
  }

  @Test
  void followsTheTargetAndKeepsAFamilyWhoseLookupFails() throws IOException {
    resolver.has(
        target + " CNAME b.example.", "b.example. A 192.0.2.1", "b.example. AAAA 2001:db8::1");
    write(apex("one"));
    start("a", resolver);
    awaitValues("", "192.0.2.1", "ns1.test.", "\"one\"", "2001:db8::1");

    resolver.fail(Type.AAAA);
    resolver.has(target + " A 192.0.2.2");
    eventually(() -> assertThat(drift()).containsExactly(DriftCause.DRIFT_CAUSE_LOOKUP_FAILED));
    write(apex("two"));
    awaitValues("", "192.0.2.2", "ns1.test.", "\"two\"", "2001:db8::1");

    resolver.fail(0);
    awaitValues("", "192.0.2.2", "ns1.test.", "\"two\"");
    eventually(() -> assertThat(drift()).isEmpty());

    resolver.has();
    eventually(() -> assertThat(backends().filter(Backend::getDown)).hasSize(2));
    write(apex("three"));
    awaitValues("", "192.0.2.2", "ns1.test.", "\"three\"");
  }

  @Test
  void publishesTheAddressesOfTheFirstPlannerThatHasAResult() throws IOException {
    try (TestResolver elsewhere = new TestResolver()) {
      resolver.has(target + " A 192.0.2.1");
      elsewhere.has(target + " A 192.0.2.2");
      write("www: {type: ALIAS, ttl: 60, value: %s}".formatted(target));
      start("b", elsewhere);
      awaitValues("www", "192.0.2.2");

      start("a", resolver);
      awaitValues("www", "192.0.2.1");
      long generation = zone.generation("www");
      elsewhere.has(target + " A 192.0.2.3");
      int queries = elsewhere.queries();
      eventually(() -> assertThat(elsewhere.queries()).isGreaterThan(queries + 40));
      awaitValues("www", "192.0.2.1");
      assertThat(zone.generation("www")).isEqualTo(generation);

      resolver.fail(Type.ANY);
      awaitValues("www", "192.0.2.3");
    }
  }

  @Test
  void readsATargetOfTheStoreFromTheStoreAndRefusesALoop() throws IOException {
    String file =
        """
        www: {type: Route53Provider/ALIAS, value: {type: A, name: next}}
        next: {type: CNAME, value: any.lb.%1$s}
        '*.lb': {type: A, value: %2$s}
        one: {type: ALIAS, ttl: 60, value: two.%1$s}
        two: {type: CNAME, value: one.%1$s}
        """;
    write(file.formatted(zone.name(), "192.0.2.1"));
    start("a", resolver);
    awaitValues("www", "192.0.2.1");

    write(file.formatted(zone.name(), "192.0.2.2"));
    awaitValues("www", "192.0.2.2");

    eventually(() -> assertThat(drift()).containsExactly(DriftCause.DRIFT_CAUSE_FILE_ERROR));
    assertThat(resolver.queries()).isZero();
    assertThatThrownBy(() -> submit(List.of()))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContaining("the ALIAS leads back to one.");
  }

  @Test
  void resolvesOnceForASubmittedPlanAndWarnsOfLookupsThatFail() throws IOException {
    resolver.has(target + " A 192.0.2.1");
    write(
        """
        www: {type: ALIAS, ttl: 60, value: %s}
        shop: {type: ALIAS, ttl: 60, value: www.%s}
        new: {type: ALIAS, ttl: 60, value: missing.example.}
        """
            .formatted(target, zone.name()));

    assertThat(submit(List.of(resolver.address())))
        .hasSize(2)
        .allMatch(line -> line.endsWith("missing.example. has no address"));
    assertThat(submit(List.of()))
        .hasSize(6)
        .allMatch(line -> line.endsWith("no --resolver is given"));

    assertThat(zone.addresses("www")).containsExactly("192.0.2.1");
    assertThat(zone.addresses("shop")).containsExactly("192.0.2.1");
    assertThat(zone.live("new")).isEmpty();
  }

  @Test
  void failsOverBetweenNamesButNotBecauseTheResolverFails() throws IOException {
    String spare = "spare." + target;
    String[] records = {target + " A 127.0.0.1", target + " A 127.0.0.3", spare + " A 127.0.0.2"};
    try (TestBackend first = new TestBackend("127.0.0.1", 0);
        TestBackend second = new TestBackend("127.0.0.2", first.port())) {
      resolver.has(records);
      write(
          """
          www:
            type: CNAME
            value: last.example.
            dynamic:
              pools: {main: {values: [{value: %s}], fallback: spare}, spare: {values: [{value: %s}]}}
              rules: [{pool: main}]
            octodns: {healthcheck: {protocol: HTTP, port: %d, host: null}}
            holdfast: {policy: fallback, rise: 1}
          """
              .formatted(target, spare, first.port()));
      start("a", resolver);
      awaitValues("www", target);
      assertThat(second.requests())
          .contains(spare.replaceFirst("\\.$", ":" + first.port() + "/_dns"));

      first.answerWith(503);
      awaitValues("www", spare);
      first.answerWith(200);
      awaitValues("www", target);

      resolver.fail(Type.ANY);
      int queries = resolver.queries();
      eventually(() -> assertThat(resolver.queries()).isGreaterThan(queries + 40));
      assertThat(backends()).hasSize(2).noneMatch(Backend::getDown);

      resolver.has(records[2]);
      resolver.fail(0);
      awaitValues("www", spare);
    }
  }

  private String apex(String text) {
    return "'': [{type: ALIAS, ttl: 60, value: %s}, {type: TXT, value: %s}]"
        .formatted(target, text);
  }

  private void write(String yaml) throws IOException {
    Path written = Files.writeString(directory.resolve(".new"), yaml);
    Files.move(written, directory.resolve(zone.name() + "yaml"), StandardCopyOption.ATOMIC_MOVE);
  }

  /// Submits and enacts the files once, and returns the warnings.
  private List<String> submit(List<InetSocketAddress> resolvers) throws IOException {
    List<String> warnings = new ArrayList<>();
    var files = PlanDirectory.read(directory);
    zone.enact(
        new SubmittedFiles(client, resolvers, warnings::add)
            .submit("a test", () -> files)
            .getGeneration());
    return warnings;
  }

  private void start(String name, TestResolver own) {
    PlannerLoop loop =
        new PlannerLoop(
            client,
            name + "@" + zone.name(),
            PlanSource.of(directory),
            OFTEN,
            Duration.ZERO,
            new HealthChecks(OFTEN, WAIT_LIMIT),
            List.of(own.address()),
            "");
    planners.add(
        Thread.ofPlatform()
            .start(() -> {
              try (loop) {
                loop.run();
              } catch (InterruptedException _) {
                // The test is over.
              }
            }));
  }

  private void awaitValues(String label, String... expected) {
    String name = label.isEmpty() ? zone.name() : zone.endpoint(label);
    eventually(() -> {
      assertThat(
              client.recordSets().find(name).stream()
                  .flatMap(endpoint -> endpoint.getRecordSetsList().stream())
                  .flatMap(set -> set.getValuesList().stream()))
          .containsExactlyInAnyOrder(expected);
    });
  }

  /// Enacts the plans of this test meanwhile; an enactor would take those of other tests too.
  private void eventually(ThrowingRunnable assertion) {
    await()
        .atMost(WAIT_LIMIT)
        .untilAsserted(() -> {
          client
              .plans()
              .list(ListPlansRequest.newBuilder().addStates(PlanState.PLAN_STATE_SEALED).build())
              .filter(plan -> plan.getPlanner().endsWith("@" + zone.name()))
              .map(Plan::getGeneration)
              .filter(plan ->
                  client
                          .plans()
                          .page(GetPlanRequest.newBuilder().setGeneration(plan).build())
                          .getWaitingEndpointCount()
                      > 0)
              .forEach(zone::enact);
          assertion.run();
        });
  }

  private Stream<Backend> backends() {
    return client
        .backends()
        .list(ListBackendsRequest.getDefaultInstance())
        .filter(backend -> backend.getCheck().contains(target));
  }

  private Stream<DriftCause> drift() {
    return client
        .planners()
        .drift(ListDriftRequest.newBuilder().setZone(zone.name()).build())
        .getEntriesList()
        .stream()
        .map(DriftEntry::getCause);
  }
}
