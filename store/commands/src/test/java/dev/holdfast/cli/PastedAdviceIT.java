package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import dev.holdfast.testing.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Goal: a command that a node or `holdfast` prints for an unusual name passes through a real
/// shell, and then does its job at that name.
@Tag("thorough")
class PastedAdviceIT {

  private static final String ZONE = "pasted.test.";

  @BeforeAll
  static void createTheZone() {
    SharedNode.done("zone", "create", ZONE, "--name-server", "ns1.example.net.");
  }

  static List<String> labels() {
    return List.of("a`>mark`", "b'`>mark`'", "c\\$\\(>mark\\)", "d\\032d!", "-e", "--f&>mark");
  }

  @ParameterizedTest
  @MethodSource("labels")
  void thePrintedCommandsWorkForTheirName(String label) throws Exception {
    String name = label + "." + ZONE;
    run("records put", name, "60", "TXT", "a").succeeded();

    String frozen = run("freeze --reason test", name).succeeded().out();
    paste("To unfreeze: (.*)", frozen);

    paste("\n  (holdfast .*)", run("records put", name, "60", "CNAME", "www.example.").err());
    assertThat(run("records get", name).out()).contains("CNAME").doesNotContain("TXT");

    Cli preview = run("records delete --dry-run --output json", name);
    String grant =
        JsonParser.parseString(find("\"command\": (\".*\")", preview.out())).getAsString();
    String id = find("--override (\\d+)", run(Shell.arguments(grant)).succeeded().out());
    run("records delete --override " + id, name).succeeded();
  }

  /// Runs the command that `pattern` finds in `printed`.
  private static void paste(String pattern, String printed) throws Exception {
    run(Shell.arguments(find(pattern, printed))).succeeded();
  }

  private static String find(String pattern, String printed) {
    Matcher found = Pattern.compile(pattern).matcher(printed);
    assertThat(found.find()).as(printed).isTrue();
    return found.group(1);
  }

  private static Cli run(String command, String... operands) {
    List<String> line = new ArrayList<>(List.of((command + " --").split(" ")));
    line.addAll(List.of(operands));
    return run(line);
  }

  private static Cli run(List<String> arguments) {
    List<String> line = new ArrayList<>(arguments);
    int endOfOptions = line.contains("--") ? line.indexOf("--") : line.size();
    line.add(endOfOptions, "--server=" + String.join(",", SharedNode.cluster().grpcAddresses()));
    return Cli.run(line.toArray(String[]::new));
  }
}
