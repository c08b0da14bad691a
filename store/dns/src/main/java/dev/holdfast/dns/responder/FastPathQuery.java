package dev.holdfast.dns.responder;

import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.dns.message.Edns;
import dev.holdfast.dns.message.EdnsOption;
import dev.holdfast.dns.subnet.ClientSubnet;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/// Parses a query of the usual form without copying it into objects. Such a query has one question
/// of class IN, and no records except an OPT record of EDNS version 0.
///
/// One object reads many queries, one after the other, so that reading allocates nothing.
final class FastPathQuery {

  static final int HEADER_OCTETS = 12;

  private static final int MAX_NAME_OCTETS = 255;
  private static final int TYPE_OPT = 41;
  private static final int TYPE_NXNAME = 128;
  private static final int DO_AND_CO = 0xc0;

  /// The types from here to [#LAST_QUERY_TYPE], such as AXFR and ANY, are not types of stored
  /// records.
  private static final int FIRST_QUERY_TYPE = 249;

  private static final int LAST_QUERY_TYPE = 255;

  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private static final long ONES = 0x0101_0101_0101_0101L;
  private static final long HIGH_BITS = 0x8080_8080_8080_8080L;

  /// The multiplier of Fibonacci hashing: 2^64 divided by the golden ratio.
  private static final long MULTIPLIER = 0x9e37_79b9_7f4a_7c15L;

  /// The question in lower case, as compiled answers have it.
  private final byte[] question = new byte[MAX_NAME_OCTETS + 4];

  private int nameOctets;
  private int hash;
  private boolean edns;
  private byte flags;
  private int limit;
  private int cookieAt;
  private int cookieOctets;
  private int subnetAt;
  private int subnetOctets;

  /// Reads the first `length` octets of `request`. Returns false if the query has another form; the
  /// other methods then return nothing meaningful.
  boolean read(byte[] request, int length) {
    // The header must have QR and opcode 0, one question, and at most one additional record.
    if (length < HEADER_OCTETS + 5
        || (request[2] & 0xf8) != 0
        || u16(request, 4) != 1
        || u16(request, 6) != 0
        || u16(request, 8) != 0
        || u16(request, 10) > 1) {
      return false;
    }
    int end = endOfName(request, length);
    if (end < 0
        || end + 4 > length
        || u16(request, end + 2) != 1
        || needsResponder(u16(request, end))) {
      return false;
    }
    readQuestion(request, end);
    edns = request[11] == 1;
    cookieOctets = 0;
    subnetOctets = 0;
    return edns ? readOpt(request, end + 4, length) : readNoOpt(end + 4, length);
  }

  private static int endOfName(byte[] request, int length) {
    int at = HEADER_OCTETS;
    while (at < length && request[at] > 0 && request[at] < 64) {
      at += 1 + request[at];
    }
    return at < length && request[at] == 0 && at < HEADER_OCTETS + MAX_NAME_OCTETS ? at + 1 : -1;
  }

  private static boolean needsResponder(int type) {
    return type == 0
        || type == TYPE_NXNAME
        || (type >= FIRST_QUERY_TYPE && type <= LAST_QUERY_TYPE);
  }

  private void readQuestion(byte[] request, int end) {
    nameOctets = end - HEADER_OCTETS;
    System.arraycopy(request, HEADER_OCTETS, question, 0, nameOctets + 4);
    int at = 0;
    for (; at + Long.BYTES <= nameOctets; at += Long.BYTES) {
      LONGS.set(question, at, lowerCase((long) LONGS.get(question, at)));
    }
    for (; at < nameOctets; at++) {
      question[at] = (byte) lowerCase(question[at] & 0xff);
    }
    hash = hash(question, nameOctets + 4);
  }

  /// Converts eight octets to lower case at once. The length octets of labels are less than `A`, so
  /// they stay as they are.
  private static long lowerCase(long octets) {
    long low = octets & ~HIGH_BITS;
    long fromA = low + ONES * (0x80 - 'A');
    long beyondZ = low + ONES * (0x80 - 'Z' - 1);
    long upper = fromA & ~beyondZ & ~octets & HIGH_BITS;
    return octets | upper >>> 2;
  }

  private boolean readOpt(byte[] request, int at, int length) {
    if (at + OptRecord.OCTETS > length
        || request[at] != 0
        || u16(request, at + 1) != TYPE_OPT
        || request[at + 6] != 0
        || at + OptRecord.OCTETS + u16(request, at + 9) != length) {
      return false;
    }
    limit = Math.clamp(u16(request, at + 3), Edns.MIN_PAYLOAD_OCTETS, Transport.UDP_PAYLOAD_OCTETS);
    flags = (byte) (request[at + 7] < 0 ? request[at + 7] & DO_AND_CO : 0);
    hash = dnssecOk() ? withDnssec(hash) : hash;
    return readOptions(request, at + OptRecord.OCTETS, length);
  }

  /// Finds the cookies and the client subnet. Returns false if an option is malformed, or asks for
  /// the server's id.
  private boolean readOptions(byte[] request, int start, int length) {
    int at = start;
    while (at + 4 <= length) {
      int code = u16(request, at);
      int octets = u16(request, at + 2);
      if (code == EdnsOption.SERVER_ID
          || at + 4 + octets > length
          || !EdnsOption.isWellFormed(code, request, at + 4, octets)) {
        return false;
      }
      if (code == EdnsOption.CLIENT_SUBNET && subnetOctets == 0) {
        subnetAt = at;
        subnetOctets = 4 + octets;
      }
      if (code == EdnsOption.COOKIE && cookieOctets == 0) {
        cookieAt = at + 4;
        cookieOctets = octets;
      }
      at += 4 + octets;
    }
    return at == length;
  }

  private boolean readNoOpt(int at, int length) {
    limit = Edns.MIN_PAYLOAD_OCTETS;
    flags = 0;
    return at == length;
  }

  private static int u16(byte[] octets, int at) {
    return (octets[at] & 0xff) << 8 | octets[at + 1] & 0xff;
  }

  /// The question for `type` at `name`, as [#question] has it.
  static byte[] question(DomainName name, RecordType type) {
    byte[] wire = name.toWire();
    byte[] question = Arrays.copyOf(wire, wire.length + 4);
    question[wire.length] = (byte) (type.code() >>> 8);
    question[wire.length + 1] = (byte) type.code();
    question[wire.length + 3] = 1;
    return question;
  }

  /// The hash of the question in the first `length` octets.
  static int hash(byte[] question, int length) {
    return hash(question, 0, length);
  }

  /// The hash ignores case, so that it can be taken from a request as it came.
  private static int hash(byte[] octets, int start, int end) {
    long mixed = 0;
    int at = start;
    for (; at + Long.BYTES <= end; at += Long.BYTES) {
      mixed = (mixed ^ lowerCase((long) LONGS.get(octets, at))) * MULTIPLIER;
      mixed ^= mixed >>> 32;
    }
    long rest = 0;
    for (; at < end; at++) {
      rest = rest << 8 | octets[at] & 0xff;
    }
    mixed = (mixed ^ lowerCase(rest)) * MULTIPLIER;
    return (int) (mixed ^ mixed >>> 32);
  }

  /// The [#hash()] that [#read] would give for `request`, at a part of its cost. For a request that
  /// [#read] rejects, the result is arbitrary.
  static int peekHash(byte[] request, int length) {
    int end = endOfName(request, length) + 4;
    if (end < HEADER_OCTETS || end > length) {
      return 0;
    }
    int hash = hash(request, HEADER_OCTETS, end);
    return end + OptRecord.OCTETS <= length && request[end + 7] < 0 ? withDnssec(hash) : hash;
  }

  /// The hash of the same question with the DO bit, which has an answer of its own.
  static int withDnssec(int hash) {
    return ~hash;
  }

  int hash() {
    return hash;
  }

  /// The question in lower case: name, type and class. The array is longer than the question.
  byte[] question() {
    return question;
  }

  int questionOctets() {
    return nameOctets + 4;
  }

  int nameOctets() {
    return nameOctets;
  }

  /// Writes a response without records to `request`, which [#read] has parsed, and returns its
  /// length.
  ///
  /// @param rcode with NOERROR, the response has the TC flag
  int writeTruncated(byte[] request, Rcode rcode, byte[] response) {
    int length = HEADER_OCTETS + questionOctets();
    System.arraycopy(request, 0, response, 0, length);
    response[2] = (byte) (0x80 | request[2] & 1 | (rcode == Rcode.NOERROR ? 2 : 0));
    response[3] = (byte) (rcode.code() & 0xf);
    response[11] = 0;
    return length;
  }

  int type() {
    return u16(question, nameOctets);
  }

  boolean edns() {
    return edns;
  }

  boolean dnssecOk() {
    return flags < 0;
  }

  /// The first octet of the response's EDNS flags.
  byte flags() {
    return flags;
  }

  boolean hasCookies() {
    return cookieOctets > 0;
  }

  /// The content of the COOKIE option in `request`, which [#read] has parsed.
  byte[] cookies(byte[] request) {
    return Arrays.copyOfRange(request, cookieAt, cookieAt + cookieOctets);
  }

  /// Whether `request`, which [#read] has parsed, has a client subnet option with an address.
  boolean hasSubnet(byte[] request) {
    return subnetOctets > 0 && ClientSubnet.hasAddress(request, subnetAt + 4);
  }

  ClientSubnet subnet(byte[] request) {
    return ClientSubnet.ofOption(request, subnetAt + 4);
  }

  /// Copies the client subnet option of `request`, if it has one, to `at` in `response`. Returns
  /// the offset behind it.
  int echoSubnet(byte[] request, int scopeBits, byte[] response, int at) {
    if (subnetOctets > 0) {
      System.arraycopy(request, subnetAt, response, at, subnetOctets);
      response[at + 4 + ClientSubnet.SCOPE_AT] = (byte) scopeBits;
    }
    return at + subnetOctets;
  }

  /// Octets of the OPT record in the response.
  int optOctets() {
    return edns
        ? OptRecord.OCTETS + (hasCookies() ? OptRecord.COOKIE_OCTETS : 0) + subnetOctets
        : 0;
  }

  /// The most octets that the response may have.
  int limit() {
    return limit;
  }
}
