package dev.holdfast.dns.lookup;

import dev.holdfast.record.DomainName;
import java.util.List;

/// What a signed zone adds to an answer: signatures, and proofs of what it does not have. Each
/// proof comes with its signatures.
sealed interface Proofs permits SignedZone, CompactProofs {

  /// `set` as it is answered, and its signatures.
  ///
  /// @param source the owner of the data: a wildcard if `set` was made from one
  List<OwnedSet> withSignatures(OwnedSet set, DomainName source);

  /// Proves that `name` does not exist, and that no wildcard answers for it.
  List<OwnedSet> noName(DomainName name);

  /// Proves that `name` exists without the type asked for.
  List<OwnedSet> noType(DomainName name);

  /// Proves that a wildcard may answer for `name`.
  List<OwnedSet> wildcardAnswers(DomainName name);

  /// Proves that a wildcard would answer for `name`, and lacks the type asked for.
  List<OwnedSet> noTypeAtWildcard(DomainName name, DomainName wildcard);

  /// The signed DS records of a delegation, or the proof that there are none.
  List<OwnedSet> delegation(DomainName cut);
}
