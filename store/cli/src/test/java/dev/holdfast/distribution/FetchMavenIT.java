package dev.holdfast.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.holdfast.process.JavaCommand;
import dev.holdfast.process.Program;
import dev.holdfast.testing.SelfSignedCertificate;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: the download of Maven uses the same proxy and password as curl in the same environment.
@Tag("thorough")
class FetchMavenIT {

  @TempDir static Path directory;
  private static byte[] archive;
  private static HttpsServer mirror;
  private static TunnelProxy proxy;

  @TempDir Path home;

  @BeforeAll
  static void startMirrorAndProxy() throws Exception {
    Program.of(JavaCommand.tool("javac"), "-d", directory.toString(), ".mvn/FetchMaven.java")
        .in(Script.tree())
        .output();
    Files.writeString(directory.resolve("hosts"), "127.0.0.1 repo.mirror.test\n");
    var bytes = new ByteArrayOutputStream();
    try (var zip = new ZipOutputStream(bytes)) {
      zip.putNextEntry(new ZipEntry("maven/bin/mvn"));
    }
    archive = bytes.toByteArray();
    mirror = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    var certificate = SelfSignedCertificate.create(directory, "repo.mirror.test", "ip:127.0.0.1");
    mirror.setHttpsConfigurator(new HttpsConfigurator(certificate.context()));
    mirror.createContext("/", FetchMavenIT::serve);
    mirror.start();
    proxy = new TunnelProxy(mirror.getAddress().getPort());
  }

  @AfterAll
  static void stopMirrorAndProxy() throws IOException {
    proxy.close();
    mirror.stop(0);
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
    String resolved = "repo.mirror.test:%d:127.0.0.1".formatted(mirror.getAddress().getPort());
    with(
            variables,
            "curl",
            "-q",
            "-fsSL",
            "--insecure",
            "--resolve",
            resolved,
            "-o",
            "/dev/null",
            url(host))
        .output();
    assertThat(proxy.takeUser().orElse("direct")).as("the way of curl").isEqualTo(way);

    fetch(host, variables).output();

    assertThat(proxy.takeUser().orElse("direct")).isEqualTo(way);
    assertThat(home.resolve("maven/bin/mvn")).isExecutable();
  }

  @ParameterizedTest
  @CsvSource({
    "ada:wrong@ADDRESS,          HTTP 407",
    "socks5://ada:wrong@ADDRESS, must name an HTTP proxy",
    "ada:wrong@127.0.0.1:99999,  must name an HTTP proxy"
  })
  void reportsAProblemWithTheProxyInOneLineWithoutThePassword(String value, String cause)
      throws Exception {
    Program.Result run = fetch("repo.mirror.test", "https_proxy=" + value).run();
    proxy.takeUser();

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.output())
        .hasLineCount(1)
        .contains("https_proxy", cause)
        .doesNotContain(":wrong");
    assertThat(home).isEmptyDirectory();
  }

  private Program fetch(String host, String variables) throws Exception {
    return with(
        variables,
        JavaCommand.tool("java"),
        "-XX:TieredStopAtLevel=1",
        "-Djdk.net.hosts.file=hosts",
        "-Djavax.net.ssl.trustStore=" + SelfSignedCertificate.FILE,
        "-Djavax.net.ssl.trustStorePassword=" + SelfSignedCertificate.PASSWORD,
        "--class-path=.",
        "FetchMaven",
        url(host),
        HexFormat.of().formatHex(MessageDigest.getInstance("SHA-512").digest(archive)),
        home.resolve("maven").toString());
  }

  private static Program with(String variables, String... command) {
    Program program =
        Program.of(command)
            .in(directory)
            .withoutVariables(
                name -> name.toLowerCase(Locale.ROOT).matches(".*_proxy|.*java.*_options"));
    for (String variable : variables.replace("ADDRESS", proxy.address()).split(";")) {
      String[] parts = variable.split("=", 2);
      program.withVariables(Map.of(parts[0], parts[1]));
    }
    return program;
  }

  private static String url(String host) {
    return "https://%s:%d/moved".formatted(host, mirror.getAddress().getPort());
  }

  /// Redirects once, and refuses a request that carries the password of the proxy.
  private static void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      if (exchange.getRequestHeaders().containsKey("Proxy-Authorization")) {
        exchange.sendResponseHeaders(400, -1);
      } else if (exchange.getRequestURI().getPath().equals("/moved")) {
        exchange.getResponseHeaders().add("Location", "/maven.zip");
        exchange.sendResponseHeaders(302, -1);
      } else {
        exchange.sendResponseHeaders(200, archive.length);
        exchange.getResponseBody().write(archive);
      }
    }
  }
}
