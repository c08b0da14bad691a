package dev.holdfast.server.config;

import dev.holdfast.dns.signer.ClusterSecret;
import dev.holdfast.dns.textfile.NotTextException;
import dev.holdfast.dns.textfile.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/// What a node needs for the keys of signed zones.
///
/// @param resolver finds the servers of parents; absent where the node asks none
public record KeyConfig(Optional<Path> secretFile, Optional<HostPort> resolver) {

  public static final KeyConfig NONE = new KeyConfig(Optional.empty(), Optional.empty());

  private static final String SECRET = "[0-9a-fA-F]{%d}".formatted(2 * ClusterSecret.OCTETS);

  static KeyConfig of(Values values) {
    return new KeyConfig(values.find(Keys.SECRET_FILE), values.find(Keys.DNS_RESOLVER));
  }

  /// Reads the secret.
  ///
  /// @throws IllegalArgumentException if its file cannot be used
  public ClusterSecret secret() {
    return secretFile.map(KeyConfig::read).orElse(ClusterSecret.NONE);
  }

  private static ClusterSecret read(Path file) {
    List<String> lines;
    try {
      lines = TextFile.lines(file);
    } catch (NotTextException unknown) {
      throw new IllegalArgumentException(unknown.getMessage(), unknown);
    } catch (IOException unreadable) {
      throw new IllegalArgumentException("cannot read '%s'".formatted(file), unreadable);
    }
    if (lines.isEmpty() || !lines.stream().allMatch(line -> line.matches(SECRET))) {
      throw new IllegalArgumentException(
          "'%s' must have lines of 64 hexadecimal digits; 'openssl rand -hex 32' makes one"
              .formatted(file));
    }
    return new ClusterSecret(lines.stream().map(HexFormat.of()::parseHex).toList());
  }
}
