package dev.holdfast.server;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.holdfast.dns.server.ConnectionLimits;
import dev.holdfast.server.config.NodeConfig;
import java.lang.management.ManagementFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// How many connections each port may have open. Each connection takes a file descriptor. The log
/// and the snapshots need descriptors at any time, and a node that cannot open a file has to stop.
///
/// @param grpc the connections of the gRPC port, and those of the HTTP port that carry a watch
/// @param http the connections of the HTTP port
/// @param dns the limits for DNS over TCP, which also apply to DNS over TLS
record PortShares(int grpc, int http, ConnectionLimits dns) {

  private static final Logger log = LoggerFactory.getLogger(PortShares.class);

  private static final int HTTP = 256;

  /// The descriptors that are reserved for the node itself: for its log, snapshots and libraries,
  /// the Raft port, and its connections to other nodes.
  private static final int OWN_FILES = 512;

  /// One eighth of all descriptors also stays free, for connections that are being closed.
  private static final int FREE_PART = 8;

  static PortShares of(NodeConfig config) {
    return of(config, openFiles());
  }

  /// The configured shares, or smaller ones if the process may open only few files.
  static PortShares of(NodeConfig config, long files) {
    ConnectionLimits dns = config.dns().limits().connections();
    int grpc = config.limits().connections();
    long wanted = grpc + HTTP + dns.total() * (config.dns().tls().isPresent() ? 2L : 1L);
    long free = Math.max(0, files - files / FREE_PART - OWN_FILES);
    if (wanted <= free) {
      return new PortShares(grpc, HTTP, dns);
    }
    log.warn(
        "This process may open {} files, too few for {} connections: each port takes only {} % of"
            + " its limit. Raise the limit of open files (LimitNOFILE, ulimit -n) or lower"
            + " limits.connections and dns.connections",
        files, wanted, 100 * free / wanted);
    double part = (double) free / wanted;
    return new PortShares(
        part(grpc, part),
        part(HTTP, part),
        new ConnectionLimits(
            part(dns.total(), part), part(dns.perClient(), part), dns.idleTimeout()));
  }

  private static int part(int limit, double part) {
    return Math.max(2, (int) (limit * part));
  }

  private static long openFiles() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
        ? system.getMaxFileDescriptorCount()
        : Long.MAX_VALUE;
  }
}
