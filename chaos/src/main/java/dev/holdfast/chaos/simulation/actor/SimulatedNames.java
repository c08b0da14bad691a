package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The names of a simulation and their possible contents.
///
/// Submitters publish plans for one zone, which has an alias. A second zone is written to directly.
/// A third is deleted and created again. The product's planners have a fourth.
public final class SimulatedNames {

  public static final DomainName PLANNED = DomainName.of("example.");
  static final DomainName DIRECT = DomainName.of("direct.test.");
  static final DomainName SPARE = DomainName.of("spare.test.");

  static final DomainName RECONCILED = DomainName.of("files.test.");

  /// A zone that is imported as a whole, and deleted.
  static final DomainName IMPORTED = DomainName.of("import.test.");

  /// The number of planned endpoints.
  private static final int ENDPOINTS = 6;

  private static final int ADDRESSES = 8;
  private static final int OFTEN_FIRST = 3;
  private static final int TTL_SECONDS = 60;

  private static final List<DomainName> SERVICES = names("s%d.example.", ENDPOINTS);
  private static final DomainName ALIAS = DomainName.of("www.example.");
  static final List<DomainName> DIRECT_NAMES = names("d%d.direct.test.", 4);
  static final List<DomainName> SPARE_NAMES = names("x%d.spare.test.", 2);

  static final List<DomainName> RECONCILED_NAMES = names("f%d.files.test.", 4);

  private static final List<Rdata> V4 =
      IntStream.range(0, ADDRESSES)
          .mapToObj(i -> Rdata.of(new byte[] {(byte) 192, 0, 2, (byte) (i + 1)}))
          .toList();

  private static final List<Rdata> V6 =
      IntStream.range(0, ADDRESSES)
          .mapToObj(i -> {
            byte[] bytes = new byte[16];
            bytes[0] = 0x20;
            bytes[1] = 0x01;
            bytes[2] = 0x0d;
            bytes[3] = (byte) 0xb8;
            bytes[15] = (byte) (i + 1);
            return Rdata.of(bytes);
          })
          .toList();

  private SimulatedNames() {}

  private static List<DomainName> names(String pattern, int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(i -> DomainName.of(pattern.formatted(i)))
        .toList();
  }

  /// All names in plans, including those of the zone that is deleted now and then.
  static List<DomainName> ofPlans() {
    return Stream.concat(planned().stream(), SPARE_NAMES.stream()).toList();
  }

  /// The names of the planned zone.
  static List<DomainName> planned() {
    return Stream.concat(SERVICES.stream(), Stream.of(ALIAS)).toList();
  }

  /// All names.
  public static List<DomainName> all() {
    return Stream.of(planned(), DIRECT_NAMES, SPARE_NAMES, RECONCILED_NAMES)
        .flatMap(List::stream)
        .toList();
  }

  /// Contents with at least one address, or an alias to a name with one.
  static RecordSets contents(DomainName owner, SeededRandom random) {
    return owner.equals(ALIAS)
        ? RecordSets.of(
            RecordSet.of(RecordType.CNAME, TTL_SECONDS, Rdata.of(SERVICES.getFirst().toWire())))
        : addresses(random);
  }

  private static RecordSets addresses(SeededRandom random) {
    List<RecordSet> sets = new ArrayList<>();
    if (random.happens(0.9)) {
      sets.add(addresses(RecordType.A, V4, random));
    }
    if (sets.isEmpty() || random.happens(0.4)) {
      sets.add(addresses(RecordType.AAAA, V6, random));
    }
    return RecordSets.of(sets);
  }

  /// Some addresses of one family.
  static RecordSet addresses(RecordType type, SeededRandom random) {
    return addresses(type, type.equals(RecordType.A) ? V4 : V6, random);
  }

  private static RecordSet addresses(RecordType type, List<Rdata> pool, SeededRandom random) {
    int count = 1 + random.below(4);
    // Mostly from the same few, so that changes often remove some addresses and rarely all.
    int first = random.below(random.happens(0.7) ? OFTEN_FIRST : pool.size());
    List<Rdata> values =
        IntStream.range(0, count).mapToObj(i -> pool.get((first + i) % pool.size())).toList();
    return new RecordSet(type, TTL_SECONDS, values);
  }

  /// The contents of a file for the imported zone.
  static List<Command.Desired> file(SeededRandom random) {
    RecordSets apex = creation(IMPORTED).apex();
    return List.of(
        new Command.Desired(IMPORTED, apex),
        new Command.Desired(DomainName.of("y1.import.test."), addresses(random)));
  }

  /// A text that may exceed the size limit of a name together with its other records.
  static RecordSet text(SeededRandom random) {
    byte[] bytes = new byte[1 + (int) random.between(1, 255)];
    bytes[0] = (byte) (bytes.length - 1);
    Arrays.fill(bytes, 1, bytes.length, (byte) 'x');
    return RecordSet.of(RecordType.TXT, TTL_SECONDS, Rdata.of(bytes));
  }

  public static Command.CreateZone creation(DomainName zone) {
    DomainName server = DomainName.of("ns.invalid.");
    Soa soa = new Soa(3600, server, DomainName.of("admin.invalid."), 900, 300, 86400, 60);
    RecordSets apex = RecordSets.of(RecordSet.of(RecordType.NS, 3600, Rdata.of(server.toWire())));
    return new Command.CreateZone(zone, soa, Serial.FIRST, apex);
  }
}
