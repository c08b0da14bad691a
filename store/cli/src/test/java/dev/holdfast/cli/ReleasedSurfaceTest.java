package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import org.junit.jupiter.api.Test;

/// Goal: what was written against the first release keeps working. The text files beside this test
/// hold the surface of that release and never change; things are added to today's only.
class ReleasedSurfaceTest {

  private static List<String> released(String file) throws IOException {
    try (InputStream in = ReleasedSurfaceTest.class.getResourceAsStream("released/" + file)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    }
  }

  private static void keeps(SortedSet<String> today, String file) throws IOException {
    assertThat(released(file)).isNotEmpty().filteredOn(line -> !today.contains(line)).isEmpty();
  }

  @Test
  void apiKeepsEveryMethodFieldAndValue() throws IOException {
    keeps(Surface.api(), "api.txt");
  }

  @Test
  void javaClientKeepsItsPublicMembers() throws IOException {
    keeps(Surface.client(), "client.txt");
  }

  @Test
  void commandsKeepTheirFlagsAndExitCodes() throws IOException {
    keeps(Surface.commands(), "commands.txt");
  }

  @Test
  void releasedCommandsRequireNoNewOptions() throws IOException {
    List<String> demanded = released("demands.txt");
    List<String> known = released("commands.txt");
    assertThat(Surface.demands())
        .filteredOn(line -> known.contains(line.substring(0, line.indexOf(": "))))
        .allMatch(demanded::contains);
  }

  @Test
  void configurationKeepsItsKeysAndDefaults() throws IOException {
    keeps(Surface.configuration(), "configuration.txt");
  }

  @Test
  void metricsKeepTheirNames() throws IOException {
    keeps(Surface.metrics(Path.of("../../docs/reference/metrics.md")), "metrics.txt");
  }
}
