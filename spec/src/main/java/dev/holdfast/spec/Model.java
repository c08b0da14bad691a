package dev.holdfast.spec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What TLC checks in one run: a configuration, and the modules that replace those of the jar.
///
/// @param name of the configuration; it begins with the name of its module
/// @param modules sources by module name
public record Model(String name, String configuration, Map<String, String> modules) {

  private static final String ENDING = ".cfg";

  /// The names of the constants that only keep a model finite.
  private static final Pattern BOUND =
      Pattern.compile("Max[A-Z]\\w*|Commits|Entries|Keys|Publications|Terms");

  private static final Pattern POSITIVE = Pattern.compile("=\\s*([1-9]\\d{0,8})");

  public static Optional<Model> builtIn(String name) {
    return Resources.model(name).map(text -> new Model(name, text, Map.of()));
  }

  public static boolean isFile(String argument) {
    return argument.endsWith(ENDING);
  }

  /// Writes all configurations of the jar and their modules into a directory.
  ///
  /// @return the number of files
  /// @throws CheckException if one of them exists already. Nothing is written then
  public static int export(Path directory) throws IOException {
    Map<Path, String> files = new TreeMap<>();
    for (Check check : Checks.all()) {
      Model model = builtIn(check.configuration()).orElseThrow();
      files.put(directory.resolve(model.name + ENDING), model.configuration);
      if (!files.containsKey(directory.resolve(check.module() + ".tla"))) {
        model
            .family()
            .orElseThrow()
            .sources()
            .forEach((module, text) -> files.put(directory.resolve(module + ".tla"), text));
      }
    }
    for (Path file : files.keySet()) {
      if (Files.exists(file)) {
        throw new CheckException(
            "%s exists already, so nothing was written. Choose another directory.".formatted(file));
      }
    }
    Files.createDirectories(directory);
    for (Map.Entry<Path, String> file : files.entrySet()) {
      Files.writeString(file.getKey(), file.getValue());
    }
    return files.size();
  }

  /// This model with another value of one constant.
  ///
  /// @throws CheckException if the configuration lacks the constant, or if `value` is not one value
  public Model with(String constant, String value) {
    return new Model(name, Configuration.with(configuration, constant, value), modules);
  }

  /// The numbers that keep the model finite. A constant with the value 0 is not among them, because
  /// it switches a part of the module off, and the properties may rely on that.
  public SequencedMap<String, Integer> bounds() {
    SequencedMap<String, Integer> bounds = new LinkedHashMap<>();
    Configuration.settings(configuration)
        .forEach((constant, value) -> {
          Matcher number = POSITIVE.matcher(value);
          if (BOUND.matcher(constant).matches() && number.matches()) {
            bounds.put(constant, Integer.valueOf(number.group(1)));
          }
        });
    return bounds;
  }

  /// This model with each of its [#bounds] one higher.
  public Model withHigherBounds() {
    Model higher = this;
    for (Map.Entry<String, Integer> bound : bounds().entrySet()) {
      higher = higher.with(bound.getKey(), Integer.toString(bound.getValue() + 1));
    }
    return higher;
  }

  /// The check that all properties hold. Its size is unknown, so it runs as a long one.
  public Check check() {
    return new Check(Check.Set.LONG, name, new Expectation.Holds(new TreeSet<>()));
  }

  /// The names of those `modules` that a run uses.
  public List<String> usedModules() {
    return family().stream()
        .flatMap(it -> it.sources().keySet().stream())
        .filter(modules::containsKey)
        .toList();
  }

  Optional<ModuleFamily> family() {
    return ModuleFamily.of(check().module(), this::source);
  }

  /// Why the model cannot be parsed, if its own module is missing, or one that a release had.
  Optional<String> missingModule() {
    String root = check().module();
    Map<String, Checks.Replacement> replaced = Checks.replaced();
    Optional<ModuleFamily> family = family();
    if (family.isEmpty() && !replaced.containsKey(root)) {
      return Optional.of(
          "There is no file %s.tla. The name of a configuration begins with that of its module, as in Holdfast_mine.cfg."
              .formatted(root));
    }
    return family
        .map(ModuleFamily::others)
        .orElseGet(() -> Stream.of(root))
        .filter(replaced::containsKey)
        .findFirst()
        .map(module -> successorOf(module, replaced.get(module)));
  }

  private String successorOf(String module, Checks.Replacement replacement) {
    String successor = builtIn(replacement.configuration()).orElseThrow().check().module();
    return ("The configuration %s needs the module %s, which was %s %s. The two have different constants and properties."
            + " Run 'holdfast check --export DIR', and start from DIR/%s.cfg.")
        .formatted(
            name,
            module,
            replacement.script().isEmpty() ? "replaced by" : "removed. The closest module is",
            successor,
            replacement.configuration());
  }

  Optional<String> source(String module) {
    return Optional.ofNullable(modules.get(module)).or(() -> Resources.module(module));
  }
}
