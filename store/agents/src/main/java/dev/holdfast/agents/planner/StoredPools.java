package dev.holdfast.agents.planner;

import dev.holdfast.agents.health.FailurePolicy;
import dev.holdfast.agents.health.HealthResults;
import dev.holdfast.agents.health.Pool;
import dev.holdfast.agents.health.PooledRecordSet;
import dev.holdfast.endpoint.Pools;
import dev.holdfast.protocol.reports.EndpointStatus;
import dev.holdfast.record.Clients;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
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
      if (name.pools().holds(live)) {
        sets.add(set(live));
      }
    }
    return sets;
  }

  private PooledRecordSet set(RecordSet live) {
    List<PooledRecordSet> file =
        ofFiles.stream().filter(set -> set.lastResort().type().equals(live.type())).toList();
    List<PooledRecordSet.Rule> rules = new ArrayList<>();
    for (Clients clients : live.conditions()) {
      rules.add(new PooledRecordSet.Rule(clients, chain(live, rules.size() + 1, file)));
    }
    FailurePolicy policy =
        file.stream().findFirst().map(PooledRecordSet::policy).orElse(FailurePolicy.STANDARD);
    RecordSet own =
        new RecordSet(
            live.type(), live.ttlSeconds(), name.pools().of(live.type(), 0).getLast().values());
    return new PooledRecordSet("", name.owner(), own, chain(live, 0, file), policy, rules);
  }

  /// The pools of one variant, without the record's own values.
  private List<Pool> chain(RecordSet live, int variant, List<PooledRecordSet> file) {
    List<Pools.Pool> stored = name.pools().of(live.type(), variant);
    RecordSet answer = live.variant(variant);
    List<Pool> pools = new ArrayList<>();
    for (Pools.Pool pool : stored.subList(0, stored.size() - 1)) {
      pools.add(
          new Pool(
              String.valueOf(pools.size() + 1),
              pool.values().stream().map(value -> member(value, answer, file)).toList()));
    }
    return pools;
  }

  private Pool.Member member(Rdata value, RecordSet live, List<PooledRecordSet> file) {
    Optional<Pool.Member> stated =
        file.stream()
            .flatMap(set -> set.allPools().stream())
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
