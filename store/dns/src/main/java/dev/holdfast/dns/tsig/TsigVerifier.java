package dev.holdfast.dns.tsig;

import dev.holdfast.access.Token;
import java.io.IOException;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.TSIGRecord;

/// Verifies the signatures of requests.
public final class TsigVerifier {

  private final TsigKeys keys;
  private final Clock clock;

  public TsigVerifier(TsigKeys keys) {
    this(keys, Clock.systemUTC());
  }

  /// @param clock compared with the time of signing
  public TsigVerifier(TsigKeys keys, Clock clock) {
    this.keys = keys;
    this.clock = clock;
  }

  /// Verifies `request`, a whole message.
  public Verification verify(byte[] request) {
    Message message;
    try {
      message = new Message(request);
    } catch (IOException | RuntimeException malformed) {
      return new Verification.Malformed();
    }
    TSIGRecord signature = message.getTSIG();
    return signature == null
        ? new Verification.Unsigned()
        : verify(message, request, signature, id(signature.getName()));
  }

  private Verification verify(Message message, byte[] request, TSIGRecord signature, String id) {
    Optional<Token> found =
        keys.find(id).filter(key -> DnsjavaKey.algorithm(key).equals(signature.getAlgorithm()));
    if (found.isEmpty()) {
      return new Verification.Rejected(
          ResponseSigner.withoutKey(signature, Rcode.BADKEY),
          "key %s with %s is unknown, expired or revoked"
              .formatted(id, signature.getAlgorithm().toString(true)));
    }
    Token token = found.get();
    TSIG key = DnsjavaKey.of(token, signature.getName(), clock);
    int error = key.verify(message, request, null);
    return switch (error) {
      case Rcode.NOERROR ->
          new Verification.Verified(
              token.principal().name(), ResponseSigner.with(key, signature, error), token.limit());
      case Rcode.BADTIME ->
          new Verification.Rejected(
              ResponseSigner.with(key, signature, error),
              "key %s signed at %s, but it is %s"
                  .formatted(
                      id,
                      signature.getTimeSigned(),
                      clock.instant().truncatedTo(ChronoUnit.SECONDS)));
      case Rcode.FORMERR -> new Verification.Malformed();
      default ->
          new Verification.Rejected(
              ResponseSigner.withoutKey(signature, error),
              "the signature with key %s is wrong: %s".formatted(id, Rcode.TSIGstring(error)));
    };
  }

  private static String id(Name name) {
    return name.toString(true).toLowerCase(Locale.ROOT);
  }
}
