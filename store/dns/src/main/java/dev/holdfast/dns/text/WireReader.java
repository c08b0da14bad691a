package dev.holdfast.dns.text;

import dev.holdfast.contract.Plural;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import java.util.Arrays;

/// Reads the octets of one rdata, from the first to the last.
final class WireReader {

  /// Is told of each name and each address that a field reads.
  interface Listener {
    Listener NONE = new Listener() {};

    default void name(DomainName name) {}

    default void address(byte[] address) {}
  }

  private final byte[] octets;
  private final Listener listener;
  private int next;

  WireReader(Rdata rdata) {
    this(rdata, Listener.NONE);
  }

  WireReader(Rdata rdata, Listener listener) {
    this.octets = rdata.toWrittenBytes();
    this.listener = listener;
  }

  /// A reader of some octets that this one has returned, with the same listener.
  WireReader nested(byte[] part) {
    return new WireReader(Rdata.of(part), listener);
  }

  int remaining() {
    return octets.length - next;
  }

  /// An octet that was read before.
  int octetAt(int index) {
    return octets[index] & 0xff;
  }

  /// The number in the next `size` octets; of eight octets it may be negative.
  long number(int size) {
    require(size);
    long number = 0;
    for (int i = 0; i < size; i++) {
      number = number << 8 | octets[next++] & 0xff;
    }
    return number;
  }

  byte[] bytes(int size) {
    require(size);
    next += size;
    return Arrays.copyOfRange(octets, next - size, next);
  }

  /// @param size 4 or 16 octets
  byte[] address(int size) {
    byte[] address = bytes(size);
    listener.address(address);
    return address;
  }

  /// Reads a length octet, and then that many octets.
  byte[] counted() {
    return bytes((int) number(1));
  }

  byte[] rest() {
    return bytes(remaining());
  }

  byte[] nonEmptyRest(String field) {
    if (remaining() == 0) {
      throw new InvalidRecordException("the " + field + " is missing");
    }
    return rest();
  }

  /// @throws InvalidRecordException if octets are left
  void end() {
    if (remaining() > 0) {
      throw new InvalidRecordException(
          Plural.format("%d {octet is|octets are} left over at the end", remaining()));
    }
  }

  /// The wire form of a name, as it was written.
  ///
  /// @param folded whether its canonical form is in lower case
  byte[] name(boolean folded) {
    DomainName name = DomainName.fromWire(octets, next);
    listener.name(name);
    byte[] lower = name.toWire();
    byte[] written = bytes(lower.length);
    if (folded) {
      System.arraycopy(lower, 0, octets, next - lower.length, lower.length);
    }
    return written;
  }

  /// The rdata in canonical form: the names that were read as folded are in lower case.
  Rdata canonical() {
    return Rdata.of(octets);
  }

  private void require(int size) {
    if (remaining() < size) {
      throw new InvalidRecordException("the octets end too early");
    }
  }
}
