package dev.holdfast.agents.outside;

import dev.holdfast.access.TsigAlgorithm;
import dev.holdfast.dns.tsig.TsigKeyFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.TSIG;

/// A TSIG key, kept in a file: the output of BIND's `tsig-keygen` or Knot's `keymgr -t`, or one
/// line `hmac-sha256:NAME:SECRET`.
public record TsigKey(String name, TSIG tsig) {

  /// @throws IllegalArgumentException if the file holds no key, or one of a weak algorithm
  public static TsigKey read(Path file) throws IOException {
    TsigKeyFile.Key key =
        TsigKeyFile.read(file).keys().stream()
            .findFirst()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "%s holds no TSIG key. Write one with: tsig-keygen -a hmac-sha256 NAME"
                        .formatted(file)));
    TsigAlgorithm algorithm = key.algorithm();
    String secret = key.secret().base64();
    if (!TsigAlgorithm.FOR_NEW_KEYS.contains(algorithm)) {
      throw new IllegalArgumentException(
          "%s: algorithm %s is not supported. Use hmac-sha256, hmac-sha384 or hmac-sha512."
              .formatted(file, algorithm));
    }
    try {
      return new TsigKey(key.name(), new TSIG(algorithm.toString(), key.name(), secret));
    } catch (IllegalArgumentException invalid) {
      throw new IllegalArgumentException(
          "%s: the name or the secret of the key is invalid.".formatted(file), invalid);
    }
  }

  /// Why the server did not accept the signature of a request, with the next step; empty if it
  /// gives no such reason.
  public Optional<String> rejection(Message answer) {
    return switch (answer.getTSIG() == null ? Rcode.NOERROR : answer.getTSIG().getError()) {
      case Rcode.BADKEY ->
          Optional.of("the server does not have the key %s. Add it there.".formatted(name));
      case Rcode.BADSIG ->
          Optional.of("the server has another secret for the key %s.".formatted(name));
      case Rcode.BADTIME ->
          Optional.of("the clocks of the server and this machine differ too much for TSIG.");
      default -> Optional.empty();
    };
  }

  /// The problem of an answer without a valid signature.
  public Optional<String> missingSignature(Message answer) {
    return answer.isVerified()
        ? Optional.empty()
        : Optional.of("the answer is not signed with the key %s.".formatted(name));
  }
}
