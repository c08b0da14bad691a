package dev.holdfast.dns.text;

import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.RecordType;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/// The text form of record types: the mnemonics of the IANA registry, and `TYPE123` for all others.
public final class TypeText {

  private static final String[] FIRST =
      """
      A NS MD MF CNAME SOA MB MG MR NULL WKS PTR HINFO MINFO MX TXT RP AFSDB X25 ISDN RT NSAP \
      NSAP-PTR SIG KEY PX GPOS AAAA LOC NXT EID NIMLOC SRV ATMA NAPTR KX CERT A6 DNAME SINK OPT \
      APL DS SSHFP IPSECKEY RRSIG NSEC DNSKEY DHCID NSEC3 NSEC3PARAM TLSA SMIMEA TYPE54 HIP NINFO \
      RKEY TALINK CDS CDNSKEY OPENPGPKEY CSYNC ZONEMD SVCB HTTPS DSYNC HHIT BRID\
      """
          .split(" ");

  private static final String[] FROM_99 =
      "SPF UINFO UID GID UNSPEC NID L32 L64 LP EUI48 EUI64".split(" ");

  private static final String[] FROM_249 =
      """
      TKEY TSIG IXFR AXFR MAILB MAILA ANY URI CAA AVC DOA AMTRELAY RESINFO WALLET CLA IPN\
      """
          .split(" ");

  /// Matches `TYPE123` as a word. It cannot match inside a domain name, which is in lower case.
  private static final Pattern NUMBERED =
      Pattern.compile("(?<![^ ])TYPE([1-9][0-9]{0,3})(?![^ ,;])");

  private static final Map<Integer, String> MNEMONICS = new HashMap<>();
  private static final Map<String, Integer> CODES = new HashMap<>();

  static {
    add(1, FIRST);
    add(99, FROM_99);
    add(128, "NXNAME");
    add(249, FROM_249);
    add(32768, "TA", "DLV");
    // Other name servers do not read these everywhere, so they are read here and not written.
    MNEMONICS.keySet().removeAll(List.of(54, 128, 263, 264));
  }

  private TypeText() {}

  private static void add(int first, String... mnemonics) {
    for (int i = 0; i < mnemonics.length; i++) {
      MNEMONICS.put(first + i, mnemonics[i]);
      CODES.put(mnemonics[i], first + i);
    }
  }

  /// The type written in `text`, in any case.
  ///
  /// @throws InvalidRecordException if it is neither a known mnemonic nor `TYPE123`
  public static RecordType parse(String text) {
    if (text.equalsIgnoreCase("ALIAS")) {
      throw new InvalidRecordException(
          "an ALIAS is written in a plan file; its live records have the types A and AAAA");
    }
    Integer code = CODES.get(text.toUpperCase(Locale.ROOT));
    return code == null ? RecordType.of(text) : RecordType.of(code);
  }

  public static String print(RecordType type) {
    String mnemonic = MNEMONICS.get(type.code());
    return mnemonic == null ? "TYPE" + type.code() : mnemonic;
  }

  /// Replaces each `TYPE123` in `message` by its mnemonic. The module `protocol` has only a few
  /// mnemonics for its messages.
  public static String withMnemonics(String message) {
    return NUMBERED
        .matcher(message)
        .replaceAll(number -> print(RecordType.of(Integer.parseInt(number.group(1)))));
  }

  /// Whether the type is written as a mnemonic, which other name servers read.
  static boolean hasMnemonic(RecordType type) {
    return MNEMONICS.containsKey(type.code());
  }
}
