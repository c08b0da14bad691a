package dev.holdfast.agents.planfile.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.directory.WatchedDirectory;
import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the check of plan files finds without a store.
class PlanCheckTest {

  @TempDir Path directory;

  private void write(String name, String text) throws IOException {
    Files.writeString(directory.resolve(name), text);
  }

  private static List<String> positions(List<PlanProblem> problems) {
    return problems.stream().map(it -> Path.of(it.file()).getFileName() + ":" + it.line()).toList();
  }

  @Test
  void warnsOnlyOfTargetsForWhichTheFilesHaveNoAnswer() throws IOException {
    write(
        "eu.example.yaml",
        """
        a: {type: CNAME, value: gone.eu.example.}
        b: {type: MX, value: {preference: 1, exchange: gone.us.example.}}
        c: {type: NS, value: gone.eu.example.}
        d: {type: CNAME, value: x.wild.eu.example.}
        e: {type: CNAME, value: x.c.eu.example.}
        f: {type: CNAME, value: elsewhere.example.}
        '*.wild': {type: A, value: 192.0.2.1}
        """);
    write(
        "us.example.zone",
        "$TTL 60\nok CNAME f.eu.example.\nwww CNAME gone\n@ NS ns1.example.net.\n");

    PlanCheck check = PlanCheck.of(PlanSource.of(directory));

    assertThat(check.errors()).isEmpty();
    assertThat(positions(check.warnings()))
        .containsExactly(
            "eu.example.yaml:1", "eu.example.yaml:2", "eu.example.yaml:3", "us.example.zone:3");
  }

  @Test
  void listsAllErrorsAndTheWarningsBesideThem() throws IOException {
    write(
        "eu.example.yaml",
        "a: {type: A, value: 192.0.2.1, team: web}\n"
            + IntStream.range(0, 900)
                .mapToObj("n%d: {type: A, tll: 5, value: 192.0.2.1}\n"::formatted)
                .collect(Collectors.joining()));

    PlanCheck check = PlanCheck.of(PlanSource.of(directory));

    assertThat(positions(check.errors())).hasSize(900).endsWith("eu.example.yaml:901");
    assertThat(positions(check.warnings())).containsExactly("eu.example.yaml:1");
  }

  @Test
  void includesNeitherItselfNorFilesOutsideTheDirectory(@TempDir Path outside) throws IOException {
    Path secret = Files.writeString(outside.resolve("secret"), "text");
    Files.createSymbolicLink(directory.resolve("link"), secret);
    for (String name : List.of(secret.toString(), "link", "eu.example.yaml")) {
      write("eu.example.yaml", "a: {type: TXT, value: !include '%s'}".formatted(name));
      assertThat(PlanCheck.of(PlanSource.of(directory)).errors())
          .singleElement()
          .asString()
          .contains("in the included file");
    }
  }

  @Test
  void aReadingKnowsWhetherItsFilesHaveChanged() throws IOException {
    write("value", "192.0.2.1");
    write("eu.example.yaml", "a: {type: A, value: !include value}");
    PlanDirectory reading = PlanDirectory.of(PlanSource.of(directory));
    var _ = reading.read();
    assertThat(reading.isUnchanged()).isTrue();

    write("value", "192.0.2.2");
    assertThat(reading.isUnchanged()).isFalse();
    write("value", "192.0.2.1");
    write("us.example.yaml", "");
    assertThat(reading.isUnchanged()).isFalse();
  }

  @Test
  void aPlannerReportsAYmlFileOfASplitZoneAndUsesTheOtherFiles() throws Exception {
    Files.createDirectory(directory.resolve("eu.example."));
    write("eu.example./mail.yaml", "mail: {type: A, value: 192.0.2.1}");
    write("eu.example./web.yml", "web: {type: A, value: 192.0.2.1}");
    try (WatchedDirectory watched = new WatchedDirectory(PlanSource.of(directory), Duration.ZERO)) {
      await().atMost(Duration.ofMinutes(1)).until(() -> !watched.poll().contents().isEmpty());
      assertThat(watched.poll().zones().get(DomainName.of("eu.example.")).problem())
          .get()
          .asString()
          .contains("web.yml");
    }
  }
}
