package dev.holdfast.tidy;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A link to a page leads to that page and its heading, and so does a page that a message or a
/// comment names.
record BrokenLink() implements Rule {

  private static final Pattern LINK = Pattern.compile("]\\(([\\w./-]+\\.md|)(?:#([\\w-]+))?\\)");
  private static final Pattern MENTION = Pattern.compile("\\bdocs/[\\w/-]+\\.md");
  private static final Pattern ANCHOR = Pattern.compile("(?m)(?<=# ).+$|(?<=<a id=\")[^\"]+");

  @Override
  public Stream<Finding> breaches(SourceTree tree) {
    Map<Path, Set<String>> pages =
        tree.files().stream()
            .filter(file -> file.kind().equals("md"))
            .collect(Collectors.toMap(SourceFile::path, BrokenLink::anchors));
    return tree.files().stream()
        .flatMap(file ->
            broken(file, pages)
                .map(link ->
                    file.finding(
                        (int) file.text().substring(0, link.end()).lines().count(),
                        "broken-link",
                        link.group())));
  }

  private static Stream<MatchResult> broken(SourceFile file, Map<Path, Set<String>> pages) {
    if (!pages.containsKey(file.path())) {
      return MENTION
          .matcher(file.text())
          .results()
          .filter(it -> !pages.containsKey(Path.of(it.group())));
    }
    return LINK.matcher(file.text())
        .results()
        .filter(link -> {
          Set<String> anchors =
              pages.get(
                  link.group(1).isEmpty()
                      ? file.path()
                      : file.path().resolveSibling(link.group(1)).normalize());
          return anchors == null
              || (link.group(2) != null && !anchors.contains(anchor(link.group(2))));
        });
  }

  private static Set<String> anchors(SourceFile page) {
    return ANCHOR
        .matcher(page.text())
        .results()
        .map(it -> anchor(it.group()))
        .collect(Collectors.toSet());
  }

  private static String anchor(String heading) {
    return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
  }
}
