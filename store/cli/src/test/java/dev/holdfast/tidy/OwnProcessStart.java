package dev.holdfast.tidy;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Only the module `store/process` starts processes, so that output, signals and interrupts are
/// handled in one way.
record OwnProcessStart() implements Rule.PerFile {

  /// Written with a gap, so that this file passes its own rule.
  private static final Pattern START =
      Pattern.compile("\\bProcess" + "Builder\\b|getRuntime\\(\\)\\.exec\\(");

  @Override
  public Stream<Finding> breaches(SourceFile file) {
    return file.kind().equals("java") && !file.path().startsWith("store/process/src/main")
        ? file.linesWith(START, "own-process-start", "use dev.holdfast.process.Program")
        : Stream.empty();
  }
}
