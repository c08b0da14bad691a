package dev.holdfast.agents.planfile.yaml;

import dev.holdfast.record.ALabelForm;
import dev.holdfast.record.InvalidRecordException;

/// Converts internationalised names. Files of octoDNS have them in Unicode (`bücher`), and DNS
/// needs their A-labels (`xn--bcher-kva`).
public final class Idn {

  private Idn() {}

  /// `name` with A-labels in place of the labels that are not ASCII.
  ///
  /// @throws InvalidRecordException if a label has no such form
  public static String toAscii(String name) {
    if (isAscii(name)) {
      return name;
    }
    return switch (ALabelForm.of(name)) {
      case ALabelForm.Written(String written) -> written;
      case ALabelForm.None(String reason) ->
          throw new InvalidRecordException(
              "'%s' is not ASCII, and it has no A-label form: %s".formatted(name, reason));
    };
  }

  static boolean isAscii(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) >= 0x80) {
        return false;
      }
    }
    return true;
  }
}
