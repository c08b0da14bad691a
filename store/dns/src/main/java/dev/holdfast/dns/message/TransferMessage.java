package dev.holdfast.dns.message;

import dev.holdfast.dns.lookup.OwnedSet;
import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.dns.text.SignatureTtls;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import java.util.Arrays;

/// Writes one message of a zone transfer. Its name compression points only to the zone's name in
/// the question and to the previous owner. That needs no search, and covers most names.
public final class TransferMessage {

  /// A message is complete once it has this many octets, because compression pointers reach no
  /// further.
  private static final int USUAL_OCTETS = 1 << 14;

  private static final int ANSWERS = 6;
  private static final int ADDITIONALS = 10;

  private final MessageBuffer message;
  private final DomainName apexName;
  private final byte[] apex;
  private final Request.Query query;
  private final boolean first;
  private DomainName lastOwner = DomainName.ROOT;
  private int lastOwnerAt;
  private int answers;

  /// @param first whether it is the first message, which repeats the OPT record
  /// @param reserved octets to leave free for a signature
  public TransferMessage(Request.Query query, boolean first, int reserved) {
    this.query = query;
    this.first = first;
    this.apexName = query.question().name();
    this.apex = apexName.toWire();
    this.message = new MessageBuffer(0xffff - reserved - Wire.OPT_OCTETS, USUAL_OCTETS + 512);
    message.u16(query.header().id());
    message.u16(query.header().responseFlags() | Wire.FLAG_AUTHORITATIVE);
    message.u16(1);
    message.u16(0);
    message.u32(0);
    message.bytes(query.question().wire(), 0, apex.length);
    message.u16(query.question().type());
    message.u16(Wire.CLASS_IN);
  }

  /// Adds the records of `set` from the index `start` on, until the message is complete. Returns
  /// the index of the first record that it has not added.
  ///
  /// @throws IllegalStateException if a record is too long for any message
  public int add(OwnedSet set, int start) {
    int type = set.set().type().code();
    SignatureTtls ttls = SignatureTtls.of(set.set());
    int next = start;
    while (next < set.rdata().size() && message.length() < USUAL_OCTETS) {
      int mark = message.length();
      Rdata rdata = set.rdata().get(next);
      owner(set.owner());
      record(type, (int) ttls.of(rdata), rdata);
      if (message.overflowed()) {
        message.goBackTo(mark);
        if (answers == 0) {
          throw new IllegalStateException(
              "a record %s of %s is too long for a message"
                  .formatted(set.set().type(), set.owner()));
        }
        return next;
      }
      answers++;
      next++;
    }
    return next;
  }

  private void owner(DomainName owner) {
    if (lastOwnerAt > 0 && owner.equals(lastOwner)) {
      message.u16(Wire.POINTER << 8 | lastOwnerAt);
      return;
    }
    lastOwner = owner;
    lastOwnerAt = message.length() <= Wire.MAX_POINTER && !owner.isRoot() ? message.length() : 0;
    if (apexName.isRoot() || !owner.isWithin(apexName)) {
      name(owner.toWire(), 0);
    } else {
      message.labels(owner, apexName);
      message.u16(Wire.POINTER << 8 | Wire.HEADER_OCTETS);
    }
  }

  /// Writes the name from `start` to the end of `wire`.
  private void name(byte[] wire, int start) {
    int end = wire.length;
    int suffix = end - apex.length;
    int label = start;
    while (label < suffix) {
      label += 1 + wire[label];
    }
    if (label == suffix
        && apex.length > 1
        && Arrays.equals(wire, label, end, apex, 0, apex.length)) {
      message.bytes(wire, start, label - start);
      message.u16(Wire.POINTER << 8 | Wire.HEADER_OCTETS);
    } else {
      message.bytes(wire, start, end - start);
    }
  }

  private void record(int type, int ttlSeconds, Rdata rdata) {
    if (rdata.hasCapitals()) {
      // A pointer would give a part of the name the letters of the question.
      message.record(type, ttlSeconds, rdata);
      return;
    }
    // Names are compressed only in NS, CNAME and PTR (2, 5, 12), and in MX (15).
    switch (type) {
      case 2, 5, 12 -> recordWithName(type, ttlSeconds, rdata.toBytes(), 0);
      case 15 -> recordWithName(type, ttlSeconds, rdata.toBytes(), 2);
      default -> message.record(type, ttlSeconds, rdata);
    }
  }

  /// @param nameAt where the name begins, which is the last field of the rdata
  private void recordWithName(int type, int ttlSeconds, byte[] rdata, int nameAt) {
    message.u16(type);
    message.u16(Wire.CLASS_IN);
    message.u32(ttlSeconds);
    int lengthAt = message.length();
    message.u16(0);
    message.bytes(rdata, 0, nameAt);
    name(rdata, nameAt);
    if (!message.overflowed()) {
      message.u16At(lengthAt, message.length() - lengthAt - 2);
    }
  }

  public byte[] finish() {
    message.u16At(ANSWERS, answers);
    if (first && query.edns() instanceof Edns.Offered offered) {
      message.limit(0xffff);
      ResponseWriter.opt(message, offered, Rcode.NOERROR, Edns.MIN_PAYLOAD_OCTETS);
      message.u16At(ADDITIONALS, 1);
    }
    return message.toBytes();
  }
}
