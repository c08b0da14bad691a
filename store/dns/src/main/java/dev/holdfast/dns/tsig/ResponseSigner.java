package dev.holdfast.dns.tsig;

import java.util.Arrays;
import java.util.Optional;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Section;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.TSIGRecord;

/// Signs the response to one request. If a response has several messages, as in a zone transfer,
/// each is signed in order (RFC 8945, section 5.3.1).
public final class ResponseSigner {

  private static final int ADDITIONAL_COUNT = 10;

  /// The length of a TSIG record without its owner, algorithm and signature, but with the time that
  /// an error may add.
  private static final int OTHER_OCTETS = 32;

  private final Optional<TSIG> key;
  private final int error;
  private TSIGRecord previous;
  private boolean first = true;

  private ResponseSigner(Optional<TSIG> key, TSIGRecord request, int error) {
    this.key = key;
    this.previous = request;
    this.error = error;
  }

  static ResponseSigner with(TSIG key, TSIGRecord request, int error) {
    return new ResponseSigner(Optional.of(key), request, error);
  }

  /// Reports an error in a record without a signature.
  static ResponseSigner withoutKey(TSIGRecord request, int error) {
    return new ResponseSigner(Optional.empty(), request, error);
  }

  /// The most octets that a signature adds.
  public int octets() {
    return previous.getName().length()
        + previous.getAlgorithm().length()
        + OTHER_OCTETS
        + key.map(_ -> 64).orElse(0);
  }

  /// The next message of the response, with its signature.
  public byte[] sign(byte[] response) {
    int id = (response[0] & 0xff) << 8 | response[1] & 0xff;
    TSIGRecord signature =
        key.map(it -> it.generate(new Message(id), response, error, answered(id), first))
            .orElseGet(() -> record(id, error, new byte[0]));
    previous = signature;
    first = false;
    return with(response, signature.toWire(Section.ADDITIONAL));
  }

  /// The previous TSIG record, with `id` as its original id. A forwarder may change the id of a
  /// signed request, and expects its own id in the response, but dnsjava would use the one in the
  /// record.
  private TSIGRecord answered(int id) {
    return previous.getOriginalID() == id
        ? previous
        : record(id, previous.getError(), previous.getSignature());
  }

  private TSIGRecord record(int id, int error, byte[] signature) {
    return new TSIGRecord(
        previous.getName(),
        DClass.ANY,
        0,
        previous.getAlgorithm(),
        previous.getTimeSigned(),
        previous.getFudge(),
        signature,
        id,
        error,
        new byte[0]);
  }

  private static byte[] with(byte[] response, byte[] record) {
    byte[] signed = Arrays.copyOf(response, response.length + record.length);
    System.arraycopy(record, 0, signed, response.length, record.length);
    int count = (signed[ADDITIONAL_COUNT] & 0xff) << 8 | signed[ADDITIONAL_COUNT + 1] & 0xff;
    signed[ADDITIONAL_COUNT] = (byte) (count + 1 >>> 8);
    signed[ADDITIONAL_COUNT + 1] = (byte) (count + 1);
    return signed;
  }
}
