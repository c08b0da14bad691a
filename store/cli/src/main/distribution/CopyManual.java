import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Copies the README and the manual into an archive or a package: `CopyManual.java ROOT TARGET`.
///
/// The files keep the paths that they have in the source tree `ROOT`, so the links between them
/// work. A link to a file that stays behind, such as a Java class, becomes text that names its
/// path.
record CopyManual(Path root, Path target) {

  private static final List<String> PARTS =
      List.of(
          "README.md",
          "CHANGELOG.md",
          "CONTRIBUTING.md",
          "LICENSE",
          "THIRD-PARTY-NOTICES.md",
          "docs",
          "chaos/README.md",
          "spec/README.md",
          "spec/maintaining.md",
          "spec/models.md",
          "spec/proof.md",
          "spec/refinement.md",
          "spec/tla");

  /// Maven builds the example client in its own directory.
  private static final String BUILT = "docs/examples/target";

  private static final Pattern LINK =
      Pattern.compile("\\[(?<text>[^\\[\\]]+)]\\((?<path>[\\w./-]+)(#[\\w-]+)?\\)");

  static void main(String[] arguments) throws IOException {
    var manual = new CopyManual(Path.of(arguments[0]).toRealPath(), Path.of(arguments[1]));
    for (String part : PARTS) {
      try (var files = Files.walk(manual.root.resolve(part))) {
        for (Path file : files.filter(CopyManual::isPlainFile).filter(manual::isCopied).toList()) {
          manual.copy(file);
        }
      }
    }
  }

  private boolean isCopied(Path file) {
    Path path = root.relativize(file);
    return PARTS.stream().anyMatch(path::startsWith) && !path.startsWith(BUILT);
  }

  /// A symbolic link keeps an old path working in a clone. Its copy would be a file without effect.
  private static boolean isPlainFile(Path file) {
    return Files.isRegularFile(file) && !Files.isSymbolicLink(file);
  }

  private void copy(Path file) throws IOException {
    Path copy = target.resolve(root.relativize(file));
    Files.createDirectories(copy.getParent());
    if (file.toString().endsWith(".md")) {
      Files.writeString(
          copy,
          LINK.matcher(Files.readString(file))
              .replaceAll(link -> Matcher.quoteReplacement(rewrite(file, link))));
    } else {
      Files.copy(file, copy);
    }
  }

  private String rewrite(Path page, MatchResult link) {
    Path linked = page.resolveSibling(link.group("path")).normalize();
    if (isCopied(linked) || !Files.exists(linked)) {
      return link.group();
    }
    return "%s (`%s` in the source tree)".formatted(link.group("text"), root.relativize(linked));
  }
}
