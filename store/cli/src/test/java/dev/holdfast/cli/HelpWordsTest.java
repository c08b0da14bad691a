package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// Goal: the options and the help have the words that an operator types and searches for.
class HelpWordsTest {

  @ParameterizedTest
  @CsvSource({
    "backup save, --directory, --folder",
    "backup save, --dir, --folder",
    "certs init, --directory, --folder",
    "certs node, --directory, --folder",
    "certs client, --directory, --folder",
    "config create, --directory, --folder",
    "bench against-etcd, --failovers, --fail-overs",
    "bench dns, --names, --endpoints",
    "bench dns, --traffic-stats, --traffic-lists",
    "bench region, --names, --endpoints",
    "guards set, --name, --endpoint",
    "guards set, --max-names-changed, --max-endpoints-changed",
    "up, --data-dir, --data",
    "down, --data-dir, --data",
    "status, --data-dir, --data"
  })
  void theUsualSpellingIsTheSameOptionAsTheReleasedOne(String line, String usual, String released) {
    CommandSpec command = command(line);

    assertThat(command.findOption(usual)).isNotNull().isSameAs(command.findOption(released));
  }

  @ParameterizedTest
  @CsvSource({
    "access, RBAC",
    "certs, mTLS",
    "planner, GitOps",
    "planner, GSLB",
    "records transact, compare-and-swap",
    "rollout, canary",
    "traffic, QPS",
    "zone import, AXFR",
    "zone secondaries, hidden primary"
  })
  void theHelpHasTheUsualNameOfAFeature(String line, String term) {
    assertThat(description(line)).contains(term);
  }

  @Test
  void theHelpOfTheHistorySaysThatAFailoverGetsAGeneration() {
    assertThat(description("records history")).contains("A failover also gets a new generation");
  }

  private static String description(String line) {
    return String.join(" ", command(line).usageMessage().description());
  }

  private static CommandSpec command(String line) {
    String[] words = line.split(" ");
    CommandLine command = CommandLines.create(words);
    for (String word : words) {
      command = command.getSubcommands().get(word);
    }
    return command.getCommandSpec();
  }
}
