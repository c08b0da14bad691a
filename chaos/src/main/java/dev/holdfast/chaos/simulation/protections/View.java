package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// What each name answers in one state, and the desired state that the store shows there. The
/// judges trust neither: [EditJudge] checks each change of the second against the command that made
/// it, and [FailOverJudge] checks the first against the second.
record View(Map<DomainName, Name> names) {

  /// The TXT value of a name that has failed closed and has no other record.
  static final String PLACEHOLDER = "\"holdfast: no healthy backend\"";

  private static final Map<Rdata, String> TEXTS = new ConcurrentHashMap<>();

  /// @param isUndone whether the history shows the last edit as an undo
  /// @param answers by type, the values of each client
  /// @param weights for each client, those of the values in weighted answers
  record Name(
      DomainName owner,
      Optional<Live> live,
      boolean isUndone,
      SortedMap<RecordType, Stated> wanted,
      Map<RecordType, List<SortedSet<String>>> answers,
      Map<Stated.Client, Map<String, Integer>> weights) {

    /// The generation of the last write that was no refresh.
    long fence() {
      return live.map(Live::fence).orElse(0L);
    }

    int weight(String value, Stated.Client client) {
      return weights.getOrDefault(client, Map.of()).getOrDefault(value, 1);
    }

    SortedSet<String> answer(RecordType type, Stated.Client client) {
      List<SortedSet<String>> byClient = answers.get(type);
      return byClient == null ? Collections.emptySortedSet() : byClient.get(client.ordinal());
    }

    /// The values that any client gets.
    SortedSet<String> answer(RecordType type) {
      SortedSet<String> values = new TreeSet<>();
      answers.getOrDefault(type, List.of()).forEach(values::addAll);
      return values;
    }

    SortedMap<RecordType, Stated.Pooled> pooled() {
      SortedMap<RecordType, Stated.Pooled> records = new TreeMap<>();
      wanted.forEach((type, stated) -> {
        if (stated instanceof Stated.Pooled record) {
          records.put(type, record);
        }
      });
      return records;
    }

    /// Whether all clients get the same values of this type, with the same weights.
    boolean answersAs(Name other, RecordType type) {
      return Stream.of(Stated.Client.values())
          .allMatch(client ->
              answer(type, client).equals(other.answer(type, client))
                  && answer(type, client).stream()
                      .allMatch(value -> weight(value, client) == other.weight(value, client)));
    }

    /// The names of the run to which its live MX, SRV, HTTPS, NS and CNAME records point.
    List<DomainName> targets() {
      return Stream.of(
              RecordType.MX, RecordType.SRV, RecordType.HTTPS, RecordType.NS, RecordType.CNAME)
          .filter(answers::containsKey)
          .flatMap(type -> answer(type).stream())
          .map(value -> value.substring(value.lastIndexOf(' ') + 1))
          .filter(target -> !target.endsWith(".invalid."))
          .map(DomainName::of)
          .toList();
    }

    /// The checks of its pools, and the lookups of its ALIAS.
    List<Probe> probes() {
      List<Probe> probes = new ArrayList<>();
      wanted.forEach((type, stated) -> {
        if (stated instanceof Stated.Pooled record) {
          record.members().forEach(value -> probes.add(record.probe(value)));
        } else if (stated instanceof Stated.Alias(String target, _)) {
          probes.add(Probe.lookup(target, type));
        }
      });
      return probes;
    }

    SortedSet<String> addresses() {
      SortedSet<String> addresses = answer(RecordType.A);
      addresses.addAll(answer(RecordType.AAAA));
      return addresses;
    }

    @Override
    public String toString() {
      return "%s has the desired state %s and answers %s".formatted(owner, wanted, answers)
          + (weights.isEmpty() ? "" : " with the weights " + weights);
    }
  }

  /// The view of a store without zones.
  static View empty(Namespace namespace) {
    Map<DomainName, Name> names = new LinkedHashMap<>();
    namespace.names().forEach(owner -> names.put(owner, read(owner, Optional.empty())));
    return new View(names);
  }

  /// The view of later zones. Names that nothing has written are the same objects as in this one.
  View next(Zones zones) {
    Map<DomainName, Name> next = new LinkedHashMap<>();
    for (Name known : names.values()) {
      DomainName owner = known.owner;
      Optional<Endpoint> endpoint =
          zones.find(Catalogue.zoneOf(owner)).flatMap(zone -> zone.endpoint(owner.plain()));
      next.put(
          owner, known.live.equals(endpoint.map(Endpoint::live)) ? known : read(owner, endpoint));
    }
    return new View(next);
  }

  private static Name read(DomainName owner, Optional<Endpoint> endpoint) {
    Optional<Live> live = endpoint.map(Endpoint::live);
    Name name =
        new Name(
            owner,
            live,
            endpoint.filter(it -> it.lastEdit().change().isUndo()).isPresent(),
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>());
    for (RecordSet set : live.map(Live::contents).orElse(RecordSets.NONE)) {
      SortedSet<String> values = new TreeSet<>(texts(set.type(), set.rdata()));
      name.answers.put(
          set.type(),
          List.of(
              values,
              set.hasVariants()
                  ? new TreeSet<>(texts(set.type(), set.variants().getFirst().rdata()))
                  : values));
      if (!values.equals(Set.of(PLACEHOLDER))) {
        name.wanted.put(set.type(), new Stated.Fixed(set.ttlSeconds(), values));
      }
      readWeights(name, set);
    }
    Definition definition = live.map(Live::definition).orElse(Definition.NONE);
    definition.pooled().forEach(set -> name.wanted.put(set.type(), stated(set)));
    definition
        .aliases()
        .forEach(alias ->
            name.wanted.put(
                alias.type(), new Stated.Alias(alias.target().toString(), alias.ttlSeconds())));
    return name;
  }

  private static void readWeights(Name name, RecordSet set) {
    for (Stated.Client client : Stated.Client.values()) {
      RecordSet part = set.variant(set.hasVariants() ? client.ordinal() : 0);
      for (int i = 0; i < part.weights().size(); i++) {
        name.weights
            .computeIfAbsent(client, _ -> new TreeMap<>())
            .put(text(set.type(), part.rdata().get(i)), part.weights().get(i));
      }
    }
  }

  private static Stated stated(PooledSet set) {
    SortedMap<String, Integer> weights = new TreeMap<>();
    set.allPools().stream()
        .flatMap(pool -> pool.members().stream())
        .filter(member -> member.weight() != 1)
        .forEach(member -> weights.put(text(set.type(), member.value()), member.weight()));
    return new Stated.Pooled(
        set.lastResort().ttlSeconds(),
        set.pools().stream().map(pool -> texts(set.type(), pool.values())).toList(),
        set.rules().isEmpty() ? List.of() : texts(set.type(), set.poolsOf(1).getFirst().values()),
        texts(set.type(), set.lastResort().rdata()).getFirst(),
        Stated.Policy.valueOf(set.policy().action().name()),
        set.check().path(),
        set.check().schedule().rise(),
        weights);
  }

  static List<String> texts(RecordType type, List<Rdata> values) {
    List<String> texts = new ArrayList<>(values.size());
    values.forEach(value -> texts.add(text(type, value)));
    return texts;
  }

  private static String text(RecordType type, Rdata value) {
    return TEXTS.computeIfAbsent(value, _ -> RdataText.print(type, value));
  }

  static List<RecordType> differences(
      SortedMap<RecordType, Stated> one, SortedMap<RecordType, Stated> other) {
    SortedSet<RecordType> types = new TreeSet<>(one.keySet());
    types.addAll(other.keySet());
    types.removeIf(type -> Objects.equals(one.get(type), other.get(type)));
    return new ArrayList<>(types);
  }

  Name at(DomainName owner) {
    return names.get(owner);
  }

  /// The name whose records answer for `owner`: itself, or the wildcard.
  Name source(DomainName owner) {
    boolean exists =
        WideCatalogue.SUBTREE.contains(owner)
            ? WideCatalogue.SUBTREE.stream().anyMatch(it -> !at(it).answers.isEmpty())
            : !at(owner).answers.isEmpty();
    return at(!exists && Catalogue.isBelowWildcard(owner) ? Catalogue.WILDCARD : owner);
  }

  /// Whether there is a desired state for the clients of this name, at the name or at the wildcard.
  boolean serves(DomainName owner) {
    return !at(owner).wanted.isEmpty() || !source(owner).wanted.isEmpty();
  }

  boolean uses(DomainName zone, Probe probe) {
    return names.values().stream()
        .anyMatch(name -> Catalogue.isIn(name.owner, zone) && name.probes().contains(probe));
  }

  /// Whether only a planner's lookup can find the addresses of an ALIAS's target.
  boolean leavesStore(String target) {
    return target.equals(Catalogue.CDN)
        || at(DomainName.of(target)).answer(RecordType.CNAME).contains(Catalogue.CDN);
  }

  /// How many names of a zone have records.
  int size(DomainName zone) {
    return (int)
        names.values().stream()
            .filter(name -> Catalogue.isIn(name.owner, zone) && !name.answers.isEmpty())
            .count();
  }
}
