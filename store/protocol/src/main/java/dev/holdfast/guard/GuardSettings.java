package dev.holdfast.guard;

import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import dev.holdfast.record.Network;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// The guards that are switched on at a zone or an endpoint, with their limits. If an endpoint has
/// no value for a guard, the value of its zone counts. A guard without a value at either place is
/// off.
///
/// `never-empty` and `cname-alone` are not among them: they are always on.
///
/// @param minAddresses see [MinAddresses]
/// @param maxRemovalPercent see [MaxRemoval]
/// @param velocity see [Velocity]
/// @param maxEndpointsChangedPercent see [MaxEndpointsChanged]; at zones only
/// @param ttlRange see [TtlInRange]
/// @param bothFamilies see [Families]; `false` switches it off where the zone has it on
/// @param allowedNetworks see [AllowedNetworks]; in order, none twice
/// @param changeWindow makes `maxEndpointsChangedPercent` a budget for this much time
/// @param changeFloor how many endpoints may change even if they are more than that share; 1 if it
///   is absent
public record GuardSettings(
    OptionalInt minAddresses,
    OptionalInt maxRemovalPercent,
    Optional<VelocityLimit> velocity,
    OptionalInt maxEndpointsChangedPercent,
    Optional<TtlRange> ttlRange,
    Optional<Boolean> bothFamilies,
    Optional<List<Network>> allowedNetworks,
    @Since(Feature.CHANGE_BUDGET) Optional<Duration> changeWindow,
    @Since(Feature.CHANGE_FLOOR) OptionalInt changeFloor) {

  /// The greatest number of networks in one setting.
  public static final int MAX_NETWORKS = 256;

  /// The greatest number of addresses that can be asked for.
  public static final int MAX_MIN_ADDRESSES = 1_000;

  /// The highest floor of a zone's share.
  public static final int MAX_CHANGE_FLOOR = 1_000;

  public static final GuardSettings NONE =
      new GuardSettings(
          OptionalInt.empty(),
          OptionalInt.empty(),
          Optional.empty(),
          OptionalInt.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  /// Settings without a budget.
  public GuardSettings(
      OptionalInt minAddresses,
      OptionalInt maxRemovalPercent,
      Optional<VelocityLimit> velocity,
      OptionalInt maxEndpointsChangedPercent,
      Optional<TtlRange> ttlRange,
      Optional<Boolean> bothFamilies,
      Optional<List<Network>> allowedNetworks) {
    this(
        minAddresses,
        maxRemovalPercent,
        velocity,
        maxEndpointsChangedPercent,
        ttlRange,
        bothFamilies,
        allowedNetworks,
        Optional.empty());
  }

  /// Settings with the default floor.
  public GuardSettings(
      OptionalInt minAddresses,
      OptionalInt maxRemovalPercent,
      Optional<VelocityLimit> velocity,
      OptionalInt maxEndpointsChangedPercent,
      Optional<TtlRange> ttlRange,
      Optional<Boolean> bothFamilies,
      Optional<List<Network>> allowedNetworks,
      Optional<Duration> changeWindow) {
    this(
        minAddresses,
        maxRemovalPercent,
        velocity,
        maxEndpointsChangedPercent,
        ttlRange,
        bothFamilies,
        allowedNetworks,
        changeWindow,
        OptionalInt.empty());
  }

  public GuardSettings {
    changeWindow.ifPresent(window -> VelocityLimit.checkWindow(MaxEndpointsChanged.RULE, window));
    if (changeWindow.isPresent() && maxEndpointsChangedPercent.isEmpty()) {
      throw new IllegalArgumentException(
          "%s has a window, but no share".formatted(MaxEndpointsChanged.RULE));
    }
    if (changeFloor.isPresent() && maxEndpointsChangedPercent.isEmpty()) {
      throw new IllegalArgumentException(
          "%s has a floor, but no share".formatted(MaxEndpointsChanged.RULE));
    }
    if (changeFloor.orElse(1) < 1 || changeFloor.orElse(1) > MAX_CHANGE_FLOOR) {
      throw new IllegalArgumentException(
          "the floor of %s is %d; it must be from 1 to %d"
              .formatted(MaxEndpointsChanged.RULE, changeFloor.getAsInt(), MAX_CHANGE_FLOOR));
    }
    Percent.check(MaxRemoval.RULE, maxRemovalPercent);
    Percent.check(MaxEndpointsChanged.RULE, maxEndpointsChangedPercent);
    if (minAddresses.isPresent()
        && (minAddresses.getAsInt() < 0 || minAddresses.getAsInt() > MAX_MIN_ADDRESSES)) {
      throw new IllegalArgumentException(
          "%s is %d; it must be from 0 to %d"
              .formatted(MinAddresses.RULE, minAddresses.getAsInt(), MAX_MIN_ADDRESSES));
    }
    allowedNetworks = allowedNetworks.map(GuardSettings::canonical);
  }

  /// @throws IllegalArgumentException if only a zone can have them
  public void checkForEndpoint() {
    if (maxEndpointsChangedPercent.isPresent()) {
      throw new IllegalArgumentException(
          "%s judges a zone's change as a whole; it cannot be set for a single name"
              .formatted(MaxEndpointsChanged.RULE));
    }
  }

  private static List<Network> canonical(List<Network> networks) {
    if (networks.isEmpty() || networks.size() > MAX_NETWORKS) {
      throw new IllegalArgumentException(
          "%s lists %d networks; it must list from 1 to %d"
              .formatted(AllowedNetworks.RULE, networks.size(), MAX_NETWORKS));
    }
    return networks.stream().sorted().distinct().toList();
  }

  /// Whether one of the guards is on that judge each endpoint by itself.
  public boolean guardsEndpoints() {
    return minAddresses.isPresent()
        || maxRemovalPercent.isPresent()
        || velocity.isPresent()
        || ttlRange.isPresent()
        || bothFamilies.isPresent()
        || allowedNetworks.isPresent();
  }

  /// These settings of an endpoint, completed by those of its zone.
  public GuardSettings within(GuardSettings zone) {
    if (equals(NONE)) {
      return zone;
    }
    return new GuardSettings(
        minAddresses.isPresent() ? minAddresses : zone.minAddresses,
        maxRemovalPercent.isPresent() ? maxRemovalPercent : zone.maxRemovalPercent,
        velocity.or(() -> zone.velocity),
        maxEndpointsChangedPercent.isPresent()
            ? maxEndpointsChangedPercent
            : zone.maxEndpointsChangedPercent,
        ttlRange.or(() -> zone.ttlRange),
        bothFamilies.or(() -> zone.bothFamilies),
        allowedNetworks.or(() -> zone.allowedNetworks),
        changeWindow.or(() -> zone.changeWindow),
        changeFloor.isPresent() ? changeFloor : zone.changeFloor);
  }
}
