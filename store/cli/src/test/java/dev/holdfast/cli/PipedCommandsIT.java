package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Commands in a pipe to a program that ends early, such as `head`.
@Tag("thorough")
class PipedCommandsIT {

  private static Process start(String... arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("--enable-native-access=ALL-UNNAMED", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
    command.addAll(List.of(arguments));
    command.addAll(List.of("--server", String.join(",", LiveNodes.cluster().grpcAddresses())));
    command.addAll(List.of("--timeout", "60s"));
    return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
  }

  @ParameterizedTest
  @ValueSource(strings = {"records watch --current", "audit --follow"})
  void aCommandWithoutEndEndsWithItsReader(String command) throws Exception {
    LiveNodes.run("zone", "create", "piped.test.", "--name-server", "ns1.test.");
    Process process = start(command.split(" "));
    try (InputStream output = process.getInputStream()) {
      assertThat(output.read()).isPositive();
    }
    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).isZero();
  }

  @Test
  void aChangeIsFinishedWithoutAReader() throws Exception {
    LiveNodes.run("zone", "create", "piped.test.", "--name-server", "ns1.test.");
    Process process = start("records", "put", "www.piped.test.", "60", "A", "192.0.2.1");
    process.getInputStream().close();
    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).isZero();
    assertThat(LiveNodes.done("records", "get", "www.piped.test.").out()).contains("192.0.2.1");
  }
}
