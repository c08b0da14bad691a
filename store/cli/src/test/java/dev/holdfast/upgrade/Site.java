package dev.holdfast.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.process.Program;
import dev.holdfast.testing.TestSize;
import dev.holdfast.tls.TlsFiles;
import dev.holdfast.v1.ListDriftResponse;
import dev.holdfast.v1.StatusResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The site in one directory, whose daemons and scripts one build of Holdfast runs.
final class Site implements AutoCloseable {

  private static final String AWAIT = "await ";

  private final SiteFiles files;
  private final Path directory;
  private final Path launcher;
  private final Processes daemons = new Processes();
  private final SiteBackends backends;

  private boolean isServing;

  Site(SiteFiles files, Path directory, Path launcher) throws Exception {
    this.files = files;
    this.directory = directory;
    this.launcher = launcher;
    this.backends = new SiteBackends(files, directory);
  }

  /// Sets the site up and stops it.
  ///
  /// @return the health checks that the backends have seen
  Set<String> install() throws Exception {
    run(directory.resolve("install/files"), true);
    startServers();
    run(directory.resolve("install/cluster"), true);
    startAgents();
    run(directory.resolve("install/history"), true);
    run(directory.resolve("warm"), true);
    daemons.stopAll();
    return backends.checks();
  }

  /// Starts the installed site, and returns all that its users can see: a text for each subject.
  ///
  /// @param checks the health checks to wait for
  /// @param alertRules the text of `alerts.yml`
  /// @param isRelease whether each exit code must be the one that its script names
  Map<String, String> observe(
      SiteClients clients, Set<String> checks, String alertRules, boolean isRelease)
      throws Exception {
    startServers();
    start("provider");
    startAgents();
    daemons.untilAsserted(
        "all health checks", () -> assertThat(backends.checks()).containsAll(checks));
    run(directory.resolve("warm"), isRelease);
    String firstScrape = shell("scrape metrics").output();

    Map<String, String> seen = new TreeMap<>();
    clients.ask(directory).forEach((what, text) -> seen.put(what + " at the start", text));
    List<Path> scripts = new ArrayList<>(SiteFiles.list(directory.resolve("scripts")));
    if (TestSize.isFull()) {
      scripts.addAll(SiteFiles.list(directory.resolve("audits")));
    }
    for (Path script : scripts) {
      run(script, isRelease).forEach((line, code) -> seen.put("exit code of " + line, code));
    }
    clients.ask(directory).forEach((what, text) -> seen.put(what + " after the scripts", text));

    String[] lastScrape = new String[1];
    daemons.untilAsserted(
        "metrics without a change in progress",
        () -> {
          lastScrape[0] = shell("scrape metrics").output();
          assertThat(FiringAlerts.inProgress(lastScrape[0])).isEmpty();
        });
    daemons.close();
    FiringAlerts.of(alertRules, firstScrape, lastScrape[0], directory)
        .forEach((alert, severity) -> seen.put("alert " + alert, severity));
    backends.requests().forEach((check, text) -> seen.put("health check " + check, text));

    Map<String, String> named = new TreeMap<>();
    seen.forEach((what, text) -> named.put(files.withNamedPorts(what), files.withNamedPorts(text)));
    return named;
  }

  private void startServers() throws Exception {
    start("bind");
    start("node");
    daemons.until("the node is ready", () -> shell("scrape readyz").run().exitCode() == 0);
    try (Api api = api()) {
      daemons.until(
          "the node uses its newest format",
          () -> {
            var status = (StatusResponse) api.call("Status", "");
            return status.getFormatVersion() == status.getNewestFormatVersion();
          });
    }
    isServing = true;
  }

  /// A release has no AOT cache. So the first command that calls the node archives its classes,
  /// which saves CPU time in all later JVMs of that build.
  private Map<String, String> javaOptions(boolean mayArchive) {
    Path home = launcher.getParent().getParent();
    String options = Processes.JAVA_OPTIONS;
    if (!Files.exists(home.resolve("cache"))) {
      Path archive = directory.resolveSibling(home.getFileName() + ".jsa");
      if (Files.exists(archive)) {
        options += " -XX:SharedArchiveFile=../" + archive.getFileName();
      } else if (mayArchive) {
        options += " -XX:ArchiveClassesAtExit=../" + archive.getFileName();
      }
    }
    return Map.of("HOLDFAST_JAVA_OPTIONS", options);
  }

  private void startAgents() throws Exception {
    long started = Instant.now().getEpochSecond();
    start("planner");
    start("enactor");
    try (Api api = api()) {
      daemons.until(
          "the planner has read its files and reported",
          () ->
              ((ListDriftResponse) api.call("ListDrift", ""))
                  .getPlannersList().stream()
                      .anyMatch(it ->
                          it.getReportedAt().getSeconds() > started && it.getZoneCount() > 0));
    }
  }

  private Api api() throws IOException {
    Path certs = directory.resolve("certs");
    return new Api(
        "127.0.0.1:" + files.port("grpc"),
        TlsFiles.of(
            certs.resolve("ca.crt"), certs.resolve("operator.crt"), certs.resolve("operator.key")),
        daemons::requireRunning);
  }

  private void start(String service) throws IOException {
    String command = String.join(" ", SiteFiles.lines(directory.resolve("services/" + service)));
    daemons.start(
        shell("exec " + command)
            .withVariables(javaOptions(false))
            .logTo(directory.resolve(service + ".log")));
  }

  /// Runs the lines of a script, and returns their exit codes. `scripts.log` gets their output.
  private Map<String, String> run(Path script, boolean checksExitCodes) throws Exception {
    Map<String, String> codes = new LinkedHashMap<>();
    for (String line : SiteFiles.lines(script)) {
      if (line.startsWith(AWAIT)) {
        daemons.until(line, () -> shell(line.substring(AWAIT.length())).run().exitCode() == 0);
        continue;
      }
      Program.Result result = shell(line).run();
      String code = Integer.toString(result.exitCode());
      Files.writeString(
          directory.resolve("scripts.log"),
          "$ %s\n%s[exit %s]\n".formatted(line, result.output(), code),
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
      String[] parts = line.split(" # exit ");
      if (checksExitCodes) {
        assertThat(code)
            .as("the exit code of %s, which printed: %s", line, result.output())
            .isIn((Object[]) (parts.length > 1 ? parts[1] : "0").split("\\D+"));
      }
      assertThat(codes.put(script.getFileName() + ": " + parts[0], code))
          .as("an earlier line of %s that is the same as %s", script, line)
          .isNull();
    }
    return codes;
  }

  private Program shell(String line) {
    return Program.of("sh", "-c", ". ./profile; " + line)
        .in(directory)
        .withoutVariables(name -> name.startsWith("HOLDFAST_") || name.startsWith("GIT_"))
        .withVariables(
            Map.of(
                "PATH",
                launcher.getParent() + ":" + System.getenv("PATH") + ":/usr/sbin",
                "JAVA_HOME",
                System.getProperty("java.home")))
        .withVariables(javaOptions(isServing));
  }

  @Override
  public void close() throws IOException {
    daemons.close();
    backends.close();
  }
}
