/// Turns the refusals of the protocol into failures of the API. `RefusalText` has the sentence and
/// the next step for each cause, and `Redaction` removes the details that the caller may not read.
///
/// The services use this package, and it uses none of them. The invariant of
/// [dev.holdfast.server.translation] applies.
package dev.holdfast.server.translation.refusal;
