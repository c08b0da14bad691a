package dev.holdfast.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.util.JsonFormat;
import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.Credentials;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.testing.Transcript;
import dev.holdfast.tls.TlsFiles;
import dev.holdfast.v1.PutRecordSetsRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Goal: a reader can follow the README, the quick start, the tutorial and the page on git in this
/// order. The commands print what the pages show, and leave neither a process nor a file that git
/// would list.
@Tag("thorough")
class ManualEndToEnd {

  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Pattern PORT = Pattern.compile("\\b72(\\d\\d)\\b");

  private static final Pattern GRPCURL =
      Pattern.compile(
          "(?s)grpcurl -cacert (\\S+) -cert (\\S+) -key (\\S+) .*-d '(.*)'.* (\\S+)"
              + " holdfast.v1.RecordSetService/PutRecordSets");

  /// The commands that a reader repeats until a change has arrived, or until they succeed.
  private static final Pattern REPEATED =
      Pattern.compile(
          "\\bdig @|holdfast (status|explain|drift shop|plan diff|cluster (transfer|add|status))");

  private static final Pattern REJECTED_PLAN = Pattern.compile("are rejected at .* of plan (\\d+)");
  private static final Pattern YAML = Pattern.compile("(?s)```yaml\n(.*?)```");

  /// Stands in for the script at the top of the tree. It gives the cluster this test's ports, and
  /// lets calls outlast a machine that stalls.
  private static final String LAUNCHER =
      """
      #!/bin/sh
      case "$*" in
        up*) set -- "$@" --base-port %d ;;
        down* | check* | certs* | node* | planner* | 'plan check'*) ;;
        *) set -- "$@" --timeout 2m ;;
      esac
      exec '%s' "$@"
      """;

  /// The reader's checkout.
  @TempDir Path directory;

  @TempDir Path scratch;
  private Terminal terminal;

  /// The tutorial asks its reader to note this number, and to type it into a later command.
  private String rejectedPlan = "";

  /// A run takes minutes, so it reports all outdated outputs and not only the first.
  private final SoftAssertions outputs = new SoftAssertions();

  @BeforeEach
  void checkOut() throws Exception {
    terminal = new Terminal(directory);
    Path launcher = directory.resolve("holdfast");
    Files.writeString(launcher, LAUNCHER.formatted(terminal.basePort(), terminal.launcher()));
    Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
    for (String part : List.of(".mvn", "store")) {
      Files.createSymbolicLink(directory.resolve(part), Script.tree().resolve(part));
    }
    assertThat(run("cp -R '%1$s/docs' '%1$s/.gitignore' .".formatted(Script.tree()))).isEmpty();
    assertThat(run("git init -q && git add . && git commit -qm Holdfast")).isEmpty();
  }

  @AfterEach
  void allOutputsAreAsShown() {
    outputs.assertAll();
  }

  @AfterEach
  void nothingIsLeftRunning() throws Exception {
    terminal.end();
  }

  @Test
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void thePagesWorkOneAfterTheOtherAndLeaveTheCheckoutClean() throws Exception {
    String rollouts = page("docs/tasks/rollouts.md");
    follow(page("README.md"));
    follow(page("docs/quick-start.md"));
    // These examples come here because they can use the README's cluster without another start.
    follow(page("docs/tasks/many-sites.md"));
    follow(rollouts.substring(rollouts.indexOf("## Try it")));
    follow(page("docs/tutorial.md"));
    follow(page("docs/tasks/git.md"));
    terminal.nothingRuns();

    assertThat(run("cd holdfast-data/dns && ../../holdfast up --detach --fresh"))
        .startsWith("--fresh would delete the files of the current directory");
    assertThat(terminal.data().resolve("dns/.git")).exists();
  }

  @Test
  void thePlanFileOfTheReadmeIsValid() throws Exception {
    String shown = YAML.matcher(page("README.md")).results().findFirst().orElseThrow().group(1);
    Path file = Files.writeString(scratch.resolve("example.com.yaml"), shown);
    assertThat(terminal.done("plan", "check", "--strict", file.toString()).out())
        .contains("2 names");
  }

  /// The text of a page, with the ports of this test's cluster.
  private String page(String path) throws IOException {
    return PORT.matcher(Files.readString(Script.tree().resolve(path)))
        .replaceAll(port -> "" + (terminal.basePort() + Integer.parseInt(port.group(1))));
  }

  private void follow(String page) throws Exception {
    List<Transcript> steps = Transcript.in(page);
    assertThat(steps)
        .isNotEmpty()
        .hasSameSizeAs(page.lines().filter(line -> line.startsWith("$ ")).toList());
    try (ReaderShell shell = new ReaderShell(directory, scratch)) {
      for (Transcript step : steps) {
        follow(step, shell);
      }
      await().atMost(TIMEOUT).untilAsserted(() -> assertThat(shell.runningJobs()).isEmpty());
    }
    assertThat(run("git status --porcelain")).as("files left in the checkout").isEmpty();
    assertThat(run("git log --format=%s")).as("commits of the checkout").isEqualTo("Holdfast\n");
  }

  private void follow(Transcript step, ReaderShell shell) throws Exception {
    String command = step.command().replaceFirst("(?<=plan enact )\\d+", rejectedPlan);
    if (REPEATED.matcher(command).find()) {
      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofMillis(500))
          .untilAsserted(() -> compare(step, shell.run(command)));
      return;
    }
    String printed = command.startsWith("grpcurl ") ? call(command) : shell.run(command);
    outputs.check(() -> compare(step, printed));
    REJECTED_PLAN.matcher(printed).results().forEach(plan -> rejectedPlan = plan.group(1));
  }

  private String run(String command) throws Exception {
    try (ReaderShell shell = new ReaderShell(directory, scratch)) {
      return shell.run(command);
    }
  }

  private static void compare(Transcript step, String printed) {
    assertThat(step.shows(printed))
        .withFailMessage(
            "$ %s%nThe page shows:%n%s%nThe command printed:%n%s",
            step.command(), step.output(), printed)
        .isTrue();
  }

  /// Debian has no package of grpcurl, so the Java client sends the command's request, with its
  /// certificates and to its address.
  private String call(String command) throws IOException {
    Matcher words = GRPCURL.matcher(command);
    assertThat(words.matches()).as("the form of %s", command).isTrue();
    TlsFiles files =
        TlsFiles.of(
            directory.resolve(words.group(1)),
            directory.resolve(words.group(2)),
            directory.resolve(words.group(3)));
    PutRecordSetsRequest.Builder request = PutRecordSetsRequest.newBuilder();
    JsonFormat.parser().merge(words.group(4), request);
    try (HoldfastClient client =
        HoldfastClient.connect(
            List.of(words.group(5)),
            ClientOptions.DEFAULT.withDeadline(TIMEOUT).withCredentials(Credentials.of(files)))) {
      return JsonFormat.printer()
          .preservingProtoFieldNames()
          .print(client.recordSets().put(request.build()));
    }
  }
}
