package dev.holdfast.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: a machine without a JDK gets the pinned one from a mirror, and nothing else.
@Tag("thorough")
class GetJdkTest {

  @TempDir Path machine;

  private final List<String> requested = new CopyOnWriteArrayList<>();
  private HttpServer mirror;
  private volatile boolean breaksOff;

  @BeforeEach
  void startMirror() throws IOException {
    for (String file : List.of("get-jdk.sh", "find-jdk.sh", "jdk.properties")) {
      Files.copy(Script.tree().resolve(".mvn").resolve(file), machine.resolve(file));
    }
    program("bin/java", "exit 1");
    Files.writeString(archive(), "not the pinned archive");
    mirror = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    mirror.createContext("/", this::serve);
    mirror.start();
  }

  @AfterEach
  void stopMirror() {
    mirror.stop(0);
  }

  @Test
  void fetchesARealJdkOnce() throws Exception {
    pin(Path.of(System.getProperty("java.home")));

    Script.Run first = script().run();
    Script.Run second = script().run();

    assertThat(first.exitCode()).as(first.err()).isZero();
    assertThat(first.err()).contains("fetching Temurin", "100");
    assertThat(first.out()).startsWith(cache().toString());
    assertThat(Script.at(Path.of(first.out().strip(), "bin/javac")).run("-version").out())
        .startsWith("javac " + Runtime.version().feature());
    assertThat(second).isEqualTo(new Script.Run(0, first.out(), ""));
    assertThat(requested).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "Linux, aarch64, aarch64_linux, ''",
    "Darwin, x86_64, x64_mac, /Contents/Home",
    "Darwin, arm64, aarch64_mac, /Contents/Home"
  })
  void takesTheArchiveAndTheLayoutOfItsPlatform(
      String system, String processor, String platform, String inner) throws Exception {
    program(
        "bin/uname", "if [ $1 = -s ]; then echo %s; else echo %s; fi".formatted(system, processor));
    program("jdk" + inner + "/bin/java", "exit 0");
    program("jdk" + inner + "/bin/javac", "exit 0");
    Files.writeString(machine.resolve("jdk" + inner + "/release"), "JAVA_VERSION=\"25\"\n");
    pin(machine.resolve("jdk"));

    assertThat(script().run().out().strip()).endsWith(platform + inner);
    assertThat(requested)
        .singleElement()
        .asString()
        .matches("/OpenJDK25U-jdk_" + platform + "_hotspot_25[0-9._]+tar.gz");
  }

  @Test
  void refusesAnArchiveWithAnotherChecksum() throws Exception {
    assertFails("the SHA-256 of");
  }

  @Test
  void keepsNothingOfABrokenTransfer() throws Exception {
    breaksOff = true;
    assertFails("the download of");
  }

  @Test
  void saysHowToInstallAJdkIfTheMirrorIsDown() throws Exception {
    mirror.stop(0);
    assertFails("the download of");
  }

  @Test
  void aVariableForbidsTheDownload() throws Exception {
    Script.Run run = script().with("HOLDFAST_NO_DOWNLOAD", "1").run();

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).hasLineCount(1).contains("install one");
    assertThat(requested).isEmpty();
  }

  private void assertFails(String cause) throws Exception {
    Script.Run run = script().run();

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("No JDK was fetched: " + cause, "install one");
    assertThat(cache()).isEmptyDirectory();
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      requested.add(exchange.getRequestURI().getPath());
      exchange.sendResponseHeaders(200, Files.size(archive()) + (breaksOff ? 1 : 0));
      Files.copy(archive(), exchange.getResponseBody());
    }
  }

  /// Packs a JDK for the mirror, and pins its checksum for all platforms.
  private void pin(Path jdk) throws Exception {
    Path tar = machine.resolve("jdk.tar");
    Script.Run packed =
        Script.at(Path.of("tar"))
            .in(jdk.getParent())
            .run(
                "-cf",
                tar.toString(),
                "--exclude=jmods",
                "--exclude=src.zip",
                "--exclude=*.jsa",
                jdk.getFileName().toString());
    assertThat(packed.exitCode()).as(packed.err()).isZero();
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    try (OutputStream out =
        new Uncompressed(new DigestOutputStream(Files.newOutputStream(archive()), digest))) {
      Files.copy(tar, out);
    }
    Path pins = machine.resolve("jdk.properties");
    Files.writeString(
        pins,
        Files.readString(pins)
            .replaceAll("[0-9a-f]{64}", HexFormat.of().formatHex(digest.digest())));
  }

  /// Compressing a JDK would take longer than all these tests.
  private static final class Uncompressed extends GZIPOutputStream {
    Uncompressed(OutputStream out) throws IOException {
      super(out, 1 << 16);
      def.setLevel(Deflater.NO_COMPRESSION);
    }
  }

  private Script script() {
    return Script.at(machine.resolve("get-jdk.sh"))
        .with("HOME", machine.resolve("a home").toString())
        .with("JAVA_HOME", "")
        .with("XDG_CACHE_HOME", "")
        .with("HOLDFAST_NO_DOWNLOAD", "")
        .with("no_proxy", "127.0.0.1")
        .with("PATH", machine.resolve("bin") + ":" + System.getenv("PATH"))
        .with("HOLDFAST_JDKS_UNDER", machine.toString())
        .with(
            "HOLDFAST_JDK_MIRROR", "http://127.0.0.1:%d/".formatted(mirror.getAddress().getPort()));
  }

  private Path archive() {
    return machine.resolve("jdk.tar.gz");
  }

  private Path cache() {
    return machine.resolve("a home/.cache/holdfast");
  }

  private void program(String path, String line) throws IOException {
    Path file = machine.resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, "#!/bin/sh\n" + line + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }
}
