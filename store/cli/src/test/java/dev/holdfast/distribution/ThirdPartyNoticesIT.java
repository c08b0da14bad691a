package dev.holdfast.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Goal: a library cannot enter or leave the distribution without its row in the notices.
class ThirdPartyNoticesIT {

  private static final Pattern QUOTED = Pattern.compile("`([^`]+)`");

  @Test
  void theNoticesNameExactlyTheJarsOfOthers() throws IOException {
    List<String> jars = foreignJars();
    List<String> patterns = patternsOfTheTable();

    assertThat(jars).contains("ratis-server", "z3-turnkey");
    assertThat(jars.stream().filter(jar -> patterns.stream().noneMatch(jar::matches)))
        .as("jars that need a row in THIRD-PARTY-NOTICES.md")
        .isEmpty();
    assertThat(patterns.stream().filter(name -> jars.stream().noneMatch(it -> it.matches(name))))
        .as("jars of THIRD-PARTY-NOTICES.md that the distribution lacks")
        .isEmpty();
  }

  /// The names of the jars, without their versions.
  private static List<String> foreignJars() throws IOException {
    try (var files = Files.walk(Distribution.DIRECTORY.resolve("lib"))) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(".jar") && !name.startsWith("holdfast-"))
          .map(name -> name.replaceFirst("-\\d.*", ""))
          .toList();
    }
  }

  private static List<String> patternsOfTheTable() throws IOException {
    return Files.readAllLines(Distribution.DIRECTORY.resolve("THIRD-PARTY-NOTICES.md")).stream()
        .filter(line -> line.startsWith("| "))
        .flatMap(row -> QUOTED.matcher(row.split("\\|")[2]).results())
        .map(name -> name.group(1).replace("*", ".*"))
        .toList();
  }
}
