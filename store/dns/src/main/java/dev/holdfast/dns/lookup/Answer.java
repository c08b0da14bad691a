package dev.holdfast.dns.lookup;

import java.util.List;
import java.util.Optional;

/// The answer to a query, before it is written as a message.
///
/// @param authoritative whether this server is the authority for the queried name (the AA flag)
/// @param answer the aliases that were followed, and then the requested sets
/// @param authority the SOA in a negative answer, or the NS set in a referral
/// @param glue the addresses that a referral needs; they must not be left out (RFC 9471)
/// @param additional further addresses that the client will need; they may be left out
/// @param reason an explanation for clients with EDNS, usually of an error
public record Answer(
    Rcode rcode,
    boolean authoritative,
    List<OwnedSet> answer,
    List<OwnedSet> authority,
    List<OwnedSet> glue,
    List<OwnedSet> additional,
    Optional<ExtendedError> reason) {

  public Answer(
      Rcode rcode,
      boolean authoritative,
      List<OwnedSet> answer,
      List<OwnedSet> authority,
      List<OwnedSet> glue,
      List<OwnedSet> additional) {
    this(rcode, authoritative, answer, authority, glue, additional, Optional.empty());
  }

  /// An answer without any data.
  public static Answer bare(Rcode rcode) {
    return new Answer(rcode, false, List.of(), List.of(), List.of(), List.of());
  }

  /// An error with its reason.
  public static Answer error(Rcode rcode, ExtendedError reason) {
    return new Answer(
        rcode, false, List.of(), List.of(), List.of(), List.of(), Optional.of(reason));
  }

  Answer with(Rcode other) {
    return new Answer(other, authoritative, answer, authority, glue, additional, reason);
  }

  /// This answer with a remark for clients with EDNS.
  public Answer with(ExtendedError remark) {
    return new Answer(
        rcode, authoritative, answer, authority, glue, additional, Optional.of(remark));
  }

  Answer withAdditional(List<OwnedSet> sets) {
    return new Answer(rcode, authoritative, answer, authority, glue, sets, reason);
  }
}
