package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.JavaCommand;
import dev.holdfast.process.Program;
import dev.holdfast.server.TestCluster;
import dev.holdfast.server.TestNodeFile;
import dev.holdfast.server.certificate.CertificateAuthority;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.testing.Transcript;
import dev.holdfast.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: the first calls with curl, Python and Java print what their page shows.
///
/// The node has TLS and access control, as the cluster of `holdfast up` has. Only its ports and the
/// class path differ from the page.
@Tag("thorough")
class KeyValuePageIT {

  private static final Path DOCS = Path.of("../../docs");
  private static final Pattern INTO_FILE = Pattern.compile("\\(umask 077; (.*) > (\\S+)\\)");
  private static final Duration DAY = Duration.ofDays(1);

  private final String page = Files.readString(DOCS.resolve("tasks/key-value.md"));

  @TempDir Path directory;
  @AutoClose private TestCluster cluster;

  KeyValuePageIT() throws IOException {}

  @Test
  void thePageShowsTheProgramsOfTheExamples() throws IOException {
    assertThat(DOCS.resolve("examples/first_call.py")).hasContent(block("python"));
    assertThat(DOCS.resolve("examples/FirstCall.java"))
        .content()
        .containsIgnoringWhitespaces("throws Exception {" + block("java") + "}}");
  }

  @Test
  void everyExamplePrintsWhatThePageShows() throws IOException {
    start();
    List<Transcript> steps = Transcript.in(page);
    assertThat(steps).hasSameSizeAs(page.lines().filter(line -> line.startsWith("$ ")).toList());

    for (Transcript step : steps) {
      if (step.command().contains("holdfast ")) {
        assertShows(step, holdfast(step.command()));
      } else {
        runInShell(step);
      }
    }
  }

  private void start() throws IOException {
    Path certs = Files.createDirectories(directory.resolve("holdfast-data/certs"));
    CertificateAuthority authority = CertificateAuthority.create("test", DAY);
    authority.write(certs);
    authority.caller("ada", DAY).write(certs, "ada");
    authority.node("test", "n1", List.of("127.0.0.1"), DAY).write(certs, "n1");
    cluster =
        TestCluster.start(
            TestNodeFile.single()
                .withTls(
                    TlsFiles.of(
                        certificate("ca.crt"), certificate("n1.crt"), certificate("n1.key"))));
    holdfast("holdfast access grant ada admin --store");
    holdfast("holdfast access enable");
    Path examples = Files.createDirectories(directory.resolve("docs/examples"));
    for (String file : List.of("first_call.py", "FirstCall.java")) {
      Files.writeString(
          examples.resolve(file), withPorts(Files.readString(DOCS.resolve("examples/" + file))));
    }
  }

  private Path certificate(String file) {
    return directory.resolve("holdfast-data/certs").resolve(file);
  }

  private String withPorts(String text) {
    var self = cluster.leader().config().self();
    return text.replace("127.0.0.1:7221", self.http().toString())
        .replace("127.0.0.1:7201", self.grpc().toString());
  }

  private String block(String language) {
    return Pattern.compile("(?ms)^```%s\n(.*?)^```$".formatted(language))
        .matcher(page)
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }

  private String holdfast(String line) throws IOException {
    Matcher redirected = INTO_FILE.matcher(line);
    Stream<String> connection =
        Stream.of(
            "--server",
            cluster.grpcAddresses().getFirst(),
            "--ca=" + certificate("ca.crt"),
            "--cert=" + certificate("ada.crt"),
            "--key=" + certificate("ada.key"));
    Stream<String> typed =
        RecommendedZone.arguments(redirected.matches() ? redirected.group(1) : line);
    Cli result = Cli.run(Stream.concat(typed, connection).toArray(String[]::new)).succeeded();
    if (redirected.matches()) {
      Files.writeString(directory.resolve(redirected.group(2)), result.out());
      return result.err();
    }
    return result.err() + result.out();
  }

  /// Some steps are watches, so each one runs until it has printed what the page shows.
  private void runInShell(Transcript step) throws IOException {
    // Without exec, the watch of the Java example would outlive its shell.
    String java = "exec " + JavaCommand.tool("java") + " -XX:TieredStopAtLevel=1 ";
    String script =
        block("sh")
            + step.command()
                .replace("java ", java)
                .replace("lib/*", System.getProperty("java.class.path"));
    Path printed = Files.createTempFile(directory, "printed", ".txt");
    try (ChildProcess _ =
        Program.of("sh", "-c", withPorts(script))
            .in(directory)
            .withoutVariables(name -> name.toLowerCase(Locale.ROOT).endsWith("_proxy"))
            .logTo(printed)
            .start()) {
      await()
          .atMost(TestTimeouts.WAIT.multipliedBy(2))
          .untilAsserted(() -> assertShows(step, Files.readString(printed)));
    }
  }

  private static void assertShows(Transcript step, String printed) {
    assertThat(step.shows(printed))
        .withFailMessage(
            "$ %s%nThe page shows:%n%s%nThe command printed:%n%s",
            step.command(), step.output(), printed)
        .isTrue();
  }
}
