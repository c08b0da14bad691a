package dev.holdfast.cli.freeze;

import dev.holdfast.mapping.Advice;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Options that select what to freeze; exactly one is given.
final class HeldOptions {

  @Parameters(paramLabel = "NAME", arity = "1..*", description = "One or more DNS names.")
  private List<String> names = new ArrayList<>();

  @Option(names = "--zone", paramLabel = "ZONE", description = "A zone with all its names.")
  private String zone = "";

  @Option(names = "--store", description = "The whole store.")
  private boolean store;

  List<String> names() {
    return names;
  }

  String zone() {
    return zone;
  }

  boolean store() {
    return store;
  }

  /// The frozen items, as the subject of a sentence.
  String text() {
    if (store) {
      return "The store";
    }
    return zone.isEmpty() ? String.join(", ", names) : "Zone " + zone;
  }

  /// The command that ends the freeze.
  String unfreeze() {
    if (store) {
      return "holdfast unfreeze --store";
    }
    return zone.isEmpty()
        ? Advice.command("holdfast unfreeze %s", names)
        : Advice.command("holdfast unfreeze --zone %s", zone);
  }

  String verb() {
    return names.size() > 1 ? "are" : "is";
  }
}
