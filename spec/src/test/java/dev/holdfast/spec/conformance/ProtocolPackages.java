package dev.holdfast.spec.conformance;

import dev.holdfast.testing.mutation.Edit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The packages of the state machine, and which of them use each other. A [Mutant] shares those
/// that cannot reach its change with all other mutants, so the JVM loads and compiles them once.
final class ProtocolPackages {

  private static final Pattern DECLARATION = Pattern.compile("(?m)^package ([\\w.]+);");
  private static final Pattern USE = Pattern.compile("(dev\\.holdfast(?:\\.[a-z]+)+)\\.[A-Z]");
  private static final Pattern DOC_COMMENT = Pattern.compile("///.*");

  /// For each package, the packages that its code names.
  private static final Map<String, Set<String>> USES = read();

  private ProtocolPackages() {}

  /// The packages that behave the same with and without these edits.
  static Set<String> unaffectedBy(List<Edit> edits) throws IOException {
    Set<String> affected = new HashSet<>();
    for (Edit edit : edits) {
      affected.add(packageOf(Files.readString(edit.file())));
    }
    Set<String> unaffected = new HashSet<>(USES.keySet());
    while (unaffected.removeAll(affected)) {
      unaffected.stream()
          .filter(name -> !Collections.disjoint(USES.get(name), affected))
          .forEach(affected::add);
    }
    return unaffected;
  }

  private static Map<String, Set<String>> read() {
    Map<String, Set<String>> uses = new HashMap<>();
    try (Stream<Path> files = Files.walk(Mutation.PROTOCOL)) {
      for (Path file : files.filter(it -> it.toString().endsWith(".java")).toList()) {
        String code = DOC_COMMENT.matcher(Files.readString(file)).replaceAll("");
        uses.computeIfAbsent(packageOf(code), _ -> new HashSet<>())
            .addAll(USE.matcher(code).results().map(use -> use.group(1)).toList());
      }
    } catch (IOException e) {
      throw new UncheckedIOException("reading the sources of the state machine", e);
    }
    return uses;
  }

  private static String packageOf(String source) {
    return DECLARATION.matcher(source).results().findFirst().orElseThrow().group(1);
  }
}
