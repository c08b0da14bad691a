package dev.holdfast.chaos.bench;

import dev.holdfast.chaos.measure.WrongResultException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.ZoneExport;
import dev.holdfast.v1.ExportZoneRequest;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.RecordSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Exports the zone and requires exactly the planned endpoints, types, TTLs and values.
final class Export {

  /// @param values as a set, because their order carries no meaning
  private record Contents(int ttlSeconds, Set<String> values) {}

  private Export() {}

  /// @return how many endpoints were compared
  /// @throws WrongResultException if anything differs
  static long check(HoldfastClient client, LargeZone zone) {
    Map<String, Map<String, Contents>> expected = new TreeMap<>();
    zone.endpoints()
        .forEach(each -> expected.put(each.getName(), contents(each.getRecordSetsList())));
    Map<String, Map<String, Contents>> found = new TreeMap<>();
    ExportZoneRequest request = ExportZoneRequest.newBuilder().setName(zone.name()).build();
    try (ZoneExport export = client.zones().export(request)) {
      while (export.hasNext()) {
        LiveEndpoint each = export.next();
        found.put(each.getName(), contents(each.getRecordSetsList()));
      }
    }
    if (!found.equals(expected)) {
      throw new WrongResultException(difference(expected, found));
    }
    return found.size();
  }

  private static Map<String, Contents> contents(List<RecordSet> sets) {
    return sets.stream()
        .collect(
            Collectors.toMap(
                RecordSet::getType,
                set -> new Contents(set.getTtlSeconds(), Set.copyOf(set.getValuesList()))));
  }

  private static String difference(
      Map<String, Map<String, Contents>> expected, Map<String, Map<String, Contents>> found) {
    for (String name : expected.keySet()) {
      if (!expected.get(name).equals(found.get(name))) {
        return "%s was written as %s and exported as %s"
            .formatted(name, expected.get(name), found.get(name));
      }
    }
    return "%d endpoints were written and %d exported".formatted(expected.size(), found.size());
  }
}
