package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.JavaCommand;
import dev.holdfast.process.Program;
import dev.holdfast.testing.dns.HostedZoneServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `--route53` with processes of their own, which take the credentials and the address of a local
/// server from the variables of the AWS SDK.
@Tag("thorough")
class Route53ZonesIT {

  private static final String ZONE = "hosted.test.";
  private static final String TARGET = "edge-53";

  @TempDir Path directory;

  private HostedZoneServer server;

  @BeforeEach
  void start() throws IOException {
    server = HostedZoneServer.start(ZONE);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private Program holdfast(String... arguments) {
    List<String> options =
        List.of(
            "-XX:TieredStopAtLevel=1",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow");
    List<String> command = new ArrayList<>(JavaCommand.of(options, Main.class, List.of(arguments)));
    command.addAll(List.of("--route53", "--zone", ZONE, "--caller", "ada", "--timeout", "60s"));
    command.addAll(List.of("--server", String.join(",", SharedNode.cluster().grpcAddresses())));
    String none = directory.resolve("none").toString();
    return Program.of(command)
        .withoutVariables(name -> name.startsWith("AWS_"))
        .withVariables(
            Map.of(
                "AWS_ACCESS_KEY_ID",
                "test",
                "AWS_SECRET_ACCESS_KEY",
                "test",
                "AWS_ENDPOINT_URL_ROUTE_53",
                server.endpoint().toString(),
                "AWS_EC2_METADATA_DISABLED",
                "true",
                "AWS_CONFIG_FILE",
                none,
                "AWS_SHARED_CREDENTIALS_FILE",
                none));
  }

  private String done(String... arguments) throws IOException, InterruptedException {
    return holdfast(arguments).output();
  }

  @Test
  void aZoneIsAdoptedKeptUpToDateAndReleased() throws Exception {
    SharedNode.done("zone", "create", ZONE, "--name-server", "ns1.test.");
    SharedNode.done("records", "put", "api." + ZONE, "60", "A", "192.0.2.1");

    assertThat(done("target", "adopt", TARGET)).contains("+ 60 A 192.0.2.1", "Nothing was changed");
    assertThat(done("target", "adopt", TARGET, "--yes")).contains("2 names written");
    try (ChildProcess _ = holdfast("enactor", "--target", TARGET).start()) {
      SharedNode.done("records", "put", "api." + ZONE, "60", "A", "192.0.2.2");
      await()
          .atMost(Duration.ofSeconds(60))
          .until(() -> done("target", "show", TARGET).contains("60 A 192.0.2.2"));
    }
    assertThat(done("target", "release", TARGET)).contains("1 marker removed");
  }
}
