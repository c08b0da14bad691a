package dev.holdfast.dns.message;

import dev.holdfast.dns.lookup.Answer;
import dev.holdfast.dns.lookup.OwnedSet;
import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import java.util.List;

/// Writes responses.
///
/// A set that does not fit is left out whole. If it belonged to the answer, the authority or the
/// glue, TC is set and the client repeats the query over TCP (RFC 2181, section 9). Additional
/// addresses are left out without TC.
public final class ResponseWriter {

  /// The offsets of the sections' record counts in the header.
  private static final int ANSWERS = 6;

  private static final int AUTHORITIES = 8;
  private static final int ADDITIONALS = 10;

  /// Padded responses have a multiple of this length (RFC 8467, section 4.1).
  private static final int PADDED_TO_OCTETS = 468;

  private final MessageBuffer message;
  private final NameWriter names;
  private DomainName lastOwner = DomainName.ROOT;
  private int lastOwnerAt = -1;

  /// The class of the question, which all records of the response have too.
  private int dnsClass;

  private boolean truncated;
  private boolean whole;

  private ResponseWriter(int limit) {
    message = new MessageBuffer(limit);
    names = new NameWriter(message);
  }

  /// The response to a message that is rejected: its question and an OPT record, if it had them.
  public static Response write(Request.Rejected request, int payloadOctets) {
    ResponseWriter writer = new ResponseWriter(Edns.MIN_PAYLOAD_OCTETS);
    writer.header(request.header(), request.header().responseFlags() | request.rcode().code());
    request.question().ifPresent(writer::question);
    if (request.edns() instanceof Edns.Offered offered) {
      opt(writer.message, offered, request.rcode(), payloadOctets);
      writer.count(ADDITIONALS, 1);
    }
    if (writer.message.overflowed()) {
      writer.message.goBackTo(0);
      writer.header(request.header(), request.header().responseFlags() | request.rcode().code());
    }
    return new Response(writer.finish(), request.rcode(), false, true);
  }

  /// The response to a query for a cookie.
  public static Response write(
      Request.CookieQuery query, Rcode rcode, List<EdnsOption> options, int payloadOctets) {
    ResponseWriter writer = new ResponseWriter(Edns.MIN_PAYLOAD_OCTETS);
    writer.header(query.header(), query.header().responseFlags() | rcode.code() & 0xf);
    opt(writer.message, query.edns(), rcode, payloadOctets);
    writer.count(ADDITIONALS, 1);
    writer.options(options);
    return new Response(writer.finish(), rcode, false, true);
  }

  /// The response to `query` with `answer`, in at most `limit` octets.
  ///
  /// @param limit exceeded only if the question and the options alone are longer, which can happen
  ///   when a TSIG signature takes most of the space
  /// @param payloadOctets the longest datagram this server accepts, sent to clients with EDNS
  /// @param options for clients with EDNS
  public static Response write(
      Request.Query query, Answer answer, List<EdnsOption> options, int limit, int payloadOctets) {
    int optOctets = optOctets(query.edns(), options);
    int room = Math.max(limit, questionEnd(query.question()) + optOctets);
    ResponseWriter writer = new ResponseWriter(room - optOctets);
    writer.header(query.header(), flags(query.header(), answer));
    writer.question(query.question());
    writer.sections(answer);
    if (query.edns() instanceof Edns.Offered offered) {
      writer.message.limit(room);
      opt(writer.message, offered, answer.rcode(), payloadOctets);
      writer.count(ADDITIONALS, 1);
      writer.options(options);
    }
    return new Response(writer.finish(), answer.rcode(), writer.truncated, writer.whole);
  }

  private static int questionEnd(Question question) {
    return Wire.HEADER_OCTETS + question.wire().length + 4;
  }

  private static int optOctets(Edns edns, List<EdnsOption> options) {
    return switch (edns) {
      case Edns.Offered _ -> Wire.OPT_OCTETS + options.stream().mapToInt(EdnsOption::octets).sum();
      case Edns.Absent _ -> 0;
    };
  }

  private static int flags(Header header, Answer answer) {
    return header.responseFlags()
        | (answer.authoritative() ? Wire.FLAG_AUTHORITATIVE : 0)
        | answer.rcode().code() & 0xf;
  }

  private void header(Header header, int flags) {
    message.u16(header.id());
    message.u16(flags);
    message.u32(0);
    message.u32(0);
  }

  private void question(Question question) {
    message.u16At(4, 1);
    if (!question.name().isRoot()) {
      lastOwner = question.name();
      lastOwnerAt = message.length();
    }
    names.question(question.wire());
    message.u16(question.type());
    dnsClass = question.dnsClass();
    message.u16(dnsClass);
  }

  private void sections(Answer answer) {
    truncated =
        !(section(ANSWERS, answer.answer())
            && section(AUTHORITIES, answer.authority())
            && section(ADDITIONALS, answer.glue()));
    whole = !truncated && section(ADDITIONALS, answer.additional());
  }

  /// Writes sets until one does not fit, and returns whether all of them did.
  private boolean section(int countAt, List<OwnedSet> sets) {
    for (OwnedSet owned : sets) {
      int mark = message.length();
      set(owned);
      if (message.overflowed()) {
        message.goBackTo(mark);
        return false;
      }
      count(countAt, owned.rdata().size());
    }
    return true;
  }

  private void count(int countAt, int records) {
    message.u16At(countAt, message.u16At(countAt) + records);
  }

  private void set(OwnedSet owned) {
    RecordSet set = owned.set();
    for (Rdata rdata : owned.rdata()) {
      owner(owned.owner());
      message.u16(set.type().code());
      message.u16(dnsClass);
      message.u32(set.ttlSeconds());
      rdata(set.type().code(), rdata);
      if (message.overflowed()) {
        return;
      }
    }
  }

  /// Writes an owner name. Most records have the same owner as the previous record or the question,
  /// and get a pointer without a search.
  private void owner(DomainName owner) {
    if (lastOwnerAt >= 0 && owner.equals(lastOwner)) {
      message.u16(Wire.POINTER << 8 | lastOwnerAt);
      return;
    }
    int start = message.length();
    names.compressed(owner.toWire(), 0);
    if (start <= Wire.MAX_POINTER && !owner.isRoot()) {
      lastOwner = owner;
      lastOwnerAt = start;
    }
  }

  private void rdata(int type, Rdata rdata) {
    int lengthAt = message.length();
    message.u16(0);
    // Names are compressed only in NS, CNAME and PTR (2, 5, 12), in SOA (6) and in MX (15).
    switch (type) {
      case 2, 5, 12 -> names.compressed(rdata.toWrittenBytes(), 0, rdata.hasCapitals());
      case 6 -> soa(rdata.toBytes());
      case 15 -> {
        byte[] octets = rdata.toWrittenBytes();
        message.bytes(octets, 0, 2);
        names.compressed(octets, 2, rdata.hasCapitals());
      }
      default -> message.rdata(rdata);
    }
    if (!message.overflowed()) {
      message.u16At(lengthAt, message.length() - lengthAt - 2);
    }
  }

  private void soa(byte[] octets) {
    int mailbox = 0;
    while (octets[mailbox] != 0) {
      mailbox += 1 + octets[mailbox];
    }
    names.compressed(octets, 0);
    names.compressed(octets, mailbox + 1);
    message.bytes(octets, octets.length - 20, 20);
  }

  static void opt(MessageBuffer message, Edns.Offered edns, Rcode rcode, int payloadOctets) {
    message.u8(0);
    message.u16(Wire.OPT);
    message.u16(payloadOctets);
    message.u8(rcode.code() >> 4);
    message.u8(0);
    message.u16(
        (edns.dnssecOk() ? Wire.EDNS_DNSSEC_OK : 0)
            | (edns.compactOk() ? Wire.EDNS_COMPACT_OK : 0));
    message.u16(0);
  }

  /// Adds options to the OPT record that was just written.
  private void options(List<EdnsOption> options) {
    int start = message.length();
    for (EdnsOption option : options) {
      (option.code() == EdnsOption.PADDING ? padding() : option).write(message);
    }
    message.u16At(start - 2, message.length() - start);
  }

  private EdnsOption padding() {
    int length = message.length() + Wire.OPTION_HEADER_OCTETS;
    int padded = Math.ceilDiv(length, PADDED_TO_OCTETS) * PADDED_TO_OCTETS;
    return new EdnsOption(EdnsOption.PADDING, new byte[Math.min(padded, message.limit()) - length]);
  }

  private byte[] finish() {
    if (truncated) {
      message.u16At(2, message.u16At(2) | Wire.FLAG_TRUNCATED);
    }
    return message.toBytes();
  }

  /// Writes names with compression: the longest suffix that is already in the message is replaced
  /// by a pointer (RFC 1035, section 4.1.4).
  ///
  /// The writer remembers the offsets of a limited number of suffixes, and compares names with the
  /// message itself. The comparison is exact, so that no value gets the letters of another. Only
  /// the question is compared without regard to case, because it is repeated as the client wrote
  /// it. A name with capitals therefore never points into the question.
  private static final class NameWriter {

    private static final int MAX_SUFFIXES = 64;

    private final MessageBuffer message;
    private final int[] suffixes = new int[MAX_SUFFIXES];
    private int count;
    private int questionEnd;

    NameWriter(MessageBuffer message) {
      this.message = message;
    }

    void question(byte[] wire) {
      compressed(wire, 0);
      questionEnd = message.length();
    }

    /// Writes the lower-case name that starts at `start` of `wire`.
    void compressed(byte[] wire, int start) {
      compressed(wire, start, false);
    }

    void compressed(byte[] wire, int start, boolean hasCapitals) {
      int complete = count;
      int at = start;
      while (wire[at] != 0 && !message.overflowed()) {
        int known = find(wire, at, complete, hasCapitals);
        if (known >= 0) {
          message.u16(Wire.POINTER << 8 | known);
          return;
        }
        remember();
        int label = 1 + wire[at];
        message.bytes(wire, at, label);
        at += label;
      }
      message.u8(0);
    }

    private void remember() {
      if (count < MAX_SUFFIXES && message.length() <= Wire.MAX_POINTER) {
        suffixes[count++] = message.length();
      }
    }

    /// Returns the offset at which the message has the rest of the name, or -1. It searches only
    /// the first `complete` suffixes, because the later ones belong to the name that is being
    /// written.
    private int find(byte[] wire, int start, int complete, boolean hasCapitals) {
      for (int i = 0; i < complete; i++) {
        if (isAt(suffixes[i], wire, start, hasCapitals)) {
          return suffixes[i];
        }
      }
      return -1;
    }

    private boolean isAt(int offset, byte[] wire, int start, boolean hasCapitals) {
      int there = offset;
      int at = start;
      while (true) {
        while (message.octetAt(there) >= Wire.POINTER) {
          there = (message.octetAt(there) & ~Wire.POINTER) << 8 | message.octetAt(there + 1);
        }
        int length = wire[at];
        if (message.octetAt(there) != length) {
          return false;
        }
        if (length == 0) {
          return true;
        }
        boolean isInQuestion = there < questionEnd;
        if (isInQuestion && hasCapitals) {
          return false;
        }
        for (int i = 1; i <= length; i++) {
          int octet = message.octetAt(there + i);
          if ((isInQuestion ? lowerCase(octet) : octet) != (wire[at + i] & 0xff)) {
            return false;
          }
        }
        there += 1 + length;
        at += 1 + length;
      }
    }

    private static int lowerCase(int octet) {
      return octet >= 'A' && octet <= 'Z' ? octet + ('a' - 'A') : octet;
    }
  }
}
