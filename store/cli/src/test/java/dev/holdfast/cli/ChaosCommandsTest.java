package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Simulations from the command line: their output, and that a seed repeats a run.
@Tag("thorough")
class ChaosCommandsTest {

  @Test
  void theSameSeedGivesTheSameRun() {
    JsonObject once = last(Cli.run("chaos", "simulate", "--seed", "7", "--json"));
    JsonObject again = last(Cli.run("chaos", "simulate", "--seed", "7", "--json"));

    assertThat(once.get("passed").getAsBoolean()).isTrue();
    assertThat(once.get("seeds").getAsLong()).isEqualTo(1);
    assertThat(once.get("events").getAsLong()).isGreaterThan(1_000);
    assertThat(again.get("events")).isEqualTo(once.get("events"));
    assertThat(again.get("counts")).isEqualTo(once.get("counts"));
  }

  @Test
  void printsTheSeedsAndTheVerdict() {
    Cli run = Cli.run("chaos", "simulate", "--seeds", "2", "--seed", "5");

    assertThat(run.exitCode()).isZero();
    assertThat(run.out())
        .contains("Seeds from 5 on: 2 seeds", "leaders elected", "No promise was broken.");
  }

  @Test
  void simulateEndsAfterTheGivenTime() {
    Cli run = Cli.run("chaos", "simulate", "--for", "1ms");

    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).contains("No promise was broken.");
  }

  @Test
  void reportsAnInvalidFlagByName() {
    Cli seeds = Cli.run("chaos", "simulate", "--seeds", "0");
    Cli time = Cli.run("chaos", "simulate", "--for", "0s");
    Cli word = Cli.run("chaos", "simulate", "--seed", "x");

    assertThat(seeds.exitCode()).isEqualTo(2);
    assertThat(seeds.err()).contains("--seeds is 0. It must be at least 1.");
    assertThat(time.exitCode()).isEqualTo(2);
    assertThat(time.err()).contains("--for must be greater than 0");
    assertThat(word.exitCode()).isEqualTo(2);
    assertThat(word.err())
        .contains("--seed", "'x' is not a whole number", "holdfast chaos simulate --help");
  }

  @Test
  void refusesAnImpossibleRunBeforeStartingAnything() {
    Cli unknown = Cli.run("chaos", "run", "--faults", "kill-leader,earthquake");
    Cli brief = Cli.run("chaos", "run", "--faults", "kill-leader,kill-all", "--for", "20s");
    Cli hasty = Cli.run("chaos", "run", "--for", "14s");
    Cli word = Cli.run("chaos", "run", "--seed", "x");

    assertThat(unknown.exitCode()).isEqualTo(2);
    assertThat(unknown.err()).contains("There is no fault 'earthquake'", "kill-leader", "cut-ring");
    assertThat(brief.exitCode()).isEqualTo(2);
    assertThat(brief.err()).contains("--for is 20 s, which is too short", "21 s or more");
    assertThat(word.exitCode()).isEqualTo(2);
    assertThat(hasty.exitCode()).isEqualTo(2);
    assertThat(hasty.err()).containsPattern("\\d+ faults, one after the other, take \\d+ s");
    assertThat(word.err()).contains("--seed", "'x'", "holdfast chaos run --help");
  }

  private static JsonObject last(Cli run) {
    return JsonParser.parseString(run.out().lines().toList().getLast()).getAsJsonObject();
  }
}
