package dev.holdfast.tidy;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A follower of the state decides on each kind of change in `dev.holdfast.protocol.delta`. With a
/// case for all remaining changes, a new kind would compile, and leave the follower stale.
record CatchAllChange() implements Rule.PerFile {

  private static final Pattern REMAINING = Pattern.compile("\\bdefault ->|\\bStateChange \\w+ ->");

  @Override
  public Stream<Finding> breaches(SourceFile file) {
    return file.isMainJava() && file.text().contains("import dev.holdfast.protocol.delta.")
        ? file.linesWith(REMAINING, "catch-all-change", "name each kind of change")
        : Stream.empty();
  }
}
