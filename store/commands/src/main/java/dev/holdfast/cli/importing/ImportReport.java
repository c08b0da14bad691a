package dev.holdfast.cli.importing;

import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Progress;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.client.RefusedException;
import dev.holdfast.mapping.OverrideAdvice;
import java.util.ArrayList;
import java.util.List;

/// Prints what becomes of many zones while they are imported, and counts it.
final class ImportReport {

  /// With more zones than these, those that were imported are only counted.
  private static final int LISTED = 100;

  private final Console console;
  private final boolean replace;
  private final int total;
  private final Progress progress;

  /// Whether an override would lift the refusal of some zone.
  private boolean advisesOverride;

  private int added;
  private int changed;
  private int unchanged;
  private int refused;

  ImportReport(Console console, boolean replace, int total) {
    this.console = console;
    this.replace = replace;
    this.total = total;
    this.progress = new Progress(console.err());
  }

  void add(ZoneResult result) {
    switch (result) {
      case ZoneResult.Live live -> count(live.before(), live.response().getEnactedCount() > 0);
      case ZoneResult.Shown shown when shown.refusal().isPresent() -> refused++;
      case ZoneResult.Shown shown -> count(shown.difference(), shown.difference().isAny(replace));
      case ZoneResult.Refused _ -> refused++;
    }
    List<String> notes = notes(result);
    String line = line(result);
    if (!notes.isEmpty() || !line.isEmpty()) {
      progress.clear();
    }
    if (!line.isEmpty()) {
      console.out().println(line);
      console.out().flush();
    }
    notes.forEach(console::note);
    progress.show("%d of %s, %d refused".formatted(done(), Texts.counted(total, "zone"), refused));
  }

  private void count(Difference before, boolean isChange) {
    if (!isChange && !before.settings()) {
      unchanged++;
    } else if (before.isNew()) {
      added++;
    } else {
      changed++;
    }
  }

  private String line(ZoneResult result) {
    if (console.isJson()) {
      return ImportJson.line(result);
    }
    return switch (result) {
      case ZoneResult.Live live -> total > LISTED ? "" : ImportText.live(live);
      case ZoneResult.Shown shown ->
          total > LISTED && !shown.difference().isAny(replace)
              ? ""
              : ImportText.shown(shown, replace);
      case ZoneResult.Refused _ -> "";
    };
  }

  private List<String> notes(ZoneResult result) {
    return switch (result) {
      case ZoneResult.Live live -> ImportText.notes(live, console.isJson());
      case ZoneResult.Shown shown -> {
        advisesOverride |= shown.refusal().filter(ImportReport::needsOverride).isPresent();
        yield ImportText.notes(shown);
      }
      case ZoneResult.Refused(FoundZone source, RuntimeException because) -> {
        advisesOverride |= needsOverride(because);
        yield List.of("Not imported: %s: %s".formatted(source.zone().apex(), because.getMessage()));
      }
    };
  }

  static boolean needsOverride(RuntimeException failure) {
    return failure instanceof RefusedException refused
        && OverrideAdvice.needed(refused.refusals()).isPresent();
  }

  int done() {
    return added + changed + unchanged + refused;
  }

  /// Counts what was refused before anything was sent.
  void refusedFiles(int count) {
    refused += count;
  }

  /// @param rest what else there is to say of the files
  ExitCode conclude(boolean dryRun, String rest) {
    progress.clear();
    if (advisesOverride) {
      console.note(dryRun ? OverrideAdvice.FOR_DRY_RUN : OverrideAdvice.FOR_COMMAND);
    }
    if (total > LISTED && !console.isJson()) {
      console.note(
          "With more than %d zones, not every zone gets a line. --output json prints one for each."
              .formatted(LISTED));
    }
    List<String> parts = new ArrayList<>();
    parts.add("%d new".formatted(added));
    parts.add("%d changed".formatted(changed));
    parts.add("%d unchanged".formatted(unchanged));
    parts.add("%d refused".formatted(refused));
    console.note(
        "%s%s: %s%s."
            .formatted(
                dryRun ? "Nothing was changed. " : "",
                Texts.counted(done(), "zone"),
                String.join(", ", parts),
                rest));
    return refused == 0 ? ExitCode.DONE : ExitCode.REFUSED;
  }

  void breakOff() {
    progress.clear();
    console.note(
        "The import stopped after %d of %s. Run the same command again; zones that are up to date are skipped."
            .formatted(done(), Texts.counted(total, "zone")));
  }
}
