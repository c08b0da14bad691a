package dev.holdfast.chaos.simulation.protections;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/// One record set as a person has stated it, in a plan file or in a put. Values are texts.
sealed interface Stated {

  /// All values that the record set states itself.
  default Collection<String> values() {
    return List.of();
  }

  /// Values that depend on nothing.
  record Fixed(int ttl, SortedSet<String> values) implements Stated {
    static Fixed of(int ttl, Collection<String> values) {
      return new Fixed(ttl, new TreeSet<>(values));
    }
  }

  /// Values that depend on health checks.
  ///
  /// @param chain the pools of all clients outside the office, each followed by its fallback
  /// @param office the only pool of the office's clients; empty if the record has no rule for them
  /// @param own the record's default answer
  /// @param path of the check
  /// @param rise of the check
  /// @param weights of the members whose weight is not 1
  record Pooled(
      int ttl,
      List<List<String>> chain,
      List<String> office,
      String own,
      Policy policy,
      String path,
      int rise,
      SortedMap<String, Integer> weights)
      implements Stated {

    int weight(String value) {
      return weights.getOrDefault(value, 1);
    }

    List<List<String>> poolsOf(Client client) {
      return client == Client.OFFICE && !office.isEmpty() ? List.of(office) : chain;
    }

    List<List<String>> pools() {
      List<List<String>> pools = new ArrayList<>(chain);
      if (!office.isEmpty()) {
        pools.add(office);
      }
      return pools;
    }

    List<String> members() {
      List<String> members = new ArrayList<>(office);
      chain.forEach(members::addAll);
      return members;
    }

    boolean hasInternalRule() {
      return office.stream().anyMatch(WideCatalogue::isInternal);
    }

    Pooled withoutOffice() {
      return new Pooled(ttl, chain, List.of(), own, policy, path, rise, weights);
    }

    Pooled withTtl(int other) {
      return new Pooled(other, chain, office, own, policy, path, rise, weights);
    }

    Pooled withPath(String other) {
      return new Pooled(ttl, chain, office, own, policy, other, rise, weights);
    }

    Pooled withOtherSchedule() {
      return new Pooled(ttl, chain, office, own, policy, path, Catalogue.otherRise(rise), weights);
    }

    /// The members and the record's default answer.
    @Override
    public List<String> values() {
      List<String> values = members();
      values.add(own);
      return values;
    }

    Probe probe(String value) {
      return new Probe(value, path, rise);
    }
  }

  /// One address family of an ALIAS.
  record Alias(String target, int ttl) implements Stated {
    Alias(String target) {
      this(target, PlanFiles.ALIAS_TTL_SECONDS);
    }
  }

  /// The file leaves the live record set of this type as it is.
  record Kept() implements Stated {}

  enum Policy {
    FAIL_OPEN,
    KEEP_LAST,
    FALLBACK,
    FAIL_CLOSED
  }

  enum Client {
    ELSEWHERE,
    OFFICE
  }
}
