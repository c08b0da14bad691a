package dev.holdfast.mapping;

import dev.holdfast.contract.TimeMessages;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.TtlRange;
import dev.holdfast.guard.VelocityLimit;
import dev.holdfast.record.Network;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// Converts the settings of guards to a message, and back.
public final class GuardSettingsMessages {

  private static final Duration MIN_WINDOW = Duration.ofSeconds(1);

  private GuardSettingsMessages() {}

  public static dev.holdfast.v1.GuardSettings message(GuardSettings settings) {
    var message = dev.holdfast.v1.GuardSettings.newBuilder();
    settings.minAddresses().ifPresent(message::setMinAddresses);
    settings.maxRemovalPercent().ifPresent(message::setMaxRemovalPercent);
    settings.velocity().map(GuardSettingsMessages::message).ifPresent(message::setVelocity);
    settings.maxEndpointsChangedPercent().ifPresent(message::setMaxEndpointsChangedPercent);
    settings
        .changeWindow()
        .map(TimeMessages::message)
        .ifPresent(message::setMaxEndpointsChangedWindow);
    settings.changeFloor().ifPresent(message::setMaxEndpointsChangedFloor);
    settings.ttlRange().map(GuardSettingsMessages::message).ifPresent(message::setTtlRange);
    settings.bothFamilies().ifPresent(message::setFamilies);
    settings
        .allowedNetworks()
        .map(GuardSettingsMessages::message)
        .ifPresent(message::setAllowedNetworks);
    return message.build();
  }

  private static dev.holdfast.v1.VelocityLimit message(VelocityLimit limit) {
    return dev.holdfast.v1.VelocityLimit.newBuilder()
        .setPercent(limit.percent())
        .setWindow(TimeMessages.message(limit.window()))
        .build();
  }

  private static dev.holdfast.v1.TtlRange message(TtlRange range) {
    return dev.holdfast.v1.TtlRange.newBuilder()
        .setMinSeconds(range.minSeconds())
        .setMaxSeconds(range.maxSeconds())
        .build();
  }

  private static dev.holdfast.v1.AllowedNetworks message(List<Network> networks) {
    return dev.holdfast.v1.AllowedNetworks.newBuilder()
        .addAllNetworks(networks.stream().map(Network::toString).toList())
        .build();
  }

  public static GuardSettings settings(Field field, dev.holdfast.v1.GuardSettings message) {
    return new GuardSettings(
        message.hasMinAddresses()
            ? OptionalInt.of(
                field
                    .child("min_addresses")
                    .number(message.getMinAddresses(), 0, GuardSettings.MAX_MIN_ADDRESSES))
            : OptionalInt.empty(),
        message.hasMaxRemovalPercent()
            ? percent(field.child("max_removal_percent"), message.getMaxRemovalPercent())
            : OptionalInt.empty(),
        message.hasVelocity()
            ? Optional.of(velocity(field.child("velocity"), message.getVelocity()))
            : Optional.empty(),
        message.hasMaxEndpointsChangedPercent()
            ? percent(
                field.child("max_endpoints_changed_percent"),
                message.getMaxEndpointsChangedPercent())
            : OptionalInt.empty(),
        message.hasTtlRange()
            ? Optional.of(range(field.child("ttl_range"), message.getTtlRange()))
            : Optional.empty(),
        message.hasFamilies() ? Optional.of(message.getFamilies()) : Optional.empty(),
        message.hasAllowedNetworks()
            ? Optional.of(
                networks(
                    field.child("allowed_networks").child("networks"),
                    message.getAllowedNetworks().getNetworksList()))
            : Optional.empty(),
        changeWindow(field.child("max_endpoints_changed_window"), message),
        changeFloor(field.child("max_endpoints_changed_floor"), message));
  }

  private static OptionalInt changeFloor(Field field, dev.holdfast.v1.GuardSettings message) {
    if (!message.hasMaxEndpointsChangedFloor()) {
      return OptionalInt.empty();
    }
    if (!message.hasMaxEndpointsChangedPercent()) {
      throw field.invalid("needs max_endpoints_changed_percent");
    }
    return OptionalInt.of(
        field.number(message.getMaxEndpointsChangedFloor(), 1, GuardSettings.MAX_CHANGE_FLOOR));
  }

  private static Optional<Duration> changeWindow(
      Field field, dev.holdfast.v1.GuardSettings message) {
    if (!message.hasMaxEndpointsChangedWindow()) {
      return Optional.empty();
    }
    if (!message.hasMaxEndpointsChangedPercent()) {
      throw field.invalid("needs max_endpoints_changed_percent");
    }
    return Optional.of(
        Times.duration(
            field, message.getMaxEndpointsChangedWindow(), MIN_WINDOW, VelocityLimit.MAX_WINDOW));
  }

  private static OptionalInt percent(Field field, int unsigned) {
    return OptionalInt.of(field.number(unsigned, 0, 100));
  }

  private static VelocityLimit velocity(Field field, dev.holdfast.v1.VelocityLimit message) {
    return new VelocityLimit(
        field.child("percent").number(message.getPercent(), 0, 100),
        Times.duration(
            field.child("window"), message.getWindow(), MIN_WINDOW, VelocityLimit.MAX_WINDOW));
  }

  private static TtlRange range(Field field, dev.holdfast.v1.TtlRange message) {
    int least = field.child("min_seconds").number(message.getMinSeconds(), 0, Integer.MAX_VALUE);
    return new TtlRange(
        least,
        field.child("max_seconds").number(message.getMaxSeconds(), least, Integer.MAX_VALUE));
  }

  private static List<Network> networks(Field field, List<String> texts) {
    field.count(texts.size(), 1, GuardSettings.MAX_NETWORKS, "networks");
    return field.each(texts, (at, text) -> at.construct(() -> Network.of(text)));
  }
}
