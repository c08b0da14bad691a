package dev.holdfast.dns.zonefile;

import dev.holdfast.dns.review.Warning;
import java.util.Optional;

/// A problem in one line of a zone file.
///
/// @param reason shortened if it is long, because it may quote a whole line of any length
/// @param warning present if a record check has found the problem
public record Problem(FilePosition position, String reason, Optional<Warning> warning) {

  private static final int MAX_CHARACTERS = 500;

  public Problem {
    reason =
        reason.length() <= MAX_CHARACTERS ? reason : reason.substring(0, MAX_CHARACTERS) + "...";
  }

  public Problem(FilePosition position, String reason) {
    this(position, reason, Optional.empty());
  }

  /// Whether `--strict` fails for this remark.
  public boolean isStrict() {
    return warning.map(it -> it.check().isStrict()).orElse(true);
  }

  @Override
  public String toString() {
    return position + ": " + reason;
  }
}
