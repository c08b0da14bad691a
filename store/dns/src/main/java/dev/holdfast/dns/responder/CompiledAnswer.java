package dev.holdfast.dns.responder;

import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.record.RecordSet;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// The response to one question in wire format. What differs between queries is set when it is
/// sent: the id, the RD flag, and the case of the question. An OPT record may follow.
///
/// @param hash that of the question
/// @param group of similar responses, for a [RateLimit]
/// @param message without an OPT record, the question in lower case
/// @param weighted the weighted set whose address ends the message; each response gets another one
/// @param variants of a signed message, one for each weighted address; none for other messages
/// @param zone the version of the zone that the answer is made from; [ZoneVersion#ANY] if it
///   depends on nothing but the records of the name in the question
/// @param signed whether this node has signed it
record CompiledAnswer(
    int hash,
    int group,
    byte[] message,
    Rcode rcode,
    Optional<RecordSet> weighted,
    List<byte[]> variants,
    ZoneVersion zone,
    boolean signed) {

  /// This object, the array's header, and two slots of a table.
  private static final int OVERHEAD_OCTETS = 64;

  /// Octets of heap that this takes.
  int octets() {
    return (message.length + OVERHEAD_OCTETS) * Math.max(1, variants.size());
  }

  /// Whether this answers the question in the first `length` octets of `question`.
  boolean answers(byte[] question, int length, int hash) {
    int end = UsualQuery.HEADER_OCTETS + length;
    return this.hash == hash
        && end <= message.length
        && Arrays.equals(message, UsualQuery.HEADER_OCTETS, end, question, 0, length);
  }

  /// Whether the client accepts that many octets.
  boolean suits(UsualQuery query) {
    return message.length + query.optOctets() <= query.limit();
  }

  /// Writes the response to `request`, which `query` has read, and returns its length.
  int write(byte[] request, UsualQuery query, WeightedDraw draw, byte[] response) {
    int length = message.length;
    boolean isDrawn = weighted.isPresent() && signed;
    byte[] sent = isDrawn ? variants.get(draw.place(weighted.get())) : message;
    System.arraycopy(sent, 0, response, 0, length);
    response[0] = request[0];
    response[1] = request[1];
    response[2] |= (byte) (request[2] & 1);
    System.arraycopy(
        request, UsualQuery.HEADER_OCTETS, response, UsualQuery.HEADER_OCTETS, query.nameOctets());
    if (weighted.isPresent() && !isDrawn) {
      var address = draw.one(weighted.get());
      address.copyTo(response, length - address.length());
    }
    return length;
  }
}
