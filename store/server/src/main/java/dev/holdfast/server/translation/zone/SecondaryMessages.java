package dev.holdfast.server.translation.zone;

import dev.holdfast.contract.TimeMessages;
import dev.holdfast.dns.transfer.Secondary;
import dev.holdfast.dns.transfer.SecondaryNotifier;
import dev.holdfast.mapping.Advice;
import dev.holdfast.server.config.HostPort;
import dev.holdfast.v1.NotifiedSecondary;
import dev.holdfast.v1.SecondaryDifference;
import dev.holdfast.v1.SecondaryState;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The API's messages about secondaries.
public final class SecondaryMessages {

  /// A transfer, or a restart of the secondary, usually ends within this time.
  private static final Duration LASTING = Duration.ofMinutes(1);

  /// A stuck copy does not heal. But a secondary can look ahead for a moment, if it has copied a
  /// change from a follower before the leader has published that change.
  private static final Duration LASTING_IF_STUCK = Duration.ofSeconds(10);

  private SecondaryMessages() {}

  public static dev.holdfast.v1.Secondary message(Secondary one) {
    var message =
        dev.holdfast.v1.Secondary.newBuilder()
            .setZone(one.zone().toString())
            .setAddress(HostPort.of(one.address()).toString())
            .setCurrentSerial(one.current().bits())
            .setState(state(one.state()))
            .setProblem(one.problem().isEmpty() ? cause(one.state()) : one.problem())
            .setNextStep(nextStep(one));
    one.serial().ifPresent(serial -> message.setSerial(serial.bits()));
    if (!one.state().isFine()) {
      message.setBehind(TimeMessages.message(one.behind()));
    }
    return message.build();
  }

  public static NotifiedSecondary message(SecondaryNotifier.Notified result) {
    return NotifiedSecondary.newBuilder()
        .setAddress(HostPort.of(result.address()).toString())
        .setSerial(result.serial().bits())
        .setAcknowledged(result.problem().isEmpty())
        .setProblem(result.problem())
        .build();
  }

  /// The differences that have lasted, one for each secondary and state.
  public static List<SecondaryDifference> lasting(List<Secondary> all) {
    return all.stream()
        .filter(
            one -> one.behind().compareTo(one.state().isStuck() ? LASTING_IF_STUCK : LASTING) >= 0)
        .collect(
            Collectors.groupingBy(
                one -> HostPort.of(one.address()) + " " + one.state(),
                TreeMap::new,
                Collectors.toList()))
        .values()
        .stream()
        .map(group ->
            SecondaryDifference.newBuilder()
                .setLongest(
                    message(Collections.max(group, Comparator.comparing(Secondary::behind))))
                .setZoneCount(group.size())
                .build())
        .toList();
  }

  private static SecondaryState state(Secondary.State state) {
    return switch (state) {
      case CURRENT -> SecondaryState.SECONDARY_STATE_CURRENT;
      case NOTIFIED -> SecondaryState.SECONDARY_STATE_NOTIFIED;
      case BEHIND -> SecondaryState.SECONDARY_STATE_BEHIND;
      case AHEAD -> SecondaryState.SECONDARY_STATE_AHEAD;
      case FOREIGN -> SecondaryState.SECONDARY_STATE_FOREIGN;
      case UNKNOWN -> SecondaryState.SECONDARY_STATE_UNKNOWN;
      case EXPOSED -> SecondaryState.SECONDARY_STATE_EXPOSED;
    };
  }

  private static String cause(Secondary.State state) {
    return switch (state) {
      case AHEAD -> "it transfers nothing while its serial is higher";
      case FOREIGN -> "its copy lacks the nodes' signatures, but has their serial";
      case EXPOSED -> "the zone is private, but this outside secondary still answers for it";
      case CURRENT, NOTIFIED, BEHIND, UNKNOWN -> "";
    };
  }

  private static String nextStep(Secondary one) {
    return switch (one.state()) {
      case AHEAD, FOREIGN -> forcedTransfer(one);
      case EXPOSED ->
          "Warning: remove the private zone %s from the secondary %s. If that secondary should have the zone, add its address to the zone's networks in dns.private_zones."
              .formatted(one.zone(), HostPort.of(one.address()));
      case CURRENT, NOTIFIED, BEHIND, UNKNOWN -> "";
    };
  }

  private static String forcedTransfer(Secondary one) {
    return one.raiseTo()
        .map(serial ->
            Advice.command(
                "Raise the zone's serial: holdfast zone set-soa %s --serial %s",
                one.zone(), serial))
        .orElseGet(() ->
            Advice.command(
                "Force a transfer at the secondary: 'knotc zone-retransfer %s' or 'rndc retransfer %s'.",
                one.zone(), one.zone()));
  }
}
