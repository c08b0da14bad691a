package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.holdfast.lab.FreePorts;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import dev.holdfast.v1.AccessServiceGrpc;
import dev.holdfast.v1.AddTokenRequest;
import dev.holdfast.v1.TsigAlgorithm;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Signed updates by programs that users have, directly and through forwarders. They have to be on
/// the PATH; Debian has them all.
@Tag("thorough")
class UpdateClientsTest {

  private static final byte[] SECRET = new byte[32];
  private static final String KEY;

  static {
    Arrays.fill(SECRET, (byte) 7);
    KEY = Base64.getEncoder().encodeToString(SECRET);
  }

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @RegisterExtension private static final OneNode one = new OneNode();

  @TempDir private Path directory;

  private final int port = one.config().self().dns().port();
  private Path keyFile;

  @BeforeAll
  static void makeZoneAndKey() {
    one.planner().importZone();
    AccessServiceGrpc.newBlockingStub(one.node().channel())
        .addToken(
            AddTokenRequest.newBuilder()
                .setTokenId("updater")
                .setPrincipal("clients")
                .setSecretSha256(ByteString.copyFrom(SECRET))
                .setTsigAlgorithm(TsigAlgorithm.TSIG_ALGORITHM_HMAC_SHA256)
                .build());
  }

  @BeforeEach
  void writeKey() throws IOException {
    keyFile =
        write("key", "key \"updater\" { algorithm hmac-sha256; secret \"%s\"; };".formatted(KEY));
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text);
  }

  private ChildProcess start(String... command) throws IOException {
    return Program.of(command).logTo(directory.resolve(command[0] + ".log")).start();
  }

  private void run(String... command) throws Exception {
    Program.of(command).in(directory).output();
  }

  private void update(int server, String name) throws Exception {
    Path input =
        write(
            "input",
            "server 127.0.0.1 %d\nzone example.\nupdate add %s 60 A 192.0.2.7\nsend\n"
                .formatted(server, name));
    run("nsupdate", "-k", keyFile.toString(), input.toString());
  }

  private static Set<String> values(String name) {
    return one.node().dig().values(name, "A");
  }

  private static void awaitPort(int opened) {
    await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .until(() -> {
          new Socket("127.0.0.1", opened).close();
          return true;
        });
  }

  @Test
  void knsupdate() throws Exception {
    Path input =
        write(
            "input",
            "server 127.0.0.1 %d\nzone example.\nupdate add knot.example. 60 A 192.0.2.7\nsend\n"
                .formatted(port));
    run("knsupdate", "-y", "hmac-sha256:updater:" + KEY, input.toString());
    assertThat(values("knot.example.")).containsExactly("192.0.2.7");
  }

  @Test
  void dnsdistInBetween() throws Exception {
    int front = FreePorts.next();
    Path config =
        write(
            "dnsdist.conf",
            """
            setLocal("127.0.0.1:%d")
            newServer({address="127.0.0.1:%d", healthCheckMode="up"})
            setSecurityPollSuffix("")
            """
                .formatted(front, port));
    try (ChildProcess _ = start("dnsdist", "--supervised", "-C", config.toString())) {
      awaitPort(front);
      update(front, "dnsdist.example.");
      assertThat(values("dnsdist.example.")).containsExactly("192.0.2.7");
    }
  }

  @Test
  void aBindSecondaryThatForwards() throws Exception {
    int secondary = FreePorts.next();
    Path config =
        write(
            "named.conf",
            """
            %s
            options {
              directory "%s"; pid-file none; session-keyfile none; lock-file none;
              listen-on port %d { 127.0.0.1; }; listen-on-v6 { none; }; dnssec-validation no;
            };
            controls { };
            zone "example" {
              type secondary; file "copy"; primaries { 127.0.0.1 port %d key updater; };
              allow-update-forwarding { any; };
            };
            """
                .formatted(Files.readString(keyFile), directory, secondary, port));
    try (ChildProcess named = start("named", "-g", "-n", "1", "-c", config.toString())) {
      await().atMost(TIMEOUT).until(() -> named.printed().contains("Transfer completed"));
      update(secondary, "forwarded.example.");
      assertThat(values("forwarded.example.")).containsExactly("192.0.2.7");
    }
  }
}
