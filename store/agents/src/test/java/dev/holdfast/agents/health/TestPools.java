package dev.holdfast.agents.health;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.protocol.selection.Selection;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.testing.SelfSignedCertificate;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Fact;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.HealthCheck.Options;
import dev.holdfast.wanted.HealthCheck.Protocol;
import dev.holdfast.wanted.HealthCheck.Schedule;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Checks of loopback ports, and pools that each have one of them.
public final class TestPools {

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

  /// Trusts this certificate and no other.
  static Probe trusting(SelfSignedCertificate certificate) {
    TrustedAuthorities authorities = TrustedAuthorities.of(certificate.trusted());
    return new Probe(() -> authorities);
  }

  static DomainName owner(int index) {
    return DomainName.of("p" + index + ".example.");
  }

  /// The pool of each check has the [#owner] of its place.
  static SortedTable<DomainName, List<PoolHealth.Checked>> pools(List<HealthCheck> checks) {
    SortedTable<DomainName, List<PoolHealth.Checked>> pools = SortedTable.empty();
    for (int i = 0; i < checks.size(); i++) {
      Rdata address = RdataText.parse(RecordType.A, "127.0.0.1");
      Pool.Member member = new Pool.Member(address, 1, Pool.Status.OBEY);
      PooledSet set =
          new PooledSet(
              new RecordSet(RecordType.A, 60, List.of(address)),
              List.of(new Pool("main", List.of(member))),
              FailurePolicy.STANDARD,
              List.of(),
              checks.get(i).options());
      pools =
          pools.plus(
              owner(i),
              List.of(
                  new PoolHealth.Checked(
                      "example.yaml:" + i, new Definition(List.of(set), List.of()))));
    }
    return pools;
  }

  /// What the store selects after a time in which all was healthy.
  public static Optional<RecordSet> select(
      PooledSet set, Predicate<HealthCheck> isDown, Predicate<Rdata> isDrained) {
    Map<Rdata, HealthCheck> checks = set.checks();
    Map<Rdata, Fact> facts = new HashMap<>();
    for (Rdata value : set.values()) {
      boolean fails = checks.containsKey(value) && isDown.test(checks.get(value));
      facts.put(
          value,
          new Fact(
              fails ? Fact.Health.DOWN : Fact.Health.UP,
              0,
              isDrained.test(value) ? Fact.Drained.FORCED : Fact.Drained.NO));
    }
    return Selection.of(set, facts, Optional.of(set.whole()), _ -> true);
  }
}
