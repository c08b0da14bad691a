package dev.holdfast.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/// Compares the site with the lists that `ReleasedSurfaceTest` keeps of each release: the keys of
/// the configuration, the options of the planner, and the commands.
///
/// The site must use each of them, unless a table here says why it does not. The keys of the tables
/// are regular expressions. A configuration key that has its default counts as unused. A row fails
/// if it covers something that the site uses, or nothing.
final class SiteCoverage {

  private static final Path LISTS = Path.of("src/test/resources/dev/holdfast/cli/released");

  private static final Map<String, String> KEYS_LEFT_OUT =
      Map.of(
          "join", "The site has one node. UpgradeEndToEnd runs members of two releases.",
          "dnstap\\.(socket|tcp)", "A node has one destination for dnstap, which here is a file.");

  private static final Map<String, String> PLANNER_OPTIONS_LEFT_OUT =
      Map.of(
          "--(help|version|debug|output)", "They change only what is printed.",
          "--(server|ca)", "The profile sets their variables.",
          "--(caller|token-file|data|data-dir)", "The planner has a client certificate instead.",
          "--(files-number|octodns-root)", "The job of the shop has them. The planner reads git.");

  private static final Map<String, String> COMMANDS_LEFT_OUT =
      Map.of(
          "bench.*|chaos.*|check|incident|up|down|local-agents|example-backends|warm-up",
          "They start clusters of their own, or serve those that do.",
          "completion|help-texts|config (keys|create)|plan compare",
          "They read neither the site's store nor its configuration.",
          "cluster (add|promote|remove|replace|transfer|may-stop)",
          "The site has one node.",
          "backup (restore|import)|zone (create|follow|take-over)",
          "They are other ways to fill a store. The site imports its zones.",
          "access (disable|revoke|token revoke)|(override|retire) revoke|source forget|cleanup"
              + "|target (forget|release)|zone unsign",
          "They remove a part of the site. UpgradeEndToEnd sends their calls.",
          "outcome|plan (abandon|enact|show)|target (claim|report)|source accept"
              + "|rollout (approve|resume)|zone (confirm-ds|roll|export-keys)",
          "They need an id or a state that differs between runs, such as a new key.",
          "records watch|traffic",
          "The first does not end, and the site has switched traffic statistics off.");

  private SiteCoverage() {}

  /// @param site the directory with the site's files for the release of `commit`
  static void check(String commit, Path site) throws IOException {
    Map<String, String> configured = new HashMap<>();
    flatten(
        "",
        new Load(LoadSettings.builder().build())
            .loadFromString(Files.readString(site.resolve("node.yaml"))),
        configured);
    Map<String, String> defaults = new HashMap<>();
    for (String line : released("configuration.txt", commit)) {
      defaults.put(line.split(": ")[0], line.split(": ")[1]);
    }

    List<String> surface = released("commands.txt", commit);
    List<String> commands =
        surface.stream()
            .filter(line -> line.matches("holdfast( [a-z][a-z-]*)+") && !line.endsWith(" a value"))
            .map(line -> line.substring("holdfast ".length()))
            .toList();
    List<String> leaves =
        commands.stream()
            .filter(it -> commands.stream().noneMatch(other -> other.startsWith(it + " ")))
            .toList();
    List<String> options =
        surface.stream()
            .filter(line -> line.startsWith("holdfast planner --"))
            .map(line -> line.split(" ")[2])
            .toList();
    String planner = String.join(" ", SiteFiles.lines(site.resolve("services/planner")));
    String scripts = allLines(site);

    assertAll(
        () ->
            check(
                "configuration keys",
                List.copyOf(defaults.keySet()),
                key ->
                    configured.containsKey(key) && !configured.get(key).equals(defaults.get(key)),
                KEYS_LEFT_OUT),
        () -> check("planner options", options, it -> has(planner, it), PLANNER_OPTIONS_LEFT_OUT),
        () -> check("commands", leaves, it -> has(scripts, "holdfast " + it), COMMANDS_LEFT_OUT));
  }

  private static void check(
      String kind, List<String> all, Predicate<String> isUsed, Map<String, String> leftOut) {
    Predicate<String> hasReason = it -> leftOut.keySet().stream().anyMatch(it::matches);
    assertThat(all.stream().filter(isUsed.negate()).filter(hasReason.negate()))
        .as("unused %s; add them to the site, or give SiteCoverage a reason", kind)
        .isEmpty();
    assertThat(all.stream().filter(isUsed).filter(hasReason))
        .as("%s that are used, although SiteCoverage leaves them out", kind)
        .isEmpty();
    assertThat(leftOut.keySet())
        .as("the rows of SiteCoverage for %s", kind)
        .allMatch(row -> all.stream().anyMatch(it -> it.matches(row)), "covers something");
  }

  private static boolean has(String text, String words) {
    return Pattern.compile(Pattern.quote(words) + "(\\s|$)").matcher(text).find();
  }

  private static String allLines(Path site) throws IOException {
    List<String> lines = new ArrayList<>();
    for (String directory : List.of("install", "services", "scripts", "audits")) {
      for (Path file : SiteFiles.list(site.resolve(directory))) {
        lines.addAll(SiteFiles.lines(file));
      }
    }
    return String.join("\n", lines);
  }

  /// A list has a section for each release, which begins with its commit and has what it has added.
  private static List<String> released(String list, String commit) throws IOException {
    List<String> lines = Files.readAllLines(LISTS.resolve(list));
    int end = lines.indexOf("# " + commit) + 1;
    assertThat(end).as("the line of release %s in %s", commit, list).isPositive();
    while (end < lines.size() && !lines.get(end).startsWith("#")) {
      end++;
    }
    return lines.subList(0, end).stream().filter(line -> !line.startsWith("#")).toList();
  }

  private static void flatten(String key, Object value, Map<String, String> keys) {
    switch (value) {
      case Map<?, ?> section ->
          section.forEach(
              (name, inner) -> flatten(key + (key.isEmpty() ? "" : ".") + name, inner, keys));
      case List<?> list when list.getFirst() instanceof Map<?, ?> first ->
          flatten(key + "[]", first, keys);
      default -> keys.put(key, value.toString());
    }
  }
}
