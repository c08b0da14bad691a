package dev.holdfast.agents.health;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Addresses that serve the same purpose, or targets of a CNAME.
public record Pool(String name, List<Member> members) {

  /// Whether an address is published.
  public enum Status {
    /// Always.
    UP,
    /// Never.
    DOWN,
    /// As its check reports.
    OBEY
  }

  /// @param address the value to publish; in the pool of a CNAME it is a name
  /// @param weight its share of the answers, from 1 on
  public record Member(Rdata address, int weight, Status status, HealthCheck check) {

    public static Member of(Rdata address, int weight, Status status, HealthCheck.Options options) {
      return new Member(address, weight, status, options.at(address));
    }

    public static Member ofName(
        Rdata name, int weight, Status status, HealthCheck.Options options) {
      return new Member(name, weight, status, options.at(DomainName.fromWire(name.toBytes())));
    }

    /// A member whose status is not [Status#OBEY], so that its check never runs.
    public static Member unchecked(Rdata value, int weight, Status status) {
      return new Member(value, weight, status, HealthCheck.Options.OF_LOOKUPS.at(DomainName.ROOT));
    }

    private Member withWeight(Map<HealthCheck, Integer> weights) {
      return new Member(address, weights.getOrDefault(check, weight), status, check);
    }

    private boolean isHealthy(Set<HealthCheck> down) {
      return status == Status.UP || status == Status.OBEY && !down.contains(check);
    }
  }

  public Pool {
    members = List.copyOf(members);
  }

  Pool withWeights(Map<HealthCheck, Integer> weights) {
    return new Pool(name, members.stream().map(member -> member.withWeight(weights)).toList());
  }

  /// This pool as if the members with these addresses had the status [Status#DOWN].
  Pool without(Predicate<Rdata> isDrained) {
    List<Member> left = new ArrayList<>(members);
    left.replaceAll(it ->
        isDrained.test(it.address) ? new Member(it.address, it.weight, Status.DOWN, it.check) : it);
    return new Pool(name, left);
  }

  /// The members that may be published at all.
  List<Member> usable() {
    return where(member -> member.status() != Status.DOWN);
  }

  List<Member> healthy(Set<HealthCheck> down) {
    return where(member -> member.isHealthy(down));
  }

  /// A planner evaluates every pool that a fail-over concerns. It runs without the optimising
  /// compiler, so a stream would take several times as long as this loop.
  private List<Member> where(Predicate<Member> test) {
    List<Member> found = new ArrayList<>(members.size());
    for (Member member : members) {
      if (test.test(member)) {
        found.add(member);
      }
    }
    return found;
  }

  static List<Rdata> addresses(List<Member> members) {
    List<Rdata> addresses = new ArrayList<>(members.size());
    members.forEach(member -> addresses.add(member.address()));
    return addresses;
  }

  static int weight(Collection<Member> members) {
    int sum = 0;
    for (Member member : members) {
      sum += member.weight();
    }
    return sum;
  }

  /// A pool whose members all have the same weight has a record set without weights, so that each
  /// answer has all addresses. An answer has only one target of a CNAME, so several always have
  /// weights.
  RecordSet recordSet(RecordType type, int ttlSeconds, List<Member> chosen) {
    boolean weighted =
        type.equals(RecordType.CNAME)
            ? chosen.size() > 1
            : !where(member -> member.weight() != members.getFirst().weight()).isEmpty();
    return new RecordSet(
        type,
        ttlSeconds,
        addresses(chosen),
        weighted ? chosen.stream().map(Member::weight).toList() : List.of());
  }
}
