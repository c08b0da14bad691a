package dev.holdfast.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.holdfast.process.Program;
import dev.holdfast.testing.SelfSignedCertificate;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Goal: `./mvnw` fetches and verifies the pinned Maven with whichever of curl, wget and unzip the
/// machine has, and uses the same proxy and password as curl in the same environment.
///
/// The Maven of these tests is a script that prints its arguments.
@Tag("thorough")
class MavenWrapperIT {

  private static final String ARCHIVE = "/org/apache/maven/apache-maven-1.0-bin.zip";
  private static final String ALL_TOOLS = "curl wget unzip";
  private static final String BASIC_TOOLS =
      "sh env sed tr cat grep head sort ls uname dirname basename readlink mktemp mkdir mv rm chmod"
          + " sha256sum";

  private static final Set<PosixFilePermission> EXECUTABLE =
      PosixFilePermissions.fromString("rwxr-xr-x");
  private static final AtomicInteger DOWNLOADS = new AtomicInteger();

  @TempDir static Path directory;
  private static byte[] archive;
  private static HttpsServer mirror;
  private static HttpServer plainMirror;
  private static TunnelProxy proxy;

  @TempDir Path tree;
  @TempDir Path home;

  @BeforeAll
  static void startMirrorsAndProxy() throws Exception {
    Path mvn = Files.writeString(directory.resolve("mvn"), "#!/bin/sh\necho \"Maven got $*\"\n");
    archive = zip(Files.setPosixFilePermissions(mvn, EXECUTABLE));
    mirror = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    var certificate = SelfSignedCertificate.create(directory, "repo.mirror.test", "ip:127.0.0.1");
    mirror.setHttpsConfigurator(new HttpsConfigurator(certificate.context()));
    plainMirror = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    for (HttpServer server : List.of(mirror, plainMirror)) {
      server.createContext("/", MavenWrapperIT::serve);
      server.start();
    }
    int port = mirror.getAddress().getPort();
    proxy = new TunnelProxy(port);
    Files.writeString(
        directory.resolve(".curlrc"),
        "insecure\nresolve = repo.mirror.test:%d:127.0.0.1\n".formatted(port));
    Files.writeString(directory.resolve(".wgetrc"), "check_certificate = quiet\n");
  }

  @AfterAll
  static void stopMirrorsAndProxy() throws IOException {
    proxy.close();
    mirror.stop(0);
    plainMirror.stop(0);
  }

  @BeforeEach
  void copyTheScripts() throws Exception {
    Program.of("cp", "-Rp", "mvnw", ".mvn", tree.toString()).in(Script.tree()).output();
    pin(archive);
    DOWNLOADS.set(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {ALL_TOOLS, "curl", "wget", "unzip"})
  void fetchesMavenOnceFromTheMirror(String tools) throws Exception {
    Program mvnw = mvnw(tools, plainUrl(), "");

    assertThat(mvnw.output()).contains("Maven got validate");
    assertThat(mvnw.output()).contains("Maven got validate").doesNotContain("fetching");
    assertThat(DOWNLOADS).hasValue(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {ALL_TOOLS, "curl"})
  void refusesAnArchiveWithAnotherChecksum(String tools) throws Exception {
    pin("another archive".getBytes(UTF_8));

    Program.Result run = mvnw(tools, plainUrl(), "").run();

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.output()).contains("SHA-256").doesNotContain("Maven got");
    assertNothingIsKept();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          repo.mirror.test | https_proxy=ADDRESS                                  | anonymous
          repo.mirror.test | HTTPS_PROXY=http://ada:p%40s+s:1%@ADDRESS/           | ada:p@s+s:1%
          repo.mirror.test | https_proxy=;all_proxy=ada@ADDRESS                   | ada:
          repo.mirror.test | http_proxy=ADDRESS                                   | direct
          repo.mirror.test | https_proxy=ADDRESS;no_proxy=*                       | direct
          repo.mirror.test | https_proxy=ADDRESS;NO_PROXY=a.test, .Mirror.test    | direct
          repo.mirror.test | https_proxy=ADDRESS;no_proxy=ror.test,*.mirror.test  | anonymous
          127.0.0.1        | https_proxy=ADDRESS;no_proxy=::1,127.0.0.0/8         | direct
          127.0.0.1        | https_proxy=ADDRESS;no_proxy=127.0.0.2/31,127.0.0.11 | anonymous
          """)
  void takesTheSameWayAsCurl(String host, String variables, String way) throws Exception {
    with(variables, Program.of("curl", "-fsSL", "-o", "/dev/null", url(host) + ARCHIVE)).output();
    assertThat(proxy.takeUser().orElse("direct")).as("the way of curl").isEqualTo(way);

    assertThat(mvnw(ALL_TOOLS, url(host), variables).output()).contains("Maven got validate");

    assertThat(proxy.takeUser().orElse("direct")).isEqualTo(way);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          HTTPS_PROXY=http://ada:secret@ADDRESS  | ada:secret
          all_proxy=ADDRESS                      | anonymous
          https_proxy=ADDRESS;no_proxy=*         | direct
          https_proxy=ADDRESS;NO_PROXY=127.0.0.1 | direct
          """)
  void wgetGetsTheVariablesThatOnlyCurlReads(String variables, String way) throws Exception {
    assertThat(mvnw("wget", url("127.0.0.1"), variables).output()).contains("Maven got validate");

    assertThat(proxy.takeUser().orElse("direct")).isEqualTo(way);
  }

  @ParameterizedTest
  @CsvSource({
    "curl,  ada:wrong@ADDRESS,         407",
    "curl,  ftp://ada:wrong@ADDRESS,   Unsupported proxy",
    "curl,  ada:wrong@127.0.0.1:99999, Unsupported proxy",
    "unzip, ada:wrong@ADDRESS,         needs curl or wget"
  })
  void reportsAProblemWithTheProxyInOneLineWithoutThePassword(
      String tools, String value, String cause) throws Exception {
    Program.Result run = mvnw(tools, url("127.0.0.1"), "https_proxy=" + value).run();
    proxy.takeUser();

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.output().replaceFirst("^fetching .*\n", ""))
        .hasLineCount(1)
        .contains("https_proxy", cause)
        .doesNotContain(":wrong");
    assertNothingIsKept();
  }

  @Test
  void fallsBackOnTheMavenOfTheMachine() throws Exception {
    Program mvnw = mvnw("curl", plainUrl() + "/missing", "");
    Files.createSymbolicLink(tree.resolve("bin/mvn"), directory.resolve("mvn"));

    assertThat(mvnw.output()).contains("404", "using the mvn on PATH", "Maven got validate");
  }

  private void assertNothingIsKept() throws IOException {
    try (Stream<Path> files = Files.walk(home)) {
      assertThat(files.filter(Files::isRegularFile)).isEmpty();
    }
  }

  private void pin(byte[] content) throws Exception {
    Files.writeString(
        tree.resolve(".mvn/wrapper/maven-wrapper.properties"),
        "distributionUrl=%s\ndistributionSha256Sum=%s\n"
            .formatted(
                plainUrl() + "/missing" + ARCHIVE,
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content))));
  }

  /// `./mvnw validate` on a machine that has only a JDK, the basic programs and `tools`.
  private Program mvnw(String tools, String repository, String variables) throws Exception {
    Path bin = Files.createDirectory(tree.resolve("bin"));
    String link = "for tool in %s %s; do ln -s \"$(command -v $tool)\" . || exit; done";
    Program.of("sh", "-c", link.formatted(BASIC_TOOLS, tools)).in(bin).output();
    return with(variables, Program.of(tree.resolve("mvnw").toString(), "validate"))
        .withVariables(
            Map.of(
                "PATH", bin.toString(),
                "JAVA_HOME", System.getProperty("java.home"),
                "HOLDFAST_NO_DOWNLOAD", "1",
                "MAVEN_USER_HOME", home.toString(),
                "MVNW_REPOURL", repository));
  }

  private static Program with(String variables, Program program) {
    program
        .in(directory)
        .withoutVariables(name ->
            name.matches("(?i).*_proxy|.*java.*_options|mvnw_.*|curl_home|xdg_config_home|wgetrc"))
        .withVariables(Map.of("HOME", directory.toString()));
    Stream.of(variables.replace("ADDRESS", proxy.address()).split(";"))
        .filter(variable -> !variable.isEmpty())
        .map(variable -> variable.split("=", 2))
        .forEach(parts -> program.withVariables(Map.of(parts[0], parts[1])));
    return program;
  }

  private static String url(String host) {
    return "https://%s:%d".formatted(host, mirror.getAddress().getPort());
  }

  private static String plainUrl() {
    return "http://127.0.0.1:" + plainMirror.getAddress().getPort();
  }

  /// The file system for zip files, unlike `ZipOutputStream`, can mark a file as executable.
  private static byte[] zip(Path mvn) throws IOException {
    Path file = directory.resolve("maven.zip");
    var options = Map.of("create", true, "enablePosixFileAttributes", true);
    try (FileSystem zip = FileSystems.newFileSystem(file, options)) {
      Path entry = Files.createDirectories(zip.getPath("apache-maven-1.0/bin")).resolve("mvn");
      Files.setPosixFilePermissions(Files.copy(mvn, entry), EXECUTABLE);
    }
    return Files.readAllBytes(file);
  }

  /// Redirects once, and refuses a request that carries the password of the proxy.
  private static void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      if (exchange.getRequestHeaders().containsKey("Proxy-Authorization")) {
        exchange.sendResponseHeaders(400, -1);
      } else if (path.equals(ARCHIVE)) {
        exchange.getResponseHeaders().add("Location", "/moved.zip");
        exchange.sendResponseHeaders(302, -1);
      } else if (path.equals("/moved.zip")) {
        DOWNLOADS.incrementAndGet();
        exchange.sendResponseHeaders(200, archive.length);
        exchange.getResponseBody().write(archive);
      } else {
        exchange.sendResponseHeaders(404, -1);
      }
    }
  }
}
