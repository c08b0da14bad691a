package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.lab.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/// Goal: a wrong argument of any command is reported with its cause, and never as a failure of
/// Holdfast itself. The tests walk all options and arguments, so they cover new ones too. Every
/// server that a command is given is a closed port of this machine.
@Tag("thorough")
class WrongArgumentsTest {

  /// These commands start processes, or run until they are stopped.
  private static final Set<String> ENDLESS =
      Set.of("up", "down", "node", "planner", "enactor", "bench", "chaos", "check", "incident");

  private static final String CLOSED = "127.0.0.1:" + FreePorts.next();

  private final SoftAssertions softly = new SoftAssertions();

  @TempDir Path directory;

  private int paths;

  @AfterEach
  void reportAllFailures() {
    softly.assertAll();
  }

  @Test
  void refusesInvalidNumbersDurationsAndAddressesBeforeACommandRuns() {
    int walked = walk(commands(), WrongArgumentsTest::invalidValues, this::assertRefused);

    assertThat(walked).isGreaterThan(200);
  }

  @Test
  void noExtremeValueMakesHoldfastItselfFail() {
    Stream<CommandSpec> ending =
        commands().filter(command -> !ENDLESS.contains(words(command).getFirst()));

    int walked =
        walk(
            ending,
            this::extremeValues,
            (line, _) ->
                softly
                    .assertThat(Cli.run(line).err())
                    .as(String.join(" ", line))
                    .doesNotContain("itself failed", "Exception"));

    assertThat(walked).isGreaterThan(200);
  }

  @ParameterizedTest
  @CsvSource({
    "http://127.0.0.1:9, leave out the scheme",
    "dns_1:9, cannot contain '_'",
    "127.0.0.1, write one such as",
    "127.0.0.1:99999, write one such as"
  })
  void namesTheFaultOfAnInvalidServer(String server, String cause) {
    Cli run = Cli.run("records", "put", "a.test.", "60", "A", "192.0.2.1", "--server", server);

    assertThat(run.err()).contains(server, cause, "--server");
    assertThat(run.exitCode()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({
    "planner . --every 0s",
    "planner . --check-timeout 0s",
    "enactor --recheck 0s",
    "status --timeout 0s"
  })
  void refusesAnIntervalOfZero(String line) {
    assertRefused(line.split(" "), "0s");
  }

  /// Parses first, so that a command which accepts the value does not start.
  private void assertRefused(String[] line, String value) {
    softly.check(() -> {
      assertThatThrownBy(() -> CommandLines.create(line).parseArgs(line), String.join(" ", line))
          .isInstanceOf(ParameterException.class);
      Cli run = Cli.run(line);
      assertThat(run.err()).as(String.join(" ", line)).contains(value).doesNotContain("Exception");
      assertThat(run.exitCode()).isEqualTo(2);
    });
  }

  private static List<String> invalidValues(ArgSpec argument) {
    Class<?> type = argument.auxiliaryTypes()[0];
    if (isNumber(type)) {
      return is(argument, "--seed") ? List.of("x1") : List.of("-1", "x1", "9".repeat(20));
    }
    if (type == Duration.class) {
      return List.of("-1s", "999999999d");
    }
    if (type == InetAddress.class) {
      return List.of("1::2::3");
    }
    if (argument.paramLabel().equals("URL")) {
      return List.of("dns_1:9", "route53.test");
    }
    // --server can also come from the environment, so it is checked when the command runs.
    return argument.paramLabel().equals("HOST:PORT") && !is(argument, "--server")
        ? List.of("http://127.0.0.1:9", "dns_1:9", "127.0.0.1:99999")
        : List.of();
  }

  private List<String> extremeValues(ArgSpec argument) {
    Class<?> type = argument.auxiliaryTypes()[0];
    if (isNumber(type)) {
      return List.of("0", "" + Integer.MAX_VALUE, "" + Long.MAX_VALUE);
    }
    if (type == Duration.class) {
      // With a long timeout or wait, the command would wait for the closed port.
      if (is(argument, "--wait") && argument.command().name().equals("may-stop")) {
        return List.of("0s");
      }
      return is(argument, "--timeout") ? List.of() : List.of("0s", "36500d");
    }
    if (type == Path.class) {
      return List.of(newPath() + "/missing", directory.toString(), file("\u0001ü: [\n"));
    }
    // The text of an InetAddress would be looked up as a host name.
    return type == InetAddress.class
        ? List.of()
        : List.of("", "ü..\u0001 \\", "http://127.0.0.1:9");
  }

  /// Gives each value to each argument in turn. An option that commands share is tried only once.
  ///
  /// @return the number of command lines
  private int walk(
      Stream<CommandSpec> commands,
      Function<ArgSpec, List<String>> values,
      BiConsumer<String[], String> check) {
    Set<Object> tried = new HashSet<>();
    int walked = 0;
    for (CommandSpec command : commands.toList()) {
      for (ArgSpec argument : command.args()) {
        if (argument.arity().max() > 0 && tried.add(argument.userObject())) {
          for (String value : values.apply(argument)) {
            check.accept(line(command, argument, value), value);
            walked++;
          }
        }
      }
    }
    return walked;
  }

  /// A command line that has `value` for `varied`, and valid values for all that is required.
  private String[] line(CommandSpec command, ArgSpec varied, String value) {
    Map<ArgSpec, String> given = new LinkedHashMap<>();
    for (ArgSpec argument : command.args()) {
      if (argument == varied) {
        given.put(argument, value);
      } else if (isNeeded(argument, varied, command)) {
        given.put(argument, validValue(argument));
      }
    }
    List<String> line = new ArrayList<>(words(command));
    given.forEach((argument, text) -> {
      if (argument instanceof OptionSpec option) {
        line.add(option.longestName() + (option.arity().max() > 0 ? "=" + text : ""));
      } else {
        line.add(text);
      }
    });
    return line.toArray(String[]::new);
  }

  private static boolean isNeeded(ArgSpec argument, ArgSpec varied, CommandSpec command) {
    ArgGroupSpec group = argument.group();
    if (group != null && !isUsed(group, varied)) {
      return false;
    }
    if (group != null && group.exclusive()) {
      return varied.group() != group && group.args().iterator().next() == argument;
    }
    boolean callsCluster = command.userObject() instanceof ClusterCommand;
    return argument.required()
        || argument.isPositional() && varied.isPositional()
        || callsCluster && Stream.of("--server", "--timeout").anyMatch(it -> is(argument, it))
        || Stream.of("--directory", "--dns-server", "--tsig-key").anyMatch(it -> is(argument, it));
  }

  private static boolean isUsed(ArgGroupSpec group, ArgSpec varied) {
    ArgGroupSpec parent = group.parentGroup();
    return group.allOptionsNested().contains(varied)
        || group.multiplicity().min() > 0 && (parent == null || isUsed(parent, varied));
  }

  private String validValue(ArgSpec argument) {
    Class<?> type = argument.auxiliaryTypes()[0];
    if (isNumber(type)) {
      return "1";
    }
    if (type == Duration.class) {
      return "1ms";
    }
    if (type.isEnum()) {
      return type.getEnumConstants()[0].toString();
    }
    if (is(argument, "--tsig-key")) {
      return file(
          "key \"k\" { algorithm hmac-sha256; secret \"%s=\"; };".formatted("A".repeat(43)));
    }
    if (type == Path.class) {
      return newPath().toString();
    }
    return switch (argument.paramLabel()) {
      case "HOST:PORT" -> CLOSED;
      case "NODE=HOST" -> "n1=127.0.0.1";
      case "TYPE" -> "A";
      case "VALUE" -> "192.0.2.1";
      default -> "test";
    };
  }

  private Path newPath() {
    return directory.resolve("path-" + paths++);
  }

  private String file(String content) {
    try {
      return Files.writeString(newPath(), content).toString();
    } catch (IOException unwritable) {
      throw new AssertionError(unwritable);
    }
  }

  private static boolean is(ArgSpec argument, String option) {
    return argument instanceof OptionSpec named && named.longestName().equals(option);
  }

  private static boolean isNumber(Class<?> type) {
    return List.<Class<?>>of(int.class, long.class, Integer.class, Long.class).contains(type);
  }

  private static Stream<CommandSpec> commands() {
    return CommandLineTest.commands()
        .map(CommandLine::getCommandSpec)
        .filter(command -> command.parent() != null);
  }

  private static List<String> words(CommandSpec command) {
    return Stream.of(command.qualifiedName().split(" ")).skip(1).toList();
  }
}
