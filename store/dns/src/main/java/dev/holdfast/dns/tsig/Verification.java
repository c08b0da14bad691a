package dev.holdfast.dns.tsig;

import dev.holdfast.access.KeyLimit;
import java.util.Optional;

/// The result of verifying a request.
public sealed interface Verification {

  /// The request has no signature.
  record Unsigned() implements Verification {}

  /// The signature is valid.
  ///
  /// @param caller the key's principal
  /// @param signer signs the response
  /// @param limit if present, the key acts as `caller` only in the updates that it allows
  record Verified(String caller, ResponseSigner signer, Optional<KeyLimit> limit)
      implements Verification {}

  /// The signature is not valid: the response is NOTAUTH without data.
  ///
  /// @param signer adds the TSIG error to the response
  /// @param reason for the log
  record Rejected(ResponseSigner signer, String reason) implements Verification {}

  /// The request cannot be read: the response is FORMERR without a signature.
  record Malformed() implements Verification {}
}
