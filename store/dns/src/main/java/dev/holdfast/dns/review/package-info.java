/// Finds valid records that harm the answers of other names. The check of plan files, previews,
/// direct writes and DNS updates report them. Nothing here changes an answer or refuses a write.
package dev.holdfast.dns.review;
