package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Pools;
import dev.holdfast.plan.Plan;
import dev.holdfast.record.Clients;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The first definition of a name that has only the stored pools of release 0.2.0, while an edit
/// waits there. Without it the name would not fail over until the edit goes live.
///
/// The values, their order and the TTL come from the stored pools, so nothing of the edit that a
/// guard would judge gets through. That release has stored neither checks nor policies, so those
/// come from the waiting plan.
public final class LiveDefinition {

  private LiveDefinition() {}

  /// Whether the endpoint answers from stored pools, and has no definition.
  public static boolean isMissing(Endpoint endpoint) {
    Pools pools = endpoint.pools();
    return !pools.isEmpty()
        && endpoint.live().definition().isEmpty()
        && pools.inOrder().stream()
            .anyMatch(pool ->
                endpoint.live().contents().find(pool.type()).map(pools::holds).orElse(true));
  }

  /// Empty if the plan has no check for the name, or defines what is live by itself.
  static Optional<Definition> of(NameState name, Plan.Sealed waiting) {
    Wanted planned = waiting.contents().wanted(name.owner());
    if (ChangeKind.isFirstDefinition(name, planned)) {
      return Optional.empty();
    }
    try {
      List<PooledSet> sets =
          name.pools().inOrder().stream()
              .map(Pools.Pool::type)
              .distinct()
              .flatMap(type ->
                  planned
                      .definition()
                      .pooled(type)
                      .or(() -> planned.definition().pooled().stream().findFirst())
                      .flatMap(model -> set(name, type, model))
                      .stream())
              .toList();
      return Optional.of(new Definition(sets, List.of()))
          .filter(it -> !it.isEmpty() && new Wanted(name.contents(), it).isValid());
    } catch (InvalidRecordException _) {
      // The store has accepted pools that no record can have. The name stays unchecked.
      return Optional.empty();
    }
  }

  private static Optional<PooledSet> set(NameState name, RecordType type, PooledSet model) {
    Optional<RecordSet> live = name.contents().find(type);
    List<Pools.Pool> stored = name.pools().of(type, 0);
    if (stored.isEmpty()
        || !live.map(name.pools()::holds)
            .orElse(model.policy().action() == FailurePolicy.Action.FAIL_CLOSED)) {
      return Optional.empty();
    }
    List<PooledSet.Rule> rules = new ArrayList<>();
    for (Clients clients : live.map(RecordSet::conditions).orElse(List.of())) {
      int variant = rules.size() + 1;
      rules.add(
          new PooledSet.Rule(
              clients,
              pools(name.pools().of(type, variant), live.map(it -> it.variant(variant)), model)));
    }
    return Optional.of(
        new PooledSet(
            new RecordSet(type, stored.getLast().ttlSeconds(), stored.getLast().values()),
            pools(stored, live.map(it -> it.variant(0)), model),
            model.policy(),
            rules,
            model.check()));
  }

  /// The last of the stored pools holds the record's own values.
  private static List<Pool> pools(
      List<Pools.Pool> stored, Optional<RecordSet> live, PooledSet model) {
    return stored.subList(0, stored.size() - 1).stream()
        .map(it -> pool(it.values(), live, model))
        .toList();
  }

  private static Pool pool(List<Rdata> values, Optional<RecordSet> live, PooledSet model) {
    Optional<Pool> similar =
        model.allPools().stream()
            .filter(it -> !Collections.disjoint(it.values(), values))
            .max(
                Comparator.comparingLong(
                    it -> it.values().stream().filter(values::contains).count()));
    Optional<RecordSet> answer = live.filter(it -> values.containsAll(it.rdata()));
    List<Pool.Member> members = new ArrayList<>();
    for (Rdata value : values) {
      Optional<Pool.Member> planned =
          similar.flatMap(
              it -> it.where(member -> member.value().equals(value)).stream().findFirst());
      int weight = planned.map(Pool.Member::weight).orElse(1);
      members.add(
          new Pool.Member(
              value,
              answer.map(it -> liveWeight(it, value, weight)).orElse(weight),
              planned.map(Pool.Member::status).orElse(Pool.Status.OBEY)));
    }
    return new Pool(similar.map(Pool::name).orElse("live"), members);
  }

  private static int liveWeight(RecordSet answer, Rdata value, int otherwise) {
    if (!answer.isWeighted()) {
      return 1;
    }
    int place = answer.rdata().indexOf(value);
    return place < 0 ? otherwise : Math.max(1, answer.weights().get(place));
  }
}
