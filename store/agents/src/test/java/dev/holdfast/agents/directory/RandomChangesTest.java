package dev.holdfast.agents.directory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// After each change, a watched directory says the same as a directory that is read as a whole.
class RandomChangesTest extends DirectoryFixture {

  private static final int CHANGES = 400;
  private static final List<String> FILES =
      List.of(
          "example./1.yaml",
          "example./2.yaml",
          "example.yaml",
          "a.example.yaml",
          "b.a.example.yaml");
  private static final List<String> NAMES =
      List.of("", "www.", "a.", "ns.a.", "www.a.", "b.a.", "ns.b.a.", "c.a.", "ns.c.a.");
  private static final List<String> ENTRIES =
      List.of(
          "{type: A, value: 192.0.2.%d}",
          "{type: NS, value: ns%d.example.}",
          "{type: NS, value: ns%d.example.}",
          "{type: TXT, value: '%d'}",
          "[]");

  private final Random random = new Random(7);

  @Test
  void agreesWithReadingAllFiles() throws Exception {
    start();
    int refused = 0;
    int withOuterSides = 0;
    for (int change = 0; change < CHANGES; change++) {
      Map<String, String> before = new HashMap<>();
      do {
        changeOneFile(before);
      } while (random.nextInt(3) == 0);
      DirectoryContents read = poll();
      Optional<PlannedContents> whole = readAll();
      assertThat(read.zones().values().stream().allMatch(zone -> zone.problem().isEmpty()))
          .as("change %d, in %s: %s", change, before.keySet(), read.zones())
          .isEqualTo(whole.isPresent());
      if (whole.isEmpty()) {
        refused++;
        for (Map.Entry<String, String> file : before.entrySet()) {
          write(file.getKey(), file.getValue());
        }
        read = poll();
        whole = readAll();
      }
      assertThat(read.contents().endpoints())
          .as("change %d, in %s", change, before.keySet())
          .isEqualTo(whole.orElseThrow().endpoints());
      assertThat(read.contents().kept()).isEqualTo(whole.get().kept());
      assertThat(read.contents().files()).hasSameElementsAs(whole.get().files());
      withOuterSides += names(read).toString().contains("@") ? 1 : 0;
    }
    assertThat(refused).isBetween(CHANGES / 20, CHANGES / 2);
    assertThat(withOuterSides).isGreaterThan(CHANGES / 10);
  }

  /// @param before receives the text that the file had
  private void changeOneFile(Map<String, String> before) throws IOException {
    String name = FILES.get(random.nextInt(FILES.size()));
    Path file = directory.resolve(name);
    String text = Files.exists(file) ? Files.readString(file) : "";
    before.putIfAbsent(name, text);
    if (random.nextInt(20) == 0) {
      Files.deleteIfExists(file);
    } else {
      write(name, changed(text, name));
    }
  }

  /// Adds, changes or removes the entry of one name. The files of the split zone share only names
  /// that no other zone has, because the result of a whole read would depend on their order.
  private String changed(String text, String file) {
    String zone = file.replaceFirst("example.*", "");
    List<String> names =
        file.contains("/")
            ? List.of("", "www.", "api.")
            : NAMES.stream().filter(name -> name.endsWith(zone)).toList();
    String name = names.get(random.nextInt(names.size()));
    String key =
        "'%s':".formatted(name.substring(0, Math.max(0, name.length() - zone.length() - 1)));
    StringBuilder changed = new StringBuilder();
    text.lines()
        .filter(line -> !line.startsWith(key))
        .forEach(line -> changed.append(line).append('\n'));
    if (random.nextInt(3) > 0) {
      String entry = ENTRIES.get(random.nextInt(ENTRIES.size()));
      changed.append(key).append(' ').append(entry.formatted(random.nextInt(3))).append('\n');
    }
    return changed.toString();
  }

  private Optional<PlannedContents> readAll() throws IOException {
    try {
      return Optional.of(PlanDirectory.read(directory));
    } catch (InvalidPlanException _) {
      return Optional.empty();
    }
  }
}
