package dev.holdfast.tidy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// No test is run only by hand: one that is in no build stops checking unnoticed.
///
/// `.ci/run` runs all tests but the `long` ones, and at least those of one part in turn. So a long
/// test needs the tag of a part, and the table of CONTRIBUTING.md lists the tests of each part. The
/// further tag `upgrade` also runs a long test whenever the stored format may have changed.
record ScheduledTest() implements Rule {

  private static final String NAME = "scheduled-test";
  private static final Path PAGE = Path.of("CONTRIBUTING.md");
  private static final Pattern TAG =
      Pattern.compile("@Tag\\(\"(?!thorough\"|upgrade\"|part-)([^\"]*)\"\\)");
  private static final Pattern LONG =
      Pattern.compile("@Tag\\(\"long\"\\)\\s+@Tag\\(\"part-([1-9]|1[0-2])\"\\)");
  private static final Pattern ROW = Pattern.compile("(?m)^\\| part (\\d+) \\|(.*)\\|$");
  private static final Pattern QUOTED = Pattern.compile("`(\\w+)`");

  /// A test class and its part.
  private record Place(String part, String test) implements Comparable<Place> {

    @Override
    public int compareTo(Place other) {
      return toString().compareTo(other.toString());
    }
  }

  @Override
  public Stream<Finding> breaches(SourceTree tree) {
    List<Finding> findings = new ArrayList<>();
    Set<Place> tagged = new TreeSet<>();
    for (SourceFile file : tree.files()) {
      if (file.kind().equals("java") && file.path().toString().contains("src/test/java/")) {
        List<String> parts = LONG.matcher(file.text()).results().map(it -> it.group(1)).toList();
        if (TAG.matcher(file.text()).results().count() != parts.size()) {
          findings.add(file.finding(1, NAME, "a tag that no build runs; use long and a part"));
        }
        String test = file.path().getFileName().toString().replace(".java", "");
        parts.forEach(part -> tagged.add(new Place(part, test)));
      }
    }
    Set<Place> listed = listed(tree);
    if (!tagged.equals(listed)) {
      findings.add(
          new Finding(PAGE, 1, NAME, "it lists %s, and the tags say %s".formatted(listed, tagged)));
    }
    return findings.stream();
  }

  private static Set<Place> listed(SourceTree tree) {
    return tree.files().stream()
        .filter(file -> file.path().equals(PAGE))
        .flatMap(file -> ROW.matcher(file.text()).results())
        .flatMap(ScheduledTest::places)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Stream<Place> places(MatchResult row) {
    return QUOTED.matcher(row.group(2)).results().map(it -> new Place(row.group(1), it.group(1)));
  }
}
