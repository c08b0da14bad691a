package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.process.Program;
import dev.holdfast.server.TestCluster;
import dev.holdfast.server.TestNodeFile;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// A real node with access control, and a zone of 30 hosts with the recommended settings. The
/// settings, the roles, the keys and the configurations of the programs come from the manual's
/// text.
final class RecommendedZone implements AutoCloseable {

  private static final Path TASKS = Path.of("../../docs/tasks");
  private static final String PROGRAMS = "update-clients.md";
  private static final String POWERDNS = "powerdns-api.md";
  private static final String HTTP_IN_MANUAL = "127.0.0.1:7301";
  private static final String PORT_IN_MANUAL = "7211";
  private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");
  private static final Pattern INTO_FILE = Pattern.compile("\\(umask 077; (.*) > (\\S+)\\)");
  private static final int HOSTS = 30;

  private final TestCluster cluster =
      TestCluster.start(TestNodeFile.single().withSecret().with("powerdns_api.enabled", true));
  private final int port = cluster.leader().config().self().dns().port();
  private final Path directory;

  RecommendedZone(Path directory) throws IOException {
    this.directory = directory;
    run("holdfast access grant ada admin --store").succeeded();
    // Without TLS, the request for the metrics has no other name.
    run("holdfast access grant anonymous reader --store").succeeded();
    run("holdfast access enable").succeeded();
    Files.writeString(
        directory.resolve("eu.example.zone"),
        "$ORIGIN eu.example.\n$TTL 60\n@ SOA ns1 hostmaster 1 3600 600 604800 60\n@ NS ns1\nns1 A 127.0.0.1\n"
            + IntStream.rangeClosed(1, HOSTS)
                .mapToObj(i -> "host%d A 198.51.100.%1$d\n".formatted(i))
                .collect(Collectors.joining()));
    run("holdfast zone import eu.example.zone").succeeded();
    run("holdfast zone create 2.0.192.in-addr.arpa. --name-server ns1.eu.example.").succeeded();
    runAll(recommendedSettings());
  }

  /// The manual's commands for the zone `eu.example.`, one in each line.
  static String recommendedSettings() throws IOException {
    return block("guards.md", "Recommended settings", "sh");
  }

  /// The arguments of a `holdfast` command, as a shell would split them.
  static Stream<String> arguments(String line) {
    assertThat(line).startsWith("holdfast ");
    return WORD.matcher(line)
        .results()
        .skip(1)
        .map(word -> word.group(1) == null ? word.group() : word.group(1));
  }

  private static String block(String page, String heading, String language) throws IOException {
    Pattern block = Pattern.compile("(?ms)^ *```%s\n(.*?)^ *```$".formatted(language));
    return Stream.of(Files.readString(TASKS.resolve(page)).split("(?m)^##+ "))
        .filter(section -> section.startsWith(heading + "\n"))
        .flatMap(section -> block.matcher(section).results())
        .findFirst()
        .orElseThrow(() ->
            new AssertionError("%s has no %s block under '%s'".formatted(page, language, heading)))
        .group(1);
  }

  /// Runs the commands that the manual gives for a program.
  void follow(String heading) throws IOException {
    runAll(block(PROGRAMS, heading, "sh"));
  }

  /// Runs the commands that give a tool its token for the PowerDNS API.
  void createPowerDnsToken() throws IOException {
    runAll(block(POWERDNS, "Enable the API", "sh"));
  }

  /// The manual's configuration of a tool that uses the PowerDNS API.
  String powerDnsConfiguration(String heading, String language) throws IOException {
    return withHttpAddress(block(POWERDNS, heading, language));
  }

  /// A text of the manual with this node's HTTP address.
  String withHttpAddress(String text) {
    return text.replace(HTTP_IN_MANUAL, cluster.leader().config().self().http().toString());
  }

  private void runAll(String commands) throws IOException {
    for (String line : commands.lines().map(String::strip).toList()) {
      var redirected = INTO_FILE.matcher(line);
      if (redirected.matches()) {
        Files.writeString(
            directory.resolve(redirected.group(2)), run(redirected.group(1)).succeeded().out());
      } else {
        run(line).succeeded();
      }
    }
  }

  /// Runs a command as the admin. It finds the files of the test's directory.
  Cli run(String line) {
    return Cli.at(
        cluster.grpcAddresses(),
        arguments(line)
            .map(word ->
                Files.isRegularFile(directory.resolve(word))
                    ? directory.resolve(word).toString()
                    : word)
            .toArray(String[]::new));
  }

  /// The manual's configuration of a program, with this node's port and the secret of `keyFile`.
  String configuration(String heading, String language, String keyFile) throws IOException {
    String secret =
        Files.readString(directory.resolve(keyFile)).split("secret \"")[1].split("\"")[0];
    return block(PROGRAMS, heading, language)
        .replace(PORT_IN_MANUAL, String.valueOf(port))
        .replaceAll("\\bSECRET\\b", secret);
  }

  /// A program that runs in the test's directory, and uses no proxy.
  Program program(String... command) {
    return Program.of(command)
        .in(directory)
        .withoutVariables(name -> name.toLowerCase(Locale.ROOT).endsWith("_proxy"));
  }

  String server() {
    return "127.0.0.1:" + port;
  }

  List<Record> records(String name, String type) throws IOException {
    SimpleResolver node = new SimpleResolver(new InetSocketAddress("127.0.0.1", port));
    node.setTimeout(TestTimeouts.WAIT);
    return node.send(
            Message.newQuery(Record.newRecord(Name.fromString(name), Type.value(type), DClass.IN)))
        .getSection(Section.ANSWER);
  }

  List<String> values(String name, String type) throws IOException {
    return records(name, type).stream().map(Record::rdataToString).toList();
  }

  /// Some programs only log a refusal, so their exit codes do not show it.
  void assertNothingWasRefused() {
    assertThat(cluster.leader().currentMetrics().lines())
        .as(() -> run("holdfast status --output json").out())
        .noneMatch(line -> line.startsWith("holdfast_dns_updates_refused{"));
  }

  /// Changes one host after another until the zone's budget refuses, and returns how many passed.
  int spendBudget() {
    for (int host = 1; host <= HOSTS; host++) {
      Cli put = run("holdfast records put host%d.eu.example. 60 A 203.0.113.1".formatted(host));
      if (put.exitCode() != 0) {
        assertThat(put.err()).contains("max-endpoints-changed");
        return host - 1;
      }
    }
    throw new AssertionError("the recommended guards let a script change every host");
  }

  @Override
  public void close() {
    cluster.close();
  }
}
