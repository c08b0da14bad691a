package dev.holdfast.spec;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A property can hold in every configuration only because none has the two features that break it
/// together. So each property needs one configuration with all features of its module. The table
/// "All features together" in `models.md` lists the exceptions, with their reasons.
class FeaturesTogetherTest {

  /// The constants whose members switch features on.
  private static final List<String> SWITCHES =
      List.of("Names", "Types", "Disturbances", "Acts", "Commands", "Parts");

  private static final Pattern QUOTED = Pattern.compile("\"([^\"]+)\"");

  /// A row of that table has a configuration, the features that it lacks, and a reason.
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| `(\\w+)` \\| ([^|]+) \\| [^|]+ \\|$");

  private record Holding(String name, String module, Set<String> features, List<String> checked) {

    static Holding of(Check check) {
      String text = Resources.model(check.configuration()).orElseThrow();
      Map<String, String> settings = Configuration.settings(text);
      Configuration configuration = Configuration.read(text);
      return new Holding(
          check.configuration(),
          check.module(),
          quoted(SWITCHES.stream().map(it -> settings.getOrDefault(it, ""))),
          Stream.concat(configuration.invariants().stream(), configuration.properties().stream())
              .toList());
    }
  }

  private final Map<String, List<Holding>> byModule =
      Checks.all().stream()
          .filter(check -> check.expected() instanceof Expectation.Holds)
          .filter(check -> !Checks.legacy().contains(check))
          .map(Holding::of)
          .collect(groupingBy(Holding::module));

  @Test
  void everyPropertyIsCheckedWithAllFeaturesOfItsModule() throws IOException {
    Set<String> listed = table().keySet();
    Set<String> all = new TreeSet<>();
    Set<String> together = new TreeSet<>();
    for (Holding it : configurations().toList()) {
      List<String> properties = it.checked().stream().map(p -> it.module() + "!" + p).toList();
      all.addAll(properties);
      if (lacks(it).isEmpty() || listed.contains(it.name())) {
        together.addAll(properties);
      }
    }
    assertThat(all).contains("Head!TargetsStay");
    all.removeAll(together);
    assertThat(all).as("properties that no configuration checks with all features").isEmpty();
  }

  @Test
  void theTableListsExactlyTheFeaturesThatEachConfigurationLacks() throws IOException {
    Map<String, Set<String>> listed = table();
    Map<String, Set<String>> lacking = new TreeMap<>();
    configurations()
        .filter(it -> listed.containsKey(it.name()))
        .forEach(it -> lacking.put(it.name(), lacks(it)));

    assertThat(listed).isNotEmpty().containsExactlyInAnyOrderEntriesOf(lacking);
  }

  private Stream<Holding> configurations() {
    return byModule.values().stream().flatMap(List::stream);
  }

  /// The features that only other configurations of the same module have.
  private Set<String> lacks(Holding configuration) {
    return byModule.get(configuration.module()).stream()
        .flatMap(other -> other.features().stream())
        .filter(feature -> !configuration.features().contains(feature))
        .collect(toCollection(TreeSet::new));
  }

  private static Map<String, Set<String>> table() throws IOException {
    String section =
        Files.readString(Path.of("models.md"))
            .split("\n## All features together\n")[1]
            .split("\n## ")[0];
    return ROW.matcher(section)
        .results()
        .collect(toMap(row -> row.group(1), row -> quoted(Stream.of(row.group(2)))));
  }

  private static Set<String> quoted(Stream<String> texts) {
    return texts
        .flatMap(text -> QUOTED.matcher(text).results())
        .map(match -> match.group(1))
        .collect(toCollection(TreeSet::new));
  }
}
