package dev.holdfast.chaos.bench;

import dev.holdfast.agents.outside.Adoption;
import dev.holdfast.agents.outside.DnsUpdateTarget;
import dev.holdfast.agents.outside.TargetEnactor;
import dev.holdfast.agents.outside.TargetZone;
import dev.holdfast.agents.outside.TsigKey;
import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.EmptyZone;
import dev.holdfast.chaos.cluster.TemporaryDirectory;
import dev.holdfast.chaos.measure.Comparison;
import dev.holdfast.chaos.measure.Comparison.Quantity;
import dev.holdfast.chaos.measure.Rounds;
import dev.holdfast.chaos.measure.WrongResultException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.lab.NameServer;
import dev.holdfast.process.Program;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.EnactMode;
import dev.holdfast.v1.EnactPlanRequest;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RecordSet;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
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

/// Measures how fast an enactor writes plans that change every address of a zone to another DNS
/// server, beside `nsupdate` with 500 record sets a message. Both take turns with the same changes
/// at the same server; the medians are printed. The enactor's time begins when the plan is live in
/// the store; the time of its updates alone begins with the first one.
final class TargetSpeed {

  private static final int ENDPOINTS = 100_000;
  private static final int SETS_A_MESSAGE = 500;
  private static final String ZONE = "enacted.example.";
  private static final DomainName TOP = DomainName.of(ZONE);
  private static final String PLAIN_ZONE = "plain.example.";
  private static final int ROUNDS = 5;
  private static final Duration MAX = Duration.ofMinutes(5);

  private final HoldfastClient client;
  private final int endpoints;
  private final PrintWriter out;
  private final Rounds rounds = new Rounds(new PrintWriter(System.err));
  private final Comparison results = new Comparison("enactor", "`nsupdate`", rounds);
  private int plan;

  private TargetSpeed(HoldfastClient client, int endpoints, PrintWriter out) {
    this.client = client;
    this.endpoints = endpoints;
    this.out = out;
  }

  /// Prints a table. Exits with 0, with 1 if a server did not hold the plan in the end, and with 2
  /// for wrong arguments.
  static void main(String[] args) throws Exception {
    List<String> arguments = List.of(args);
    List<String> names = arguments.stream().skip(1).toList();
    List<String> known = Stream.of(NameServer.Kind.values()).map(TargetSpeed::name).toList();
    if (!known.containsAll(names)
        || !arguments.stream().limit(1).allMatch(one -> one.matches("[1-9][0-9]{0,5}"))) {
      System.err.println(
          "usage: TargetSpeed [ENDPOINTS [SERVER...]], 1 to 999999, of "
              + String.join(", ", known));
      System.exit(2);
    }
    int endpoints = arguments.isEmpty() ? ENDPOINTS : Integer.parseInt(args[0]);
    List<NameServer.Kind> servers =
        Stream.of(NameServer.Kind.values())
            .filter(kind -> names.isEmpty() || names.contains(name(kind)))
            .toList();
    ClusterOptions options =
        ClusterOptions.small("target-speed")
            .withJvm(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx1500m"));
    try (Cluster cluster = Cluster.start(options);
        HoldfastClient client = cluster.client("target-speed")) {
      new TargetSpeed(client, endpoints, new PrintWriter(System.out, true)).run(servers);
    } catch (WrongResultException wrong) {
      System.err.println("Wrong: " + wrong.getMessage());
      System.exit(1);
    }
    System.exit(0);
  }

  private static String name(NameServer.Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  private void run(List<NameServer.Kind> servers) throws Exception {
    client.zones().create(EmptyZone.named(ZONE));

    enact(seal(++plan));
    for (NameServer.Kind kind : servers) {
      TemporaryDirectory directory = TemporaryDirectory.create("target-speed");
      try (NameServer server =
          NameServer.start(kind, directory.path(), List.of(ZONE, PLAIN_ZONE), records(plan))) {
        Path key = Files.writeString(directory.path().resolve("key"), NameServer.KEY);
        compare(kind, server, key);
      } finally {
        directory.delete();
      }
    }
    out.print(results.markdown());
    out.flush();
  }

  private void compare(NameServer.Kind kind, NameServer server, Path key) throws Exception {
    TimedTarget target =
        new TimedTarget(new DnsUpdateTarget(name(kind), server.address(), TsigKey.read(key)));
    new Adoption(client, target, TOP).adopt();
    TargetEnactor enactor =
        new TargetEnactor(client, target, List.of(TOP), true, Duration.ofHours(1));
    Thread thread =
        Thread.ofPlatform()
            .start(() -> {
              try {
                enactor.run();
              } catch (InterruptedException end) {
                // The measurement is over.
              }
            });
    Quantity whole = new Quantity(name(kind) + ", from the live plan", "/s");
    Quantity updates = new Quantity(name(kind) + ", the updates alone", "/s");
    try {
      rounds.repeat(
          "round",
          ROUNDS,
          _ -> {
            plan++;
            double plain = endpoints / nsupdate(server, key);
            awaitIdle(server);
            results.add(whole, endpoints / enactor(target), plain);
            results.add(updates, endpoints / target.seconds(), plain);
          });
    } finally {
      thread.interrupt();
      thread.join();
    }
  }

  private static String label(int number) {
    return "e%06d".formatted(number);
  }

  private static String address(int plan) {
    return "192.0.2." + plan;
  }

  private String records(int plan) {
    return IntStream.range(0, endpoints)
        .mapToObj(i -> "%s A %s%n".formatted(label(i), address(plan)))
        .collect(Collectors.joining());
  }

  /// @return seconds
  private double nsupdate(NameServer server, Path key) throws IOException, InterruptedException {
    StringBuilder commands =
        new StringBuilder(
            "server 127.0.0.1 %d%nzone %s%n".formatted(server.address().getPort(), PLAIN_ZONE));
    for (int i = 0; i < endpoints; i++) {
      String owner = label(i) + "." + PLAIN_ZONE;
      commands.append("update delete %s A%n".formatted(owner));
      commands.append("update add %s 60 A %s%n".formatted(owner, address(plan)));
      if (i % SETS_A_MESSAGE == SETS_A_MESSAGE - 1) {
        commands.append("send\n");
      }
    }
    commands.append("send\n");
    Path file = Files.writeString(key.resolveSibling("commands"), commands);
    long start = System.nanoTime();
    Program.Result result =
        Program.of("nsupdate", "-v", "-k", key.toString(), file.toString()).run();
    double seconds = (System.nanoTime() - start) / 1e9;
    check(
        result.exitCode() == 0
            && address(server, label(0) + "." + PLAIN_ZONE).equals(address(plan))
            && address(server, label(endpoints - 1) + "." + PLAIN_ZONE).equals(address(plan)),
        "nsupdate failed: " + result.output());
    return seconds;
  }

  /// @return seconds from when the plan is live in the store until the server has taken all of it
  private double enactor(TimedTarget target) throws InterruptedException {
    long generation = seal(plan);
    target.reset();
    enact(generation);
    long start = System.nanoTime();
    while (target.written() < endpoints) {
      check(System.nanoTime() - start < MAX.toNanos(), target + " does not take the plan");
      Thread.sleep(5);
    }
    check(isWhole(target.read(TOP), generation), target + " does not hold the plan");
    return (target.end() - start) / 1e9;
  }

  private boolean isWhole(TargetZone held, long generation) {
    return held.endpoints().values().stream().filter(one -> one.generation() == generation).count()
        == endpoints;
  }

  /// Waits until the enactor has written a change of one more name, and so all before it.
  private void awaitIdle(NameServer server) throws IOException, InterruptedException {
    String owner = "idle-%d.%s".formatted(plan, ZONE);
    client
        .recordSets()
        .put(PutRecordSetsRequest.newBuilder().addRecordSets(set(plan).setName(owner)).build());
    while (!address(server, owner).equals(address(plan))) {
      Thread.sleep(20);
    }
  }

  private static String address(NameServer server, String owner) throws IOException {
    Record question = Record.newRecord(Name.fromString(owner), Type.A, DClass.IN);
    return new SimpleResolver(server.address())
        .send(Message.newQuery(question)).getSection(Section.ANSWER).stream()
            .map(Record::rdataToString)
            .collect(Collectors.joining(" "));
  }

  private static void check(boolean right, String otherwise) {
    if (!right) {
      throw new WrongResultException(otherwise);
    }
  }

  private static RecordSet.Builder set(int plan) {
    return RecordSet.newBuilder().setType("A").setTtlSeconds(60).addValues(address(plan));
  }

  private long seal(int plan) {
    List<PlannedEndpoint> contents =
        IntStream.range(0, endpoints)
            .mapToObj(i ->
                PlannedEndpoint.newBuilder()
                    .setName(label(i) + "." + ZONE)
                    .addRecordSets(set(plan))
                    .build())
            .toList();
    return client.plans().submit("target speed", () -> contents).getGeneration();
  }

  private void enact(long generation) {
    client
        .plans()
        .enact(
            EnactPlanRequest.newBuilder()
                .setGeneration(generation)
                .setAllEndpoints(true)
                .setMode(EnactMode.ENACT_MODE_ATOMIC)
                .build());
  }
}
