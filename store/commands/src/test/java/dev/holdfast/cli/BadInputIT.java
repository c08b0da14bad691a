package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Bad input is reported with its exit code and changes nothing.
@Tag("thorough")
class BadInputIT {

  private static final String LABEL = "a".repeat(64);
  private static final String NAME = (LABEL.substring(4) + ".").repeat(4) + "bad.test.";

  @TempDir Path directory;

  @BeforeAll
  static void createZone() {
    SharedNode.done("zone", "create", "bad.test.", "--name-server", "ns1.bad.test.");
    SharedNode.done("records", "put", "www.bad.test.", "60", "A", "192.0.2.1");
    SharedNode.done("records", "put", "alias.bad.test.", "60", "CNAME", "www.bad.test.");
  }

  /// Exit code, part of the message, and the arguments after `records put`.
  static Stream<Arguments> puts() {
    return Stream.of(
        put(
            2,
            "label 2 has 64 octets; the limit is 63",
            "x." + LABEL + ".bad.test.",
            "60 A 1.2.3.4"),
        put(2, "a name has 260 octets; the limit is 255", "aaaaa." + NAME, "60 A 1.2.3.4"),
        put(
            2,
            "write its A-label form 'xn--strae-oqa.bad.test.'",
            "straße.bad.test.",
            "60 A 1.2.3.4"),
        put(2, "it has no A-label form: 'ü@x'", "ü@x.bad.test.", "60 A 1.2.3.4"),
        put(2, "'\\256' is not three digits", "a\\256.bad.test.", "60 A 1.2.3.4"),
        put(2, "a backslash stands at the end", "a\\", "60 A 1.2.3.4"),
        put(2, "VALUE: '1.2.3.4' is given twice", "www.bad.test.", "60 A 1.2.3.4 1.2.3.4"),
        put(
            2,
            "'-1' is not a whole number of seconds from 0 to 2147483647",
            "www.bad.test.",
            "-1 A 1.2.3.4"),
        put(2, "'2147483648' is not a whole number", "www.bad.test.", "2147483648 A 1.2.3.4"),
        put(2, "'1h30' is not a whole number", "www.bad.test.", "1h30 A 1.2.3.4"),
        put(1, "never-empty", "www.bad.test.", "60 CNAME a.bad.test."),
        put(1, "no-such-zone", "www.not-here.test.", "60 A 1.2.3.4"));
  }

  private static Arguments put(int exitCode, String message, String name, String words) {
    return Arguments.of(exitCode, message, name, words);
  }

  @ParameterizedTest
  @MethodSource("puts")
  void aBadRecordSetIsNotPut(int exitCode, String message, String name, String words) {
    String before = SharedNode.done("records", "list", "--zone", "bad.test.").out();

    Cli run = SharedNode.run(words(Stream.of("records", "put", name), words));

    assertThat(run.err()).contains(message).doesNotContain("Exception", "\tat ");
    assertThat(run.exitCode()).isEqualTo(exitCode);
    assertThat(SharedNode.done("records", "list", "--zone", "bad.test.").out()).isEqualTo(before);
  }

  /// Part of the message, and the arguments after `override grant`.
  static Stream<Arguments> grants() {
    return Stream.of(
        Arguments.of(
            "'max-remval' is not a rule that can be overridden, perhaps 'max-removal'",
            "--rule max-remval --at a. --for 5m"),
        Arguments.of(
            "'stale-generation' is not a rule that can be overridden; those are",
            "--rule stale-generation --at a. --for 5m"),
        Arguments.of("0 s is not in 1 s to 7 d", "--rule never-empty --at a. --for 0s"),
        Arguments.of("8 d is not in 1 s to 7 d", "--rule never-empty --at a. --for 8d"),
        Arguments.of("'-5m' is not a duration", "--rule never-empty --at a. --for -5m"),
        Arguments.of("Missing required option: '--for=TIME'", "--rule never-empty --at a."),
        Arguments.of("Missing required option: '--at=NAME'", "--rule never-empty --for 5m"),
        Arguments.of("write its A-label form 'xn--tda.'", "--rule never-empty --at ü. --for 5m"),
        Arguments.of("--at: a. is given twice", "--rule never-empty --at a.,A --for 5m"));
  }

  @ParameterizedTest
  @MethodSource("grants")
  void aBadOverrideIsNotGranted(String message, String words) {
    String before = SharedNode.done("override", "list").out();

    Cli run = SharedNode.run(words(Stream.of("override", "grant", "--reason", "bad"), words));

    assertThat(run.err()).contains(message).doesNotContain("Exception", "\tat ");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(SharedNode.done("override", "list").out()).isEqualTo(before);
  }

  @Test
  void anOverrideWithoutAReasonIsNotGranted() {
    Cli run =
        SharedNode.run(
            words(Stream.of("override", "grant"), "--rule never-empty --at a. --for 5m"));

    assertThat(run.err()).contains("Missing required option: '--reason=TEXT'");
    assertThat(run.exitCode()).isEqualTo(2);
  }

  @Test
  void findsNamesInAnyCase() {
    SharedNode.done("records", "put", "API.Bad.TEST", "60", "A", "192.0.2.1");

    assertThat(SharedNode.done("records", "get", "api.bad.test.").out())
        .contains("api.bad.test.", "192.0.2.1");
  }

  @Test
  void reportsEveryErrorOfAPlanAndMakesNoPlan() throws IOException {
    String plans = SharedNode.done("plan", "list").out();
    Path file = directory.resolve("bad.test.yaml");
    Files.writeString(
        file,
        """
        good: {type: A, value: 192.0.2.1}
        a..b: {type: A, value: 192.0.2.1}
        wrong: {type: A, values: [192.0.2.1, 192.0.2.256]}
        old: {type: A, ttl: -1, value: 192.0.2.1}
        both: [{type: A, value: 192.0.2.1}, {type: CNAME, value: a.bad.test.}]
        other.test.: {type: A, value: 192.0.2.1}
        """);

    Cli run = SharedNode.run("plan", "submit", directory.toString());

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err().lines())
        .satisfiesExactly(
            line -> assertThat(line).contains(":2: a..b: ", "empty label"),
            line -> assertThat(line).contains(":3: wrong.values[1]: ", "192.0.2.256"),
            line -> assertThat(line).contains(":4: old.ttl: ", "0..2147483647"),
            line -> assertThat(line).contains(":5: both: ", "CNAME"),
            line -> assertThat(line).contains(":6: other.test.: ", "relative to its zone"),
            line -> assertThat(line).isEqualTo("No plan was submitted."));
    assertThat(SharedNode.done("plan", "list").out()).isEqualTo(plans);
  }

  private static String[] words(Stream<String> first, String rest) {
    return Stream.concat(first, Arrays.stream(rest.split(" "))).toArray(String[]::new);
  }
}
