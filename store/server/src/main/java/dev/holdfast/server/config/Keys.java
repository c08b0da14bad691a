package dev.holdfast.server.config;

import dev.holdfast.guard.Network;
import dev.holdfast.record.DomainName;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// All configuration keys. To add one, add a line here: reading, printing and the table in
/// `docs/configuration.md` follow it, and a test compares that table.
final class Keys {

  private static final List<Key<?>> TABLE = new ArrayList<>();

  static final Key<String> CLUSTER =
      required(
          "cluster",
          ValueTypes.WORD,
          "name of the cluster. A node replicates only with nodes of the same cluster");
  static final Key<String> NODE =
      required("node", ValueTypes.WORD, "id of this node, one of `members`");
  static final Key<Path> DATA =
      required(
          "data",
          ValueTypes.PATH,
          "folder for this node's log and snapshots; no other node may use it");
  static final Key<Path> SECRET_FILE =
      optional(
          "secret_file",
          ValueTypes.PATH,
          "file with the [secret](dnssec.md#the-secret) that encrypts DNSSEC and TSIG keys; the"
              + " same on all nodes. A change needs no restart");
  static final Key<Boolean> INITIALISE =
      key(
          "initialise",
          ValueTypes.FLAG,
          "false",
          "whether a node with an empty `data` folder may start as a new member. Set it only for"
              + " the first start: a node that lost its data must not return, since it could vote"
              + " twice");
  static final Key<Boolean> JOIN =
      key(
          "join",
          ValueTypes.FLAG,
          "false",
          "whether a node with an empty `data` folder waits to be added to an existing cluster. Set"
              + " it only for the first start, for the same reason");

  static final Key<String> MEMBER_ID =
      required(
          "members[].id",
          ValueTypes.WORD,
          "id of a member. A new cluster starts with the listed members; later a node uses only its"
              + " own entry, because the cluster stores its members");
  static final Key<HostPort> MEMBER_RAFT =
      required("members[].raft", ValueTypes.ADDRESS, "address for replication between the nodes");
  static final Key<HostPort> MEMBER_GRPC =
      required("members[].grpc", ValueTypes.ADDRESS, "address for gRPC calls");
  static final Key<HostPort> MEMBER_DNS =
      required("members[].dns", ValueTypes.ADDRESS, "address for DNS over UDP and TCP");
  static final Key<HostPort> MEMBER_HTTP =
      required("members[].http", ValueTypes.ADDRESS, "address for the console, metrics and health");
  static final Key<Boolean> MEMBER_ALLOW_NON_LOOPBACK =
      key(
          "members[].allow_non_loopback",
          ValueTypes.FLAG,
          "false",
          "allows addresses other than loopback without `tls`");

  static final Key<Path> TLS_CERTIFICATE =
      optional(
          "tls.certificate",
          ValueTypes.PATH,
          "this node's certificate and any intermediate certificates, as PEM. Protects every port"
              + " except plain DNS; see [TLS](tls.md)");
  static final Key<Path> TLS_KEY =
      optional(
          "tls.key",
          ValueTypes.PATH,
          "the certificate's private key, as PEM (PKCS#8) without a password");
  static final Key<Path> TLS_CA =
      optional(
          "tls.ca",
          ValueTypes.PATH,
          "certificates of the authorities that sign the certificates of nodes and clients, as"
              + " PEM");

  static final Key<Duration> ELECTION_TIMEOUT_MIN =
      key(
          "replication.election_timeout_min",
          ValueTypes.duration("50ms", "60s"),
          "600ms",
          "shortest time without a message from the leader after which a follower starts an"
              + " election");
  static final Key<Duration> ELECTION_TIMEOUT_MAX =
      key(
          "replication.election_timeout_max",
          ValueTypes.duration("50ms", "60s"),
          "1500ms",
          "longest such time; must be greater than the shortest");
  static final Key<Integer> SNAPSHOT_CHANGES =
      key(
          "replication.snapshot_changes",
          ValueTypes.count(100, 100_000_000),
          "100000",
          "changes between two snapshots, or a quarter of that while the node is idle. A restart"
              + " applies the changes since the last snapshot again");
  static final Key<Long> LOG_KEPT =
      key(
          "replication.log_kept",
          ValueTypes.octets("0B", "1024GiB"),
          "64MiB",
          "size of the log kept before the last snapshot, for nodes that are behind. A node that is"
              + " further behind receives the whole snapshot");
  static final Key<Long> LOG_SEGMENT =
      key(
          "replication.log_segment",
          ValueTypes.octets("64KiB", "1GiB"),
          "8MiB",
          "size of one log file. The log is deleted file by file, and the last three files are also"
              + " kept in memory");
  static final Key<Long> FREE_SPACE_MIN =
      key(
          "replication.free_space_min",
          ValueTypes.octets("0B", "1024GiB"),
          "1GiB",
          "free disk space that the node needs to start");
  static final Key<Optional<Long>> FREE_SPACE_ALARM =
      key(
          "replication.free_space_alarm",
          ValueTypes.orNone("auto", ValueTypes.octets("0B", "1024GiB")),
          "auto",
          "free disk space below which the cluster refuses changes that add data; at least"
              + " `replication.free_space_min`. `auto` is twice that value");
  static final Key<Long> STATE_QUOTA =
      key(
          "replication.state_quota",
          ValueTypes.octets("1MiB", "1024GiB"),
          "2GiB",
          "maximum size of the store: records, histories and plans. Above it, changes that add data"
              + " are refused. Must be equal on all nodes");

  static final Key<Optional<Duration>> MAX_AGE =
      key(
          "dns.max_age",
          ValueTypes.orNone("unlimited", ValueTypes.duration("1s", "366d")),
          "unlimited",
          "how long the node answers DNS without contact to a leader. After that it answers"
              + " SERVFAIL, never \"no such name\"");
  static final Key<Duration> START_WAIT =
      key(
          "dns.start_wait",
          ValueTypes.duration("0s", "60s"),
          "5s",
          "how long a starting node answers SERVFAIL while it waits for a leader to bring it up to"
              + " date; then it answers from its disk. The time starts again with each message from"
              + " a leader. Once the node answers, only `dns.max_age` stops it");
  static final Key<Integer> DNS_THREADS =
      key("dns.threads", ValueTypes.count(1, 64), "1", "threads that answer DNS");
  static final Key<HostPort> DNS_TLS =
      optional(
          "dns.tls",
          ValueTypes.ADDRESS,
          "address for DNS over TLS, with the certificate of `tls`. The standard port is 853");
  static final Key<Integer> DNS_CONNECTIONS =
      key(
          "dns.connections",
          ValueTypes.count(1, 1_000_000),
          "512",
          "maximum number of open DNS connections over TCP, and of as many over TLS. Above it, new"
              + " ones [replace idle ones](limits.md#connections)");
  static final Key<Integer> DNS_CONNECTIONS_PER_CLIENT =
      key(
          "dns.connections_per_client",
          ValueTypes.count(1, 1_000_000),
          "256",
          "maximum number of these connections that one IPv4 address or IPv6 /64 network may have");
  static final Key<Duration> DNS_IDLE_TIMEOUT =
      key(
          "dns.idle_timeout",
          ValueTypes.duration("100ms", "1h"),
          "10s",
          "how long a DNS connection may stay open without a whole query or response");
  static final Key<Optional<Integer>> DNS_RATE_LIMIT =
      key(
          "dns.rate_limit",
          ValueTypes.orNone("unlimited", ValueTypes.count(1, 1_000_000)),
          "unlimited",
          "maximum similar DNS responses per second over UDP to one network: IPv4 /24 or IPv6 /56;"
              + " see [rate limit](dns.md#rate-limit)");
  static final Key<Integer> DNS_RATE_LIMIT_SLIP =
      key(
          "dns.rate_limit_slip",
          ValueTypes.count(0, 100),
          "2",
          "one in this many of the responses above `dns.rate_limit` is sent truncated, and the"
              + " others are dropped; 0 drops all");
  static final Key<Path> DNS_COOKIE_SECRET_FILE =
      optional(
          "dns.cookie_secret_file",
          ValueTypes.PATH,
          "file with the secret of DNS cookies: 32 hexadecimal digits. A second line may have"
              + " another accepted secret. Default: a random one; see"
              + " [cookies](dns.md#rate-limit)");

  static final Key<List<ForZone<Network>>> DNS_TRANSFER_TO =
      optional(
          "dns.transfer_to",
          ValueTypes.list(ValueTypes.forZone(ValueTypes.NETWORK)),
          "networks that may [transfer zones](transfers.md) without a key, all or one zone");
  static final Key<Boolean> DNS_LOCAL_UPDATES =
      key(
          "dns.local_updates",
          ValueTypes.FLAG,
          "false",
          "accepts [DNS updates](updates.md) without a key from this machine while access control"
              + " is disabled");

  static final Key<List<ForZone<KeyedAddress>>> DNS_NOTIFY =
      optional(
          "dns.notify",
          ValueTypes.list(ValueTypes.forZone(ValueTypes.KEYED_ADDRESS)),
          "secondaries that are notified of changes, of all zones or one; with `key ns2`, that"
              + " TSIG key signs the messages. Must be equal on all nodes");

  static final Key<DomainName> DNS_CATALOG =
      optional(
          "dns.catalog",
          ValueTypes.NAME,
          "name of a [catalog zone](transfers.md#catalog-zone), which lists all zones for"
              + " secondaries. Must be equal on all nodes. Default: none");

  static final Key<HostPort> DNS_RESOLVER =
      optional(
          "dns.resolver",
          ValueTypes.ADDRESS,
          "recursive resolver that finds the servers of a [signed zone's](dnssec.md) parent");
  static final Key<Integer> CALLS =
      key(
          "limits.calls",
          ValueTypes.count(1, 100_000),
          "1000",
          "maximum number of concurrent changes, and of concurrent reads. Further calls fail with"
              + " RESOURCE_EXHAUSTED. One caller may use half of it for changes");
  static final Key<Integer> STREAMS =
      key(
          "limits.streams",
          ValueTypes.count(1, 100_000),
          "12000",
          "maximum number of open response streams, such as watches, and of open upload streams;"
              + " further ones fail in the same way");
  static final Key<Long> REQUEST_OCTETS =
      key(
          "limits.request_octets",
          ValueTypes.octets("1MiB", "1GiB"),
          "64MiB",
          "maximum total size of the requests of concurrent changes; for reads, a quarter more."
              + " Further calls fail in the same way");
  static final Key<Integer> CONNECTIONS =
      key(
          "limits.connections",
          ValueTypes.count(2, 1_000_000),
          "4096",
          "maximum number of open connections for gRPC calls; one IPv4 address or IPv6 /64 network"
              + " may have half of them. See [connections](limits.md#connections)");
  static final Key<Integer> CALLS_PER_CONNECTION =
      key(
          "limits.calls_per_connection",
          ValueTypes.count(1, 100_000),
          "256",
          "maximum number of concurrent calls and streams of one connection. Further ones wait at"
              + " the client");
  static final Key<Optional<Integer>> RATE_PER_CALLER =
      key(
          "limits.rate_per_caller",
          ValueTypes.orNone("unlimited", ValueTypes.count(1, 1_000_000)),
          "unlimited",
          "maximum calls per second of one caller at this node. Further calls fail with"
              + " RESOURCE_EXHAUSTED. Rollbacks, freezes, overrides and `Status` are not limited,"
              + " so that they work in an incident");
  static final Key<Integer> WATCH_REVISIONS =
      key(
          "limits.watch_revisions",
          ValueTypes.count(1, 10_000_000),
          "10000",
          "changes kept in memory, from which an interrupted watch can continue");
  static final Key<Integer> WATCH_ENTRIES =
      key(
          "limits.watch_entries",
          ValueTypes.count(1, 100_000_000),
          "100000",
          "maximum number of endpoints and plans in these changes; each KiB of an endpoint counts"
              + " as one more. The last change is always kept");

  static final Key<Path> TRACE_FILE =
      optional(
          "trace.file",
          ValueTypes.PATH,
          "file in which the node records every command it applies, as a [trace](traces.md), with"
              + " the steps of its consensus in another one beside it. Default: no trace");
  static final Key<Long> TRACE_MAX_OCTETS =
      key(
          "trace.max_octets",
          ValueTypes.octets("64KiB", "1024GiB"),
          "64MiB",
          "maximum size of each of these files, over all runs of the node");

  static final Key<URI> TRACING_ENDPOINT =
      optional(
          "tracing.endpoint",
          ValueTypes.URL,
          "OpenTelemetry collector that receives spans of calls, by OTLP over gRPC. Default: no"
              + " spans");
  static final Key<Integer> TRACING_ONE_IN =
      key(
          "tracing.one_in",
          ValueTypes.count(1, 1_000_000),
          "1",
          "trace one in this many calls, unless the caller decides");

  static final Key<LogConfig.Format> LOG_FORMAT =
      key(
          "log.format",
          ValueTypes.choice(LogConfig.Format.class),
          "text",
          "format of the log on standard error: text, or one JSON object per line");
  static final Key<LogConfig.Level> LOG_LEVEL =
      key(
          "log.level",
          ValueTypes.choice(LogConfig.Level.class),
          "info",
          "least severe level that is logged");
  static final Key<List<LogConfig.LoggerLevel>> LOG_LEVELS =
      optional(
          "log.levels",
          ValueTypes.list(ValueTypes.LOGGER_LEVEL),
          "levels of single loggers, including the loggers below them");

  private Keys() {}

  private static <T> Key<T> required(String name, ValueType<T> kind, String meaning) {
    return added(new Key<>(name, kind, true, Optional.empty(), meaning));
  }

  private static <T> Key<T> optional(String name, ValueType<T> kind, String meaning) {
    return added(new Key<>(name, kind, false, Optional.empty(), meaning));
  }

  private static <T> Key<T> key(String name, ValueType<T> kind, String standard, String meaning) {
    return added(new Key<>(name, kind, false, Optional.of(standard), meaning));
  }

  private static <T> Key<T> added(Key<T> key) {
    TABLE.add(key);
    return key;
  }

  static List<Key<?>> all() {
    return Collections.unmodifiableList(TABLE);
  }

  /// The key of the value at `path`, if there is such a key.
  static Optional<Key<?>> find(String path) {
    String name = Key.template(path);
    return TABLE.stream().filter(key -> key.name().equals(name)).findFirst();
  }

  /// Whether there is a list of sections at `path`.
  static boolean isList(String path) {
    return TABLE.stream().anyMatch(key -> key.name().startsWith(Key.template(path) + "[]."));
  }

  /// The words that are allowed in the section at `path`.
  static TreeSet<String> wordsIn(String path) {
    String prefix = path.isEmpty() ? "" : Key.template(path) + ".";
    TreeSet<String> words = new TreeSet<>();
    for (Key<?> key : TABLE) {
      if (key.name().startsWith(prefix)) {
        words.add(key.name().substring(prefix.length()).split("[.\\[]", 2)[0]);
      }
    }
    return words;
  }
}
