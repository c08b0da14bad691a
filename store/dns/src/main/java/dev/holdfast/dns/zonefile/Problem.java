package dev.holdfast.dns.zonefile;

/// A problem in one line of a zone file.
///
/// @param reason shortened if it is long, because it may quote a whole line of any length
public record Problem(FilePosition position, String reason) {

  private static final int MAX_CHARACTERS = 500;

  public Problem {
    reason =
        reason.length() <= MAX_CHARACTERS ? reason : reason.substring(0, MAX_CHARACTERS) + "...";
  }

  @Override
  public String toString() {
    return position + ": " + reason;
  }
}
