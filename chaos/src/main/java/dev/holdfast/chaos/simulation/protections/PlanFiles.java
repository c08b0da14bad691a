package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.chaos.simulation.actor.PlanSources;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// One version of the plan files of both zones.
record PlanFiles(SortedMap<DomainName, SortedMap<RecordType, Stated>> entries) {

  static final int ALIAS_TTL_SECONDS = 120;

  /// Parsing would take most of a run's time. So each entry is parsed once for all runs and names.
  private static final Map<SortedMap<RecordType, Stated>, PlannedContents> PARSED =
      new ConcurrentHashMap<>();

  /// The types at which a name's desired state differs from these files.
  List<RecordType> differences(View.Name name) {
    SortedMap<RecordType, Stated> entry = entries.get(name.owner());
    if (entry == null) {
      return List.of();
    }
    List<RecordType> types = View.differences(entry, name.wanted());
    types.removeIf(type -> entry.get(type) instanceof Stated.Kept);
    return types;
  }

  /// A copy whose entries the caller may replace and remove.
  PlanFiles copy() {
    return new PlanFiles(new TreeMap<>(entries));
  }

  /// The files as the product's parser reads them.
  PlannedContents contents() {
    return new PlannedContents(
        table(PlannedContents::endpoints),
        table(PlannedContents::kept),
        table(PlannedContents::pools),
        Set.copyOf(Catalogue.ZONES),
        List.of(),
        List.of(),
        List.of(),
        List.of());
  }

  private <V> SortedTable<DomainName, V> table(
      Function<PlannedContents, SortedTable<DomainName, V>> part) {
    SortedMap<DomainName, V> table = new TreeMap<>();
    entries.forEach((owner, entry) ->
        part.apply(PARSED.computeIfAbsent(entry, PlanFiles::parse))
            .values()
            .forEach(value -> table.put(owner, value)));
    return SortedTable.copyOf(table);
  }

  private static PlannedContents parse(SortedMap<RecordType, Stated> entry) {
    // A file keeps the name servers of an apex by not stating them.
    List<String> records =
        entry.entrySet().stream()
            .filter(it -> !it.getKey().equals(RecordType.NS))
            .map(it -> yaml(it.getKey(), it.getValue()))
            .distinct()
            .toList();
    return PlanSources.read(
        Catalogue.SHOP, (entry.containsKey(RecordType.NS) ? "'': " : "x: ") + records + "\n");
  }

  private static String yaml(RecordType type, Stated stated) {
    return switch (stated) {
      case Stated.Fixed(int ttl, var values) ->
          "{type: %s, ttl: %d, values: %s}".formatted(type, ttl, values);
      case Stated.Alias(String target, int ttl) ->
          "{type: ALIAS, ttl: %d, value: %s}".formatted(ttl, target);
      case Stated.Kept() -> "{type: %s, value: unused, octodns: {ignored: true}}".formatted(type);
      case Stated.Pooled pooled ->
          ("{type: %s, ttl: %d, value: '%s', dynamic: %s, holdfast: {policy: %s, rise: %d},"
                  + " octodns: {healthcheck: {host: shop.test, path: %s}}}")
              .formatted(
                  type,
                  pooled.ttl(),
                  pooled.own(),
                  dynamic(pooled),
                  pooled.policy().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                  pooled.rise(),
                  pooled.path());
    };
  }

  private static String dynamic(Stated.Pooled record) {
    List<String> pools = new ArrayList<>();
    for (List<String> pool : record.pools()) {
      int next = pools.size() + 1;
      pools.add(
          "p%d: {values: %s%s}"
              .formatted(
                  pools.size(),
                  pool.stream()
                      .map(value ->
                          "{value: '%s', weight: %d}".formatted(value, record.weight(value)))
                      .toList(),
                  next < record.chain().size() ? ", fallback: p" + next : ""));
    }
    String office =
        record.office().isEmpty()
            ? ""
            : "{pool: p%d, subnets: [10.0.0.0/8]}, ".formatted(record.chain().size());
    return "{pools: {%s}, rules: [%s{pool: p0}]}".formatted(String.join(", ", pools), office);
  }
}
