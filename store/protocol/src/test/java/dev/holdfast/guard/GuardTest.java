package dev.holdfast.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.endpoint.ReachableAddresses;
import dev.holdfast.protocol.state.FixedTexts;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Each guard just within its limit and just beyond it.
class GuardTest {

  private static final OptionalInt NO = OptionalInt.empty();

  @Test
  void neverEmptyProtectsTheLastAddressNameServerOrAnswer() {
    assertThat(judge(new NeverEmpty(), GuardSettings.NONE, a(2), a(1))).isEmpty();
    assertThat(judge(new NeverEmpty(), GuardSettings.NONE, a(2), RecordSets.NONE))
        .contains(new Guard.Violation.RunsOut(Guard.Essential.ADDRESS, 2));
    assertThat(judge(new NeverEmpty(), GuardSettings.NONE, RecordSets.NONE, RecordSets.NONE))
        .isEmpty();
    assertThat(judge(new NeverEmpty(), GuardSettings.NONE, of(RecordType.NS, name()), a(1)))
        .map(FixedTexts::limit)
        .contains("at least 1 name server");
    assertThat(judge(new NeverEmpty(), GuardSettings.NONE, mail(), RecordSets.NONE))
        .map(FixedTexts::limit)
        .contains("at least 1 answer");
    assertThat(judge(new NeverEmpty(), GuardSettings.NONE, text(), RecordSets.NONE)).isEmpty();
    assertThat(judge(new NeverEmpty(), GuardSettings.NONE, mail(), text()))
        .map(FixedTexts::limit)
        .contains("at least 1 answer");
  }

  @Test
  void neverEmptyCountsDnamesAndAddressesSeparately() {
    RecordSets dname = of(RecordType.DNAME, name());
    assertThat(judge(new NeverEmpty(), GuardSettings.NONE, dname, a(1)))
        .map(FixedTexts::limit)
        .contains("at least 1 DNAME");
    assertThat(judge(new NeverEmpty(), GuardSettings.NONE, a(1), dname))
        .map(FixedTexts::limit)
        .contains("at least 1 address");
  }

  @Test
  void neverEmptyFollowsAliases() {
    GuardedChange toOutside =
        new GuardedChange(
            GuardSettings.NONE, a(1), alias(), direct(a(1)), ReachableAddresses.OUTSIDE, 0);
    assertThat(new NeverEmpty().judge(toOutside)).isEmpty();
    GuardedChange toNothing =
        new GuardedChange(
            GuardSettings.NONE, a(1), alias(), direct(a(1)), ReachableAddresses.NOTHING, 0);
    assertThat(new NeverEmpty().judge(toNothing)).isPresent();
    GuardedChange fromOutside =
        new GuardedChange(
            GuardSettings.NONE,
            alias(),
            mail(),
            ReachableAddresses.OUTSIDE,
            ReachableAddresses.NOTHING,
            0);
    assertThat(new NeverEmpty().judge(fromOutside)).isPresent();
  }

  @Test
  void belowMinAddressesAnEndpointMayNotLoseAddresses() {
    GuardSettings two = settings(OptionalInt.of(2), NO, Optional.empty());
    assertThat(judge(new MinAddresses(), two, a(3), a(2))).isEmpty();
    assertThat(judge(new MinAddresses(), two, a(2), a(1)))
        .contains(new Guard.Violation.TooFewAddresses(2, 1, 2));
    assertThat(judge(new MinAddresses(), two, RecordSets.NONE, a(1))).isPresent();
    assertThat(judge(new MinAddresses(), two, RecordSets.NONE, text())).isEmpty();
    assertThat(judge(new MinAddresses(), two, a(1), a(1))).isEmpty();
    assertThat(judge(new MinAddresses(), two, a(1), RecordSets.NONE)).isPresent();
    assertThat(judge(new MinAddresses(), GuardSettings.NONE, a(2), RecordSets.NONE)).isEmpty();
    GuardSettings four = settings(OptionalInt.of(4), NO, Optional.empty());
    assertThat(judge(new MinAddresses(), four, a(2), a(3))).isEmpty();
    assertThat(judge(new MinAddresses(), four, a(3), a(2))).isPresent();
    assertThat(
            new MinAddresses()
                .judge(
                    new GuardedChange(
                        two, a(2), alias(), direct(a(2)), ReachableAddresses.OUTSIDE, 0)))
        .isEmpty();
  }

  @Test
  void maxRemovalIsAShareOfTheAddressesWithoutRounding() {
    GuardSettings half = settings(NO, OptionalInt.of(50), Optional.empty());
    assertThat(judge(new MaxRemoval(), half, a(4), a(2))).isEmpty();
    assertThat(judge(new MaxRemoval(), half, a(4), a(1)))
        .contains(new Guard.Violation.TooManyRemoved(50, 3, 4));
    assertThat(judge(new MaxRemoval(), half, a(3), a(1))).isPresent();
    assertThat(judge(new MaxRemoval(), half, a(0), a(1))).isEmpty();
    assertThat(judge(new MaxRemoval(), GuardSettings.NONE, a(4), RecordSets.NONE)).isEmpty();
    GuardSettings none = settings(NO, OptionalInt.of(0), Optional.empty());
    assertThat(judge(new MaxRemoval(), none, a(2), a(3))).isEmpty();
    assertThat(judge(new MaxRemoval(), none, a(2), a(1))).isPresent();
  }

  @Test
  void velocityCountsEarlierRemovalsWithinTheWindow() {
    GuardSettings slow =
        settings(NO, NO, Optional.of(new VelocityLimit(50, Duration.ofMinutes(90))));
    assertThat(velocity(slow, 4, 2, 0)).isEmpty();
    assertThat(velocity(slow, 3, 2, 1)).isEmpty();
    assertThat(velocity(slow, 2, 1, 2))
        .contains(new Guard.Violation.RemovedTooFast(50, Duration.ofMinutes(90), 3, 4, 2));
    assertThat(velocity(slow, 1, 1, 5)).as("what takes nothing away passes").isEmpty();
    assertThat(velocity(GuardSettings.NONE, 4, 0, 0)).isEmpty();
  }

  @Test
  void messagesGiveWindowsInTheUnitThatFits() {
    assertThat(DurationText.text(Duration.ofHours(2))).isEqualTo("2 h");
    assertThat(DurationText.text(Duration.ofMinutes(2))).isEqualTo("2 min");
    assertThat(DurationText.text(Duration.ofSeconds(61))).isEqualTo("61 s");
  }

  @Test
  void maxEndpointsChangedAlwaysAllowsOneChange() {
    GuardSettings tenth =
        new GuardSettings(
            NO,
            NO,
            Optional.empty(),
            OptionalInt.of(10),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    assertThat(MaxEndpointsChanged.judge(tenth, 1, 2)).isEmpty();
    assertThat(MaxEndpointsChanged.judge(tenth, 2, 20)).isEmpty();
    assertThat(MaxEndpointsChanged.judge(tenth, 2, 19))
        .contains(new Guard.Violation.TooManyChanged(10, 2, 19));
    assertThat(MaxEndpointsChanged.judge(GuardSettings.NONE, 20, 20)).isEmpty();
  }

  @Test
  void ttlsAtTheEndsOfTheRangeAreWithinIt() {
    GuardSettings range =
        new GuardSettings(
            NO,
            NO,
            Optional.empty(),
            NO,
            Optional.of(new TtlRange(30, 60)),
            Optional.empty(),
            Optional.empty());
    assertThat(judge(new TtlInRange(), range, RecordSets.NONE, a(1, 30))).isEmpty();
    assertThat(judge(new TtlInRange(), range, RecordSets.NONE, a(1, 60))).isEmpty();
    assertThat(judge(new TtlInRange(), range, RecordSets.NONE, a(1, 29)))
        .contains(new Guard.Violation.TtlOutOfRange(30, 60, RecordType.A, 29));
    assertThat(judge(new TtlInRange(), range, RecordSets.NONE, a(1, 61))).isPresent();
    assertThat(judge(new TtlInRange(), GuardSettings.NONE, RecordSets.NONE, a(1, 0))).isEmpty();
  }

  @Test
  void familiesRequiresBothAddressFamiliesOrNeither() {
    GuardSettings both =
        new GuardSettings(
            NO, NO, Optional.empty(), NO, Optional.empty(), Optional.of(true), Optional.empty());
    assertThat(judge(new Families(), both, RecordSets.NONE, a(1)))
        .contains(new Guard.Violation.OneFamily(RecordType.A));
    assertThat(judge(new Families(), both, RecordSets.NONE, aaaa()))
        .contains(new Guard.Violation.OneFamily(RecordType.AAAA));
    assertThat(judge(new Families(), both, RecordSets.NONE, text())).isEmpty();
    assertThat(
            judge(
                new Families(),
                both,
                RecordSets.NONE,
                RecordSets.of(a(1).asList().getFirst(), aaaa().asList().getFirst())))
        .isEmpty();
    assertThat(judge(new Families(), GuardSettings.NONE, RecordSets.NONE, a(1))).isEmpty();
  }

  @Test
  void allowedNetworksReportsTheAddressOutside() {
    GuardSettings networks =
        new GuardSettings(
            NO,
            NO,
            Optional.empty(),
            NO,
            Optional.empty(),
            Optional.empty(),
            Optional.of(List.of(Network.of("192.0.2.0/30"), Network.of("10.0.0.0/8"))));
    assertThat(judge(new AllowedNetworks(), networks, RecordSets.NONE, a(3))).isEmpty();
    assertThat(judge(new AllowedNetworks(), networks, RecordSets.NONE, a(4)))
        .contains(
            new Guard.Violation.AddressNotAllowed(
                "192.0.2.4", List.of(Network.of("10.0.0.0/8"), Network.of("192.0.2.0/30"))));
    assertThat(judge(new AllowedNetworks(), GuardSettings.NONE, RecordSets.NONE, a(4))).isEmpty();
  }

  private static Optional<Guard.Violation> judge(
      Guard guard, GuardSettings settings, RecordSets live, RecordSets next) {
    return guard.judge(new GuardedChange(settings, live, next, direct(live), direct(next), 0));
  }

  private static Optional<Guard.Violation> velocity(
      GuardSettings settings, int before, int after, int lately) {
    return new Velocity()
        .judge(
            new GuardedChange(
                settings, a(before), a(after), direct(a(before)), direct(a(after)), lately));
  }

  private static ReachableAddresses direct(RecordSets contents) {
    return ReachableAddresses.direct(contents);
  }

  private static GuardSettings settings(
      OptionalInt least, OptionalInt removal, Optional<VelocityLimit> velocity) {
    return new GuardSettings(
        least, removal, velocity, NO, Optional.empty(), Optional.empty(), Optional.empty());
  }

  private static RecordSets a(int addresses) {
    return a(addresses, 60);
  }

  private static RecordSets a(int addresses, int ttlSeconds) {
    return addresses == 0
        ? RecordSets.NONE
        : RecordSets.of(
            new RecordSet(
                RecordType.A,
                ttlSeconds,
                IntStream.rangeClosed(1, addresses)
                    .mapToObj(last -> Rdata.of(new byte[] {(byte) 192, 0, 2, (byte) last}))
                    .toList()));
  }

  private static RecordSets aaaa() {
    return of(RecordType.AAAA, Rdata.of(new byte[16]));
  }

  private static RecordSets text() {
    return of(RecordType.TXT, Rdata.of(new byte[] {1, 'x'}));
  }

  private static RecordSets mail() {
    return of(RecordType.CAA, Rdata.of(new byte[] {0, 1, 'x'}));
  }

  private static RecordSets alias() {
    return of(RecordType.CNAME, name());
  }

  private static RecordSets of(RecordType type, Rdata value) {
    return RecordSets.of(RecordSet.of(type, 60, value));
  }

  private static Rdata name() {
    return Rdata.of(DomainName.of("there.example.").toWire());
  }
}
