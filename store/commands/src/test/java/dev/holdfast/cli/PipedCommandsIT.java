package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.JavaCommand;
import dev.holdfast.process.Program;
import java.io.IOException;
import java.io.Reader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Commands in a pipe to a program that ends early, such as `head`.
@Tag("thorough")
class PipedCommandsIT {

  private static ChildProcess start(String... arguments) throws IOException {
    List<String> options = List.of("--enable-native-access=ALL-UNNAMED", "-XX:TieredStopAtLevel=1");
    List<String> command = new ArrayList<>(JavaCommand.of(options, Main.class, List.of(arguments)));
    command.addAll(List.of("--server", String.join(",", SharedNode.cluster().grpcAddresses())));
    command.addAll(List.of("--timeout", "60s"));
    return Program.of(command).showErrors().start();
  }

  @ParameterizedTest
  @ValueSource(strings = {"records watch --current", "audit --follow"})
  void aCommandWithoutEndEndsWithItsReader(String command) throws Exception {
    SharedNode.run("zone", "create", "piped.test.", "--name-server", "ns1.test.");
    ChildProcess process = start(command.split(" "));
    try (Reader output = process.output()) {
      assertThat(output.read()).isPositive();
    }
    assertThat(process.endsWithin(Duration.ofSeconds(60))).isTrue();
    assertThat(process.exitCode()).isZero();
  }

  @Test
  void aChangeIsFinishedWithoutAReader() throws Exception {
    SharedNode.run("zone", "create", "piped.test.", "--name-server", "ns1.test.");
    ChildProcess process = start("records", "put", "www.piped.test.", "60", "A", "192.0.2.1");
    process.output().close();
    assertThat(process.endsWithin(Duration.ofSeconds(60))).isTrue();
    assertThat(process.exitCode()).isZero();
    assertThat(SharedNode.done("records", "get", "www.piped.test.").out()).contains("192.0.2.1");
  }
}
