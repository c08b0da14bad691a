package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.process.Program;
import dev.holdfast.testing.dns.Unbound;
import dev.holdfast.v1.GetSigningRequest;
import dev.holdfast.v1.Signing;
import dev.holdfast.v1.SigningStage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.xbill.DNS.Type;

/// A zone that takes the place of `eu.example.` in the commands of `docs/tasks/dnssec.md`. It has a
/// resolver of its own, and every wait fails as soon as the resolver's client has had a failure.
final class ManualZone implements AutoCloseable {

  static final Duration TIMEOUT = Duration.ofMinutes(3);

  /// The TTL in seconds of all records that the test writes.
  static final int TTL = 10;

  /// The shortest validity gives the keys a TTL of 7 seconds. The propagation time covers the
  /// second by which unbound rounds TTLs up, and answers that are on their way.
  static final String PROPAGATION = "--propagation 3s";

  private static final String SHORT_TIMES = " --validity 1m " + PROPAGATION;
  private static final Pattern WORD = Pattern.compile("'[^']*'|\\S+");

  private static final String TEXT =
      """
      $ORIGIN %s
      $TTL %d
      @ SOA ns.test. host.test. %d 1 1 %d %2$d
      @ NS ns.test.
      mail A 192.0.2.25
      *.any A 192.0.2.1
      """;

  /// What all zones have in common.
  ///
  /// @param grpcAddresses of the nodes
  /// @param nodes the addresses at which the nodes answer DNS queries
  /// @param registry the server of the zone `test.`
  /// @param anchor the file with the key of `test.`
  record Site(
      ManualPage page,
      List<String> grpcAddresses,
      List<InetSocketAddress> nodes,
      HoldfastClient client,
      KnotSigner registry,
      Path anchor) {}

  private final Site site;
  private final String name;
  private final Path directory;
  private final Optional<String> parentInCluster;
  private final Unbound unbound;

  /// What stands in for the words of the page that a reader has to replace.
  private final Map<String, String> values = new HashMap<>();

  private List<InetSocketAddress> servers = List.of();
  private ResolverClient client;

  /// Delegates the zone at its parent, which is `test.` or else a zone of the cluster.
  ManualZone(Site site, String name, Path directory) throws IOException {
    this.site = site;
    this.name = name;
    this.directory = Files.createDirectories(directory);
    this.parentInCluster =
        Optional.of(name.substring(name.indexOf('.') + 1)).filter(it -> !it.equals("test."));
    if (parentInCluster.isPresent()) {
      prepare("records", "put", name, "" + TTL, "NS", "ns.test.");
    } else {
      site.registry().replace(name, Type.NS, TTL, List.of("ns.test."));
    }
    int port = site.nodes().getFirst().getPort();
    let("7211", port);
    let("@NODE", "@127.0.0.1 -p " + port);
    let("ADDRESS,ADDRESS", "127.0.0.1:" + site.registry().address().getPort());
    let("1d", TTL + "s");
    this.unbound = Unbound.strict(site.registry().address(), site.anchor(), file("unbound"));
  }

  String name() {
    return name;
  }

  boolean hasParentInCluster() {
    return parentInCluster.isPresent();
  }

  Path file(String file) {
    return directory.resolve(file);
  }

  /// Writes the zone's records to a file. The usual expire time ends before the shortest signature.
  Path zoneFile() throws IOException {
    return zoneFile(1, 40);
  }

  Path zoneFile(int serial, int expire) throws IOException {
    return Files.writeString(file(serial + ".zone"), TEXT.formatted(name, TTL, serial, expire));
  }

  void untilServedBy(InetSocketAddress server) {
    await(name + " at " + server)
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .until(() -> !KnotSigner.ask(server, name, Type.SOA).isEmpty());
  }

  /// Starts the resolver's client, once `first` answer for the zone.
  void serveAt(List<InetSocketAddress> first) throws Exception {
    await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .untilAsserted(() -> unbound.useServers(parentInCluster.orElse(name), site.nodes()));
    useServers(first);
    client = new ResolverClient(unbound, name);
    until("the first answers", () -> client.rounds() > 0);
  }

  /// The resolver asks the old and the new servers until the old NS records have expired.
  void changeNameServers(List<InetSocketAddress> next) throws Exception {
    useServers(Stream.concat(servers.stream(), next.stream()).distinct().toList());
    waitForTtl();
    useServers(next);
  }

  void useServers(List<InetSocketAddress> next) throws IOException, InterruptedException {
    unbound.useServers(name, next);
    servers = next;
  }

  /// Replaces the DS records at the parent.
  void submitDs(String... records) throws IOException {
    if (parentInCluster.isPresent()) {
      List<String> put = new ArrayList<>(List.of("records", "put", name, "" + TTL, "DS"));
      put.addAll(List.of(records));
      prepare(put.toArray(String[]::new));
    } else {
      site.registry().replace(name, Type.DS, TTL, List.of(records));
    }
  }

  /// Replaces `word` in all further commands.
  synchronized void let(String word, Object value) {
    values.put(word, value.toString());
  }

  /// Runs a command of the page, which has to succeed, and returns its output.
  String run(String command, String... options) throws IOException, InterruptedException {
    Cli result = attempt(command, options);
    assertThat(result.exitCode()).as("%s: %s", command, result).isZero();
    return result.out();
  }

  /// The same for a command whose output the page shows.
  String runAndCompare(String command) throws IOException, InterruptedException {
    String printed = run(command);
    site.page().compare(command, name, printed);
    return printed;
  }

  /// Runs a command of the page. The command that starts the signing gets the short times.
  Cli attempt(String command, String... options) throws IOException, InterruptedException {
    String line = site.page().use(command, options);
    if (line.startsWith("holdfast zone sign ") && is(SigningStage.SIGNING_STAGE_UNSIGNED)) {
      line += SHORT_TIMES;
    }
    List<String> words = words(line);
    if (words.getFirst().equals("holdfast")) {
      return holdfast(words.stream().skip(1).map(word -> word.replace("'", "")));
    }
    Program.Result result = Program.of("sh", "-c", String.join(" ", words)).in(directory).run();
    return new Cli(result.exitCode(), result.output(), result.errors());
  }

  private synchronized List<String> words(String line) {
    return WORD.matcher(line.replace(ManualPage.ZONE, name))
        .results()
        .map(word -> values.getOrDefault(word.group(), word.group()))
        .toList();
  }

  /// Runs a command that is no part of a procedure, and returns its output.
  String prepare(String... arguments) {
    Cli result = holdfast(Stream.of(arguments));
    assertThat(result.exitCode()).as("%s: %s", List.of(arguments), result).isZero();
    return result.out();
  }

  private Cli holdfast(Stream<String> arguments) {
    return Cli.at(
        site.grpcAddresses(),
        Stream.concat(arguments, Stream.of("--timeout=2m")).toArray(String[]::new));
  }

  Signing signing() {
    GetSigningRequest request = GetSigningRequest.newBuilder().setZone(name).build();
    return site.client().signing().read(request).getSigning();
  }

  boolean is(SigningStage stage) {
    return signing().getStage() == stage;
  }

  ResolverClient client() {
    return client;
  }

  Signing untilSigning(String what, Predicate<Signing> condition) {
    until(what, () -> condition.test(signing()));
    return signing();
  }

  void untilStage(SigningStage stage) {
    until(stage.toString(), () -> is(stage));
  }

  void untilSecure() {
    until("validated answers", client::isSecure);
  }

  /// Waits until the resolver has dropped all that it has now, and has been asked again.
  void waitForTtl() {
    Instant end = Instant.now().plusSeconds(TTL + 3);
    until("the end of the TTL", () -> Instant.now().isAfter(end));
    int rounds = client.rounds();
    until("further answers", () -> client.rounds() > rounds + 1);
  }

  void until(String what, Callable<Boolean> condition) {
    untilDespiteFailures(
        what,
        () -> {
          assertNoFailure();
          return condition.call();
        });
  }

  void untilDespiteFailures(String what, Callable<Boolean> condition) {
    await(what + " in " + name)
        .atMost(TIMEOUT)
        .dontCatchUncaughtExceptions()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(500))
        .until(condition);
  }

  void assertNoFailure() throws IOException {
    List<String> failures = client.failures();
    if (!failures.isEmpty()) {
      throw new AssertionError("%s: %s%n%s".formatted(name, failures, unbound.log()));
    }
  }

  /// Replaces the client by one that has had no failure. The resolver keeps its cache.
  void restartClient() {
    client.close();
    client = new ResolverClient(unbound, name);
  }

  @Override
  public void close() {
    if (client != null) {
      client.close();
    }
    unbound.close();
  }
}
