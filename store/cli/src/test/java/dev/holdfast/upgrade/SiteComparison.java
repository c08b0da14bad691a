package dev.holdfast.upgrade;

import dev.holdfast.process.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// What the users of the site see with a release, and after an upgrade from that release.
///
/// The release installs the site, which is then stopped and copied twice. The release runs one
/// copy, and the later build runs the other. So both begin with a restart on the same data and
/// files, and what the scripts change in one copy does not reach the other.
record SiteComparison(Map<String, String> before, Map<String, String> after) {

  private static final String ALERTS = "docs/monitoring/alerts.yml";

  /// The value of a subject that only the other run has.
  static final String ABSENT = "absent";

  record Difference(String subject, String before, String after) {

    /// @param change a regular expression for `BEFORE -> AFTER`
    boolean matches(String subjects, String change) {
      return subject.matches(subjects) && (before + " -> " + after).matches(change);
    }

    @Override
    public String toString() {
      return "%n%s%n  before: %s%n  after:  %s".formatted(subject, before, after);
    }
  }

  /// @param to a later release, or empty for this tree
  /// @param directory gets `before.txt` and `after.txt`, and a directory with the logs of each run
  static SiteComparison run(Release from, Optional<Release> to, Path directory) throws Exception {
    SiteFiles files = new SiteFiles();
    Path installed = directory.resolve("installed");
    files.write(from, installed);
    Set<String> checks;
    try (Site site = new Site(files, installed, from.launcher())) {
      checks = site.install();
    }
    for (String copy : List.of("before", "after")) {
      Program.of("cp", "-a", "installed", copy).in(directory).output();
    }

    SiteClients clients = new SiteClients(files);
    Map<String, String> before;
    try (Site site = new Site(files, directory.resolve("before"), from.launcher())) {
      before = site.observe(clients, checks, from.read(ALERTS), true);
    }
    save(before, directory.resolve("before.txt"));

    Path launcher = to.isPresent() ? to.get().launcher() : UpgradeEndToEnd.NEW;
    String alerts =
        to.isPresent() ? to.get().read(ALERTS) : Files.readString(Path.of("../..", ALERTS));
    Map<String, String> after;
    try (Site site = new Site(files, directory.resolve("after"), launcher)) {
      after = site.observe(clients, checks, alerts, false);
    }
    save(after, directory.resolve("after.txt"));
    return new SiteComparison(before, after);
  }

  private static void save(Map<String, String> seen, Path file) throws Exception {
    Files.write(
        file, seen.entrySet().stream().map(it -> it.getKey() + " = " + it.getValue()).toList());
  }

  List<Difference> differences() {
    return Stream.concat(before.keySet().stream(), after.keySet().stream())
        .distinct()
        .sorted()
        .map(it ->
            new Difference(it, before.getOrDefault(it, ABSENT), after.getOrDefault(it, ABSENT)))
        .filter(it -> !it.before().equals(it.after()))
        .toList();
  }
}
