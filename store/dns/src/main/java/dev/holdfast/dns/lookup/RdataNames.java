package dev.holdfast.dns.lookup;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import java.util.Optional;

/// Reads the names inside records that a lookup has to follow.
final class RdataNames {

  private static final int SVCB = 64;
  private static final int HTTPS = 65;

  private RdataNames() {}

  /// The name that a CNAME or DNAME leads to.
  static DomainName target(Rdata rdata) {
    return DomainName.fromWire(rdata.toBytes(), 0);
  }

  /// The host whose addresses the client will need next.
  ///
  /// @param owner the owner of the set, which `.` stands for in SVCB and HTTPS (RFC 9460, section
  ///   2.5.2)
  static Optional<DomainName> host(DomainName owner, RecordType type, Rdata rdata) {
    return switch (type.code()) {
      // NS, MX and SRV have their host at a fixed offset.
      case 2 -> nameAt(rdata, 0);
      case 15 -> nameAt(rdata, 2);
      case 33 -> nameAt(rdata, 6);
      case SVCB, HTTPS -> serviceHost(owner, rdata);
      default -> Optional.empty();
    };
  }

  static boolean isService(RecordType type) {
    return type.code() == SVCB || type.code() == HTTPS;
  }

  private static Optional<DomainName> nameAt(Rdata rdata, int offset) {
    return Optional.of(DomainName.fromWire(rdata.toBytes(), offset));
  }

  private static Optional<DomainName> serviceHost(DomainName owner, Rdata rdata) {
    if (!isServiceTarget(rdata)) {
      return Optional.empty();
    }
    DomainName target = DomainName.fromWire(rdata.toBytes(), 2);
    boolean alias = rdata.octetAt(0) == 0 && rdata.octetAt(1) == 0;
    return target.isRoot() ? Optional.of(owner).filter(self -> !alias) : Optional.of(target);
  }

  /// Whether a valid name follows the priority. The store does not check the data of these types,
  /// so it may be anything (RFC 3597).
  private static boolean isServiceTarget(Rdata rdata) {
    int at = 2;
    while (at < rdata.length()) {
      int label = rdata.octetAt(at) & 0xff;
      if (label == 0) {
        return at - 2 < DomainName.MAX_WIRE_OCTETS;
      }
      if (label > DomainName.MAX_LABEL_OCTETS) {
        return false;
      }
      at += label + 1;
    }
    return false;
  }
}
