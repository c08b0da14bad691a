package dev.holdfast.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.Credentials;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.server.TestNodeFile;
import dev.holdfast.server.certificate.CertificateAuthority;
import dev.holdfast.tls.TlsFiles;
import dev.holdfast.v1.StatusResponse;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;

/// Voters with TLS, each run by the launcher of some release. There are two unless a test adds one,
/// because two voters accept no change unless both releases have stored it.
final class MixedCluster implements AutoCloseable {

  static final Duration TIMEOUT = Duration.ofMinutes(3);

  /// The name in the certificate of all callers.
  static final String CALLER = "operator";

  private static final String NAME = "mixed";

  /// One member.
  final class Member {
    private final String id;
    private final TestNodeFile.Member ports;
    private final Api api;
    private ChildProcess process;

    private Member(String id) throws IOException {
      this.id = id;
      this.ports = TestNodeFile.Member.onFreePorts(id, "127.0.0.1");
      authority.node(NAME, id, List.of("127.0.0.1"), Duration.ofDays(1)).write(directory, id);
      this.api = new Api(grpc(), tls, running::requireRunning);
    }

    Api api() {
      return api;
    }

    String id() {
      return id;
    }

    InetSocketAddress dns() {
      return new InetSocketAddress("127.0.0.1", ports.dns());
    }

    private String grpc() {
      return "127.0.0.1:" + ports.grpc();
    }

    /// Starts the member, after it has stopped the process that ran it before.
    void start(Path launcher) throws IOException {
      start(launcher, file(members.stream().map(member -> member.ports).toList()));
    }

    /// Starts the member as the only one of its cluster.
    void startAlone(Path launcher) throws IOException {
      start(launcher, file(List.of(ports)));
    }

    /// Stops all programs, and starts this member as the only one of a new cluster.
    void restore(Path launcher, String backup) throws IOException, InterruptedException {
      running.close();
      String name = "from-" + backup.replace('.', '-');
      authority.node(name, id, List.of("127.0.0.1"), Duration.ofDays(1)).write(directory, name);
      TestNodeFile file =
          file(List.of(ports)).with("cluster", name).with("data", name).withTls(tlsFiles(name));
      program(launcher, "backup", "restore", backup, "--config", file.write(directory).toString())
          .output();
      start(launcher, file);
    }

    private void start(Path launcher, TestNodeFile file) throws IOException {
      if (process != null) {
        stop(process);
      }
      file.write(directory);
      process = MixedCluster.this.start(id, program(launcher, "node", "--config", id + ".yaml"));
    }

    private TestNodeFile file(List<TestNodeFile.Member> members) {

      // The resolver is the node itself, so that a signed zone causes no query to another machine.
      return TestNodeFile.of(id, members)
          .with("cluster", NAME)
          .with("initialise", process == null)
          .with("dns.resolver", "127.0.0.1:" + ports.dns())
          .withSecret()
          .withTls(tlsFiles(id));
    }

    StatusResponse status() {
      return (StatusResponse) api.call("Status", "");
    }

    private StatusResponse hashed() {
      return (StatusResponse) api.call("Status", "with_state_hash: true");
    }
  }

  final Member first;
  final Member second;

  private final Path directory;
  private final CertificateAuthority authority;
  private final TlsFiles tls;
  private final List<Member> members = new ArrayList<>();
  private final Processes running = new Processes();

  MixedCluster(Path directory) throws IOException {
    this.directory = directory;
    authority = CertificateAuthority.create(NAME, Duration.ofDays(1));
    authority.write(directory);
    authority.caller(CALLER, Duration.ofDays(1)).write(directory, CALLER);
    tls = tlsFiles(CALLER);
    first = addMember();
    second = addMember();
  }

  /// Adds a voter to a cluster that has not started yet.
  Member addMember() throws IOException {
    members.add(new Member("n" + (members.size() + 1)));
    return members.getLast();
  }

  private List<String> servers() {
    return members.stream().map(Member::grpc).toList();
  }

  private TlsFiles tlsFiles(String name) {
    return TlsFiles.of(
        directory.resolve("ca.crt"),
        directory.resolve(name + ".crt"),
        directory.resolve(name + ".key"));
  }

  /// The address of the first member's DNS server.
  String dnsAddress() {
    return "127.0.0.1:" + first.ports.dns();
  }

  HoldfastClient connect() {
    return HoldfastClient.connect(
        servers(),
        ClientOptions.DEFAULT.withCredentials(Credentials.of(tls)).withDeadline(TIMEOUT));
  }

  /// A command of `launcher` that calls this cluster.
  Program command(Path launcher, String... arguments) {
    return program(launcher, arguments)
        .withVariables(
            Map.of(
                "HOLDFAST_SERVERS",
                String.join(",", servers()),
                "HOLDFAST_CA_FILE",
                "ca.crt",
                "HOLDFAST_CERT_FILE",
                CALLER + ".crt",
                "HOLDFAST_KEY_FILE",
                CALLER + ".key"));
  }

  private Program program(Path launcher, String... arguments) {
    return Program.of(Stream.concat(Stream.of(launcher.toString()), Stream.of(arguments)).toList())
        .in(directory)
        .withoutVariables(name -> name.startsWith("HOLDFAST_"))
        .withVariables(
            Map.of(
                "JAVA_HOME",
                System.getProperty("java.home"),
                "HOLDFAST_JAVA_OPTIONS",
                Processes.JAVA_OPTIONS));
  }

  /// Starts a program that has to run until this cluster is closed.
  ChildProcess start(String name, Program program) throws IOException {
    return running.start(program.logTo(directory.resolve(name + ".log")));
  }

  void stop(ChildProcess process) {
    running.stop(process);
  }

  void awaitNewestFormat() {
    until("the newest format is in use", () -> first.status().getFormatVersion() == Formats.NEWEST);
  }

  /// Waits until `member` leads.
  void lead(Member member) {
    until(
        member.id + " leads",
        () -> {
          if (member.status().getLeaderId().equals(member.id)) {
            return true;
          }
          try {
            member.api.callOnce("TransferLeadership", "node_id: '%s'".formatted(member.id));
          } catch (StatusRuntimeException _) {
            // There is no leader yet, or the member has not caught up. The next attempt follows.
          }
          return false;
        });
  }

  /// Fails if the members have found that their checksums differ. They compare them in the
  /// background, so this shows a difference early, but does not rule one out.
  ///
  /// @param after what the cluster did last, for the message of a failure
  void assertNoDifferenceFound(String after) {
    for (Member member : members) {
      assertThat(member.status().getDifferingNodeIdsList())
          .as("members whose checksum differs after %s", after)
          .isEmpty();
    }
  }

  /// Waits until the members have compared their checksums of everything so far, and compares the
  /// hashes of their whole states.
  void assertSameState(String after) {
    long applied = highest(StatusResponse::getAppliedIndex);
    until(
        "the members have compared their checksums after " + after,
        () -> {
          assertNoDifferenceFound(after);
          return highest(StatusResponse::getComparedIndex) >= applied;
        });
    until(
        "all members are at the same log index after " + after,
        () -> {
          // All at once, because the leader's work for signed zones keeps adding entries.
          List<CompletableFuture<StatusResponse>> pending =
              members.stream()
                  .map(member ->
                      CompletableFuture.supplyAsync(member::hashed, Thread::startVirtualThread))
                  .toList();
          List<StatusResponse> all = pending.stream().map(CompletableFuture::join).toList();
          StatusResponse one = all.getFirst();
          if (all.stream()
              .anyMatch(other -> other.getStateHashIndex() != one.getStateHashIndex())) {
            return false;
          }
          assertThat(one.getStateHash()).as("the hash of the state after %s", after).isNotEmpty();
          assertThat(all)
              .as("the hashes of the state after %s", after)
              .extracting(StatusResponse::getStateHash)
              .containsOnly(one.getStateHash());
          return true;
        });
  }

  private long highest(ToLongFunction<StatusResponse> index) {
    return members.stream().map(Member::status).mapToLong(index).max().orElseThrow();
  }

  void until(String what, Callable<Boolean> condition) {
    running.until(what, condition);
  }

  void untilAsserted(String what, ThrowingRunnable assertion) {
    running.untilAsserted(what, assertion);
  }

  @Override
  public void close() {
    running.close();
    members.forEach(member -> member.api.close());
  }
}
