package dev.holdfast.chaos.signed;

import com.google.protobuf.Duration;
import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.report.Check;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.RefusedException;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.config.HostPort;
import dev.holdfast.v1.ConfirmDsRequest;
import dev.holdfast.v1.GetSigningRequest;
import dev.holdfast.v1.ParentServers;
import dev.holdfast.v1.SignZoneRequest;
import dev.holdfast.v1.Signing;
import dev.holdfast.v1.SigningSettings;
import dev.holdfast.v1.SigningStage;
import dev.holdfast.v1.UnsignZoneRequest;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.xbill.DNS.DClass;
import org.xbill.DNS.DSRecord;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Has a zone signed with the shortest times, lets a [KeyOperator] work on its keys, and reads it
/// at every node.
public final class SignedRun implements AutoCloseable {

  private static final java.time.Duration PAUSE = java.time.Duration.ofMillis(200);
  private static final java.time.Duration TIMEOUT = java.time.Duration.ofSeconds(1);

  /// For the first DS, if faults have delayed it to the end.
  private static final java.time.Duration FIRST_DS = java.time.Duration.ofSeconds(90);

  /// For the end of signing, which waits for the TTL of the DS.
  private static final java.time.Duration UNSIGNING = java.time.Duration.ofMinutes(3);

  private final Cluster cluster;
  private final String zone;
  private final List<String> names;
  private final ResolverCaches caches = new ResolverCaches();
  private final Validator validator = new Validator(caches);
  private final Parent parent;
  private final HoldfastClient client;
  private final KeyOperator operator;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Future<?>> tasks = new CopyOnWriteArrayList<>();
  private volatile boolean closed;

  /// @param names with addresses, which the run changes
  public SignedRun(Cluster cluster, String zone, List<String> names, long seed) throws IOException {
    this.cluster = cluster;
    this.zone = zone;
    this.names = names;
    this.parent = new Parent(DomainName.of(zone), ownAddress(cluster.nodes().getFirst()));
    SigningSettings.Builder settings =
        SigningSettings.newBuilder()
            .setValidity(seconds(60))
            // The external DNS server of a run gets no signatures, and no validator asks it.
            .setIgnoreTargets(true)
            .setPropagation(seconds(0))
            .setZskLifetime(seconds(1))
            .setKskLifetime(seconds(1))
            .setParentServers(
                ParentServers.newBuilder().addAddresses(HostPort.of(parent.address()).toString()));
    cluster.nodes().forEach(this::addNode);
    this.client = cluster.client("signer");
    client.signing().sign(SignZoneRequest.newBuilder().setZone(zone).setSettings(settings).build());
    this.operator = new KeyOperator(client.signing(), zone, settings.build(), parent, seed);
    tasks.add(threads.submit(this::operate));
  }

  /// Begins once the parent has a DS, so that every run validates answers.
  private Void operate() throws InterruptedException {
    long next = System.nanoTime();
    while (!closed) {
      if (validator.validated() > 0 && System.nanoTime() >= next) {
        operator.runCommand();
        next = System.nanoTime() + operator.nextPause().toNanos();
      }
      Thread.sleep(PAUSE);
    }
    return null;
  }

  static Duration seconds(int count) {
    return Duration.newBuilder().setSeconds(count).build();
  }

  /// The address at which `node` reaches this process.
  private static InetAddress ownAddress(NodeProcess node) throws IOException {
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(node.dnsAddress());
      return socket.getLocalAddress();
    }
  }

  /// Begins to read at `node`.
  public void addNode(NodeProcess node) {
    tasks.add(threads.submit(() -> read(node)));
  }

  private Void read(NodeProcess node) throws InterruptedException {
    SimpleResolver server = new SimpleResolver(node.dnsAddress());
    server.setEDNS(0, 1232, ExtendedFlags.DO, List.of());
    server.setTimeout(TIMEOUT);
    for (int turn = 0; !closed; turn++) {
      ask(node, server, zone, Type.DNSKEY);
      letParentFollow(node, server);
      ask(node, server, names.get(turn % names.size()), Type.A);
      ask(node, server, "missing-%d.%s".formatted(turn, zone), Type.A);
      Thread.sleep(PAUSE);
    }
    return null;
  }

  private void letParentFollow(NodeProcess node, SimpleResolver server) {
    List<Record> before = ask(node, server, zone, Type.SOA);
    List<Record> cds = ask(node, server, zone, Type.CDS);
    List<Record> after = ask(node, server, zone, Type.SOA);
    if (!before.isEmpty() && !cds.isEmpty() && !after.isEmpty()) {
      parent.follow((DSRecord) cds.getFirst(), serial(before), serial(after));
    }
  }

  private static long serial(List<Record> soa) {
    return ((SOARecord) soa.getFirst()).getSerial();
  }

  /// Resolvers try another node after an error, or when there is no response.
  ///
  /// @return the records of `type` in the answer
  private List<Record> ask(NodeProcess node, SimpleResolver server, String name, int type) {
    Instant sent = Instant.now();
    Message response;
    try {
      Record question = Record.newRecord(Name.fromConstantString(name), type, DClass.IN);
      response = server.send(Message.newQuery(question));
    } catch (IOException _) {
      return List.of();
    }
    if (response.getRcode() == Rcode.NOERROR || response.getRcode() == Rcode.NXDOMAIN) {
      parent.answer(caches);
      validator.validate(node.id(), response, sent);
    }
    return response.getSection(Section.ANSWER).stream().filter(it -> it.getType() == type).toList();
  }

  /// Ends the readers, and the signing: it would go on changing the store.
  public Check stop() throws InterruptedException {
    long deadline = System.nanoTime() + FIRST_DS.toNanos();
    while (validator.validated() == 0 && System.nanoTime() < deadline) {
      Thread.sleep(PAUSE);
    }
    close();
    List<String> against = new ArrayList<>(validator.violations());
    unsign().ifPresent(against::add);
    tasks.stream()
        .filter(task -> task.state() == Future.State.FAILED)
        .forEach(task -> against.add("a reader or the operator failed: " + task.exceptionNow()));
    if (validator.validated() == 0) {
      against.add("the zone never asked for a DS");
    }
    if (operator.wasAlwaysRefused()) {
      against.add("the store refused every command of the operator");
    }
    Map<String, Long> counts = validator.counts();
    counts.put("keys at the parent", (long) parent.keys());
    counts.putAll(operator.counts());
    return Check.of(
        "DNSSEC",
        "Every signature is valid, and fits all keys and DS records that a resolver can hold.",
        counts,
        against);
  }

  /// The parent has stopped, so the run confirms that the DS is gone. It repeats that, because a
  /// last answer of the parent may still arrive and end the confirmation.
  ///
  /// @return the fault, if the zone stays signed
  private Optional<String> unsign() throws InterruptedException {
    long deadline = System.nanoTime() + UNSIGNING.toNanos();
    GetSigningRequest read = GetSigningRequest.newBuilder().setZone(zone).build();
    try (HoldfastClient last = cluster.client("signer")) {
      for (Signing signing = last.signing().read(read).getSigning();
          signing.getStage() != SigningStage.SIGNING_STAGE_UNSIGNED;
          signing = last.signing().read(read).getSigning()) {
        if (System.nanoTime() > deadline) {
          return Optional.of("the zone stays signed after 'zone unsign': " + signing.getProblem());
        }
        if (signing.getStage() != SigningStage.SIGNING_STAGE_ENDING) {
          last.signing()
              .unsign(UnsignZoneRequest.newBuilder().setZone(zone).setDsTtl(seconds(1)).build());
        } else if (!signing.getParent().getConfirmed()) {
          confirmGone(last);
        }
        Thread.sleep(PAUSE);
      }
    }
    return Optional.empty();
  }

  private void confirmGone(HoldfastClient last) {
    try {
      last.signing()
          .confirmDs(
              ConfirmDsRequest.newBuilder()
                  .setZone(zone)
                  .setGone(true)
                  .setDsTtl(seconds(1))
                  .build());
    } catch (RefusedException refused) {
      // A wait that the operator had started may have ended meanwhile.
      if (!refused.names("not-signed")) {
        throw refused;
      }
    }
  }

  @Override
  public void close() {
    closed = true;
    threads.close();
    client.close();
    parent.close();
  }
}
