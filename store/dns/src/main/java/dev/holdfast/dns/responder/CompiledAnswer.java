package dev.holdfast.dns.responder;

import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.dns.responder.AnswerCache.ZoneVersion;
import dev.holdfast.record.RecordSet;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// The response to one question in wire format. The parts that differ between queries are filled in
/// when it is sent: the id, the RD flag, the upper and lower case of the question, the order of
/// addresses, and the address of a weighted set. [CachedResponder] appends the OPT record.
///
/// @param hash the hash of the question
/// @param group identifies similar responses for the [RateLimit]
/// @param message the response without an OPT record, and with the question in lower case
/// @param weighted the weighted set whose address ends the message; each response selects one anew
/// @param signedDraws for a signed weighted set, one message for each address; otherwise empty
/// @param zone the version of the zone that the answer was made from, or [ZoneVersion#ANY] if the
///   answer depends only on the records of the queried name
/// @param signed whether the answer has signatures that this node made
/// @param variants present if the answer depends on the client. The message then has only the
///   question, and is never sent
/// @param zoneNumber from [CountedZones]
record CompiledAnswer(
    int hash,
    int group,
    byte[] message,
    Rcode rcode,
    Rotation rotation,
    Optional<RecordSet> weighted,
    List<byte[]> signedDraws,
    ZoneVersion zone,
    boolean signed,
    Optional<CompiledVariants> variants,
    int zoneNumber) {

  /// The heap for this object, the header of its array, and two slots of the table.
  static final int OVERHEAD_BYTES = 72;

  /// How many bytes of heap this answer takes.
  int heapBytes() {
    return (message.length + OVERHEAD_BYTES) * Math.max(1, signedDraws.size())
        + rotation.heapBytes()
        + variants.map(CompiledVariants::heapBytes).orElse(0);
  }

  /// Whether this answers the question in the first `length` octets of `question`.
  boolean answers(byte[] question, int length, int hash) {
    int end = FastPathQuery.HEADER_OCTETS + length;
    return this.hash == hash
        && end <= message.length
        && Arrays.equals(message, FastPathQuery.HEADER_OCTETS, end, question, 0, length);
  }

  /// Whether the response fits into the datagram size that the client accepts.
  boolean fits(FastPathQuery query) {
    return message.length + query.optOctets() <= query.limit();
  }

  /// Writes the response to `request`, which `query` has read, and returns its length.
  int write(byte[] request, FastPathQuery query, WeightedDraw draw, byte[] response) {
    int length = message.length;
    boolean hasSignedDraws = weighted.isPresent() && signed;
    byte[] template = hasSignedDraws ? signedDraws.get(draw.index(weighted.get())) : message;
    System.arraycopy(template, 0, response, 0, length);
    response[0] = request[0];
    response[1] = request[1];
    response[2] |= (byte) (request[2] & 1);
    System.arraycopy(
        request,
        FastPathQuery.HEADER_OCTETS,
        response,
        FastPathQuery.HEADER_OCTETS,
        query.nameOctets());
    rotation.apply(template, draw.random(), response);
    if (weighted.isPresent() && !hasSignedDraws) {
      var address = draw.one(weighted.get());
      address.copyTo(response, length - address.length());
    }
    return length;
  }
}
