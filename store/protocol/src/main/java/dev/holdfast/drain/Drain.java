package dev.holdfast.drain;

import dev.holdfast.access.Scope;
import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.zone.Zones;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// An operator's order to keep the addresses of some networks out of the answers of pools.
///
/// @param id the revision at which it was made
/// @param scopes the names at which it counts
/// @param until when it ends by itself; absent if it lasts until an operator ends it
/// @param isForced whether it also takes the last healthy address of a name
public record Drain(
    long id,
    List<Network> networks,
    List<Scope> scopes,
    Optional<Instant> until,
    Change by,
    @Since(Feature.DEFINITIONS) boolean isForced) {

  public static final int MAX_NETWORKS = 256;
  public static final int MAX_SCOPES = 1_000;
  public static final Duration MAX = Duration.ofDays(366);

  /// The most names of planners of earlier releases that the store changes when a drain begins. All
  /// other changes wait meanwhile, so those planners change the rest.
  public static final int MAX_NAMES_AT_ONCE = 200_000;

  public Drain {
    networks = networks.stream().sorted().distinct().toList();
    scopes = scopes.stream().sorted().distinct().toList();
  }

  /// @throws IllegalArgumentException if no drain can have these values
  public static void check(List<Network> networks, List<Scope> scopes, Optional<Duration> time) {
    if (networks.isEmpty() || networks.size() > MAX_NETWORKS) {
      throw new IllegalArgumentException(
          "a drain has 1 to %d networks, not %d".formatted(MAX_NETWORKS, networks.size()));
    }
    if (scopes.isEmpty() || scopes.size() > MAX_SCOPES) {
      throw new IllegalArgumentException(
          "a drain has 1 to %d zones or suffixes, not %d".formatted(MAX_SCOPES, scopes.size()));
    }
    if (time.filter(it -> it.toSeconds() < 1 || it.compareTo(MAX) > 0).isPresent()) {
      throw new IllegalArgumentException(
          "a drain with an end lasts from 1 second to %d days".formatted(MAX.toDays()));
    }
  }

  /// Whether a drain with these scopes may cover names of the zone at `apex`.
  public static boolean reaches(List<Scope> scopes, DomainName apex) {
    Scope zone = new Scope.OneZone(apex);
    return scopes.stream()
        .anyMatch(scope ->
            scope.covers(zone)
                || scope instanceof Scope.Suffix(DomainName suffix) && suffix.isWithin(apex));
  }

  public boolean isExpired(Instant now) {
    return until.filter(end -> !now.isBefore(end)).isPresent();
  }

  /// Whether the address lies in one of the networks.
  public boolean holds(Rdata address) {
    for (Network network : networks) {
      if (network.holds(address)) {
        return true;
      }
    }
    return false;
  }

  public boolean covers(DomainName owner, Zones zones) {
    for (Scope scope : scopes) {
      if (scope.covers(owner, zones)) {
        return true;
      }
    }
    return false;
  }
}
