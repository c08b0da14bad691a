package dev.holdfast.dns.responder;

import dev.holdfast.dns.lookup.Answer;
import dev.holdfast.dns.lookup.OwnedSet;
import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.dns.message.Question;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Answers the TXT queries of class CH with which monitors ask for a server's identity and version
/// (RFC 4892).
public final class ServerIdentity {
  public static final ServerIdentity HIDDEN =
      new ServerIdentity(Optional.empty(), Optional.empty());

  private static final int CLASS_CH = 3;
  private static final RecordType TXT = new RecordType(16);

  private final Map<DomainName, Answer> answers = new HashMap<>();

  /// Each text has at most 255 ASCII characters. Queries for an absent text are refused.
  public ServerIdentity(Optional<String> id, Optional<String> version) {
    id.ifPresent(text -> add(text, "id.server.", "hostname.bind."));
    version.ifPresent(text -> add(text, "version.server.", "version.bind."));
  }

  private void add(String text, String... names) {
    byte[] octets = text.getBytes(StandardCharsets.US_ASCII);
    byte[] rdata =
        ByteBuffer.allocate(1 + octets.length).put((byte) octets.length).put(octets).array();
    for (String name : names) {
      OwnedSet set = new OwnedSet(DomainName.of(name), RecordSet.of(TXT, 0, Rdata.of(rdata)));
      answers.put(
          set.owner(),
          new Answer(Rcode.NOERROR, true, List.of(set), List.of(), List.of(), List.of()));
    }
  }

  /// The answer to a question whose class is not IN.
  Answer answer(Question question) {
    Answer refused = Answer.bare(Rcode.REFUSED);
    return question.dnsClass() == CLASS_CH && question.type() == TXT.code()
        ? answers.getOrDefault(question.name(), refused)
        : refused;
  }
}
