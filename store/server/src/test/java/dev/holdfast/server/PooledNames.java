package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.ConditionServiceGrpc;
import dev.holdfast.v1.DriftEntry;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.ListConditionsRequest;
import dev.holdfast.v1.ListDriftRequest;
import dev.holdfast.v1.NameCondition;
import dev.holdfast.v1.PlannerServiceGrpc;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Gives names pools or an ALIAS, and reports their backends, as a planner does. Nothing contacts
/// the backends.
record PooledNames(OneNode one) {

  private static final HealthCheck.Options CHECK =
      new HealthCheck.Options(HealthCheck.Protocol.TCP, 80, "", "");

  /// A record with a TTL of 30 seconds.
  ///
  /// @param pools in the order of preference, each with its values separated by spaces
  static Command.Desired pooled(String name, String... pools) {
    return pooled(FailurePolicy.STANDARD, name, pools);
  }

  static Command.Desired failingClosed(String name, String... pools) {
    return pooled(new FailurePolicy(50, FailurePolicy.Action.FAIL_CLOSED), name, pools);
  }

  private static Command.Desired pooled(FailurePolicy policy, String name, String... pools) {
    RecordType type = pools[0].endsWith(".") ? RecordType.CNAME : RecordType.A;
    List<Pool> chain = Stream.of(pools).map(pool -> pool(type, pool)).toList();
    PooledSet set =
        new PooledSet(
            RecordSet.of(type, 30, chain.getFirst().values().getFirst()),
            chain,
            policy,
            List.of(),
            CHECK);
    return new Command.Desired(
        DomainName.of(name),
        RecordSets.of(set.whole()),
        Intent.of(new Definition(List.of(set), List.of())));
  }

  private static Pool pool(RecordType type, String values) {
    Pool.Status status = type.isAddress() ? Pool.Status.OBEY : Pool.Status.UP;
    return new Pool(
        values,
        Stream.of(values.split(" "))
            .map(value -> new Pool.Member(RdataText.parse(type, value), 1, status))
            .toList());
  }

  /// An ALIAS with a TTL of an hour.
  static Command.Desired alias(String name, String target) {
    Alias alias = new Alias(RecordType.A, 3600, DomainName.of(target));
    return new Command.Desired(
        DomainName.of(name), RecordSets.NONE, Intent.of(new Definition(List.of(), List.of(alias))));
  }

  long seal(Command.Desired... names) {
    submit(
        new Command.OpenPlan(
            Optional.of(
                new PlanOrigin(
                    PlanOrigin.Source.FILES, "planner-1", new FilesVersion(1, 1), false, true))));
    long generation =
        state().plans().all().stream().mapToLong(Plan::generation).max().orElseThrow();
    submit(new Command.StageRecordSets(generation, 0, List.of(names)));
    PlanContents staged = ((Plan.Open) state().plans().find(generation).orElseThrow()).contents();
    submit(new Command.SealPlan(generation, staged.digest(), names.length, staged.recordSets()));
    return generation;
  }

  void enact(Command.Desired... names) {
    one.planner().enactAll(seal(names));
  }

  void up(String... addresses) {
    report("planner-1", "", addresses);
  }

  void down(String... addresses) {
    report("planner-1", "refused", addresses);
  }

  void report(String planner, String problem, String... addresses) {
    List<Backend> backends =
        Stream.of(addresses)
            .map(it ->
                new Backend(CHECK.at(RdataText.parse(RecordType.A, it)).key(), problem, List.of()))
            .toList();
    submit(new Command.ReportBackends(planner, backends, false, true, List.of()));
  }

  private void submit(Command command) {
    assertThat(
            one.replica().submit(Request.of("tester", command)).join().reply().outcome().refusals())
        .isEmpty();
  }

  private State state() {
    return one.replica().applied().state();
  }

  NameCondition condition(String name) {
    return ConditionServiceGrpc.newBlockingStub(one.node().channel())
        .listConditions(ListConditionsRequest.newBuilder().addNames(name).build())
        .getNames(0);
  }

  List<DriftEntry> drift() {
    return PlannerServiceGrpc.newBlockingStub(one.node().channel())
        .listDrift(ListDriftRequest.getDefaultInstance())
        .getEntriesList();
  }

  List<String> answer(String name) {
    return one.node()
        .recordSets()
        .getRecordSets(GetRecordSetsRequest.newBuilder().addNames(name).build())
        .getEndpoints(0)
        .getRecordSets(0)
        .getValuesList();
  }

  void awaitAnswer(String name, String... values) {
    await()
        .pollInterval(Duration.ofMillis(20))
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(answer(name)).containsExactly(values));
  }

  /// Waits until a whole line of the metrics matches.
  void awaitMetric(String pattern) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() ->
            assertThat(one.node().get("/metrics").body()).containsPattern("\n" + pattern + "\n"));
  }
}
