/// Signs the zone of a run, plays its parent, and validates the answers of all nodes while keys are
/// rolled.
///
/// Invariant: an answer is judged with everything that some resolver can have cached at that time,
/// whichever node it came from.
package dev.holdfast.chaos.signed;
