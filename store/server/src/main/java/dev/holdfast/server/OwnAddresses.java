package dev.holdfast.server;

import dev.holdfast.server.config.HostPort;
import dev.holdfast.server.config.NodeConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The addresses that a node binds. Its configuration may have host names, and the DNS that
/// resolves them may be this very cluster. So the node keeps their last addresses in its data
/// directory, and waits for a name only if it has no such address.
final class OwnAddresses {

  private static final Logger log = LoggerFactory.getLogger(OwnAddresses.class);

  private static final String FILE = "own-addresses";
  private static final Duration RETRY_EVERY = Duration.ofSeconds(1);
  private static final int ATTEMPTS_PER_WARNING = 60;

  private final NodeConfig config;
  private final Map<String, InetAddress> byName = new TreeMap<>();

  private OwnAddresses(NodeConfig config) {
    this.config = config;
  }

  /// Returns once all addresses are known.
  static OwnAddresses of(NodeConfig config) {
    OwnAddresses own = new OwnAddresses(config);
    var _ =
        List.of(
            own.raft(), own.grpc(), own.dns(), own.http(), config.dns().tls().map(own::resolved));
    for (HostPort address : config.listen().dns()) {
      if (!isLocal(own.resolved(address).getAddress())) {
        log.warn(
            "This machine does not have the address {} of listen.dns. On Linux, the node answers there as soon as it does.",
            address.host());
      }
    }
    return own;
  }

  List<InetSocketAddress> raft() {
    return resolved(config.listen().raft(), config.self().raft());
  }

  List<InetSocketAddress> grpc() {
    return resolved(config.listen().grpc(), config.self().grpc());
  }

  List<InetSocketAddress> dns() {
    return resolved(config.listen().dns(), config.self().dns());
  }

  List<InetSocketAddress> http() {
    return resolved(config.listen().http(), config.self().http());
  }

  /// Where the node calls itself. Behind NAT, it may be unable to reach the address that it
  /// advertises.
  InetSocketAddress grpcFromHere() {
    InetSocketAddress first = grpc().getFirst();
    return first.getAddress().isAnyLocalAddress()
        ? new InetSocketAddress(InetAddress.getLoopbackAddress(), first.getPort())
        : first;
  }

  private List<InetSocketAddress> resolved(List<HostPort> listen, HostPort advertised) {
    return (listen.isEmpty() ? List.of(advertised) : listen).stream().map(this::resolved).toList();
  }

  InetSocketAddress resolved(HostPort address) {
    return new InetSocketAddress(
        address.isLiteral()
            ? InetAddress.ofLiteral(address.host())
            : byName.computeIfAbsent(address.host(), this::addressOf),
        address.port());
  }

  private InetAddress addressOf(String name) {
    for (int attempt = 0; ; attempt++) {
      try {
        // Without its name, so that no library resolves it again.
        return InetAddress.ofLiteral(InetAddress.getByName(name).getHostAddress());
      } catch (UnknownHostException _) {
        Optional<InetAddress> last = remembered(name).filter(OwnAddresses::isLocal);
        if (last.isPresent()) {
          log.warn(
              "The node's name {} does not resolve, so it listens at its last address, {}.",
              name,
              last.get().getHostAddress());
          return last.get();
        }
        if (attempt % ATTEMPTS_PER_WARNING == 0) {
          log.warn(
              "The node waits until its name {} resolves. With IP addresses in the section 'listen', it needs no DNS to start.",
              name);
        }
        pause();
      }
    }
  }

  private static void pause() {
    try {
      Thread.sleep(RETRY_EVERY);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("it was stopped while it waited for its name", stopped);
    }
  }

  private static boolean isLocal(InetAddress address) {
    try {
      return address.isAnyLocalAddress()
          || address.isLoopbackAddress()
          || NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException _) {
      return false;
    }
  }

  private Optional<InetAddress> remembered(String name) {
    try {
      return Files.readAllLines(config.dataDirectory().resolve(FILE)).stream()
          .filter(line -> line.startsWith(name + " "))
          .findFirst()
          .map(line -> InetAddress.ofLiteral(line.substring(name.length() + 1)));
    } catch (IOException | IllegalArgumentException _) {
      // The file only saves the wait, so a missing or damaged one is no error.
      return Optional.empty();
    }
  }

  /// Stores the addresses of the names, once the node holds its data directory and has bound them.
  void remember() {
    if (byName.entrySet().stream()
        .allMatch(it -> remembered(it.getKey()).equals(Optional.of(it.getValue())))) {
      return;
    }
    try {
      Files.write(
          config.dataDirectory().resolve(FILE),
          byName.entrySet().stream()
              .map(it -> it.getKey() + " " + it.getValue().getHostAddress())
              .toList());
    } catch (IOException failed) {
      log.warn(
          "The node's addresses cannot be stored, so its next start needs DNS: {}",
          failed.toString());
    }
  }
}
