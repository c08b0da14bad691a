package dev.holdfast.agents.planfile.contents;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.record.Clients;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Place;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.record.Variant;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.RecordSet;
import java.util.ArrayList;
import java.util.List;

/// Converts endpoints to and from API messages.
public final class EndpointMessages {

  private EndpointMessages() {}

  public static PlannedEndpoint planned(DomainName owner, RecordSets contents) {
    PlannedEndpoint.Builder endpoint = PlannedEndpoint.newBuilder().setName(owner.toString());
    contents.forEach(set -> endpoint.addRecordSets(message(set)));
    return endpoint.build();
  }

  public static RecordSets contents(List<RecordSet> messages) {
    return RecordSets.of(messages.stream().map(EndpointMessages::recordSet).toList());
  }

  private static dev.holdfast.record.RecordSet recordSet(RecordSet message) {
    RecordType type = TypeText.parse(message.getType());
    return new dev.holdfast.record.RecordSet(
        type,
        message.getTtlSeconds(),
        values(type, message.getValuesList()),
        message.getWeightsList(),
        message.getVariantsCount() == 0
            ? List.of()
            : message.getVariantsList().stream().map(variant -> variant(type, variant)).toList());
  }

  private static Variant variant(RecordType type, dev.holdfast.v1.Variant message) {
    Clients clients =
        new Clients(
            message.getSubnetsList().stream().map(Network::of).toList(),
            message.getPlacesList().stream().map(Place::new).toList());
    return new Variant(clients, values(type, message.getValuesList()), message.getWeightsList());
  }

  static List<Rdata> values(RecordType type, List<String> texts) {
    List<Rdata> values = new ArrayList<>(texts.size());
    texts.forEach(text -> values.add(RdataText.parse(type, text)));
    return values;
  }

  private static RecordSet message(dev.holdfast.record.RecordSet set) {
    RecordSet.Builder message =
        RecordSet.newBuilder()
            .setType(TypeText.print(set.type()))
            .setTtlSeconds(set.ttlSeconds())
            .addAllWeights(set.weights());
    set.rdata().forEach(value -> message.addValues(RdataText.print(set.type(), value)));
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
