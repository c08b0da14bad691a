package dev.holdfast.dns.signer;

/// Why a node cannot sign a zone so that resolvers accept it.
///
/// @param text short enough for an Extended DNS Error
public record SigningProblem(Kind kind, String text) {

  public enum Kind {
    NO_SECRET,
    EXPIRED,
    NOT_YET_VALID
  }
}
