package dev.holdfast.source;

import dev.holdfast.record.Excerpt;
import java.util.Optional;
import java.util.regex.Pattern;

/// The production branch of a source.
///
/// @param last the last clean commit that the store has accepted from the branch
/// @param acceptedAt the revision at which `last` was first accepted. It is 0 if people have gone
///   back to that commit or to its branch, because each zone then has to go back by itself
public record Branch(String name, Optional<Commit> last, long acceptedAt) {

  public static final int NAME_CHARACTERS = 100;

  /// The characters that `git check-ref-format` allows.
  private static final Pattern NAME = Pattern.compile("[^\\p{Cc} ~^:?*\\[\\\\]+");

  public static Branch named(String name) {
    return new Branch(name, Optional.empty(), 0);
  }

  /// A name from a clone, as the store keeps it. A long name must not stop a planner.
  public static String cut(String name) {
    return Excerpt.line(name, NAME_CHARACTERS);
  }

  /// Checks a name that a person has typed.
  public static void checkName(String text) {
    if (!NAME.matcher(text).matches() || !cut(text).equals(text)) {
      throw new IllegalArgumentException(
          "the name of a branch has 1 to %d characters, without spaces and without ~ ^ : ? * [ \\"
              .formatted(NAME_CHARACTERS));
    }
  }

  /// The key of `last`, or the empty text.
  public String lastKey() {
    return last.map(Commit::key).orElse("");
  }

  public Branch at(Commit commit, long revision) {
    return new Branch(name, Optional.of(commit), revision);
  }
}
