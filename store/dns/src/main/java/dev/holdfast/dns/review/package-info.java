/// The record checks, which find valid records that do not work as their author means.
///
/// [dev.holdfast.dns.review.Check] lists the checks. [dev.holdfast.dns.review.RecordReview] applies
/// them to one name among [dev.holdfast.dns.review.KnownNames], which are plan files or live zones.
/// [dev.holdfast.dns.review.ChangeReview] runs them before and after a change of live zones, and
/// reports the difference.
///
/// Invariant: nothing here changes an answer or refuses a write.
package dev.holdfast.dns.review;
