package dev.holdfast.cli.load;

import java.util.HexFormat;
import java.util.Random;

/// Unique values of one length.
public final class Values {

  private static final int COUNTER_CHARACTERS = 16;
  private static final String LETTERS = "abcdefghijklmnopqrstuvwxyz0123456789";

  private final String filling;

  /// @param bytes of each value, at least 16
  public Values(int bytes) {
    if (bytes < COUNTER_CHARACTERS) {
      throw new IllegalArgumentException(
          "a value has at least %d bytes, not %d".formatted(COUNTER_CHARACTERS, bytes));
    }
    StringBuilder text = new StringBuilder();
    new Random(bytes)
        .ints(bytes - COUNTER_CHARACTERS, 0, LETTERS.length())
        .forEach(index -> text.append(LETTERS.charAt(index)));
    this.filling = text.toString();
  }

  public String of(long number) {
    return HexFormat.of().toHexDigits(number) + filling;
  }
}
