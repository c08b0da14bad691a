package dev.holdfast.agents.enactor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The bearer token for a gate. Its file is read for each request, so a token can be replaced
/// without a restart.
public final class GateToken {

  private GateToken() {}

  /// @throws IOException with a message that shows nothing of the file's contents
  public static String read(Path file) throws IOException {
    String token;
    try {
      token = Files.readString(file).replace("\ufeff", "").strip();
    } catch (IOException unreadable) {
      throw new IOException("the token file %s cannot be read".formatted(file), unreadable);
    }
    if (!token.matches("[!-~]+")) {
      throw new IOException(
          "the token file %s must contain one word of ASCII characters".formatted(file));
    }
    return token;
  }
}
