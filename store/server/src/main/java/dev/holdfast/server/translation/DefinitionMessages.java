package dev.holdfast.server.translation;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.BackendCheck;
import dev.holdfast.v1.BackendPool;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PoolMember;
import dev.holdfast.v1.PoolRule;
import dev.holdfast.v1.PooledRecordSet;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import java.time.Duration;

/// Definitions as messages.
public final class DefinitionMessages {
  private DefinitionMessages() {}

  /// An endpoint of a plan with all that the plan states about it.
  public static PlannedEndpoint planned(DomainName owner, RecordSets contents, Intent intent) {
    PlannedEndpoint.Builder message =
        EndpointMessages.planned(owner, contents).toBuilder()
            .setEndsHandEdit(intent.endsHandEdit());
    intent.keptTypes().forEach(type -> message.addKeptTypes(TypeText.print(type)));
    return (intent.definition().isEmpty()
            ? message
            : message.setDefinition(message(intent.definition())))
        .build();
  }

  public static LiveEndpoint with(LiveEndpoint endpoint, Definition definition) {
    return definition.isEmpty()
        ? endpoint
        : endpoint.toBuilder().setDefinition(message(definition)).build();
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
}
