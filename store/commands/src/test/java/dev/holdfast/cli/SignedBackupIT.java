package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.process.Program;
import dev.holdfast.server.TestCluster;
import dev.holdfast.server.TestNodeFile;
import dev.holdfast.server.config.KeyConfig;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: the backup of a signed zone passes through pipes, and is not taken for usable without its
/// secret.
@Tag("thorough")
class SignedBackupIT {

  @TempDir static Path directory;
  private static TestCluster cluster;
  private static String server;
  private static Path secret;
  private static Path backup;

  @BeforeAll
  static void saveASignedZone() {
    secret = directory.resolve("secret");
    cluster =
        TestCluster.start(
            TestNodeFile.single().with("cluster", "saved").with("secret_file", secret));
    server = cluster.grpcAddresses().getFirst();
    done("zone", "create", "saved.test.", "--name-server", "ns1.test.");
    done("zone", "sign", "saved.test.");
    assertThat(done("access", "token", "create", "ns2", "--for", "ns2", "--tsig").err())
        .doesNotContain("Warning");
    backup = directory.resolve("signed.backup");
    done("backup", "save", backup.toString());
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void aBackupPassesThroughPipes() throws Exception {
    ByteArrayOutputStream saved = new ByteArrayOutputStream();
    PrintStream out = System.out;
    InputStream in = System.in;
    Cli save;
    try {
      System.setOut(new PrintStream(saved));
      save = done("backup", "save", "-");
      System.setIn(new ByteArrayInputStream(Files.readAllBytes(backup)));
      assertThat(Cli.run("backup", "verify", "-").out()).contains("Standard input is undamaged");
    } finally {
      System.setOut(out);
      System.setIn(in);
    }
    assertThat(save.out()).isEmpty();
    assertThat(save.err()).contains("saved.test.", "No backup contains the secret file");

    Path pipe = directory.resolve("pipe");
    Program.of("mkfifo", pipe.toString()).output();
    FutureTask<Path> writing = new FutureTask<>(() -> Files.write(pipe, saved.toByteArray()));
    Thread.ofPlatform().daemon().start(writing);
    Cli verified = Cli.run("backup", "verify", pipe.toString());
    assertThat(verified.out()).as(verified.err()).contains("is undamaged", "saved.test.");
  }

  @Test
  void verifyAndRestoreRefuseASecretThatCannotDecryptTheKeys() throws IOException {
    String signed = backup.toString();
    Path config =
        TestNodeFile.single()
            .with("data", "data")
            .with("initialise", false)
            .withSecret()
            .write(directory.resolve("restored"));
    Path other = Files.writeString(config.resolveSibling("secret"), "ab".repeat(32) + "\n");
    String needed =
        "secret " + new KeyConfig(Optional.of(secret), Optional.empty()).secret().ids().getFirst();

    assertThat(Cli.run("backup", "verify", signed).err()).contains("were not checked", needed);
    Cli right = Cli.run("backup", "verify", signed, "--secret-file", secret.toString());
    assertThat(right.exitCode()).isZero();
    assertThat(right.err()).isEmpty();
    Cli wrong = Cli.run("backup", "verify", signed, "--secret-file", other.toString());
    assertThat(wrong.exitCode()).isEqualTo(1);
    assertThat(wrong.err()).contains("cannot be decrypted", needed);

    Cli refused = Cli.run("backup", "restore", signed, "--config", config.toString());
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.err()).contains(needed, "Nothing was created");
    assertThat(config.resolveSibling("data")).doesNotExist();
    Cli forced =
        Cli.run(
            "backup", "restore", signed, "--config", config.toString(), "--allow-missing-secret");
    assertThat(forced.exitCode()).as(forced.err()).isZero();
    assertThat(forced.err())
        .contains(needed, "SERVFAIL", "DS record for: saved.test.", "Revoke again");
  }

  @Test
  void signingAgainSaysThatItCancelsTheUnsigning() {
    done("zone", "create", "ending.test.", "--name-server", "ns1.test.");
    assertThat(done("zone", "sign", "ending.test.").err()).doesNotContain("cancelled");
    done("zone", "unsign", "ending.test.");

    assertThat(done("zone", "sign", "ending.test.", "--validity", "30d").err())
        .contains("cancelled the unsigning");
  }

  private static Cli done(String... arguments) {
    Cli run =
        Cli.run(
            Stream.concat(Stream.of(arguments), Stream.of("--server", server, "--timeout", "2m"))
                .toArray(String[]::new));
    assertThat(run.exitCode()).as(run.err()).isZero();
    return run;
  }
}
