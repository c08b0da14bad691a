package dev.holdfast.dns.message;

import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Parses a request. Of the records after the question, only OPT and TSIG are used. All others are
/// skipped, but they must be complete.
public final class RequestReader {

  private static final int QUERY = 0;

  private final byte[] octets;
  private int at = Wire.HEADER_OCTETS;
  private Optional<Question> question = Optional.empty();
  private Edns edns = Edns.ABSENT;
  private boolean signed;

  private RequestReader(byte[] octets) {
    this.octets = octets;
  }

  /// Parses `octets`, which are one whole message.
  public static Request read(byte[] octets) {
    if (octets.length < Wire.HEADER_OCTETS) {
      return new Request.Ignored();
    }
    Header header = new Header(Wire.u16(octets, 0), Wire.u16(octets, 2));
    return (header.flags() & Wire.FLAG_RESPONSE) != 0
        ? new Request.Ignored()
        : new RequestReader(octets).request(header);
  }

  /// The type in the first question of a request; 0 if there is none.
  public static int questionType(byte[] octets) {
    RequestReader reader = new RequestReader(octets);
    boolean complete =
        Wire.u16(octets, 4) > 0 && reader.skipName() && reader.at + 2 <= octets.length;
    return complete ? Wire.u16(octets, reader.at) : 0;
  }

  /// The name in the question of a message that has a whole header; empty if there is none.
  public static Optional<DomainName> questionName(byte[] octets) {
    RequestReader reader = new RequestReader(octets);
    return reader.readQuestions() ? reader.question.map(Question::name) : Optional.empty();
  }

  private Request request(Header header) {
    boolean wellFormed = readQuestions() && readRecords();
    if (header.opcode() != QUERY) {
      return rejected(header, Rcode.NOTIMP);
    }
    if (wellFormed && !signed && Wire.u16(octets, 4) == 0 && asksForCookie()) {
      return new Request.CookieQuery(header, (Edns.Offered) edns);
    }
    if (!wellFormed || question.isEmpty()) {
      return rejected(header, Rcode.FORMERR);
    }
    Request.Query query = new Request.Query(header, question.get(), edns);
    return signed ? new Request.Signed(query) : query;
  }

  private boolean asksForCookie() {
    return edns instanceof Edns.Offered offered
        && offered.version() == 0
        && offered.option(EdnsOption.COOKIE).isPresent();
  }

  private Request rejected(Header header, Rcode rcode) {
    return new Request.Rejected(header, rcode, question, edns);
  }

  /// Reads the question if there is exactly one.
  private boolean readQuestions() {
    int count = Wire.u16(octets, 4);
    if (count == 1) {
      question = question();
      return question.isPresent();
    }
    for (int i = 0; i < count; i++) {
      if (!skipName() || at + 4 > octets.length) {
        return false;
      }
      at += 4;
    }
    return true;
  }

  /// The question's name cannot be compressed: there is nothing before it to point to.
  private Optional<Question> question() {
    int start = at;
    if (!skipName() || at + 4 > octets.length) {
      return Optional.empty();
    }
    byte[] wire = Arrays.copyOfRange(octets, start, at);
    int type = Wire.u16(octets, at);
    int dnsClass = Wire.u16(octets, at + 2);
    at += 4;
    try {
      return Optional.of(new Question(DomainName.fromWire(wire), wire, type, dnsClass));
    } catch (InvalidRecordException compressedOrTooLong) {
      return Optional.empty();
    }
  }

  private boolean readRecords() {
    return skipRecords(Wire.u16(octets, 6) + Wire.u16(octets, 8))
        && readAdditional(Wire.u16(octets, 10))
        && at == octets.length;
  }

  private boolean readAdditional(int count) {
    for (int i = 0; i < count; i++) {
      int owner = at;
      if (!skipName() || at + 10 > octets.length) {
        return false;
      }
      int record = at;
      if (!skipRecordBody()) {
        return false;
      }
      boolean valid =
          switch (Wire.u16(octets, record)) {
            case Wire.OPT -> readOpt(owner, record);
            case Wire.TSIG -> {
              signed = true;
              yield i == count - 1;
            }
            default -> true;
          };
      if (!valid) {
        return false;
      }
    }
    return true;
  }

  /// Reads an OPT record. A message may have only one, and its owner must be the root.
  ///
  /// A malformed record still counts as an offer of EDNS. Without an OPT record in the response,
  /// the client would conclude that this server lacks EDNS (RFC 6891, section 7).
  private boolean readOpt(int owner, int record) {
    if (edns != Edns.ABSENT) {
      return false;
    }
    Optional<List<EdnsOption>> options = options(record + 10);
    int flags = Wire.u16(octets, record + 6);
    boolean dnssecOk = (flags & Wire.EDNS_DNSSEC_OK) != 0;
    edns =
        new Edns.Offered(
            octets[record + 5] & 0xff,
            Wire.u16(octets, record + 2),
            dnssecOk,
            dnssecOk && (flags & Wire.EDNS_COMPACT_OK) != 0,
            options.orElse(List.of()));
    return octets[owner] == 0 && options.isPresent();
  }

  /// The options from `first` to the end of the record; empty if one is malformed.
  private Optional<List<EdnsOption>> options(int first) {
    List<EdnsOption> options = new ArrayList<>(2);
    int option = first;
    while (option + Wire.OPTION_HEADER_OCTETS <= at) {
      int data = option + Wire.OPTION_HEADER_OCTETS;
      int end = data + Wire.u16(octets, option + 2);
      if (end > at
          || !EdnsOption.isWellFormed(Wire.u16(octets, option), octets, data, end - data)) {
        return Optional.empty();
      }
      options.add(new EdnsOption(Wire.u16(octets, option), Arrays.copyOfRange(octets, data, end)));
      option = end;
    }
    return option == at ? Optional.of(List.copyOf(options)) : Optional.empty();
  }

  private boolean skipRecords(int count) {
    for (int i = 0; i < count; i++) {
      if (!skipName() || at + 10 > octets.length || !skipRecordBody()) {
        return false;
      }
    }
    return true;
  }

  private boolean skipRecordBody() {
    at += 10 + Wire.u16(octets, at + 8);
    return at <= octets.length;
  }

  /// Skips a name; a pointer ends it, wherever it points.
  private boolean skipName() {
    while (at < octets.length) {
      int length = octets[at] & 0xff;
      if (length == 0) {
        at++;
        return true;
      }
      if (length >= Wire.POINTER) {
        at += 2;
        return at <= octets.length;
      }
      if (length > Wire.MAX_LABEL_OCTETS) {
        return false;
      }
      at += 1 + length;
    }
    return false;
  }
}
