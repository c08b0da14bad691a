package dev.holdfast.agents.planfile.contents;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.protocol.legacy.Pools;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.Clients;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Place;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.BackendCheck;
import dev.holdfast.v1.BackendPool;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PoolMember;
import dev.holdfast.v1.PoolRule;
import dev.holdfast.v1.PooledRecordSet;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Capacity;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Converts definitions to and from API messages.
public final class DefinitionMessages {
  private DefinitionMessages() {}

  public static PlannedEndpoint planned(Command.Desired desired) {
    PlannedEndpoint plain =
        PoolMessages.planned(
            desired.owner(), desired.contents(), desired.pools().orElse(Pools.NONE));
    if (desired.intent().isEmpty()) {
      return plain;
    }
    Intent intent = desired.intent().get();
    PlannedEndpoint.Builder message = plain.toBuilder().setEndsHandEdit(intent.endsHandEdit());
    intent.keptTypes().forEach(type -> message.addKeptTypes(TypeText.print(type)));
    return (intent.definition().isEmpty()
            ? message
            : message.setDefinition(message(intent.definition())))
        .build();
  }

  public static dev.holdfast.v1.Definition message(Definition definition) {
    var message = dev.holdfast.v1.Definition.newBuilder();
    definition.pooled().forEach(set -> message.addPooled(message(set)));
    for (Alias alias : definition.aliases()) {
      message
          .addAliasesBuilder()
          .setType(TypeText.print(alias.type()))
          .setTtlSeconds(alias.ttlSeconds())
          .setTarget(alias.target().toString());
    }
    return message.build();
  }

  private static PooledRecordSet.Builder message(PooledSet set) {
    RecordType type = set.type();
    PooledRecordSet.Builder message =
        PooledRecordSet.newBuilder()
            .setType(TypeText.print(type))
            .setTtlSeconds(set.lastResort().ttlSeconds())
            .addAllWeights(set.lastResort().weights())
            .setMinHealthyPercent(set.policy().minHealthyPercent())
            .setPolicy(PooledRecordSet.Policy.valueOf("POLICY_" + set.policy().action()))
            .setCheck(message(set.check()));
    set.lastResort().rdata().forEach(value -> message.addValues(RdataText.print(type, value)));
    set.pools().forEach(pool -> message.addPools(message(type, pool)));
    for (PooledSet.Rule rule : set.rules()) {
      PoolRule.Builder one = message.addRulesBuilder();
      rule.clients().subnets().forEach(subnet -> one.addSubnets(subnet.toString()));
      rule.clients().places().forEach(place -> one.addPlaces(place.code()));
      rule.pools().forEach(pool -> one.addPools(message(type, pool)));
    }
    return message;
  }

  private static BackendPool.Builder message(RecordType type, Pool pool) {
    BackendPool.Builder message = BackendPool.newBuilder().setName(pool.name());
    for (Pool.Member member : pool.members()) {
      message.addMembers(
          PoolMember.newBuilder()
              .setValue(RdataText.print(type, member.value()))
              .setWeight(member.weight())
              .setStatus(PoolMember.Status.valueOf("STATUS_" + member.status())));
    }
    return message;
  }

  private static BackendCheck.Builder message(HealthCheck.Options check) {
    BackendCheck.Builder message =
        BackendCheck.newBuilder()
            .setProtocol(BackendCheck.Protocol.valueOf("PROTOCOL_" + check.protocol()))
            .setPort(check.port())
            .setHost(check.host())
            .setPath(check.path())
            .setIntervalMillis(
                Math.toIntExact(check.schedule().interval().orElse(Duration.ZERO).toMillis()))
            .setRise(check.schedule().rise())
            .setFall(check.schedule().fall());
    check
        .capacity()
        .ifPresent(it ->
            message
                .getCapacityBuilder()
                .setPort(it.port())
                .setPath(it.path())
                .setPointer(it.pointer()));
    return message;
  }

  public static Definition definition(dev.holdfast.v1.Definition message) {
    if (message.getPooledCount() + message.getAliasesCount() == 0) {
      return Definition.NONE;
    }
    return new Definition(
            message.getPooledList().stream().map(DefinitionMessages::pooled).toList(),
            message.getAliasesList().stream()
                .map(it ->
                    new Alias(
                        TypeText.parse(it.getType()),
                        it.getTtlSeconds(),
                        DomainName.of(it.getTarget())))
                .toList())
        .shared();
  }

  private static PooledSet pooled(PooledRecordSet message) {
    RecordType type = TypeText.parse(message.getType());
    List<PooledSet.Rule> rules = new ArrayList<>();
    for (PoolRule rule : message.getRulesList()) {
      Clients clients =
          new Clients(
              rule.getSubnetsList().stream().map(Network::of).toList(),
              rule.getPlacesList().stream().map(Place::new).toList());
      rules.add(new PooledSet.Rule(clients, pools(type, rule.getPoolsList())));
    }
    return new PooledSet(
        new RecordSet(
            type,
            message.getTtlSeconds(),
            EndpointMessages.values(type, message.getValuesList()),
            message.getWeightsList()),
        pools(type, message.getPoolsList()),
        new FailurePolicy(
            message.getMinHealthyPercent(),
            FailurePolicy.Action.valueOf(withoutPrefix(message.getPolicy()))),
        rules,
        check(message.getCheck()));
  }

  private static List<Pool> pools(RecordType type, List<BackendPool> messages) {
    List<Pool> pools = new ArrayList<>();
    for (BackendPool pool : messages) {
      List<Pool.Member> members = new ArrayList<>();
      for (PoolMember member : pool.getMembersList()) {
        members.add(
            new Pool.Member(
                RdataText.parse(type, member.getValue()),
                member.getWeight(),
                Pool.Status.valueOf(withoutPrefix(member.getStatus()))));
      }
      pools.add(new Pool(pool.getName(), members));
    }
    return pools;
  }

  private static HealthCheck.Options check(BackendCheck message) {
    HealthCheck.Protocol protocol =
        HealthCheck.Protocol.valueOf(withoutPrefix(message.getProtocol()));
    boolean isSecure =
        protocol == HealthCheck.Protocol.HTTPS || protocol == HealthCheck.Protocol.GRPCS;
    return new HealthCheck.Options(
        protocol,
        message.getPort(),
        message.getHost(),
        message.getPath(),
        new HealthCheck.Schedule(
            Optional.of(Duration.ofMillis(message.getIntervalMillis()))
                .filter(Duration::isPositive),
            message.getRise(),
            message.getFall()),
        Optional.of(message.getCapacity())
            .filter(_ -> message.hasCapacity())
            .map(it ->
                new Capacity(
                    isSecure, message.getHost(), it.getPort(), it.getPath(), it.getPointer())));
  }

  private static String withoutPrefix(Enum<?> constant) {
    return constant.name().substring(constant.name().indexOf('_') + 1);
  }
}
