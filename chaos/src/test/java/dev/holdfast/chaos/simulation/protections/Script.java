package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.chaos.simulation.actor.SimulatedNames;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.chaos.simulation.single.Store;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A run of the simulation whose actions a test gives one by one. The judges check every command,
/// as in a random run.
final class Script {

  private final SortedMap<DomainName, SortedMap<RecordType, Stated>> entries = new TreeMap<>();

  final World world;
  final Store store;
  final Judges judges;
  final Commands operator;
  final Fleet agents;

  /// Begins at rest and without protections. The zone has 12 names: its apex, the wildcard,
  /// `front`, and `n1` to `n9`.
  Script(int planners) {
    this(Namespace.NARROW, planners);
  }

  Script(Namespace namespace, int planners) {
    world = new World(namespace, 1, false);
    store = world.newStore(State.EMPTY);
    judges = Judges.of(world, store);
    operator = new Commands(world, store, judges, new SeededRandom(0));
    agents = new Fleet(world, store, judges, planners, 1000, new SeededRandom(0), () -> {});
    namespace.zones().forEach(zone -> operator.send(SimulatedNames.creation(zone)));
    write("*.w front n1 n2 n3 n4 n5 n6 n7 n8 n9", fixed(2));
    agents.rest();
  }

  static DomainName name(String label) {
    return DomainName.of(label + "." + Catalogue.SHOP);
  }

  private static Stream<DomainName> names(String labels) {
    return Stream.of(labels.split(" ")).map(Script::name);
  }

  /// The IPv4 addresses of the first servers of a site.
  static List<String> site(int site, int servers) {
    return Catalogue.servers(RecordType.A, site, servers);
  }

  /// Static addresses of the first site.
  static Stated.Fixed fixed(int servers) {
    return Stated.Fixed.of(60, site(1, servers));
  }

  static Stated.Pooled pooled(Stated.Policy policy, String own, List<List<String>> chain) {
    return new Stated.Pooled(
        30, chain, List.of(), own, policy, "/health", Catalogue.RISE, new TreeMap<>());
  }

  /// Gives these names an entry with only an A record.
  void write(String labels, Stated addresses) {
    write(labels, Map.of(RecordType.A, addresses));
  }

  void write(String labels, Map<RecordType, Stated> entry) {
    write(names(labels).toList(), entry);
  }

  void write(List<DomainName> owners, Map<RecordType, Stated> entry) {
    owners.forEach(owner -> entries.put(owner, new TreeMap<>(entry)));
    agents.publish(files());
  }

  void writeAlias(String label, String target) {
    Stated alias = new Stated.Alias(name(target).toString());
    write(label, Map.of(RecordType.A, alias, RecordType.AAAA, alias));
  }

  void writeCname(String label, String target) {
    write(label, Map.of(RecordType.CNAME, Stated.Fixed.of(60, List.of(name(target).toString()))));
  }

  void remove(String labels) {
    names(labels).forEach(entries::remove);
    agents.publish(files());
  }

  PlanFiles files() {
    PlanFiles files = PlanFiles.empty(world.namespace());
    files.entries().putAll(entries);
    files.expectPointers();
    return files;
  }

  /// Sets `max-removal` to 50 % and `velocity` to 60 %.
  void guardRemovals() {
    operator.setGuards(Catalogue.SHOP, OptionalInt.empty(), OptionalInt.empty(), Optional.empty());
  }

  void rollBackLastPlan() {
    operator.rollBack(new Command.Selection.LiveFrom(judges.enacted().getLast()));
  }

  Set<String> addresses(String label) {
    return judges.view().at(name(label)).addresses();
  }

  /// The names that differ from the files.
  List<DomainName> waiting() {
    return entries.keySet().stream()
        .filter(owner -> !files().differences(judges.view().at(owner)).isEmpty())
        .toList();
  }
}
