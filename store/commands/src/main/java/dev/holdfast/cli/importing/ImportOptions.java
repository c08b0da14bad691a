package dev.holdfast.cli.importing;

import dev.holdfast.cli.connect.FailOnWarnings;
import dev.holdfast.cli.console.CommandException;
import java.util.OptionalLong;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// How an import treats what is live already.
public final class ImportOptions {

  /// Makes the zone equal to its source.
  static final ImportOptions REPLACE = new ImportOptions(true);

  @Option(
      names = "--replace",
      description =
          "In the same step, delete the records of live names that are not in the file."
              + " Each such name needs an override of never-empty; the command prints how to grant"
              + " it.")
  private boolean replace;

  @Option(
      names = "--unchanged-since",
      paramLabel = "REVISION",
      description =
          "With --replace: refuse the zone if a name that would be deleted has changed"
              + " after this revision. --dry-run prints the revision to use.")
  private long revision = -1;

  @Option(
      names = "--dry-run",
      description =
          "Show the changes without making them, and check them against guards and freezes. The exit code is 1 if a zone would be refused.")
  private boolean dryRun;

  @Option(
      names = "--strict",
      description =
          "Refuse a zone if the reader of its file has warnings, other than dropped-backslash and outdated-file. --fail-on-warnings refuses more. Default: print the warnings and import the zone.")
  private boolean strict;

  @Mixin private FailOnWarnings warnings = new FailOnWarnings();

  @Option(
      names = "--freeze",
      description =
          "Freeze the zone after the import, so that only another import with --freeze can"
              + " change it. Use this for a zone that was signed elsewhere, because any other"
              + " change would make its signatures invalid.")
  private boolean freeze;

  public ImportOptions() {
    this(false);
  }

  private ImportOptions(boolean replace) {
    this.replace = replace;
  }

  boolean freeze() {
    return freeze;
  }

  boolean replace() {
    return replace;
  }

  boolean dryRun() {
    return dryRun;
  }

  FailOnWarnings warnings() {
    return warnings;
  }

  boolean strict() {
    return strict;
  }

  OptionalLong unchangedSince() {
    if (revision >= 0 && !replace) {
      throw CommandException.usage("--unchanged-since needs --replace.");
    }
    return revision < 0 ? OptionalLong.empty() : OptionalLong.of(revision);
  }
}
