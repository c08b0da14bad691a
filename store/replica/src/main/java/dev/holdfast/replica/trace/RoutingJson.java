package dev.holdfast.replica.trace;

import com.google.gson.stream.JsonWriter;
import dev.holdfast.backend.Ballot;
import dev.holdfast.format.Feature;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.MaxRemoval;
import dev.holdfast.guard.MinAddresses;
import dev.holdfast.guard.Velocity;
import dev.holdfast.protocol.refresh.Conditions;
import dev.holdfast.protocol.selection.AliasResolver;
import dev.holdfast.protocol.selection.Answer;
import dev.holdfast.protocol.selection.Facts;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Fact;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.zone.NameState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Writes all that decides the answer of a name with pools or an ALIAS: its routing policy, the
/// health states and drains of its values, and its guards.
final class RoutingJson {

  private final JsonWriter json;
  private final State before;
  private final State after;

  /// Absent until a name needs it, because most commands concern only static records.
  private Optional<Facts> facts = Optional.empty();

  /// @param before the state before the command, at the time of the command
  RoutingJson(JsonWriter json, State before, State after) {
    this.json = json;
    this.before = before;
    this.after = after;
  }

  private Facts facts() {
    if (facts.isEmpty()) {
      facts = Optional.of(new Facts(before));
    }
    return facts.get();
  }

  /// Writes members of the open object of a name.
  ///
  /// @param isSame whether a refresh has left the name as it was
  /// @param stated the records that the enacted plan has for the name
  void write(NameState was, NameState is, boolean isSame, Optional<RecordSets> stated)
      throws IOException {
    json.name("routing").beginObject();
    for (PooledSet set : is.definition().pooled()) {
      json.name(set.type().toString()).beginObject();
      pooled(was, set);
      json.endObject();
    }
    for (Alias alias : is.definition().aliases()) {
      json.name(alias.type().toString()).beginObject();
      alias(was, alias, stated.flatMap(it -> it.find(alias.type())));
      json.endObject();
    }
    json.endObject();

    GuardSettings guards = is.settings();
    if (guards.minAddresses().isPresent()) {
      json.name("min_addresses").value(guards.minAddresses().getAsInt());
    }
    if (guards.maxRemovalPercent().isPresent() || guards.velocity().isPresent()) {
      json.name("limits_removals").value(true);
    }
    Optional<String> obstacle = isSame ? obstacle(was) : Optional.empty();
    if (obstacle.isPresent()) {
      json.name("held_by").value(obstacle.get());
    }
  }

  /// The freeze or guard that refuses any new answer. The guards on removals only keep some
  /// addresses, so the check judges those itself.
  private Optional<String> obstacle(NameState name) {
    if (before.freezes().stoppingAll(name.zone().orElseThrow().name(), name.owner()).isPresent()) {
      return Optional.of(Rule.FROZEN);
    }
    return Conditions.of(before, name.owner(), before.clock())
        .map(NameCondition::guard)
        .filter(
            rule -> !Set.of("", MaxRemoval.RULE, Velocity.RULE, MinAddresses.RULE).contains(rule));
  }

  private void pooled(NameState was, PooledSet set) throws IOException {
    json.name("on_failure").value(word(set.policy().action()));
    json.name("min_healthy").value(set.policy().minHealthyPercent());
    weights(json.name("default"), set.lastResort());

    Optional<RecordSet> previous = was.contents().find(set.type());
    json.name("variants").beginArray();
    for (int variant = 0; variant <= set.rules().size(); variant++) {
      json.beginObject();
      json.name("pools").beginArray();
      for (Pool pool : set.poolsOf(variant)) {
        pool(set.type(), pool);
      }
      json.endArray();
      if (previous.isPresent() && !previous.get().conditions().equals(set.conditions())) {
        weights(json.name("previous"), previous.get().forClientsOf(set.conditions(), variant));
      }
      json.endObject();
    }
    json.endArray();

    Map<Rdata, HealthCheck> checks = set.checks();
    json.name("facts").beginObject();
    for (Map.Entry<Rdata, Fact> entry : facts().of(was.owner(), set).entrySet()) {
      Rdata value = entry.getKey();
      json.name(Answer.text(set.type(), value)).beginObject();
      fact(entry.getValue());
      if (checks.containsKey(value) && hasOneBallot(was.owner(), checks.get(value).key())) {
        json.name("check").value(checks.get(value).key());
      }
      flag("kept_out", was.basis().drained().contains(value));
      flag(
          "private", before.has(Feature.PRIVATE_ADDRESSES) && Network.isPrivate(set.type(), value));
      json.endObject();
    }
    json.endObject();
  }

  private void pool(RecordType type, Pool pool) throws IOException {
    json.beginObject();
    json.name("members").beginObject();
    for (Pool.Member member : pool.where(_ -> true)) {
      json.name(Answer.text(type, member.value())).value(member.weight());
    }
    json.endObject();
    List<Pool.Member> up = pool.where(member -> member.status() == Pool.Status.UP);
    if (!up.isEmpty()) {
      CommandJson.texts(
          json.name("always_up"), up.stream().map(it -> Answer.text(type, it.value())).toList());
    }
    json.endObject();
  }

  /// Whether the health state that [HealthJson] records for the check is the one at this name.
  private boolean hasOneBallot(DomainName owner, String check) {
    List<Ballot> ballots = before.verdicts().ballots(check);
    return ballots.size() == 1
        && ballots.getFirst().callers().stream()
            .allMatch(caller -> PlannerScope.ofCaller(before, caller).covers(owner));
  }

  private void fact(Fact fact) throws IOException {
    json.name("health").value(word(fact.health()));
    if (fact.isDrained()) {
      json.name("drain").value(fact.drained() == Fact.Drained.FORCED ? "forced" : "gentle");
    }
    if (fact.weight() > 0) {
      json.name("weight").value(fact.weight());
    }
    flag("old", fact.isOld());
  }

  /// An ALIAS follows its target as it is before the command, or in the command's last step.
  private void alias(NameState was, Alias alias, Optional<RecordSet> stated) throws IOException {
    json.name("alias").value(alias.target().toString());
    CommandJson.texts(
        json.name("stated"),
        texts(alias.type(), stated.map(RecordSet::answered).orElse(List.of())));
    json.name("targets").beginArray();
    for (State state : List.of(before, after)) {
      json.beginObject();
      target(state, was.owner(), alias);
      json.endObject();
    }
    json.endArray();
  }

  private void target(State state, DomainName owner, Alias alias) throws IOException {
    RecordType type = alias.type();
    Optional<NameState> target =
        AliasResolver.answering(state.zones(), alias.target())
            .filter(it -> !it.contents().has(RecordType.CNAME))
            .filter(it -> it.definition().alias(type).isEmpty());
    Optional<RecordSet> set = target.flatMap(it -> it.contents().find(type));
    if (set.isEmpty()) {
      CommandJson.texts(json.name("reaches"), texts(type, reached(state, alias)));
      return;
    }
    variants(json.name("variants"), set.get().split());
    Map<Rdata, Fact> checked =
        target
            .get()
            .definition()
            .pooled(type)
            .map(pooled -> facts().of(target.get().owner(), pooled))
            .orElse(Map.of());
    json.name("facts").beginObject();
    for (Rdata address : set.get().answered()) {
      json.name(Answer.text(type, address)).beginObject();
      fact(new Fact(checked.getOrDefault(address, Fact.NONE).health(), 0, drain(owner, address)));
      json.endObject();
    }
    json.endObject();
  }

  /// The addresses at the end of CNAMEs and other ALIAS records, and those that planners have
  /// looked up outside the store.
  private static List<Rdata> reached(State state, Alias alias) {
    RecordSet cname = RecordSet.of(RecordType.CNAME, 0, Rdata.of(alias.target().toWire()));
    List<Rdata> reached =
        new ArrayList<>(AliasResolver.of(state.zones(), RecordSets.of(cname)).addresses());
    for (Ballot ballot : state.verdicts().ballots(alias.lookup().key())) {
      ballot.verdict().found().ifPresent(reached::addAll);
    }
    return reached;
  }

  private Fact.Drained drain(DomainName owner, Rdata address) {
    return before.drains().holding(address).stream()
        .filter(it -> !it.isExpired(before.clock()) && it.covers(owner, before.zones()))
        .map(it -> it.isForced() ? Fact.Drained.FORCED : Fact.Drained.YES)
        .max(Comparator.naturalOrder())
        .orElse(Fact.Drained.NO);
  }

  /// Writes the answer of each variant of a record set, the default rule first.
  static void variants(JsonWriter json, List<RecordSet> variants) throws IOException {
    json.beginArray();
    for (RecordSet variant : variants) {
      weights(json, variant);
    }
    json.endArray();
  }

  /// Writes the values that clients can get, each with its weight.
  private static void weights(JsonWriter json, RecordSet set) throws IOException {
    json.beginObject();
    for (int i = 0; i < set.rdata().size(); i++) {
      if (set.isAnswerable(i)) {
        json.name(Answer.text(set.type(), set.rdata().get(i)))
            .value(set.isWeighted() ? set.weights().get(i) : 1);
      }
    }
    json.endObject();
  }

  private static List<String> texts(RecordType type, List<Rdata> values) {
    return values.stream().map(it -> Answer.text(type, it)).distinct().toList();
  }

  private void flag(String name, boolean isSet) throws IOException {
    if (isSet) {
      json.name(name).value(true);
    }
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
