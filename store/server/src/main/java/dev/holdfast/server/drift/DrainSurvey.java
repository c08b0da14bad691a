package dev.holdfast.server.drift;

import dev.holdfast.access.Scope;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Pools;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.DrainCause;
import dev.holdfast.v1.DrainSummary;
import dev.holdfast.v1.UndrainedName;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// The names that answer with an address of one drain, in one state. For one thread.
///
/// The store has no index of addresses, so a summary reads every endpoint of the zones in scope. It
/// allocates memory only for those that still have an address.
public final class DrainSurvey {

  /// A position in the list of names.
  public record Place(DomainName zone, DomainName owner) {

    public static Place of(NameState name) {
      return new Place(name.zone().orElseThrow().name(), name.owner());
    }

    /// The form for page tokens.
    public String text() {
      return zone + "\n" + owner;
    }

    public static Place parse(String text) {
      int split = text.indexOf('\n');
      if (split < 0) {
        throw new IllegalArgumentException("no place in a survey: " + text);
      }
      return new Place(
          DomainName.of(text.substring(0, split)),
          DomainName.ofEndpoint(text.substring(split + 1)));
    }
  }

  private final Zones zones;
  private final List<Scope> scopes;
  private final List<Scope> readable;
  private final DrainedAddresses drained;
  private final DrainCauses causes;

  private long concerned;
  private int longestTtlSeconds;

  /// @param readable the scopes that the caller may read; other names are left out
  /// @param isPreview whether the drain has not started
  public DrainSurvey(
      WaitingNames waiting,
      State state,
      Instant now,
      List<Network> networks,
      List<Scope> scopes,
      List<Scope> readable,
      boolean isPreview) {
    this.zones = state.zones();
    this.scopes = scopes;
    this.readable = readable;
    this.drained = new DrainedAddresses(networks);
    this.causes = new DrainCauses(waiting, state, now, drained, isPreview);
  }

  /// Whether some name may lie in both scopes.
  public static boolean overlap(Scope one, Scope other, Zones zones) {
    return one.covers(other)
        || other.covers(one)
        || one instanceof Scope.Suffix(DomainName first) && other.covers(first, zones)
        || other instanceof Scope.Suffix(DomainName second) && one.covers(second, zones);
  }

  /// The first `most` names after a position that answer with a drained address.
  public List<NameState> remaining(Optional<Place> after, int most) {
    concerned = 0;
    longestTtlSeconds = 0;
    List<NameState> found = new ArrayList<>();
    Map<DomainName, Zone> later =
        after.map(place -> zones.byName().tailMap(place.zone(), true)).orElse(zones.byName());
    for (Zone zone : later.values()) {
      if (found.size() < most && touches(scopes, zone) && touches(readable, zone)) {
        scan(
            zone,
            after
                .filter(place -> place.zone().equals(zone.name()))
                .map(place -> zone.endpoints().tailMap(place.owner(), false))
                .orElse(zone.endpoints()),
            found,
            most);
      }
    }
    return found;
  }

  private void scan(Zone zone, Map<DomainName, Endpoint> part, List<NameState> found, int most) {
    Predicate<DomainName> isWanted =
        isAnsweredBy(zone).and(within(scopes, zone)).and(within(readable, zone));
    for (Map.Entry<DomainName, Endpoint> entry : part.entrySet()) {
      Endpoint endpoint = entry.getValue();
      int liveTtl = liveTtl(endpoint);
      int ttl = Math.max(liveTtl, pooledTtl(endpoint));
      if (ttl >= 0 && isWanted.test(entry.getKey())) {
        concerned++;
        longestTtlSeconds = Math.max(longestTtlSeconds, ttl);
        if (liveTtl >= 0) {
          found.add(new NameState(entry.getKey(), Optional.of(zone), Optional.of(endpoint)));
          if (found.size() == most) {
            return;
          }
        }
      }
    }
  }

  /// The longest TTL of the record sets that answer with a drained address, or -1 if none does.
  private int liveTtl(Endpoint endpoint) {
    int ttl = -1;
    List<RecordSet> sets = endpoint.live().contents().asList();
    for (int i = 0; i < sets.size(); i++) {
      RecordSet set = sets.get(i);
      if (set.type().isAddress() && drained.hasAny(set.answered())) {
        ttl = Math.max(ttl, set.ttlSeconds());
      }
    }
    return ttl;
  }

  /// The longest TTL of the pools that have a drained address, or -1 if none does.
  private int pooledTtl(Endpoint endpoint) {
    int ttl = -1;
    List<Pools.Pool> pools = endpoint.pools().inOrder();
    for (int i = 0; i < pools.size(); i++) {
      Pools.Pool pool = pools.get(i);
      if (pool.type().isAddress() && drained.hasAny(pool.values())) {
        ttl = Math.max(ttl, pool.ttlSeconds());
      }
    }
    return ttl;
  }

  private boolean touches(List<Scope> some, Zone zone) {
    Scope whole = new Scope.OneZone(zone.name());
    return some.stream().anyMatch(scope -> overlap(scope, whole, zones));
  }

  private Predicate<DomainName> within(List<Scope> some, Zone zone) {
    Scope whole = new Scope.OneZone(zone.name());
    return some.stream().anyMatch(scope -> scope.covers(whole))
        ? _ -> true
        : owner -> some.stream().anyMatch(scope -> scope.covers(owner, zones));
  }

  /// A zone keeps the endpoints that a zone within it hides.
  private Predicate<DomainName> isAnsweredBy(Zone zone) {
    DomainName next = zones.apexes().higher(zone.name());
    return next == null || !next.isWithin(zone.name())
        ? _ -> true
        : owner -> zones.enclosing(owner.plain()).orElseThrow().name().equals(zone.name());
  }

  /// @param all the result of the last call of [#remaining], which must have covered all names
  /// @param progressOnly whether to stop at the first pending name
  public DrainSummary summary(List<NameState> all, boolean progressOnly) {
    Map<DrainCause, Long> counts = new EnumMap<>(DrainCause.class);
    long pending = 0;
    for (NameState name : all) {
      // While one plan only waits for an enactor, the others count as waiting without a dry run.
      DrainCauses.Finding finding =
          causes.of(name, !counts.containsKey(DrainCause.DRAIN_CAUSE_WAITING_FOR_ENACTOR));
      counts.merge(finding.cause(), 1L, Long::sum);
      pending += finding.isPending() ? 1 : 0;
      if (progressOnly && pending > 0) {
        break;
      }
    }
    DrainSummary.Builder summary =
        DrainSummary.newBuilder()
            .setConcernedCount(concerned)
            .setLongestTtlSeconds(longestTtlSeconds)
            .setRemainingCount(all.size())
            .setPendingCount(pending)
            .setPartial(
                !scopes.stream()
                    .allMatch(scope -> readable.stream().anyMatch(own -> own.covers(scope))));
    counts.forEach((cause, count) -> summary.addCausesBuilder().setCause(cause).setCount(count));
    return summary.build();
  }

  public UndrainedName message(NameState name) {
    DrainCauses.Finding finding = causes.of(name, true);
    return UndrainedName.newBuilder()
        .setName(name.owner().toString())
        .addAllAddresses(texts(drained.among(DrainCauses.addresses(name.contents()))))
        .setCause(finding.cause())
        .setRule(finding.rule())
        .setDetail(finding.detail().get())
        .addAllExpected(texts(finding.expected()))
        .build();
  }

  private static List<String> texts(List<Rdata> addresses) {
    return addresses.stream()
        .map(it -> RdataText.print(it.length() == 4 ? RecordType.A : RecordType.AAAA, it))
        .toList();
  }
}
