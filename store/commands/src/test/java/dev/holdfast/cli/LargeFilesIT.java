package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.lab.FreePorts;
import dev.holdfast.process.JavaCommand;
import dev.holdfast.process.Program;
import dev.holdfast.testing.TestSize;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The command refuses files about as large as its heap with a clear message, and sends nothing.
@Tag("long")
class LargeFilesIT {

  /// The options with which the distribution starts a command.
  private static final List<String> JVM =
      List.of(
          TestSize.choose("-Xmx64m", "-Xmx256m"),
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:+UseCompactObjectHeaders",
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow");

  private static final int OCTETS = TestSize.choose(65, 200) << 20;

  @TempDir Path directory;

  private record Run(int exitCode, String out, String err) {}

  @Test
  void aYamlFileIsRefusedByItsSize() throws Exception {
    Path file =
        file(
            "large.test.yaml",
            "",
            i -> "endpoint-%07d: {type: A, ttl: 60, value: 198.51.100.%d}\n".formatted(i, i % 256));

    Run run = run("plan", "submit", file.toString());

    assertThat(run.err())
        .contains(
            file
                + ": it has %d bytes; the limit of a YAML file is 67108864"
                    .formatted(Files.size(file)))
        .contains("No plan was submitted.");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.out()).isEmpty();
  }

  @Test
  void aZoneFileIsRefusedBeforeMemoryRunsOut() throws Exception {
    Path file =
        file(
            "large.test.zone",
            """
            $ORIGIN large.test.
            $TTL 60
            @ SOA ns1 hostmaster 1 7200 900 1209600 300
            @ NS ns1
            """,
            i -> "endpoint-%07d A 198.51.100.%d\n".formatted(i, i % 256));

    Run run = run("zone", "import", file.toString());

    assertThat(run.err())
        .contains("it does not fit into the heap", "HOLDFAST_JAVA_OPTIONS=-Xmx")
        .doesNotContain("OutOfMemoryError", "\tat ");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.out()).isEmpty();
  }

  /// Its size is far below the limit of a configuration.
  @Test
  void aNamedConfIsRefusedBeforeMemoryRunsOut() throws Exception {
    String text = "acl all {" + "a;".repeat(OCTETS / 20) + "};";

    Run run = run("zone", "import", "" + Files.writeString(directory.resolve("named.conf"), text));

    assertThat(run.err())
        .contains("named.conf:1: it does not fit into the heap", "Nothing was imported.")
        .doesNotContain("OutOfMemoryError", "\tat ");
    assertThat(run.exitCode()).isEqualTo(1);
  }

  private Path file(String name, String head, IntFunction<String> line) throws IOException {
    Path file = directory.resolve(name);
    try (Writer out = Files.newBufferedWriter(file)) {
      out.write(head);
      long written = 0;
      for (int i = 0; written < OCTETS; i++) {
        String next = line.apply(i);
        out.write(next);
        written += next.length();
      }
    }
    return file;
  }

  /// Runs the command in a JVM of its own. No server runs at the address that it is given.
  private Run run(String... arguments) throws InterruptedException {
    List<String> line = List.of(Cli.with(arguments, "--server", "127.0.0.1:" + FreePorts.next()));
    try {
      Program.Result result =
          Program.of(JavaCommand.of(JVM, Main.class, line)).runWithSeparateErrors();
      return new Run(result.exitCode(), result.output(), result.errors());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
