package dev.holdfast.verification.proof;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.spec.Checks;
import dev.holdfast.spec.Model;
import dev.holdfast.spec.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// Finds out what to check when `holdfast check` gets the name of a file.
final class CheckArgument {

  private static final Pattern IN_CHECKOUT = Pattern.compile(".*/spec/(tla|models)/.+");

  private CheckArgument() {}

  /// Returns the name of a module or configuration for a file of the specification, and the path of
  /// a `.cfg` file for a file of the user. Any other argument stays as it is.
  static String resolve(String argument) throws IOException {
    boolean isModule = argument.endsWith(".tla");
    if (!isModule && !Model.isFile(argument)) {
      return argument;
    }
    Path file = Path.of(argument);
    String name = withoutEnding(file);
    boolean exists = Files.exists(file);
    boolean mayBeOurs = exists ? Resources.contains(file) : isInSpecification(file);
    boolean isKnown = (isModule ? Resources.module(name) : Resources.model(name)).isPresent();
    if (mayBeOurs && (isKnown || Checks.replaced().containsKey(name))) {
      return name;
    }
    if (!isModule) {
      return argument;
    }
    if (!exists) {
      throw CommandException.usage(
          "There is no file %s. 'holdfast check --list' lists what you can check.".formatted(file));
    }
    Path configuration = file.resolveSibling(name + ".cfg");
    if (!Files.exists(configuration)) {
      throw CommandException.usage(
          "%s has no configuration %s beside it. Name a .cfg file that uses this module."
              .formatted(file, configuration.getFileName()));
    }
    return configuration.toString();
  }

  /// Whether a path that does not exist means a part of the specification. Most configurations are
  /// rows of a table, and earlier releases had their files in other directories. A missing file
  /// anywhere else is the user's own, and the built-in one must not be checked in its place.
  private static boolean isInSpecification(Path file) {
    return file.getParent() == null
        || IN_CHECKOUT.matcher(file.toAbsolutePath().normalize().toString()).matches();
  }

  /// Whether this resolved argument is a configuration for which no table has an expected result.
  static boolean isUnlisted(String resolved) {
    return Model.isFile(resolved)
        || (Checks.matching(resolved).isEmpty() && Resources.model(resolved).isPresent());
  }

  static String withoutEnding(Path file) {
    return file.getFileName().toString().replaceFirst("\\.\\w+$", "");
  }
}
