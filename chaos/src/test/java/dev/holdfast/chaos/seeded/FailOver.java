package dev.holdfast.chaos.seeded;

import static org.awaitility.Awaitility.await;

import dev.holdfast.chaos.cluster.EmptyZone;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.mapping.EndpointMessages;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.OpenPlanRequest;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.ReportBackendsRequest;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import java.util.List;
import java.util.Optional;

/// Gives a name two backends, and reports one of them as down. Nothing contacts these addresses.
final class FailOver {

  static final String NAME = "www.failover.example.";

  private static final List<Rdata> BACKENDS =
      List.of(
          RdataText.parse(RecordType.A, "127.0.0.201"),
          RdataText.parse(RecordType.A, "127.0.0.202"));
  private static final HealthCheck.Options CHECK =
      new HealthCheck.Options(HealthCheck.Protocol.TCP, 9, "", "");

  private FailOver() {}

  /// Returns when the name answers with one address, whichever that is.
  static void play(HoldfastClient client) {
    client.zones().create(EmptyZone.named("failover.example."));
    report(client, "");
    long plan =
        client
            .plans()
            .submit(
                OpenPlanRequest.newBuilder()
                    .setHeader(RequestHeader.newBuilder().setReason("a pool of two backends"))
                    .setStatesDefinitions(true)
                    .build(),
                _ -> List.of(pool()))
            .getGeneration();
    new Caller(client).enact(plan);
    awaitAddresses(client, 2);
    report(client, "connection refused");
    awaitAddresses(client, 1);
  }

  private static PlannedEndpoint pool() {
    Pool pool =
        new Pool(
            "main", BACKENDS.stream().map(it -> new Pool.Member(it, 1, Pool.Status.OBEY)).toList());
    PooledSet set =
        new PooledSet(
            new RecordSet(RecordType.A, 30, BACKENDS),
            List.of(pool),
            FailurePolicy.STANDARD,
            List.of(),
            CHECK);
    return EndpointMessages.planned(
        new Command.Desired(
            DomainName.of(NAME),
            RecordSets.of(set.whole()),
            Intent.of(new Definition(List.of(set), List.of()))));
  }

  /// @param problem of the first backend; empty if it is healthy
  private static void report(HoldfastClient client, String problem) {
    ReportBackendsRequest.Builder report = ReportBackendsRequest.newBuilder().setPlanner("checks");
    report.addBackendsBuilder().setCheck(CHECK.at(BACKENDS.getFirst()).key()).setProblem(problem);
    report.addBackendsBuilder().setCheck(CHECK.at(BACKENDS.getLast()).key());
    client.backends().report(report.build());
  }

  private static void awaitAddresses(HoldfastClient client, int count) {
    await()
        .atMost(TestTimeouts.WAIT)
        .ignoreException(HoldfastException.class)
        .until(
            () -> client.recordSets().find(NAME).map(it -> it.getRecordSets(0).getValuesCount()),
            Optional.of(count)::equals);
  }
}
