package dev.holdfast.tidy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Every test runs in CI, or docs/contributing/tests.md names it as an exception.
///
/// `.ci/run --all` finds the tests that have a full size by their tags, so a test that asks for its
/// size needs one of those tags.
record ScheduledTest() implements Rule {

  private static final String NAME = "scheduled-test";
  private static final Path PAGE = Path.of("docs/contributing/tests.md");
  private static final String LONG = "@Tag(\"long\")";
  private static final String FULL_ONLY = "@Tag(\"full-only\")";
  private static final Pattern UNKNOWN_TAG =
      Pattern.compile("@Tag\\(\"(?!(thorough|long|full-only|not-for-pit)\")");
  private static final Pattern SIZE =
      Pattern.compile("^import .*\\.testing\\.(TestSize|Rotation);");
  private static final Pattern TEST =
      Pattern.compile(".*src/test/java/.*(Test|IT|EndToEnd)\\.java");

  @Override
  public Stream<Finding> breaches(SourceTree tree) {
    List<Finding> findings = new ArrayList<>();
    for (SourceFile file : tree.files()) {
      if (!TEST.matcher(file.path().toString()).matches()) {
        continue;
      }
      file.linesWith(
              UNKNOWN_TAG, NAME, "an unknown tag; use thorough, long, full-only or not-for-pit")
          .forEach(findings::add);
      boolean isFullOnly = file.text().contains(FULL_ONLY);
      if (isFullOnly && !isNamedOnPage(file, tree)) {
        findings.add(file.finding(1, NAME, "CI leaves this test out; name it in " + PAGE));
      }
      if (!isFullOnly && !file.text().contains(LONG)) {
        file.linesWith(SIZE, NAME, "no build runs the full size; add the tag long")
            .forEach(findings::add);
      }
    }
    return findings.stream();
  }

  private static boolean isNamedOnPage(SourceFile test, SourceTree tree) {
    String row = "\n| `" + test.path().getFileName().toString().replace(".java", "") + "`";
    return tree.files().stream()
        .filter(file -> file.path().equals(PAGE))
        .flatMap(page -> Stream.of(page.text().split("\n#+ ")))
        .anyMatch(section -> section.startsWith("What runs when") && section.contains(row));
  }
}
