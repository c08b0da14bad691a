package dev.holdfast.cli.records;

import dev.holdfast.v1.Selection;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/// Which endpoints a command is about.
final class SelectionOptions {

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "Select only the endpoints of this zone.")
  private String zone = "";

  @Option(
      names = "--under",
      paramLabel = "NAME",
      description = "Select only the endpoints at or below this name.")
  private String under = "";

  @Option(
      names = "--prefix",
      paramLabel = "TEXT",
      description = "Select only the endpoints whose name starts with this text.")
  private String prefix = "";

  @Option(
      names = "--part",
      paramLabel = "TEXT",
      description = "Select only the endpoints that have this text anywhere in their name.")
  private String part = "";

  @Option(
      names = "--name",
      split = ",",
      paramLabel = "NAME",
      description = "Select only these endpoints, separated by commas.")
  private List<String> names = new ArrayList<>();

  Selection message() {
    return Selection.newBuilder()
        .setZone(zone)
        .setUnder(under)
        .setNamePrefix(prefix)
        .setNamePart(part)
        .addAllNames(names)
        .build();
  }
}
