package dev.holdfast.spec;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A module with all modules of ours that it extends or instantiates.
///
/// @param sources by module name, the root first
record ModuleFamily(Map<String, String> sources) {

  private static final Pattern COMMENT = Pattern.compile("\\\\\\*.*|(?s:\\(\\*.*?\\*\\))");
  private static final Pattern RELATIVES =
      Pattern.compile("\\b(?:EXTENDS|INSTANCE)\\s+(\\w+(?:\\s*,\\s*\\w+)*)");
  private static final Pattern EXTENDS = Pattern.compile("\\bEXTENDS\\s+(\\w+(?:\\s*,\\s*\\w+)*)");
  private static final Pattern CONSTANTS =
      Pattern.compile("\\bCONSTANTS?\\s+(\\w+(?:\\s*,\\s*\\w+)*)");
  private static final Pattern DEFINITIONS = Pattern.compile("(?m)^(\\w+)(?:\\([^)]*\\))?\\s*==");

  /// The modules of `root`; empty if there is no such module.
  static Optional<ModuleFamily> of(String root) {
    return of(root, Resources::module);
  }

  /// @param reader returns the source of a module
  static Optional<ModuleFamily> of(String root, Function<String, Optional<String>> reader) {
    Map<String, String> sources = new LinkedHashMap<>();
    gather(root, reader, sources);
    return sources.isEmpty() ? Optional.empty() : Optional.of(new ModuleFamily(sources));
  }

  /// All other modules come with TLC.
  private static void gather(
      String module, Function<String, Optional<String>> reader, Map<String, String> sources) {
    Optional<String> source = sources.containsKey(module) ? Optional.empty() : reader.apply(module);
    source.ifPresent(text -> {
      sources.put(module, text);
      names(RELATIVES, text).forEach(relative -> gather(relative, reader, sources));
    });
  }

  /// The modules that the family extends or instantiates, and does not have. Most come with TLC.
  Stream<String> others() {
    return sources.values().stream()
        .flatMap(source -> names(RELATIVES, source))
        .filter(module -> !sources.containsKey(module));
  }

  /// The constants that a configuration of the root can set: those of the root and of the modules
  /// it extends. An instantiated module gets its values from the module that instantiates it.
  Set<String> constants() {
    return extended(sources.keySet().iterator().next())
        .flatMap(module -> names(CONSTANTS, sources.get(module)))
        .collect(Collectors.toUnmodifiableSet());
  }

  /// The names of `module` and of all modules of ours that it extends.
  Stream<String> extended(String module) {
    return Stream.ofNullable(sources.get(module))
        .flatMap(source ->
            Stream.concat(Stream.of(module), names(EXTENDS, source).flatMap(this::extended)));
  }

  /// Names defined at the beginning of a line, which a configuration may replace.
  Set<String> definitions() {
    return sources.values().stream()
        .flatMap(source -> names(DEFINITIONS, source))
        .collect(Collectors.toUnmodifiableSet());
  }

  private static Stream<String> names(Pattern pattern, String source) {
    return pattern
        .matcher(COMMENT.matcher(source).replaceAll(""))
        .results()
        .flatMap(match -> Arrays.stream(match.group(1).split("\\s*,\\s*")));
  }
}
