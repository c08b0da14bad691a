package dev.holdfast.server.translation.control;

import dev.holdfast.guard.AllowedNetworks;
import dev.holdfast.guard.DurationText;
import dev.holdfast.guard.Families;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.Guards;
import dev.holdfast.guard.MaxEndpointsChanged;
import dev.holdfast.guard.MaxRemoval;
import dev.holdfast.guard.MinAddresses;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.guard.TtlInRange;
import dev.holdfast.guard.Velocity;
import dev.holdfast.guard.VelocityLimit;
import dev.holdfast.record.Network;
import dev.holdfast.v1.GuardInForce;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lists the guards that are in force, with their limits in words.
public final class GuardMessages {

  private GuardMessages() {}

  /// All guards with their limits at an endpoint.
  ///
  /// @param own the endpoint's settings
  /// @param zone its zone's settings
  public static List<GuardInForce> inForce(GuardSettings own, GuardSettings zone) {
    return Stream.concat(always(), bySetting(own, zone)).toList();
  }

  private static Stream<GuardInForce> always() {
    return Stream.of(
        guard(
            Guards.CNAME_ALONE,
            GuardInForce.Source.SOURCE_ALWAYS,
            "no other data beside a CNAME, and no CNAME at the apex"),
        guard(
            NeverEmpty.RULE,
            GuardInForce.Source.SOURCE_ALWAYS,
            "at least 1 address, name server and answer, where there was one"));
  }

  private static Stream<GuardInForce> bySetting(GuardSettings own, GuardSettings zone) {
    return Stream.of(
        nearer(MinAddresses.RULE, own, zone, GuardMessages::minAddresses),
        nearer(MaxRemoval.RULE, own, zone, GuardMessages::maxRemoval),
        nearer(Velocity.RULE, own, zone, settings -> settings.velocity().map(GuardMessages::text)),
        nearer(
            TtlInRange.RULE,
            own,
            zone,
            settings -> settings.ttlRange().map(range -> "TTLs of " + range)),
        nearer(
            Families.RULE,
            own,
            zone,
            settings -> settings.bothFamilies().map(on -> on ? "both A and AAAA" : "")),
        nearer(
            AllowedNetworks.RULE,
            own,
            zone,
            settings -> settings.allowedNetworks().map(GuardMessages::text)),
        nearer(MaxEndpointsChanged.RULE, own, zone, GuardMessages::maxEndpointsChanged));
  }

  private static GuardInForce nearer(
      String rule,
      GuardSettings own,
      GuardSettings zone,
      Function<GuardSettings, Optional<String>> limit) {
    return limit
        .apply(own)
        .map(text -> guard(rule, GuardInForce.Source.SOURCE_ENDPOINT, text))
        .or(() -> limit.apply(zone).map(text -> guard(rule, GuardInForce.Source.SOURCE_ZONE, text)))
        .orElseGet(() -> guard(rule, GuardInForce.Source.SOURCE_NOWHERE, ""));
  }

  private static GuardInForce guard(String rule, GuardInForce.Source source, String limit) {
    return GuardInForce.newBuilder().setRule(rule).setSource(source).setLimit(limit).build();
  }

  private static Optional<String> minAddresses(GuardSettings settings) {
    OptionalInt least = settings.minAddresses();
    return least.isPresent() ? Optional.of(MinAddresses.limit(least.getAsInt())) : Optional.empty();
  }

  private static Optional<String> maxRemoval(GuardSettings settings) {
    return text(
        settings.maxRemovalPercent(), "at most %d %% of the addresses removed in one change");
  }

  private static Optional<String> maxEndpointsChanged(GuardSettings settings) {
    return text(
        settings.maxEndpointsChangedPercent(),
        "at most %d %% of the zone's names changed "
            + settings
                .changeWindow()
                .map(window -> "within " + DurationText.text(window))
                .orElse("at once")
            + (settings.changeFloor().isPresent()
                ? ", or %d if that is more".formatted(settings.changeFloor().getAsInt())
                : ""));
  }

  private static Optional<String> text(OptionalInt limit, String format) {
    return limit.isPresent() ? Optional.of(format.formatted(limit.getAsInt())) : Optional.empty();
  }

  private static String text(VelocityLimit limit) {
    return "at most %d %% of the addresses removed within %s"
        .formatted(limit.percent(), DurationText.text(limit.window()));
  }

  private static String text(List<Network> networks) {
    return networks.stream()
        .map(Network::toString)
        .collect(Collectors.joining(", ", "addresses in ", ""));
  }
}
