package dev.holdfast.agents.outside;

import dev.holdfast.dns.textfile.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.TSIG;

/// A TSIG key, kept in a file: the output of BIND's `tsig-keygen` or Knot's `keymgr -t`, or one
/// line `hmac-sha256:NAME:SECRET`.
public record TsigKey(String name, TSIG tsig) {

  private static final Pattern BIND = Pattern.compile("key\\s+\"?([^\"\\s{]+)\"?\\s*\\{([^}]*)}");
  private static final Pattern LINE =
      Pattern.compile("(?m)^\\s*(hmac-[A-Za-z0-9-]+):([^:\\s]+):([A-Za-z0-9+/=]+)\\s*$");

  /// The start of the comment in which `keymgr` prints the key in the form of [#LINE].
  private static final Pattern COMMENT = Pattern.compile("(?m)^#\\s*(?=hmac-)");

  /// @throws IllegalArgumentException if the file holds no key, or one of a weak algorithm
  public static TsigKey read(Path file) throws IOException {
    String text = TextFile.read(file);
    String uncommented = TextFile.withoutComments(text);
    Matcher bind = BIND.matcher(uncommented);
    if (bind.find()) {
      String name = bind.group(1);
      return key(
          file,
          statement(file, name, "algorithm", bind.group(2)),
          name,
          statement(file, name, "secret", bind.group(2)));
    }
    return line(file, uncommented)
        .or(() -> line(file, COMMENT.matcher(text).replaceAll("")))
        .orElseThrow(() ->
            new IllegalArgumentException(
                "%s holds no TSIG key. Write one with: tsig-keygen -a hmac-sha256 NAME"
                    .formatted(file)));
  }

  /// The value of one statement inside BIND's `key` block, whose statements may come in any order.
  private static String statement(Path file, String key, String name, String statements) {
    Matcher found =
        Pattern.compile("(?:^|[;\\s])" + name + "\\s+\"?([^\";\\s]+)\"?\\s*(;|$)")
            .matcher(statements);
    if (!found.find()) {
      throw new IllegalArgumentException(
          "%s: the key %s has no '%s'. Write a key with: tsig-keygen -a hmac-sha256 NAME"
              .formatted(file, key, name));
    }
    return found.group(1);
  }

  private static Optional<TsigKey> line(Path file, String text) {
    Matcher line = LINE.matcher(text);
    return line.find()
        ? Optional.of(key(file, line.group(1), line.group(2), line.group(3)))
        : Optional.empty();
  }

  private static TsigKey key(Path file, String algorithm, String name, String secret) {
    String lower = algorithm.toLowerCase(Locale.ROOT);
    if (!lower.matches("hmac-sha(256|384|512)")) {
      throw new IllegalArgumentException(
          "%s: algorithm %s is not supported. Use hmac-sha256, hmac-sha384 or hmac-sha512."
              .formatted(file, algorithm));
    }
    try {
      return new TsigKey(name, new TSIG(lower, name, secret));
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
