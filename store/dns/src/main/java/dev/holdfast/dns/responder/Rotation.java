package dev.holdfast.dns.responder;

import dev.holdfast.dns.lookup.Answer;
import dev.holdfast.dns.lookup.OwnedSet;
import dev.holdfast.record.Rdata;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Rotates the addresses in the answer section (round-robin DNS), because many clients connect to
/// the first one.
///
/// Each response begins at a random address. A counter for each name would be shared between
/// threads. With one counter for each thread, a client that alternates between A and AAAA would
/// always get the same one of two addresses first. Signatures stay valid, because validators sort
/// the records (RFC 4034, section 6.3).
///
/// An instance has the positions of the addresses in one compiled message.
///
/// @param start the offset of the first address
/// @param stride the distance from one address to the next
record Rotation(int start, int stride, int addressOctets, int count) {
  static final Rotation NONE = new Rotation(0, 0, 0, 0);
  private static final int HEAP_BYTES = 32;

  /// The type, class, TTL and length of a record.
  private static final int FIELDS_OCTETS = 10;

  /// Returns `answer` with a random one of its addresses first.
  static Answer rotated(Answer answer, RandomSource random) {
    for (int i = 0; i < answer.answer().size(); i++) {
      OwnedSet owned = answer.answer().get(i);
      if (takesTurns(owned)) {
        List<Rdata> addresses = new ArrayList<>(owned.rdata());
        Collections.rotate(addresses, -(int) random.below(addresses.size()));
        List<OwnedSet> sets = new ArrayList<>(answer.answer());
        sets.set(i, new OwnedSet(owned.owner(), owned.set(), addresses));
        return new Answer(
            answer.rcode(),
            answer.authoritative(),
            sets,
            answer.authority(),
            answer.glue(),
            answer.additional(),
            answer.reason());
      }
    }
    return answer;
  }

  private static boolean takesTurns(OwnedSet owned) {
    return owned.rdata().size() > 1 && owned.set().type().isAddress();
  }

  /// Finds the addresses of `answer` in `message`, which was written from it.
  static Rotation in(byte[] message, Answer answer) {
    int earlierRecords = 0;
    for (OwnedSet owned : answer.answer()) {
      if (takesTurns(owned)) {
        int start = valueOffset(message, earlierRecords);
        return new Rotation(
            start,
            valueOffset(message, earlierRecords + 1) - start,
            owned.rdata().getFirst().length(),
            owned.rdata().size());
      }
      earlierRecords += owned.rdata().size();
    }
    return NONE;
  }

  private static int valueOffset(byte[] message, int record) {
    int questionEnd = endOfName(message, FastPathQuery.HEADER_OCTETS) + 4;
    int at = endOfName(message, questionEnd) + FIELDS_OCTETS;
    for (int i = 0; i < record; i++) {
      int length = (message[at - 2] & 0xff) << 8 | message[at - 1] & 0xff;
      at = endOfName(message, at + length) + FIELDS_OCTETS;
    }
    return at;
  }

  /// A name ends with the root's empty label, or with a pointer, whose first octet is negative.
  private static int endOfName(byte[] message, int start) {
    int at = start;
    while (message[at] > 0) {
      at += 1 + message[at];
    }
    return at + (message[at] == 0 ? 1 : 2);
  }

  /// Rotates the addresses in `response`, a copy of `message`, as [#rotated] does. The same octets
  /// stand between all addresses, so two copies move any number of them.
  void apply(byte[] message, RandomSource random, byte[] response) {
    int first = count == 0 ? 0 : (int) random.below(count);
    if (first > 0) {
      int head = first * stride;
      int tail = count * stride - head;
      int between = stride - addressOctets;
      System.arraycopy(message, start + head, response, start, tail - between);
      System.arraycopy(message, start, response, start + tail, head - between);
    }
  }

  int heapBytes() {
    return count == 0 ? 0 : HEAP_BYTES;
  }
}
