/// Shows a counterexample or a recorded trace step by step, as text or as an HTML page.
///
/// A [Story] has the steps. [CounterexampleFinder] runs TLC, and [Counterexample] makes a story of
/// its output, with the comments of the actions and of the broken property. [StoryPage] draws any
/// story.
///
/// Invariant: every step is shown, in order, with every changed variable. Where a page shortens a
/// value or a list, it shows that it does.
package dev.holdfast.spec.story;
