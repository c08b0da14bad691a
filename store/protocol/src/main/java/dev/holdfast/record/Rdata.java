package dev.holdfast.record;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/// The data of one record in uncompressed wire form, ordered as unsigned octets (RFC 4034, section
/// 6.3).
///
/// The octets are in canonical form, in which most types have their names in lower case (section
/// 6.2). Equality, order, digests and signatures use only that form. A value also keeps the
/// capitals with which its names were written, for DNS messages and texts.
public final class Rdata implements Comparable<Rdata> {

  /// Octets of the longest rdata (its length field has 16 bits).
  public static final int MAX_OCTETS = 0xffff;

  private final byte[] octets;

  /// The same array as `octets` unless the value has capitals. With compact object headers, this
  /// field takes the place of padding.
  private final byte[] written;

  private Rdata(byte[] octets) {
    this(octets, octets);
  }

  private Rdata(byte[] octets, byte[] written) {
    this.octets = octets;
    this.written = written;
  }

  /// Rdata of a copy of `octets`.
  ///
  /// @throws InvalidRecordException if there are more than [#MAX_OCTETS]
  public static Rdata of(byte[] octets) {
    if (octets.length > MAX_OCTETS) {
      throw new InvalidRecordException(
          "rdata has %d octets; the limit is %d".formatted(octets.length, MAX_OCTETS));
    }
    return new Rdata(octets.clone());
  }

  static Rdata copyOf(byte[] source, int offset, int length) {
    return new Rdata(Arrays.copyOfRange(source, offset, offset + length));
  }

  /// This value with the capitals of `spelling`.
  ///
  /// @throws InvalidRecordException if `spelling` differs from the octets in anything else
  public Rdata writtenAs(byte[] spelling) {
    if (Arrays.equals(octets, spelling)) {
      return canonical();
    }
    boolean matches = spelling.length == octets.length;
    for (int i = 0; matches && i < octets.length; i++) {
      boolean isCapital = spelling[i] >= 'A' && spelling[i] <= 'Z';
      matches = spelling[i] == octets[i] || (isCapital && spelling[i] - 'A' + 'a' == octets[i]);
    }
    if (!matches) {
      throw new InvalidRecordException("a value and its written form differ in more than capitals");
    }
    return new Rdata(octets, spelling.clone());
  }

  /// Whether the value was written with capitals that its canonical form lacks.
  public boolean hasCapitals() {
    return written != octets;
  }

  public Rdata canonical() {
    return hasCapitals() ? new Rdata(octets) : this;
  }

  /// Distinguishes equal values that were written differently. It is empty without capitals.
  public String letters() {
    return hasCapitals() ? new String(written, StandardCharsets.ISO_8859_1) : "";
  }

  /// A copy of the octets as they were written.
  public byte[] toWrittenBytes() {
    return written.clone();
  }

  public void copyWrittenTo(byte[] target, int offset) {
    System.arraycopy(written, 0, target, offset, written.length);
  }

  public int length() {
    return octets.length;
  }

  public byte octetAt(int index) {
    return octets[index];
  }

  /// A copy of the octets.
  public byte[] toBytes() {
    return octets.clone();
  }

  /// Copies the octets to `target` from `offset` on.
  public void copyTo(byte[] target, int offset) {
    System.arraycopy(octets, 0, target, offset, octets.length);
  }

  @Override
  public int compareTo(Rdata other) {
    return Arrays.compareUnsigned(octets, other.octets);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Rdata rdata && Arrays.equals(octets, rdata.octets);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(octets);
  }

  /// The octets in hexadecimal.
  @Override
  public String toString() {
    return HexFormat.of().formatHex(octets);
  }
}
