package dev.holdfast.cli.records;

import dev.holdfast.cli.connect.ZoneOrName;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.Selection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Which endpoints a command is about.
final class SelectionOptions {

  @Parameters(
      paramLabel = "ZONE|NAME",
      arity = "0..1",
      description = "Select the names of this zone, or only this name.")
  private Optional<String> subject = Optional.empty();

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "Select only the names of this zone.")
  private String zone = "";

  @Option(
      names = "--under",
      paramLabel = "NAME",
      description = "Select only the names at or below this name.")
  private String under = "";

  @Option(
      names = "--prefix",
      paramLabel = "TEXT",
      description = "Select only the names that start with this text.")
  private String prefix = "";

  @Option(
      names = "--part",
      paramLabel = "TEXT",
      description = "Select only the names that contain this text.")
  private String part = "";

  @Option(
      names = "--name",
      split = ",",
      paramLabel = "NAME",
      description = "Select only these names, separated by commas.")
  private List<String> names = new ArrayList<>();

  Selection message(HoldfastClient client, ReadOptions read) {
    Selection.Builder selection =
        Selection.newBuilder()
            .setZone(zone)
            .setUnder(under)
            .setNamePrefix(prefix)
            .setNamePart(part)
            .addAllNames(names);
    if (subject.isEmpty()) {
      return selection.build();
    }
    ZoneOrName given = ZoneOrName.of(client, subject.get(), read);
    if (given.isZone() && !zone.isEmpty()) {
      throw CommandException.usage("Give either ZONE or --zone.");
    }
    return (given.isZone() ? selection.setZone(given.zone()) : selection.addNames(given.name()))
        .build();
  }
}
