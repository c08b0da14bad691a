package dev.holdfast.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Goal: a reader can learn the packages of this module one after another.
class PackageOrderTest {

  private static final Path SOURCES = Path.of("src/main/java");

  /// An earlier rule is called from the package that has replaced it, and builds on that package.
  /// `LegacyEntriesTest` lists each of those calls.
  private static final String LEGACY = "dev.holdfast.protocol.legacy";

  private static final Pattern PACKAGE_OF_CLASS =
      Pattern.compile("(dev\\.holdfast[.a-z]*)\\.[A-Z]");

  @Test
  void noPackageDependsOnItselfThroughOthers() throws IOException {
    Map<String, Set<String>> uses = uses();
    assertThat(uses.get("dev.holdfast.protocol.plans")).contains("dev.holdfast.protocol.write");

    Set<String> checked = new HashSet<>();
    uses.keySet().forEach(start -> follow(start, new ArrayList<>(), uses, checked));
  }

  private static void follow(
      String next, List<String> path, Map<String, Set<String>> uses, Set<String> checked) {
    assertThat(path).as("the packages that lead to %s", next).doesNotContain(next);
    if (checked.add(next)) {
      path.add(next);
      uses.get(next).forEach(used -> follow(used, path, uses, checked));
      path.removeLast();
    }
  }

  /// For each package, the others whose classes its code names. Comments may point anywhere.
  private static Map<String, Set<String>> uses() throws IOException {
    Map<String, Set<String>> uses = new TreeMap<>();
    try (Stream<Path> files = Files.walk(SOURCES)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String own = SOURCES.relativize(file.getParent()).toString().replace('/', '.');
        Set<String> used = uses.computeIfAbsent(own, _ -> new TreeSet<>());
        String code = Files.readString(file).replaceAll("//.*", "");
        PACKAGE_OF_CLASS.matcher(code).results().forEach(match -> used.add(match.group(1)));
        used.remove(own);
        used.remove(LEGACY);
      }
    }
    return uses;
  }
}
