package dev.holdfast.dns.lookup;

import dev.holdfast.record.DomainName;
import java.util.Arrays;

/// The name that follows another in canonical order (RFC 4471, section 3.1.2). An NSEC record that
/// ends there denies no other name.
final class NextName {

  private NextName() {}

  /// The first name after `name`, which is below it if there is room.
  static DomainName after(DomainName name, DomainName apex) {
    byte[] wire = name.toWire();
    if (wire.length + 2 > DomainName.MAX_WIRE_OCTETS) {
      return afterSubtree(name, apex);
    }
    byte[] child = new byte[wire.length + 2];
    child[0] = 1;
    System.arraycopy(wire, 0, child, 2, wire.length);
    return DomainName.fromWire(child);
  }

  /// The first name after all at and below `name`; the apex if the zone can have none.
  static DomainName afterSubtree(DomainName name, DomainName apex) {
    if (name.equals(apex)) {
      return apex;
    }
    DomainName parent = name.parent().orElseThrow();
    byte[] wire = name.toWire();
    byte[] label = Arrays.copyOfRange(wire, 1, 1 + wire[0]);
    if (label.length < DomainName.MAX_LABEL_OCTETS && wire.length < DomainName.MAX_WIRE_OCTETS) {
      return below(parent, Arrays.copyOf(label, label.length + 1));
    }
    for (int last = label.length - 1; last >= 0; last--) {
      if (label[last] != (byte) 0xff) {
        // Capitals sort as small letters.
        label[last] = (byte) (label[last] == 'A' - 1 ? 'Z' + 1 : label[last] + 1);
        return below(parent, Arrays.copyOf(label, last + 1));
      }
    }
    return afterSubtree(parent, apex);
  }

  private static DomainName below(DomainName parent, byte[] label) {
    byte[] rest = parent.toWire();
    byte[] wire = new byte[1 + label.length + rest.length];
    wire[0] = (byte) label.length;
    System.arraycopy(label, 0, wire, 1, label.length);
    System.arraycopy(rest, 0, wire, 1 + label.length, rest.length);
    return DomainName.fromWire(wire);
  }
}
