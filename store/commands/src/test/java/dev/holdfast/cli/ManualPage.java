package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The manual's pages on one subject, and a record of the parts of them that a test has carried
/// out. Several threads may use it at the same time.
final class ManualPage {

  /// The zone of the page's examples. A command that names it is complete, and other code in the
  /// text only mentions a command or an option.
  static final String ZONE = "eu.example.";

  private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```(\\w*)\n(.*?)^ *```$");
  private static final Pattern SPAN = Pattern.compile("`((?:--|[a-z][a-z-]* )[^`]+)`");
  private static final Pattern STEP = Pattern.compile("(?m)^\\d+\\. ");

  private final Set<String> commands = new LinkedHashSet<>();
  private final Map<String, String> outputs = new LinkedHashMap<>();

  /// The number of steps of each section that has steps or commands.
  private final Map<String, Long> sections = new LinkedHashMap<>();

  private final Set<String> begun = ConcurrentHashMap.newKeySet();
  private final Set<String> ran = ConcurrentHashMap.newKeySet();
  private final Set<String> compared = ConcurrentHashMap.newKeySet();

  /// @param files paths within `docs`
  ManualPage(String... files) throws IOException {
    for (String file : files) {
      read(Path.of("../../docs", file));
    }
  }

  private void read(Path file) throws IOException {
    for (String section : Files.readString(file).split("(?m)^#+ ")) {
      List<String> found = commandsIn(section);
      long steps = STEP.matcher(section).results().count();
      if (steps > 0 || !found.isEmpty()) {
        String heading = section.lines().findFirst().orElseThrow();
        assertThat(sections.put(heading, steps)).as("a second section '%s'", heading).isNull();
      }
      commands.addAll(found);
    }
  }

  private List<String> commandsIn(String section) {
    List<String> found = new ArrayList<>();
    for (var block : BLOCK.matcher(section).results().toList()) {
      List<String> lines = block.group(2).lines().map(String::strip).toList();
      if (block.group(1).equals("console")) {
        String command = lines.getFirst().substring("$ ".length());
        found.add(command);
        outputs.put(command, String.join("\n", lines.subList(1, lines.size())));
      } else {
        found.addAll(lines);
      }
    }
    SPAN.matcher(BLOCK.matcher(section).replaceAll(""))
        .results()
        .forEach(span -> found.add(span.group(1).replaceAll("\\s+", " ")));
    return found;
  }

  /// Notes that the test carries out a section, and fails if its number of steps has changed.
  void begin(String heading, long steps) {
    assertThat(sections).as("sections and their numbers of steps").containsEntry(heading, steps);
    begun.add(heading);
  }

  /// Notes that the test runs a command, and returns the whole line.
  ///
  /// @param command must stand on the page word for word
  /// @param options each must begin with an option that the page mentions
  String use(String command, String... options) {
    assertThat(commands).as("the commands of the page").contains(command);
    for (String option : options) {
      String name = words(option).getFirst();
      assertThat(commands).as("a mention of " + name).anyMatch(it -> words(it).contains(name));
    }
    String line =
        Stream.concat(Stream.of(command), Stream.of(options)).collect(Collectors.joining(" "));
    ran.add(command);
    ran.add(line);
    return line;
  }

  /// Fails unless `printed` is the output that the page shows for `command`. Words with digits may
  /// differ, and three dots in the page stand for any text.
  void compare(String command, String zone, String printed) {
    String pattern =
        words(outputs.get(command).replace(ZONE, zone)).stream()
            .map(word ->
                word.endsWith("...")
                    ? ".*"
                    : word.matches(".*\\d.*") ? "\\S+" : Pattern.quote(word))
            .collect(Collectors.joining(" ?"));
    assertThat(String.join(" ", words(printed))).as("the output of " + command).matches(pattern);
    compared.add(command);
  }

  /// The sections, commands and outputs that the test has left out.
  List<String> leftOut() {
    return Stream.of(
            sections.keySet().stream().filter(it -> !begun.contains(it)).map("section "::concat),
            commands.stream().filter(it -> !hasRun(it)),
            outputs.keySet().stream()
                .filter(it -> !compared.contains(it))
                .map("output of "::concat))
        .flatMap(parts -> parts)
        .toList();
  }

  private boolean hasRun(String command) {
    return command.contains(ZONE)
        ? ran.contains(command)
        : ran.stream().anyMatch(line -> hasInOrder(words(line), words(command)));
  }

  private static boolean hasInOrder(List<String> all, List<String> some) {
    Iterator<String> wanted = some.iterator();
    String next = wanted.next();
    for (String word : all) {
      if (word.equals(next)) {
        if (!wanted.hasNext()) {
          return true;
        }
        next = wanted.next();
      }
    }
    return false;
  }

  private static List<String> words(String text) {
    return List.of(text.strip().split("\\s+"));
  }
}
