package dev.holdfast.cli.importing;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.dns.namedconf.InvalidNamedConfException;
import dev.holdfast.dns.namedconf.NamedConf;
import dev.holdfast.dns.namedconf.NamedConf.LeftOut;
import dev.holdfast.dns.namedconf.PrimaryZone;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/// Selects the zones of a configuration of BIND, and says what is left out.
final class NamedConfOptions {

  @Option(
      names = "--view",
      paramLabel = "NAME",
      description = "With a named.conf that has views: the view whose zones are imported.")
  private Optional<String> view = Optional.empty();

  @Option(
      names = "--bind-root",
      paramLabel = "DIR",
      description =
          "With a named.conf: the directory that stands for / in its paths, as for 'named -t'."
              + " Default: the command finds out whether the files are in place or a copy.")
  private Optional<Path> root = Optional.empty();

  @Option(
      names = "--publish-restricted",
      description =
          "With a named.conf: import a zone that BIND restricts by allow-query or by a view, although"
              + " every client gets its records here. Default: refuse such a zone unless it is in"
              + " dns.private_zones.")
  private boolean publishesRestricted;

  boolean publishesRestricted() {
    return publishesRestricted;
  }

  void refuseIfGiven() {
    if (view.isPresent() || root.isPresent() || publishesRestricted) {
      throw CommandException.usage(
          "--view, --bind-root and --publish-restricted apply to a named.conf. Name one, or remove the option.");
    }
  }

  List<PrimaryZone> zones(Path file, Console console) {
    if (root.isPresent() && !Files.isDirectory(root.get())) {
      throw CommandException.usage("--bind-root: %s is no directory.".formatted(root.get()));
    }
    NamedConf.Selection selection;
    try {
      NamedConf configuration = NamedConf.read(file, root);
      requireView(file, configuration.views());
      selection = configuration.select(view);
    } catch (InvalidNamedConfException invalid) {
      throw CommandException.refused(invalid.getMessage() + "\nNothing was imported.");
    }
    selection.notes().forEach(console::note);
    list(selection.leftOut(), console);
    if (selection.zones().isEmpty()) {
      throw CommandException.refused(
          "%s has no primary zone%s. Nothing was imported."
              .formatted(file, view.map(" in view "::concat).orElse("")));
    }
    return selection.zones();
  }

  private void requireView(Path file, List<String> views) {
    if (views.isEmpty() && view.isPresent()) {
      throw CommandException.usage("%s has no views. Remove --view.".formatted(file));
    }
    if (!views.isEmpty() && view.filter(views::contains).isEmpty()) {
      throw CommandException.usage(
          "%s has %s. Choose one with --view: %s."
              .formatted(
                  file, view.map("no view "::concat).orElse("views"), Texts.listed(views, true)));
    }
  }

  /// Prints two lines for each kind, however many zones have it.
  private static void list(List<LeftOut> all, Console console) {
    if (all.isEmpty()) {
      return;
    }
    console.note("Left out:");
    all.stream()
        .collect(Collectors.groupingBy(LeftOut::what, LinkedHashMap::new, Collectors.toList()))
        .forEach((what, group) -> {
          List<String> places = group.stream().map(NamedConfOptions::place).toList();
          console.note("  %s: %s".formatted(what, Texts.listed(places, console.isJson())));
          console.note("    " + group.getFirst().counterpart());
        });
  }

  private static String place(LeftOut one) {
    String line = Path.of(one.position().file()).getFileName() + ":" + one.position().line();
    return one.subject().isEmpty() ? line : "%s (%s)".formatted(one.subject(), line);
  }
}
