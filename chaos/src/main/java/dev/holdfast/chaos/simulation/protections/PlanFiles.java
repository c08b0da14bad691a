package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.agents.planfile.CombinedZones;
import dev.holdfast.agents.planfile.ReverseZones;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.layout.PlanLayout;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.chaos.simulation.actor.PlanSources;
import dev.holdfast.chaos.simulation.actor.SimulatedNames;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.source.FileSoa;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// One version of the plan files of all zones.
///
/// @param entries with the PTR records that are expected to be derived from the other entries
/// @param negativeTtlSeconds in the SOA of the first zone, which only the wide files state
record PlanFiles(
    Namespace namespace,
    SortedMap<DomainName, SortedMap<RecordType, Stated>> entries,
    int negativeTtlSeconds) {

  static final int ALIAS_TTL_SECONDS = 120;

  /// Parsing would take most of a run's time. So each entry is parsed once for all runs and names.
  private static final Map<SortedMap<RecordType, Stated>, PlannedContents> PARSED =
      new ConcurrentHashMap<>();

  private static final Soa FIRST_SOA = SimulatedNames.creation(Catalogue.SHOP).soa();
  private static final int POINTER_TTL_SECONDS = 3600;
  private static final PlanLayout LAYOUT =
      PlanLayout.ofDirectory(
          PlanSource.of(Path.of("plans")).withAutoPtr(Set.of(WideCatalogue.REVERSE)));

  static PlanFiles empty(Namespace namespace) {
    return new PlanFiles(namespace, new TreeMap<>(), FIRST_SOA.minimumSeconds());
  }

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
    return withNegativeTtl(negativeTtlSeconds);
  }

  PlanFiles withNegativeTtl(int seconds) {
    return new PlanFiles(namespace, new TreeMap<>(entries), seconds);
  }

  /// No plan carries the SOA, so files that differ only there make the same change.
  @Override
  public boolean equals(Object other) {
    return other instanceof PlanFiles files && entries.equals(files.entries);
  }

  @Override
  public int hashCode() {
    return entries.hashCode();
  }

  /// Makes the entries of the reverse zone follow the addresses of the machines.
  void expectPointers() {
    entries.keySet().removeIf(owner -> owner.isBelow(WideCatalogue.REVERSE));
    for (DomainName machine : WideCatalogue.MACHINES) {
      Stated pointer = Stated.Fixed.of(POINTER_TTL_SECONDS, List.of(machine.toString()));
      new Slot(machine, RecordType.A)
          .in(this).stream()
              .flatMap(it -> it.values().stream())
              .flatMap(address -> WideCatalogue.pointerOf(address).stream())
              .forEach(owner -> entries.put(owner, new TreeMap<>(Map.of(RecordType.PTR, pointer))));
    }
  }

  /// The files as the product's parser reads them.
  PlannedContents contents() {
    if (namespace == Namespace.NARROW) {
      return contents(Catalogue.ZONES);
    }
    // The product derives the PTR records, and decides on which side of the zone cut a name is.
    CombinedZones combined = new CombinedZones(_ -> {});
    ReverseZones reverse = new ReverseZones(combined, _ -> {});
    for (DomainName zone : List.of(Catalogue.SHOP, Catalogue.BRAND, WideCatalogue.CORP)) {
      PlannedContents own = contents(List.of(zone));
      reverse.announce(zone);
      reverse.offer(
          zone,
          Optional.of(
              zone.equals(Catalogue.SHOP) ? own.withSoas(own.soas().plus(zone, soa())) : own));
    }
    reverse.combine(LAYOUT);
    return combined.contents();
  }

  private FileSoa soa() {
    return new FileSoa(
        new Soa(
            FIRST_SOA.ttlSeconds(),
            FIRST_SOA.primary(),
            FIRST_SOA.mailbox(),
            FIRST_SOA.refreshSeconds(),
            FIRST_SOA.retrySeconds(),
            FIRST_SOA.expireSeconds(),
            negativeTtlSeconds),
        Serial.FIRST);
  }

  private PlannedContents contents(List<DomainName> zones) {
    Map<DomainName, PlannedContents> parsed = new HashMap<>();
    entries.forEach((owner, entry) -> {
      if (zones.contains(Catalogue.zoneOf(owner))) {
        parsed.put(owner.plain(), PARSED.computeIfAbsent(entry, PlanFiles::parse));
      }
    });
    return new PlannedContents(
        table(parsed, PlannedContents::endpoints),
        table(parsed, PlannedContents::kept),
        table(parsed, PlannedContents::pools),
        Set.copyOf(zones),
        List.of(),
        List.of(),
        List.of(),
        List.of());
  }

  private static <V> SortedTable<DomainName, V> table(
      Map<DomainName, PlannedContents> parsed,
      Function<PlannedContents, SortedTable<DomainName, V>> part) {
    SortedMap<DomainName, V> table = new TreeMap<>();
    parsed.forEach(
        (owner, entry) -> part.apply(entry).values().forEach(value -> table.put(owner, value)));
    return SortedTable.copyOf(table);
  }

  private static PlannedContents parse(SortedMap<RecordType, Stated> entry) {
    // A file keeps the name servers of an apex by not stating them.
    boolean isApex = entry.get(RecordType.NS) instanceof Stated.Kept;
    List<String> records =
        entry.entrySet().stream()
            .filter(it -> !(isApex && it.getKey().equals(RecordType.NS)))
            .map(it -> yaml(it.getKey(), it.getValue()))
            .distinct()
            .toList();
    return PlanSources.read(
        Catalogue.SHOP,
        (isApex ? "'': " : entry.containsKey(RecordType.SRV) ? "_x._tcp: " : "x: ")
            + records
            + "\n");
  }

  private static String yaml(RecordType type, Stated stated) {
    return switch (stated) {
      case Stated.Fixed(int ttl, var values) ->
          "{type: %s, ttl: %d, values: %s}"
              .formatted(
                  TypeText.print(type),
                  ttl,
                  values.stream().map(value -> yaml(type, value)).toList());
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

  private static String yaml(RecordType type, String value) {
    String form =
        switch (TypeText.print(type)) {
          case "MX" -> "{preference: %s, exchange: %s}";
          case "SRV" -> "{priority: %s, weight: %s, port: %s, target: %s}";
          case "HTTPS" -> "{svcpriority: %s, targetname: %s}";
          default -> "%s";
        };
    return form.formatted((Object[]) value.split(" "));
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
