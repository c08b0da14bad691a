package dev.holdfast.record;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/// A record type: its number from the IANA registry, with a mnemonic where it has one here. Types
/// without one are written `TYPE123` (RFC 3597) and are stored and answered all the same.
public record RecordType(int code) implements Comparable<RecordType> {

  private static final Map<Integer, String> MNEMONICS = new HashMap<>();

  public static final RecordType A = named("A", 1);
  public static final RecordType NS = named("NS", 2);
  public static final RecordType CNAME = named("CNAME", 5);
  public static final RecordType SOA = named("SOA", 6);
  public static final RecordType PTR = named("PTR", 12);
  public static final RecordType MX = named("MX", 15);
  public static final RecordType TXT = named("TXT", 16);
  public static final RecordType AAAA = named("AAAA", 28);
  public static final RecordType SRV = named("SRV", 33);
  public static final RecordType NAPTR = named("NAPTR", 35);
  public static final RecordType DNAME = named("DNAME", 39);
  public static final RecordType DS = named("DS", 43);
  public static final RecordType SSHFP = named("SSHFP", 44);
  public static final RecordType RRSIG = named("RRSIG", 46);
  public static final RecordType DHCID = new RecordType(49);
  public static final RecordType NSEC = named("NSEC", 47);
  public static final RecordType DNSKEY = named("DNSKEY", 48);
  public static final RecordType NSEC3 = new RecordType(50);
  public static final RecordType NSEC3PARAM = new RecordType(51);
  public static final RecordType CDS = new RecordType(59);
  public static final RecordType CDNSKEY = new RecordType(60);
  public static final RecordType TLSA = named("TLSA", 52);
  public static final RecordType SVCB = named("SVCB", 64);
  public static final RecordType HTTPS = named("HTTPS", 65);
  public static final RecordType CAA = named("CAA", 257);

  /// The types 1 to 255, in use nearly everywhere.
  private static final RecordType[] COMMON =
      IntStream.rangeClosed(1, 255).mapToObj(RecordType::new).toArray(RecordType[]::new);

  private static RecordType named(String mnemonic, int code) {
    MNEMONICS.put(code, mnemonic);
    return new RecordType(code);
  }

  public RecordType {
    if (code < 1 || code > 0xffff) {
      throw new InvalidRecordException("record type %d is not in 1..65535".formatted(code));
    }
  }

  /// The type with the number `code`; mostly the same object, since a store names it millions of
  /// times.
  public static RecordType of(int code) {
    return code >= 1 && code <= COMMON.length ? COMMON[code - 1] : new RecordType(code);
  }

  /// The type written in `text`: a mnemonic or `TYPE123`, in any case.
  ///
  /// @throws InvalidRecordException if it is neither
  public static RecordType of(String text) {
    String upper = text.toUpperCase(Locale.ROOT);
    for (Map.Entry<Integer, String> known : MNEMONICS.entrySet()) {
      if (known.getValue().equals(upper)) {
        return new RecordType(known.getKey());
      }
    }
    if (upper.matches("TYPE[0-9]{1,5}")) {
      return new RecordType(Integer.parseInt(upper.substring(4)));
    }
    throw new InvalidRecordException(
        "record type '%s' is unknown; write its number as TYPE123".formatted(Excerpt.of(text)));
  }

  /// Whether this is a query or meta type (RFC 6895, section 3.1), which no record set can have.
  public boolean isMeta() {
    return code == 41 || (code >= 128 && code <= 255);
  }

  /// Whether sets of this type hold addresses: A or AAAA.
  public boolean isAddress() {
    return code == 1 || code == 28;
  }

  @Override
  public int compareTo(RecordType other) {
    return Integer.compare(code, other.code);
  }

  @Override
  public String toString() {
    return MNEMONICS.getOrDefault(code, "TYPE" + code);
  }
}
