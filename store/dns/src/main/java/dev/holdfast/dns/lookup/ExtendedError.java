package dev.holdfast.dns.lookup;

import dev.holdfast.dns.signer.SigningProblem;

/// An Extended DNS Error, which explains a response code to people (RFC 8914).
///
/// @param code the INFO-CODE, one of the constants here or of IANA's registry
/// @param text up to 100 characters; may be empty
public record ExtendedError(int code, String text) {

  public static final int OTHER = 0;
  public static final int SIGNATURE_EXPIRED = 7;
  public static final int SIGNATURE_NOT_YET_VALID = 8;
  public static final int NOT_READY = 14;
  public static final int PROHIBITED = 18;
  public static final int NOT_AUTHORITATIVE = 20;
  public static final int INVALID_QUERY_TYPE = 30;

  public static ExtendedError of(SigningProblem problem) {
    int code =
        switch (problem.kind()) {
          case NO_SECRET -> NOT_READY;
          case EXPIRED -> SIGNATURE_EXPIRED;
          case NOT_YET_VALID -> SIGNATURE_NOT_YET_VALID;
        };
    return new ExtendedError(code, problem.text());
  }
}
