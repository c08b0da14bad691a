package dev.holdfast.agents.health;

import dev.holdfast.agents.health.HealthCheck.Options;
import dev.holdfast.agents.health.HealthCheck.Protocol;
import dev.holdfast.agents.health.HealthCheck.Schedule;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Checks of loopback ports, and pools that each have one of them.
final class TestPools {

  static final Duration OFTEN = Duration.ofMillis(50);

  private TestPools() {}

  /// One result decides its health.
  static HealthCheck check(int port, String path, Duration interval) {
    return check(port, path, new Schedule(Optional.of(interval), 1, 1));
  }

  static HealthCheck check(int port, String path, Schedule schedule) {
    return new HealthCheck(
        InetAddress.ofLiteral("127.0.0.1"),
        new Options(Protocol.HTTP, port, "www.example", path, schedule, Optional.empty()));
  }

  static DomainName owner(int place) {
    return DomainName.of("p" + place + ".example.");
  }

  /// The pool of each check has the [#owner] of its place.
  static SortedTable<DomainName, List<PooledRecordSet>> pools(List<HealthCheck> checks) {
    SortedTable<DomainName, List<PooledRecordSet>> pools = SortedTable.empty();
    for (int i = 0; i < checks.size(); i++) {
      Rdata address = RdataText.parse(RecordType.A, "127.0.0.1");
      Pool.Member member = new Pool.Member(address, 1, Pool.Status.OBEY, checks.get(i));
      PooledRecordSet set =
          new PooledRecordSet(
              "example.yaml:" + i,
              owner(i),
              new RecordSet(RecordType.A, 60, List.of(address)),
              List.of(new Pool("main", List.of(member))),
              FailurePolicy.STANDARD);
      pools = pools.plus(owner(i), List.of(set));
    }
    return pools;
  }
}
