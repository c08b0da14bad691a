package dev.holdfast.dns.tsig;

import dev.holdfast.access.TsigAlgorithm;
import dev.holdfast.access.TsigSecret;
import dev.holdfast.dns.textfile.TextFile;
import dev.holdfast.record.Excerpt;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A file with TSIG keys: BIND's `key` blocks, the output of Knot's `keymgr -t`, lines
/// `hmac-sha256:NAME:SECRET`, or only a secret in base64. Errors never quote what could be a
/// secret.
public final class TsigKeyFile {

  private static final Pattern BLOCK =
      Pattern.compile(
          "(?i)(?<![\\w-])key(?:\\s*+\"([^\"\\s{]++)\"|\\s++([^\"\\s{]++))\\s*+\\{([^{}]*+)}");
  private static final Pattern LINE =
      Pattern.compile("(?m)^[ \\t]*+(hmac-[A-Za-z0-9-]++):([^:\\s]++):([A-Za-z0-9+/=]++)[ \\t]*+$");

  /// The start of the comment in which `keymgr` prints the key in the form of [#LINE].
  private static final Pattern COMMENT = Pattern.compile("(?m)^#\\s*(?=hmac-)");

  private final Path file;
  private final String text;

  private TsigKeyFile(Path file, String text) {
    this.file = file;
    this.text = text;
  }

  public static TsigKeyFile read(Path file) throws IOException {
    return new TsigKeyFile(file, TextFile.read(file));
  }

  /// The keys that have names, in the order of the file.
  public List<Key> keys() {
    String uncommented = TextFile.withoutComments(text);
    List<Key> keys = new ArrayList<>();
    for (Matcher block = BLOCK.matcher(uncommented); block.find(); ) {
      keys.add(
          new Key(
              block.group(block.group(1) == null ? 2 : 1),
              statements("algorithm", block.group(3)),
              statements("secret", block.group(3))));
    }
    if (keys.isEmpty()) {
      keys.addAll(lines(uncommented));
    }
    return keys.isEmpty() ? lines(COMMENT.matcher(text).replaceAll("")) : keys;
  }

  /// The secret of a file that has nothing else. Only `#` starts a comment here, because base64 can
  /// start with `//`.
  ///
  /// @throws IllegalArgumentException if the file has something else
  public TsigSecret bareSecret() {
    try {
      return secret(
          text.replaceAll("#.*", "").replaceAll("(?m)^[ \\t]++|(?<![ \\t])[ \\t]++$|\n", ""));
    } catch (IllegalArgumentException invalid) {
      throw new IllegalArgumentException(
          "%s has no complete 'key' block, and is not a secret alone: %s. Give the key file of BIND, or a file with the secret in base64."
              .formatted(file, invalid.getMessage()),
          invalid);
    }
  }

  /// Requires the padding, as BIND does. Without it, a secret that was cut off would pass.
  private static TsigSecret secret(String base64) {
    if (base64.length() % 4 != 0) {
      throw new IllegalArgumentException("the secret is cut off, or is not in base64");
    }
    return new TsigSecret(base64);
  }

  private List<Key> lines(String lines) {
    return LINE.matcher(lines)
        .results()
        .map(it -> new Key(it.group(2), List.of(it.group(1)), List.of(it.group(3))))
        .toList();
  }

  /// The values of the statements with this name. A value in quotes may contain white space.
  private static List<String> statements(String name, String block) {
    return Pattern.compile(
            "(?i)(?<![^;\\s])" + name + "(?:\\s*+\"([^\"]*+)\"|\\s++([^\";\\s]++))\\s*+(?:;|$)")
        .matcher(block)
        .results()
        .map(it -> it.group(it.group(1) == null ? 2 : 1).replaceAll("\\s", ""))
        .toList();
  }

  /// One key. Its parts are checked when they are used, so a fault in another key does no harm.
  public final class Key {

    private final String name;
    private final List<String> algorithms;
    private final List<String> secrets;

    private Key(String name, List<String> algorithms, List<String> secrets) {
      this.name = name;
      this.algorithms = algorithms;
      this.secrets = secrets;
    }

    public String name() {
      return name;
    }

    /// @throws IllegalArgumentException if the key has no known algorithm
    public TsigAlgorithm algorithm() {
      String word =
          only("algorithm", algorithms)
              .toLowerCase(Locale.ROOT)
              .replaceFirst("(\\.sig-alg\\.reg\\.int)?\\.?$", "");
      Optional<TsigAlgorithm> known =
          Stream.of(TsigAlgorithm.values()).filter(it -> it.toString().equals(word)).findFirst();
      String found =
          word.matches("hmac-[a-z0-9-]{1,12}") ? "the algorithm " + word : "an algorithm";
      return known.orElseThrow(() ->
          invalid("has %s that is not among %s".formatted(found, List.of(TsigAlgorithm.values()))));
    }

    /// @throws IllegalArgumentException if the key has no valid secret
    public TsigSecret secret() {
      String base64 = only("secret", secrets);
      try {
        return TsigKeyFile.secret(base64);
      } catch (IllegalArgumentException wrong) {
        throw invalid("is invalid: " + wrong.getMessage());
      }
    }

    private String only(String statement, List<String> values) {
      if (values.size() != 1) {
        throw invalid(
            "has %s '%s'".formatted(values.isEmpty() ? "no" : "more than one", statement));
      }
      return values.getFirst();
    }

    private IllegalArgumentException invalid(String problem) {
      return new IllegalArgumentException(
          "%s: the key %s %s. Write a key with: tsig-keygen -a hmac-sha256 NAME"
              .formatted(file, Excerpt.of(name), problem));
    }
  }
}
