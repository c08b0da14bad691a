package dev.holdfast.drift;

import dev.holdfast.record.Excerpt;

/// Why a planner leaves a name as it is, although its files and health checks ask for something
/// else.
///
/// @param detail for people, in one line; may be empty
public record Drift(Cause cause, String detail) {

  /// The most characters of a text in a planner's report.
  public static final int TEXT_CHARACTERS = Excerpt.LINE_CHARACTERS;

  /// The reasons for drift that only the planner knows.
  public enum Cause {
    /// The name was changed manually after the last change of its file entry or health.
    CHANGED_BY_HAND,
    /// A planner with newer files has planned the name.
    NEWER_FILES,
    /// Some backends of the name have not been checked yet.
    HEALTH_UNKNOWN,
    /// Guards do not allow the removal of all unhealthy, drained or former addresses yet.
    REMOVAL_LIMITED,
    /// The entry in the file cannot stand beside the live record sets that it keeps.
    FILE_ERROR,
    /// The store does not accept a plan for the name.
    NOT_PROPOSED,
    /// The target of the name's ALIAS cannot be resolved, so its live addresses stay.
    LOOKUP_FAILED
  }

  public Drift {
    detail = line(detail);
  }

  /// `text` as a report can hold it: in one line, and cut if it is too long.
  public static String line(String text) {
    return line(text, TEXT_CHARACTERS);
  }

  public static String line(String text, int characters) {
    return Excerpt.line(text, characters);
  }
}
