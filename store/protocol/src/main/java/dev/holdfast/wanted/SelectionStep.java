package dev.holdfast.wanted;

import java.util.Locale;

/// The steps that select the values of a record set for one group of clients, in their order. The
/// first step that has an answer decides.
public enum SelectionStep {
  /// An ALIAS takes the addresses of its target.
  ALIAS,
  /// No backend of the record has a verdict, so the answer stays.
  NO_VERDICT,
  /// The first pool has enough healthy members, and these answer.
  FIRST_POOL,
  /// A fallback pool has enough healthy members, and these answer.
  FALLBACK_POOL,
  /// With `keep-last`, a pool has too few healthy members, and the last answer still works.
  LAST_WORKING_ANSWER,
  /// With `keep-last` or `fail-closed`, the few healthy members of that pool answer.
  FEW_HEALTHY,
  /// All members of these clients' pools are drained or switched off, so the record's own values
  /// answer.
  POOLS_OUT_OF_USE,
  /// A pool of other clients has enough healthy members, and these answer.
  OTHER_POOL,
  /// A backend without a verdict may turn out to be healthy, so the last answer stays.
  AWAITING_CHECKS,
  /// With `keep-last`, the last answer stays.
  KEEP_LAST,
  /// With `fail-closed`, the record set is withdrawn. One with rules cannot be, and answers with
  /// whatever is healthy.
  FAIL_CLOSED,
  /// With `fallback`, or `fail-closed` with rules, the record gives its default answer.
  OWN_VALUES,
  /// A whole pool answers, dead members included.
  FAIL_OPEN;

  /// The name in the manual and in conditions, such as `first-pool`.
  public String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
