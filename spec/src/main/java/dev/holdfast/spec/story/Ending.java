package dev.holdfast.spec.story;

import java.util.OptionalInt;
import java.util.Set;

/// The result of a story.
///
/// @param step the step that has this result, counted from 1; 0 for the start
/// @param headline the result in a sentence
/// @param reason further sentences
/// @param quote preformatted lines, such as the definition of the property; may be empty
/// @param places the parts of the state on which the result depends
/// @param repeatsFrom the first of the steps that repeat for ever
public record Ending(
    Kind kind,
    int step,
    String headline,
    String reason,
    String quote,
    Set<Place> places,
    OptionalInt repeatsFrom) {

  public Ending {
    places = Set.copyOf(places);
  }

  public enum Kind {
    /// A property is broken, or the specification does not allow an event.
    BROKEN,
    /// The model is in the situation that it must be able to reach.
    REACHED,
    /// The specification allows a trace.
    ACCEPTED
  }
}
