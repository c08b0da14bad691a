package dev.holdfast.server.translation;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Live;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.record.Variant;
import dev.holdfast.v1.ChangeCause;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.PlannedEndpoint;
import java.util.List;
import java.util.function.Predicate;

/// Endpoints and their record sets as messages.
public final class EndpointMessages {

  private EndpointMessages() {}

  public static LiveEndpoint live(DomainName zone, DomainName owner, Live live) {
    return live(zone, owner, live, type -> true);
  }

  /// @param types only record sets of these types are included
  public static LiveEndpoint live(
      DomainName zone, DomainName owner, Live live, Predicate<RecordType> types) {
    Change change = live.change();
    String name = owner.toString();
    return LiveEndpoint.newBuilder()
        .setName(name)
        .setGeneration(live.generation())
        .setFence(live.fence() < live.generation() ? live.fence() : 0)
        .addAllRecordSets(recordSets(name, live.contents(), types))
        .setZone(zone.toString())
        .setRevision(change.revision())
        .setAuthor(change.author())
        .setReason(change.reason())
        .setCause(
            change
                .cause()
                .map(EndpointMessages::cause)
                .orElse(ChangeCause.CHANGE_CAUSE_UNSPECIFIED))
        .setEnactedAt(Times.message(change.at()))
        .build();
  }

  public static ChangeCause cause(Change.Cause cause) {
    return switch (cause) {
      case UNDO -> ChangeCause.CHANGE_CAUSE_UNDO;
      case HEALTH -> ChangeCause.CHANGE_CAUSE_HEALTH;
      case DRAIN -> ChangeCause.CHANGE_CAUSE_DRAIN;
      case UNDRAIN -> ChangeCause.CHANGE_CAUSE_UNDRAIN;
      case DRAIN_EXPIRY -> ChangeCause.CHANGE_CAUSE_DRAIN_EXPIRY;
      case ALIAS -> ChangeCause.CHANGE_CAUSE_ALIAS;
    };
  }

  /// An endpoint whose zone was deleted at `revision`; it has no answers.
  ///
  /// @param last the generation of its last answers
  public static LiveEndpoint gone(DomainName zone, DomainName owner, long last, long revision) {
    return LiveEndpoint.newBuilder()
        .setName(owner.toString())
        .setGeneration(last)
        .setZone(zone.toString())
        .setRevision(revision)
        .build();
  }

  /// Only which endpoint it is.
  public static LiveEndpoint name(DomainName zone, DomainName owner) {
    return LiveEndpoint.newBuilder().setName(owner.toString()).setZone(zone.toString()).build();
  }

  public static PlannedEndpoint planned(DomainName owner, RecordSets contents) {
    String name = owner.toString();
    return PlannedEndpoint.newBuilder()
        .setName(name)
        .addAllRecordSets(recordSets(name, contents, type -> true))
        .build();
  }

  private static List<dev.holdfast.v1.RecordSet> recordSets(
      String name, RecordSets contents, Predicate<RecordType> types) {
    return contents.asList().stream()
        .filter(set -> types.test(set.type()))
        .map(set -> recordSet(name, set))
        .toList();
  }

  public static dev.holdfast.v1.RecordSet recordSet(DomainName owner, RecordSet set) {
    return recordSet(owner.toString(), set);
  }

  public static dev.holdfast.v1.RecordSet recordSet(String name, RecordSet set) {
    dev.holdfast.v1.RecordSet.Builder message =
        dev.holdfast.v1.RecordSet.newBuilder()
            .setName(name)
            .setType(TypeText.print(set.type()))
            .setTtlSeconds(set.ttlSeconds())
            .addAllWeights(set.weights());
    for (Rdata value : set.rdata()) {
      message.addValues(RdataText.print(set.type(), value));
    }
    for (Variant variant : set.variants()) {
      dev.holdfast.v1.Variant.Builder one =
          message.addVariantsBuilder().addAllWeights(variant.weights());
      variant.clients().subnets().forEach(subnet -> one.addSubnets(subnet.toString()));
      variant.clients().places().forEach(place -> one.addPlaces(place.code()));
      variant.rdata().forEach(value -> one.addValues(RdataText.print(set.type(), value)));
    }
    return message.build();
  }
}
