package dev.holdfast.mapping;

import dev.holdfast.contract.Limits;
import dev.holdfast.contract.Plural;
import dev.holdfast.dns.text.ConditionText;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.record.Clients;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.GeoLocation;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.record.Variant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/// Converts record sets to messages, and back.
public final class RecordSetMessages {

  private RecordSetMessages() {}

  /// @param name the owner, or an empty text where the enclosing message has the owner
  public static dev.holdfast.v1.RecordSet message(String name, RecordSet set) {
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

  /// The record sets without the name of their owner.
  public static List<dev.holdfast.v1.RecordSet> messages(RecordSets contents) {
    return messages("", contents, _ -> true);
  }

  static List<dev.holdfast.v1.RecordSet> messages(
      String name, RecordSets contents, Predicate<RecordType> types) {
    List<dev.holdfast.v1.RecordSet> messages = new ArrayList<>(contents.asList().size());
    for (RecordSet set : contents.asList()) {
      if (types.test(set.type())) {
        messages.add(message(name, set));
      }
    }
    return messages;
  }

  /// Reads the record sets of one endpoint that a node has sent.
  public static RecordSets contents(List<dev.holdfast.v1.RecordSet> messages) {
    return RecordSets.of(Field.FROM_NODE.each(messages, RecordSetMessages::recordSet));
  }

  /// Everything an endpoint named `owner` is to hold.
  public static RecordSets contents(
      Field field, DomainName owner, List<dev.holdfast.v1.RecordSet> messages) {
    field.count(messages.size(), 0, Limits.RECORD_SETS_PER_ENDPOINT, "record sets");
    List<RecordSet> sets = new ArrayList<>(messages.size());
    for (int i = 0; i < messages.size(); i++) {
      String name = messages.get(i).getName();
      Field nameField = field.at(i).child("name");
      if (!name.isEmpty() && !Names.endpoint(nameField, name).equals(owner)) {
        throw nameField.invalid(
            "%s is not the name of its endpoint, %s; leave it out".formatted(name, owner));
      }
      sets.add(recordSet(field.at(i), messages.get(i)));
    }
    return field.read(() -> RecordSets.of(sets));
  }

  /// The record set of `message`, without its owner name.
  public static RecordSet recordSet(Field field, dev.holdfast.v1.RecordSet message) {
    RecordType type = type(field.child("type"), message.getType());
    if (type.equals(RecordType.SOA) && field.isOfRequest()) {
      throw field
          .child("type")
          .invalid(
              "the SOA belongs to the zone; change it with 'holdfast zone set-soa', or see ZoneService");
    }
    int ttl =
        field.child("ttl_seconds").number(message.getTtlSeconds(), 0, RecordSet.MAX_TTL_SECONDS);
    List<Rdata> values = values(field.child("values"), type, message.getValuesList());
    List<Integer> weights =
        weights(field.child("weights"), type, message.getWeightsList(), values.size());
    Field list = field.child("variants");
    list.count(message.getVariantsCount(), 0, RecordSet.MAX_VARIANTS, "variants");
    List<Variant> variants = new ArrayList<>(message.getVariantsCount());
    for (int i = 0; i < message.getVariantsCount(); i++) {
      variants.add(variant(list.at(i), type, message.getVariants(i)));
    }
    return field.read(() -> new RecordSet(type, ttl, values, weights, variants));
  }

  public static RecordType type(Field field, String text) {
    if (text.isEmpty()) {
      throw field.invalid("is missing; give a record type such as A");
    }
    return field.read(() -> TypeText.parse(text));
  }

  private static Variant variant(Field field, RecordType type, dev.holdfast.v1.Variant message) {
    List<Network> subnets = subnets(field, message.getSubnetsList());
    List<GeoLocation> places = places(field, message.getPlacesList());
    List<Rdata> values = values(field.child("values"), type, message.getValuesList());
    return new Variant(
        field.read(() -> new Clients(subnets, places)),
        values,
        weights(field.child("weights"), type, message.getWeightsList(), values.size()));
  }

  static List<Network> subnets(Field parent, List<String> texts) {
    return conditions(
        parent.child("subnets"), texts, parent.isOfRequest() ? ConditionText::subnet : Network::of);
  }

  /// The Java of a node may have a country that the Java of its client lacks.
  static List<GeoLocation> places(Field parent, List<String> texts) {
    return conditions(
        parent.child("places"),
        texts,
        parent.isOfRequest() ? ConditionText::place : GeoLocation::new);
  }

  private static <T> List<T> conditions(
      Field field, List<String> texts, Function<String, T> parse) {
    field.count(texts.size(), 0, RecordSet.MAX_CONDITIONS, "entries");
    return field.each(texts, (at, text) -> at.read(() -> parse.apply(text)));
  }

  private static List<Integer> weights(
      Field field, RecordType type, List<Integer> weights, int values) {
    int count = weights.size();
    if (count == 0) {
      return List.of();
    }
    if (!field.isOfRequest()) {
      return weights;
    }
    if (!RecordSet.canVary(type)) {
      throw field.invalid(
          "only A, AAAA and CNAME sets may have weights, not %s; leave them out"
              .formatted(TypeText.print(type)));
    }
    if (count != values) {
      throw field.invalid(
          Plural.format(
              "has %d {weight|weights} for %d {value|values}; give one for each value, or none",
              count, values));
    }
    for (int i = 0; i < count; i++) {
      field.at(i).number(weights.get(i), 0, RecordSet.MAX_WEIGHT);
    }
    return weights;
  }

  static List<Rdata> values(Field field, RecordType type, List<String> texts) {
    field.count(texts.size(), 1, Limits.VALUES_PER_RECORD_SET, "values");
    if (texts.size() == 1) {
      return List.of(field.at(0).read(() -> RdataText.parse(type, texts.getFirst())));
    }
    Map<Rdata, Integer> seen = new HashMap<>();
    List<Rdata> values = new ArrayList<>(texts.size());
    for (int i = 0; i < texts.size(); i++) {
      String text = texts.get(i);
      Rdata value = field.at(i).read(() -> RdataText.parse(type, text));
      Integer earlier = field.isOfRequest() ? seen.putIfAbsent(value, i) : null;
      if (earlier != null) {
        throw field.at(i).invalid("is the same as " + field.at(earlier).path());
      }
      values.add(value);
    }
    return values;
  }
}
