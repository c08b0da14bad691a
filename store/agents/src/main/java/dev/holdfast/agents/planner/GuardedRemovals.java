package dev.holdfast.agents.planner;

import dev.holdfast.agents.health.PooledRecordSet;
import dev.holdfast.agents.planfile.EndpointMessages;
import dev.holdfast.agents.planfile.PlannedContents;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.contract.Limits;
import dev.holdfast.endpoint.ReachableAddresses;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.v1.GetGuardsRequest;
import dev.holdfast.v1.GetGuardsResponse;
import dev.holdfast.v1.GetHistoryRequest;
import dev.holdfast.v1.GuardSettings;
import dev.holdfast.v1.GuardsSet;
import dev.holdfast.v1.ListGuardsRequest;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.PageRequest;
import dev.holdfast.v1.ReadOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Keeps so many unhealthy addresses in a plan that its endpoints pass `max-removal`, `velocity`
/// and `min-addresses`. Otherwise a guard would refuse all changes of the endpoint.
public final class GuardedRemovals {

  /// @param warnings one for each endpoint that keeps unhealthy addresses
  public record Limited(PlannedContents contents, Set<String> warnings) {}

  /// The settings of more endpoints are read zone by zone.
  private static final int FEW = 5;

  private final HoldfastClient client;
  private final ReadOptions read;
  private final Instant now;

  /// By endpoint its zone, and by zone what is set there, with an empty name for the zone itself.
  private final Map<DomainName, String> zones = new HashMap<>();

  private final Map<String, Map<String, GuardSettings>> settings = new HashMap<>();

  private GuardedRemovals(HoldfastClient client, ReadOptions read, Instant now) {
    this.client = client;
    this.read = read;
    this.now = now;
  }

  static Limited limit(HoldfastClient client, ReadOptions read, PlannedContents chosen) {
    return new GuardedRemovals(client, read, Instant.now()).limit(chosen);
  }

  private Limited limit(PlannedContents chosen) {
    Map<DomainName, Set<Rdata>> members = new HashMap<>();
    for (PooledRecordSet set : chosen.pooled()) {
      members.computeIfAbsent(set.owner(), _ -> new HashSet<>()).addAll(set.usable());
    }
    Map<DomainName, RecordSets> all = live(members.keySet());
    PlannedContents complete = chosen.completed(all);
    Map<DomainName, RecordSets> changed = new HashMap<>();
    Set<String> warnings = new HashSet<>();
    all.forEach((owner, live) -> {
      int tooMany = tooMany(owner, live, complete.endpoints().get(owner));
      RecordSets planned = chosen.endpoints().get(owner);
      RecordSets more = withSome(planned, live, members.get(owner), tooMany);
      if (!more.equals(planned)) {
        changed.put(owner, more);
        warnings.add(
            "%s keeps unhealthy addresses, because its guards allow no more removals for the time being"
                .formatted(owner));
      }
    });
    return new Limited(chosen.with(changed), warnings);
  }

  private Map<DomainName, RecordSets> live(Set<DomainName> owners) {
    Map<DomainName, RecordSets> live = new HashMap<>();
    owners.forEach(owner -> live.put(owner, RecordSets.NONE));
    for (LiveEndpoint endpoint : KeptRecordSets.endpoints(client, owners, read)) {
      DomainName owner = DomainName.of(endpoint.getName());
      live.put(owner, EndpointMessages.contents(endpoint.getRecordSetsList()));
      zones.put(owner, endpoint.getZone());
    }
    return live;
  }

  /// How many addresses more than allowed the endpoint would lose.
  private int tooMany(DomainName owner, RecordSets live, RecordSets planned) {
    ReachableAddresses before = ReachableAddresses.direct(live);
    ReachableAddresses after = ReachableAddresses.direct(planned);
    int lost = before.lost(after);
    boolean replacesOnlyAddress = before.size() == 1 && after.size() > 0;
    return lost == 0 || replacesOnlyAddress ? 0 : Math.max(0, lost - allowed(owner, before.size()));
  }

  private int allowed(DomainName owner, int addresses) {
    GuardSettings settings = settings(owner);
    int allowed = addresses - settings.getMinAddresses();
    if (settings.hasMaxRemovalPercent()) {
      allowed = Math.min(allowed, addresses * settings.getMaxRemovalPercent() / 100);
    }
    if (settings.hasVelocity()) {
      Duration window = Duration.ofSeconds(settings.getVelocity().getWindow().getSeconds());
      int lately = lostSince(owner, now.minus(window));
      int inWindow = (addresses + lately) * settings.getVelocity().getPercent() / 100;
      allowed = Math.min(allowed, inWindow - lately);
    }
    return Math.max(0, allowed);
  }

  /// Each setting of the endpoint replaces the zone's.
  private GuardSettings settings(DomainName owner) {
    if (zones.size() <= FEW) {
      GetGuardsResponse guards =
          client
              .guards()
              .at(GetGuardsRequest.newBuilder().setName(owner.toString()).setRead(read).build());
      return settings(guards.getZoneSettings(), guards.getEndpointSettings());
    }
    Map<String, GuardSettings> set = settings.computeIfAbsent(zones.get(owner), this::settingsOf);
    GuardSettings none = GuardSettings.getDefaultInstance();
    return settings(set.getOrDefault("", none), set.getOrDefault(owner.toString(), none));
  }

  private Map<String, GuardSettings> settingsOf(String zone) {
    return client
        .guards()
        .list(ListGuardsRequest.newBuilder().setZone(zone).setRead(read).build())
        .collect(Collectors.toMap(GuardsSet::getEndpoint, GuardsSet::getSettings));
  }

  private static GuardSettings settings(GuardSettings zone, GuardSettings own) {
    GuardSettings.Builder both = zone.toBuilder().mergeFrom(own);
    return own.hasVelocity() ? both.setVelocity(own.getVelocity()).build() : both.build();
  }

  private int lostSince(DomainName owner, Instant start) {
    GetHistoryRequest request =
        GetHistoryRequest.newBuilder()
            .setName(owner.toString())
            .setRead(read)
            .setPage(PageRequest.newBuilder().setPageSize(Limits.PAGE_SIZE_MAX))
            .build();
    List<LiveEndpoint> history = client.recordSets().history(request).getContentsList();
    int lost = 0;
    for (int i = 0; i + 1 < history.size(); i++) {
      if (Instant.ofEpochSecond(history.get(i).getEnactedAt().getSeconds()).isBefore(start)) {
        break;
      }
      lost += addresses(history.get(i + 1)).lost(addresses(history.get(i)));
    }
    return lost;
  }

  private static ReachableAddresses addresses(LiveEndpoint endpoint) {
    return ReachableAddresses.direct(EndpointMessages.contents(endpoint.getRecordSetsList()));
  }

  /// `planned` with up to `count` of the live addresses that it lacks and the pools have.
  private static RecordSets withSome(
      RecordSets planned, RecordSets live, Set<Rdata> members, int count) {
    RecordSets more = planned;
    int left = count;
    for (RecordSet set : live) {
      if (left > 0 && set.type().isAddress()) {
        List<Rdata> present = planned.find(set.type()).map(RecordSet::rdata).orElse(List.of());
        List<Rdata> back =
            set.rdata().stream()
                .filter(address -> members.contains(address) && !present.contains(address))
                .limit(left)
                .toList();
        if (!back.isEmpty()) {
          more = more.with(joined(planned.find(set.type()).orElse(set), present, set, back));
          left -= back.size();
        }
      }
    }
    return more;
  }

  private static RecordSet joined(
      RecordSet planned, List<Rdata> present, RecordSet live, List<Rdata> back) {
    List<Rdata> all = Stream.concat(present.stream(), back.stream()).toList();
    if (planned.weights().isEmpty() && live.weights().isEmpty()) {
      return new RecordSet(planned.type(), planned.ttlSeconds(), all);
    }
    List<Integer> weights = new ArrayList<>();
    present.forEach(address -> weights.add(weight(planned, address)));
    back.forEach(address -> weights.add(weight(live, address)));
    return new RecordSet(planned.type(), planned.ttlSeconds(), all, weights);
  }

  private static int weight(RecordSet set, Rdata address) {
    return set.weights().isEmpty() ? 1 : set.weights().get(set.rdata().indexOf(address));
  }
}
