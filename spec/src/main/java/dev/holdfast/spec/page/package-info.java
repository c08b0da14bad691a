/// The parts that the page of a counterexample shares with the report of a chaos run: the frame of
/// the document, its colours, and lanes with bars.
///
/// Invariant: a page is one file that needs no network, and no text from a run becomes markup.
package dev.holdfast.spec.page;
