package dev.holdfast.agents.planner;

import dev.holdfast.agents.health.FailurePolicy;
import dev.holdfast.agents.health.HealthResults;
import dev.holdfast.agents.health.Pool;
import dev.holdfast.agents.health.PooledRecordSet;
import dev.holdfast.endpoint.Pools;
import dev.holdfast.protocol.EndpointStatus;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Rebuilds the pooled record sets of a name from the pools in the store. While a guard holds back
/// the change of its files, a name fails over within these, and nothing of the change goes live.
///
/// The store has no checks and no policies, so those come from the files. A value that has no check
/// with a result stays if it is live, and is not published otherwise.
///
/// @param ofFiles the pooled record sets of the name: those of its earlier files, then the present
///   ones
record StoredPools(EndpointStatus name, List<PooledRecordSet> ofFiles, HealthResults health) {

  /// One for each live record set that has only values of the stored pools.
  List<PooledRecordSet> sets() {
    List<PooledRecordSet> sets = new ArrayList<>();
    for (RecordSet live : name.live()) {
      List<Pools.Pool> stored =
          name.pools().inOrder().stream().filter(pool -> pool.type().equals(live.type())).toList();
      if (name.pools().allows(RecordSets.NONE, RecordSets.of(live))) {
        sets.add(set(live, stored));
      }
    }
    return sets;
  }

  private PooledRecordSet set(RecordSet live, List<Pools.Pool> stored) {
    List<PooledRecordSet> file =
        ofFiles.stream().filter(set -> set.lastResort().type().equals(live.type())).toList();
    List<Pool> pools = new ArrayList<>();
    for (Pools.Pool pool : stored.subList(0, stored.size() - 1)) {
      pools.add(
          new Pool(
              String.valueOf(pools.size() + 1),
              pool.values().stream().map(value -> member(value, live, file)).toList()));
    }
    FailurePolicy policy =
        file.stream().findFirst().map(PooledRecordSet::policy).orElse(FailurePolicy.STANDARD);
    RecordSet own = new RecordSet(live.type(), live.ttlSeconds(), stored.getLast().values());
    return new PooledRecordSet("", name.owner(), own, pools, policy);
  }

  private Pool.Member member(Rdata value, RecordSet live, List<PooledRecordSet> file) {
    Optional<Pool.Member> stated =
        file.stream()
            .flatMap(set -> set.pools().stream())
            .flatMap(pool -> pool.members().stream())
            .filter(member -> member.address().equals(value))
            .findFirst();
    int place = live.rdata().indexOf(value);
    int weight =
        !live.isWeighted()
            ? 1
            : place >= 0
                ? Math.max(1, live.weights().get(place))
                : stated.map(Pool.Member::weight).orElse(1);
    return stated
        .filter(member ->
            member.status() == Pool.Status.UP
                || member.status() == Pool.Status.OBEY && health.isKnown(member.check()))
        .map(member -> new Pool.Member(value, weight, member.status(), member.check()))
        .orElseGet(() ->
            Pool.Member.unchecked(value, weight, place >= 0 ? Pool.Status.UP : Pool.Status.DOWN));
  }
}
