package dev.holdfast.chaos.simulation.programs;

import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.guard.Retirement;
import dev.holdfast.guard.VelocityLimit;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The simulated zone: its settings, its names and their values.
final class Layout {

  static final DomainName ZONE = DomainName.of("eu.example.");
  static final Duration HOUR = Duration.ofHours(1);
  static final int PERCENT = 20;
  static final Retirement.Terms DELETIONS = new Retirement.Terms(HOUR, 20, Duration.ofDays(1));
  static final RecordSet DHCID =
      RecordSet.of(RecordType.DHCID, 60, Rdata.of(new byte[] {0, 1, 1, 7}));

  /// The names of an operator. Some are below the override for leases, and some look like
  /// challenges.
  static final List<DomainName> SERVERS =
      Stream.of(
              names("server%d", 16), names("printer%d.dhcp", 20), names("_acme-challenge.odd%d", 4))
          .flatMap(List::stream)
          .toList();

  static final List<DomainName> OF_TERRAFORM = names("app%d", 14);

  private Layout() {}

  /// Creates the zone with the settings that `guards.md` recommends. The floor is left out, because
  /// the share of this zone is above it.
  static List<Command> setUp() {
    DomainName server = DomainName.of("ns.invalid.");
    GuardSettings guards =
        new GuardSettings(
            OptionalInt.empty(),
            OptionalInt.of(50),
            Optional.of(new VelocityLimit(60, HOUR)),
            OptionalInt.of(PERCENT),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(HOUR));
    return List.of(
        new Command.CreateZone(
            ZONE,
            new Soa(60, server, server, 60, 60, 60, 60),
            Serial.FIRST,
            RecordSets.of(RecordSet.of(RecordType.NS, 60, Rdata.of(server.toWire())))),
        new Command.SetGuards(ZONE, Optional.empty(), guards),
        new Command.SetRetirement(ZONE, Optional.of(DELETIONS)),
        new Command.GrantOverride(
            List.of(NeverEmpty.RULE), List.of(name("dhcp")), Limits.WITHOUT_END, 1));
  }

  /// The first records of a lasting name. Terraform also has two hosts with both families and a
  /// pool.
  static List<RecordSet> firstRecords(DomainName owner) {
    return switch (OF_TERRAFORM.indexOf(owner)) {
      case 0, 1 -> List.of(a(0), aaaa(0));
      case 2 -> List.of(a(0, 1, 2, 3));
      default -> List.of(a(0));
    };
  }

  static DomainName name(String labels) {
    return DomainName.of(labels + "." + ZONE);
  }

  static List<DomainName> names(String pattern, int count) {
    return IntStream.range(0, count).mapToObj(it -> name(pattern.formatted(it))).toList();
  }

  static RecordSet a(int... numbers) {
    return recordSet(RecordType.A, new byte[] {10, 0}, 4, numbers);
  }

  static RecordSet aaaa(int number) {
    return recordSet(RecordType.AAAA, new byte[] {(byte) 0xfd, 0}, 16, number);
  }

  static RecordSet txt(int... numbers) {
    return recordSet(RecordType.TXT, new byte[] {2}, 3, numbers);
  }

  private static RecordSet recordSet(RecordType type, byte[] prefix, int octets, int... numbers) {
    return new RecordSet(
        type,
        60,
        IntStream.of(numbers)
            .mapToObj(it ->
                Rdata.of(ByteBuffer.allocate(octets).put(prefix).putShort((short) it).array()))
            .toList());
  }
}
