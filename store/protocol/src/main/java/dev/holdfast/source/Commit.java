package dev.holdfast.source;

import dev.holdfast.record.Excerpt;
import java.time.Instant;
import java.util.regex.Pattern;

/// A commit of git. Author and subject are text from outside, and only for people.
///
/// @param id in lower-case hexadecimal digits
/// @param time of the committer, which a rebase renews
public record Commit(String id, Instant time, String author, String subject) {

  /// How many digits of an id identify a commit in the lists of a [Source].
  public static final int KEY_DIGITS = 16;

  private static final int SHOWN_DIGITS = 8;
  private static final int AUTHOR_CHARACTERS = 60;
  private static final int SUBJECT_CHARACTERS = 120;
  private static final Pattern ID = Pattern.compile("[0-9a-f]{40}|[0-9a-f]{64}");

  public Commit {
    if (!ID.matcher(id).matches()) {
      throw new IllegalArgumentException(
          "the id of a commit has 40 or 64 lower-case hexadecimal digits");
    }
    author = Excerpt.line(author, AUTHOR_CHARACTERS);
    subject = Excerpt.line(subject, SUBJECT_CHARACTERS);
  }

  public String key() {
    return id.substring(0, KEY_DIGITS);
  }

  public String shortId() {
    return id.substring(0, SHOWN_DIGITS);
  }
}
