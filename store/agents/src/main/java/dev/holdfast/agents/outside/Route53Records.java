package dev.holdfast.agents.outside;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import software.amazon.awssdk.services.route53.model.RRType;
import software.amazon.awssdk.services.route53.model.ResourceRecord;
import software.amazon.awssdk.services.route53.model.ResourceRecordSet;

/// Converts record sets to and from Route 53's form. There, a weighted set becomes one record set
/// for each value, with the value as its identifier.
final class Route53Records {

  /// The greatest weight that Route 53 accepts.
  private static final int MAX_WEIGHT = 255;

  private Route53Records() {}

  /// Scales the weights of `contents` to Route 53's range. A weight above 0 stays above 0.
  static RecordSets expressible(RecordSets contents) {
    return RecordSets.of(contents.asList().stream().map(Route53Records::scaled).toList());
  }

  private static RecordSet scaled(RecordSet set) {
    int greatest = set.isWeighted() ? Collections.max(set.weights()) : 0;
    if (greatest <= MAX_WEIGHT) {
      return set;
    }
    List<Integer> weights =
        set.weights().stream()
            .map(weight ->
                weight == 0 ? 0 : Math.max(1, Math.round((float) weight * MAX_WEIGHT / greatest)))
            .toList();
    return new RecordSet(set.type(), set.ttlSeconds(), set.rdata(), weights);
  }

  /// The first type of `contents` that Route 53 does not have.
  static Optional<RecordType> unsupported(RecordSets contents) {
    return contents.asList().stream()
        .map(RecordSet::type)
        .filter(type -> RRType.fromValue(TypeText.print(type)) == RRType.UNKNOWN_TO_SDK_VERSION)
        .findFirst();
  }

  static List<ResourceRecordSet> sets(DomainName owner, RecordSets contents) {
    List<ResourceRecordSet> sets = new ArrayList<>();
    for (RecordSet set : contents) {
      List<String> values =
          set.rdata().stream()
              .map(value -> Route53Text.value(RdataText.print(set.type(), value)))
              .toList();
      if (set.isWeighted()) {
        for (int i = 0; i < values.size(); i++) {
          String value = values.get(i);
          long weight = set.weights().get(i);
          sets.add(set(owner, set, List.of(value)).setIdentifier(value).weight(weight).build());
        }
      } else {
        sets.add(set(owner, set, values).build());
      }
    }
    return sets;
  }

  private static ResourceRecordSet.Builder set(
      DomainName owner, RecordSet set, List<String> values) {
    return ResourceRecordSet.builder()
        .name(Route53Text.name(owner))
        .type(TypeText.print(set.type()))
        .ttl((long) set.ttlSeconds())
        .resourceRecords(
            values.stream().map(value -> ResourceRecord.builder().value(value).build()).toList());
  }

  /// What Route 53 has at one name.
  ///
  /// @param foreign the types that Holdfast does not write there, with the reason
  record Held(RecordSets contents, Map<RecordType, String> foreign) {}

  static Held held(List<ResourceRecordSet> sets) {
    TreeMap<RecordType, List<ResourceRecordSet>> byType = new TreeMap<>();
    for (ResourceRecordSet set : sets) {
      byType.computeIfAbsent(TypeText.parse(set.typeAsString()), _ -> new ArrayList<>()).add(set);
    }
    List<RecordSet> contents = new ArrayList<>();
    Map<RecordType, String> foreign = new TreeMap<>();
    byType.forEach((type, ofType) -> {
      Optional<String> reason = ofType.stream().flatMap(set -> foreign(set).stream()).findFirst();
      try {
        reason.ifPresentOrElse(
            found -> foreign.put(type, found), () -> contents.add(set(type, ofType)));
      } catch (InvalidRecordException unknown) {
        foreign.put(type, "it has a value that Holdfast does not know: " + unknown.getMessage());
      }
    });
    return new Held(RecordSets.of(contents), foreign);
  }

  private static Optional<String> foreign(ResourceRecordSet set) {
    if (set.aliasTarget() != null) {
      return Optional.of("it is an alias of " + set.aliasTarget().dnsName());
    }
    if (set.healthCheckId() != null) {
      return Optional.of("it has a health check");
    }
    if (set.weight() != null && set.type() == RRType.CNAME) {
      return Optional.of("it is a CNAME with a weight");
    }
    boolean weighted = set.weight() != null && set.resourceRecords().size() == 1;
    return set.setIdentifier() == null || weighted
        ? Optional.empty()
        : Optional.of("it has a routing policy that Holdfast does not write");
  }

  /// Whether both are the same records, perhaps written differently.
  static boolean isSame(ResourceRecordSet one, ResourceRecordSet other) {
    return one.typeAsString().equals(other.typeAsString())
        && Objects.equals(one.setIdentifier(), other.setIdentifier())
        && held(List.of(one)).equals(held(List.of(other)));
  }

  private static RecordSet set(RecordType type, List<ResourceRecordSet> sets) {
    List<Rdata> values =
        sets.stream()
            .flatMap(set -> set.resourceRecords().stream())
            .map(record -> RdataText.parse(type, Route53Text.zoneFileValue(record.value())))
            .toList();
    List<Integer> weights =
        sets.stream()
            .filter(set -> set.weight() != null)
            .map(set -> set.weight().intValue())
            .toList();
    return new RecordSet(type, sets.getFirst().ttl().intValue(), values, weights);
  }
}
