package dev.holdfast.replica.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// An upgrade of Ratis has to review only this package and the list in `ratis/README.md`.
class RatisBoundaryTest {

  private static final Path ROOT = Path.of("../..");
  private static final Path THIS_PACKAGE = Path.of("dev/holdfast/replica/ratis");

  /// The name of a class of Ratis, in an import or in code. Names in strings select loggers.
  private static final Pattern RATIS_CLASS =
      Pattern.compile("(?<!\")org\\.apache\\.ratis(\\.[a-z0-9]+)*\\.[A-Z]\\w*");

  /// Ratis has implementation classes in many packages, and not only in those named `impl`. So this
  /// lists what is allowed: the messages, the copies of gRPC and Protobuf, and three interfaces.
  private static final Pattern PUBLIC =
      Pattern.compile(
          "org\\.apache\\.ratis\\.((proto|protocol|thirdparty)\\..*"
              + "|server\\.(RaftServer|DivisionInfo|RaftConfiguration))");

  @Test
  void onlyThisPackageUsesTheImplementationOfRatis() throws IOException {
    List<String> inside = new ArrayList<>();
    List<String> outside = new ArrayList<>();
    for (Path file : sources("main")) {
      RATIS_CLASS
          .matcher(Files.readString(file))
          .results()
          .map(MatchResult::group)
          .filter(name -> !PUBLIC.matcher(name).matches())
          .map(name -> file.getFileName() + " uses " + name)
          .forEach(file.getParent().endsWith(THIS_PACKAGE) ? inside::add : outside::add);
    }

    assertThat(outside).isEmpty();
    assertThat(inside).as("the search finds such uses").anyMatch(use -> use.contains(".impl."));
  }

  @Test
  void theListOfPatchesIsForTheRatisThatHoldfastUses() throws IOException {
    String version =
        Pattern.compile("<ratis\\.version>(.+)</")
            .matcher(Files.readString(ROOT.resolve("pom.xml")))
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);

    assertThat(page().contains("Ratis " + version))
        .as("check each patch in ratis/README.md against Ratis %s, and name it there", version)
        .isTrue();
  }

  @Test
  void everyTestInTheListOfPatchesExists() throws IOException {
    List<Path> tests = sources("test");
    List<MatchResult> named =
        Pattern.compile("`(\\w+(?:Test|IT))(?:#(\\w+))?`").matcher(page()).results().toList();

    assertThat(named).isNotEmpty();
    for (MatchResult test : named) {
      List<String> texts = new ArrayList<>();
      for (Path file : tests) {
        if (file.endsWith(test.group(1) + ".java")) {
          texts.add(Files.readString(file));
        }
      }
      String method = test.group(2) == null ? "" : " " + test.group(2) + "(";
      assertThat(texts.stream().anyMatch(text -> text.contains(method))).as(test.group()).isTrue();
    }
  }

  private static String page() throws IOException {
    return Files.readString(Path.of("src/main/java/dev/holdfast/replica/ratis/README.md"));
  }

  /// The Java files of all modules.
  ///
  /// @param kind `main` or `test`
  private static List<Path> sources(String kind) throws IOException {
    List<Path> sources = new ArrayList<>();
    try (Stream<Path> modules =
        Stream.concat(Files.list(ROOT), Files.list(ROOT.resolve("store")))) {
      for (Path module : modules.toList()) {
        Path java = module.resolve("src").resolve(kind).resolve("java");
        if (Files.isDirectory(java)) {
          try (Stream<Path> files = Files.walk(java)) {
            files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
          }
        }
      }
    }
    return sources;
  }
}
