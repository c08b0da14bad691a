package dev.holdfast.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.util.JsonFormat;
import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.Credentials;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.tls.TlsFiles;
import dev.holdfast.v1.PutRecordSetsRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: the commands of the README, the tutorial and the page on git print what these pages show.
@Tag("thorough")
class ManualEndToEnd {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Pattern PORT = Pattern.compile("\\b72(\\d\\d)\\b");

  private static final Pattern GRPCURL =
      Pattern.compile(
          "(?s)grpcurl -cacert (\\S+) -cert (\\S+) -key (\\S+) .*-d '(.*)'.* (\\S+)"
              + " holdfast.v1.RecordSetService/PutRecordSets");

  @TempDir Path folder;
  private Terminal terminal;

  /// The variables that the page has set so far. Each command runs in a shell of its own.
  private final StringBuilder assignments = new StringBuilder();

  @BeforeEach
  void openTerminal() throws IOException {
    terminal = new Terminal(folder);
    Files.createSymbolicLink(folder.resolve("holdfast"), terminal.launcher());
    for (String part : List.of(".mvn", "store", "docs")) {
      Files.createSymbolicLink(folder.resolve(part), Script.tree().resolve(part));
    }
  }

  @AfterEach
  void nothingIsLeftRunning() throws Exception {
    Path planners = folder.resolve("planners.pid");
    for (String id : Files.exists(planners) ? Files.readAllLines(planners) : List.<String>of()) {
      ProcessHandle.of(Long.parseLong(id)).ifPresent(ProcessHandle::destroyForcibly);
    }
    terminal.end();
  }

  @Test
  void theReadmeAndTheTutorialShowWhatTheirCommandsPrint() throws Exception {
    List<Transcript> readme = transcripts("README.md");
    List<Transcript> tutorial = transcripts("docs/tutorial.md");
    assertThat(readme).hasSizeGreaterThan(5);
    assertThat(tutorial).hasSizeGreaterThan(20);

    // Both pages begin by starting a cluster. They share one, as the tutorial allows.
    assertThat(tutorial.getFirst().command()).isEqualTo(readme.getFirst().command());
    String started = run(readme.getFirst().command() + " --base-port " + terminal.basePort());
    for (List<Transcript> page : List.of(readme, tutorial)) {
      compare(page.getFirst(), started);
      for (Transcript step : page.subList(1, page.size())) {
        follow(step);
      }
    }
  }

  @Test
  void thePageOnGitChecksReviewsDeploysAndDeletes() throws Exception {
    List<Transcript> page = transcripts("docs/tasks/git.md");
    assertThat(page).hasSizeGreaterThan(20);
    assignments.append(
        "export GIT_CONFIG_GLOBAL=/dev/null EMAIL=test@example.invalid GIT_AUTHOR_NAME=test GIT_COMMITTER_NAME=test; ");
    compare(
        page.getFirst(), run(page.getFirst().command() + " --base-port " + terminal.basePort()));
    for (Transcript step : page.subList(1, page.size())) {
      follow(step);
    }
  }

  /// The commands of a page, with the ports of this test's cluster.
  private List<Transcript> transcripts(String page) throws IOException {
    return Transcript.in(
        PORT.matcher(Files.readString(Script.tree().resolve(page)))
            .replaceAll(port -> "" + (terminal.basePort() + Integer.parseInt(port.group(1)))));
  }

  private void follow(Transcript step) throws Exception {
    String command = step.command();
    // A reader repeats a query until the change has arrived, and a transfer until it succeeds.
    if (command.startsWith("dig ")
        || command.contains("cluster transfer")
        || command.contains("drift shop")) {
      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofMillis(500))
          .untilAsserted(() -> compare(step, run(command)));
      return;
    }
    String printed = command.startsWith("grpcurl ") ? call(command) : run(command);
    compare(step, printed);
    if (command.matches("\\w+=.*")) {
      assignments.append(command).append("; ");
    }
  }

  private static void compare(Transcript step, String printed) {
    assertThat(step.shows(printed))
        .withFailMessage(
            "$ %s%nThe page shows:%n%s%nThe command printed:%n%s",
            step.command(), step.output(), printed)
        .isTrue();
  }

  private String run(String command) throws Exception {
    return Script.at(Path.of("/bin/sh"))
        .in(folder)
        .with("HOLDFAST_SERVERS", "")
        .with("HOLDFAST_JAVA_OPTIONS", "-Duser.name=ada")
        .run("-c", "exec 2>&1; " + assignments + command)
        .out();
  }

  /// Debian has no package of grpcurl, so the Java client sends the command's request, with its
  /// certificates and to its address.
  private String call(String command) throws IOException {
    Matcher words = GRPCURL.matcher(command);
    assertThat(words.matches()).as("the form of %s", command).isTrue();
    TlsFiles files =
        TlsFiles.of(
            folder.resolve(words.group(1)),
            folder.resolve(words.group(2)),
            folder.resolve(words.group(3)));
    PutRecordSetsRequest.Builder request = PutRecordSetsRequest.newBuilder();
    JsonFormat.parser().merge(words.group(4), request);
    try (HoldfastClient client =
        HoldfastClient.connect(
            List.of(words.group(5)),
            ClientOptions.DEFAULT.withCredentials(Credentials.of(files)))) {
      return JsonFormat.printer()
          .preservingProtoFieldNames()
          .print(client.recordSets().put(request.build()));
    }
  }
}
