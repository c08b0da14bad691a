package dev.holdfast.cli.plan;

import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.cli.console.Console;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// What the commands say about the things that a reading of plan files has left out.
final class FileNotes {

  private static final int FILES_SHOWN = 10;

  private FileNotes() {}

  static void print(PlannedContents files, Console console) {
    for (PlanProblem remark : files.remarks()) {
      console.note(remark.toString());
      remark.warning().ifPresent(console::warned);
    }
    skipped(files.ignored()).ifPresent(console::note);
  }

  /// Hidden files such as `.gitignore` are left out, because nobody expects them to be read.
  static Optional<String> skipped(List<String> files) {
    List<String> visible =
        files.stream().filter(it -> !Path.of(it).getFileName().toString().startsWith(".")).toList();
    if (visible.isEmpty()) {
      return Optional.empty();
    }
    int unnamed = visible.size() - FILES_SHOWN;
    return Optional.of(
        "Skipped: "
            + String.join(", ", visible.stream().limit(FILES_SHOWN).toList())
            + (unnamed > 0
                ? " and %d more, which 'plan check --output json' lists".formatted(unnamed)
                : ""));
  }
}
