package dev.holdfast.server.config;

import dev.holdfast.dns.view.ParentRecords;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// All configuration keys. To add one, add a line here: reading, printing and the table in
/// `docs/reference/configuration.md` follow it, and a test compares that table.
final class Keys {

  private static final List<Key<?>> TABLE = new ArrayList<>();

  static final Key<String> CLUSTER =
      required(
          "cluster",
          ValueTypes.WORD,
          "The name of the cluster. A node replicates only with nodes that have the same"
              + " cluster name.");
  static final Key<String> NODE =
      required(
          "node", ValueTypes.WORD, "The id of this node. It must be one of the ids in `members`.");
  static final Key<Path> DATA =
      required(
          "data",
          ValueTypes.PATH,
          "The directory for this node's log and snapshots. No other node may use it.");
  static final Key<Path> SECRET_FILE =
      optional(
          "secret_file",
          ValueTypes.PATH,
          "The file with the [secret](../tasks/dnssec.md#the-secret) that encrypts the DNSSEC and"
              + " TSIG keys in the store. All nodes need the same secret. A change of the file"
              + " takes effect without a restart.");
  static final Key<Boolean> INITIALISE =
      key(
          "initialise",
          ValueTypes.FLAG,
          "false",
          "Lets a node with an empty `data` directory start as a member of a new cluster."
              + " Set it only for the first start. A node that has lost its data must not start"
              + " again under its old id, because it could vote twice in one election.");
  static final Key<Boolean> JOIN =
      key(
          "join",
          ValueTypes.FLAG,
          "false",
          "Lets a node with an empty `data` directory start and wait until it is added to an"
              + " existing cluster. Like `initialise`, set it only for the first start.");

  static final Key<String> MEMBER_ID =
      required(
          "members[].id",
          ValueTypes.WORD,
          "The id of a member. A new cluster starts with the members in this list."
              + " Afterwards the cluster stores its members itself, and a node uses only its own"
              + " entry.");
  static final Key<HostPort> MEMBER_RAFT =
      required(
          "members[].raft",
          ValueTypes.ADDRESS,
          "The member's address for replication between the nodes.");
  static final Key<HostPort> MEMBER_GRPC =
      required(
          "members[].grpc",
          ValueTypes.ADDRESS,
          "The member's address for gRPC calls, which the `holdfast` command uses too.");
  static final Key<HostPort> MEMBER_DNS =
      required(
          "members[].dns", ValueTypes.ADDRESS, "The member's address for DNS over UDP and TCP.");
  static final Key<HostPort> MEMBER_HTTP =
      required(
          "members[].http",
          ValueTypes.ADDRESS,
          "The member's address for the console, the metrics and the health probes.");
  static final Key<Boolean> MEMBER_ALLOW_NON_LOOPBACK =
      key(
          "members[].allow_non_loopback",
          ValueTypes.FLAG,
          "false",
          "Allows this member to have addresses that other machines can reach, although"
              + " `tls` is not set. Anyone who reaches such an address can change the records.");

  static final Key<List<HostPort>> LISTEN_RAFT =
      optional(
          "listen.raft",
          ValueTypes.list(ValueTypes.ADDRESS),
          "The [addresses](../tasks/production.md#addresses) at which this node listens for replication. Without this key, it listens at its address in `members`.");
  static final Key<List<HostPort>> LISTEN_GRPC =
      optional(
          "listen.grpc",
          ValueTypes.list(ValueTypes.ADDRESS),
          "The [addresses](../tasks/production.md#addresses) at which this node listens for gRPC calls. Without this key, it listens at its address in `members`.");
  static final Key<List<HostPort>> LISTEN_DNS =
      optional(
          "listen.dns",
          ValueTypes.list(ValueTypes.ADDRESS),
          "The [addresses](../tasks/production.md#addresses) at which this node listens for DNS over UDP and TCP. Without this key, it listens at its address in `members`.");
  static final Key<List<HostPort>> LISTEN_HTTP =
      optional(
          "listen.http",
          ValueTypes.list(ValueTypes.ADDRESS),
          "The [addresses](../tasks/production.md#addresses) at which this node listens for HTTP. Without this key, it listens at its address in `members`.");

  static final Key<Path> TLS_CERTIFICATE =
      optional(
          "tls.certificate",
          ValueTypes.PATH,
          "The PEM file with this node's certificate and any intermediate"
              + " certificates. With it, every port except that of plain DNS uses [TLS or"
              + " mTLS](../tasks/security.md#mutual-tls-mtls).");
  static final Key<Path> TLS_KEY =
      optional(
          "tls.key",
          ValueTypes.PATH,
          "The PEM file with the private key of this node's certificate, in PKCS#8 and"
              + " without a password.");
  static final Key<Path> TLS_CA =
      optional(
          "tls.ca",
          ValueTypes.PATH,
          "The PEM file with the certificates of the certificate authorities that sign"
              + " the certificates of nodes and clients.");

  static final Key<Duration> ELECTION_TIMEOUT_MIN =
      key(
          "replication.election_timeout_min",
          ValueTypes.duration("50ms", "60s"),
          "600ms",
          "A follower starts an election when it has had no message from the leader for a"
              + " random time. This is the lower limit of that time.");
  static final Key<Duration> ELECTION_TIMEOUT_MAX =
      key(
          "replication.election_timeout_max",
          ValueTypes.duration("50ms", "60s"),
          "1500ms",
          "The upper limit of the time after which a follower starts an election. It must"
              + " be greater than `replication.election_timeout_min`.");
  static final Key<Integer> SNAPSHOT_CHANGES =
      key(
          "replication.snapshot_changes",
          ValueTypes.count(100, 100_000_000),
          "100000",
          "The node writes a snapshot after this many changes, or after a quarter of them"
              + " while it is idle. Under load, a large store goes by the CPU time of its changes"
              + " instead, unless this setting is below its default. At a restart, the node applies"
              + " all changes after the last snapshot again.");
  static final Key<Long> LOG_KEPT =
      key(
          "replication.log_kept",
          ValueTypes.octets("0B", "1024GiB"),
          "64MiB",
          "How much of the log before the last snapshot is kept for nodes that have"
              + " fallen behind. A node that is further behind receives the whole snapshot"
              + " instead.");
  static final Key<Long> LOG_SEGMENT =
      key(
          "replication.log_segment",
          ValueTypes.octets("64KiB", "1GiB"),
          "8MiB",
          "The size of one log file. The node deletes old parts of the log file by file,"
              + " and also keeps the last three files in memory.");
  static final Key<Long> FREE_SPACE_MIN =
      key(
          "replication.free_space_min",
          ValueTypes.octets("0B", "1024GiB"),
          "1GiB",
          "The free disk space that the node needs in order to start.");
  static final Key<Optional<Long>> FREE_SPACE_ALARM =
      key(
          "replication.free_space_alarm",
          ValueTypes.orNone("auto", ValueTypes.octets("0B", "1024GiB")),
          "auto",
          "If the node has less free disk space than this, the cluster refuses changes"
              + " that add data. It must be at least `replication.free_space_min`, and `auto`"
              + " means twice that value.");
  static final Key<Long> STATE_QUOTA =
      key(
          "replication.state_quota",
          ValueTypes.octets("1MiB", "1024GiB"),
          "2GiB",
          "The maximum size of the store's records, histories and plans. Above it, the"
              + " cluster refuses changes that add data. It must be the same on all nodes.");

  static final Key<Optional<Duration>> MAX_AGE =
      key(
          "dns.max_age",
          ValueTypes.orNone("unlimited", ValueTypes.duration("1s", "366d")),
          "unlimited",
          "How long the node keeps answering DNS queries without contact to a leader."
              + " After that time it answers SERVFAIL; it never claims that a name does not"
              + " exist.");
  static final Key<Duration> START_WAIT =
      key(
          "dns.start_wait",
          ValueTypes.duration("0s", "60s"),
          "5s",
          "How long a starting node waits for a leader to update it. It answers"
              + " SERVFAIL meanwhile, and afterwards from the data on its disk. Each message"
              + " from a leader starts the wait anew. Once the node answers, only `dns.max_age`"
              + " can stop it. A node without data keeps waiting.");
  static final Key<Integer> DNS_THREADS =
      key(
          "dns.threads",
          ValueTypes.count(1, 64),
          "1",
          "The number of threads that answer DNS queries.");
  static final Key<HostPort> DNS_TLS =
      optional(
          "dns.tls",
          ValueTypes.ADDRESS,
          "The address for DNS over TLS, whose standard port is 853. It uses the"
              + " certificate in `tls.certificate`.");
  static final Key<Optional<String>> DNS_IDENTITY =
      key(
          "dns.identity",
          IdentityConfig.TEXT,
          "off",
          "The answer to the [query](dns.md#identity-and-version) `CH TXT id.server` or `hostname.bind`. `auto` is the id of the node.");
  static final Key<Optional<String>> DNS_VERSION =
      key(
          "dns.version",
          IdentityConfig.TEXT,
          "off",
          "The answer to the [query](dns.md#identity-and-version) `CH TXT version.bind` or `version.server`. `auto` is `Holdfast` and the number of the release.");
  static final Key<Path> DNS_PLACES =
      optional(
          "dns.places",
          ValueTypes.PATH,
          "The GeoIP database: a MaxMind DB file of countries or cities, for [GeoDNS](../tasks/variants.md#the-geoip-database). The node reads it again when it changes.");
  static final Key<Integer> DNS_CONNECTIONS =
      key(
          "dns.connections",
          ValueTypes.count(1, 1_000_000),
          "512",
          "The maximum number of open DNS connections over TCP. The same number is"
              + " allowed over TLS. At the limit, new connections [replace idle"
              + " ones](limits.md#connections).");
  static final Key<Integer> DNS_CONNECTIONS_PER_CLIENT =
      key(
          "dns.connections_per_client",
          ValueTypes.count(1, 1_000_000),
          "256",
          "The maximum number of open DNS connections from one IPv4 address or one IPv6"
              + " /64 network.");
  static final Key<Duration> DNS_IDLE_TIMEOUT =
      key(
          "dns.idle_timeout",
          ValueTypes.duration("100ms", "1h"),
          "10s",
          "How long a DNS connection may stay open without carrying a complete query or"
              + " response.");
  static final Key<Optional<Integer>> DNS_RATE_LIMIT =
      key(
          "dns.rate_limit",
          ValueTypes.orNone("unlimited", ValueTypes.count(1, 1_000_000)),
          "unlimited",
          "[Response rate limiting](dns.md#rate-limit) (RRL) for UDP: how many similar"
              + " DNS responses the node sends per second to one IPv4 /24 or IPv6 /56"
              + " network.");
  static final Key<Integer> DNS_RATE_LIMIT_SLIP =
      key(
          "dns.rate_limit_slip",
          ValueTypes.count(0, 100),
          "2",
          "Of the responses above `dns.rate_limit`, one in this many is sent truncated,"
              + " so that a real client can ask again over TCP. The others are dropped, and 0"
              + " drops all.");
  static final Key<Path> DNS_COOKIE_SECRET_FILE =
      optional(
          "dns.cookie_secret_file",
          ValueTypes.PATH,
          "The file with the secret for [DNS cookies](dns.md#rate-limit), as 32"
              + " hexadecimal digits. A second line may contain another secret that is also"
              + " accepted. Without this file, the node uses a random secret.");

  static final Key<List<DnsClients.PrivateZone>> DNS_PRIVATE_ZONES =
      reloadable(
          "dns.private_zones",
          ValueTypes.list(ValueTypes.PRIVATE_ZONE),
          "The [private zones](../tasks/split-horizon.md#make-a-zone-private), each with the networks of its clients (split-horizon DNS). For all other clients, the zone does not exist. List the same zones on all nodes.");
  static final Key<ParentRecords> DNS_PARENT_RECORDS =
      reloadable(
          "dns.parent_records",
          ValueTypes.choice(ParentRecords.class),
          "Whether outsiders get the [records that a parent zone has](../tasks/split-horizon.md#public-records-at-the-same-names) at and below the name of a private zone. Without this key, a cluster that was upgraded directly from release 0.4.0 or earlier hides them, and all others publish them. It must be the same on all nodes.");
  static final Key<List<Network>> DNS_INTERNAL_NETWORKS =
      reloadable(
          "dns.internal_networks",
          ValueTypes.list(ValueTypes.NETWORK),
          "The [internal networks](../tasks/split-horizon.md#give-a-name-an-internal-answer). The node believes an EDNS Client Subnet within them only from a sender within them. List the same networks on all nodes.");
  static final Key<List<Network>> DNS_PROXIES =
      reloadable(
          "dns.proxies",
          ValueTypes.list(ValueTypes.NETWORK),
          "The networks of [proxies](dns.md#proxies), which must state the address of each client with the PROXY protocol, version 1 or 2. The node ignores their other requests.");

  static final Key<List<ForZone<Network>>> DNS_TRANSFER_TO =
      reloadable(
          "dns.transfer_to",
          ValueTypes.list(ValueTypes.forZone(ValueTypes.NETWORK)),
          "The networks that may [transfer zones](../tasks/transfers.md) by AXFR or"
              + " IXFR without a TSIG key. An entry applies to all zones, unless it starts"
              + " with the name of one.");
  static final Key<Boolean> DNS_LOCAL_UPDATES =
      key(
          "dns.local_updates",
          ValueTypes.FLAG,
          "false",
          "Accepts [dynamic updates](../tasks/updates.md) (RFC 2136) without a TSIG"
              + " key from this machine, as long as access control is disabled.");

  static final Key<List<ForZone<KeyedAddress>>> DNS_NOTIFY =
      reloadable(
          "dns.notify",
          ValueTypes.list(ValueTypes.forZone(ValueTypes.KEYED_ADDRESS)),
          "The secondary servers that get a NOTIFY message when a zone changes. An entry"
              + " applies to all zones, unless it starts with the name of one. With `key ns2`,"
              + " the TSIG key `ns2` signs the messages. With `source 192.0.2.1`, they come from that"
              + " address of the node, and not from its DNS address. Except for the source"
              + " addresses, the list must be the same on all nodes.");

  static final Key<DomainName> DNS_CATALOG =
      optional(
          "dns.catalog",
          ValueTypes.NAME,
          "The name of a [catalog zone](../tasks/transfers.md#catalog-zone), which lists all zones"
              + " for secondary servers. It must be the same on all nodes.");

  static final Key<HostPort> DNS_RESOLVER =
      optional(
          "dns.resolver",
          ValueTypes.ADDRESS,
          "The recursive resolver through which the node finds the name servers of the"
              + " parent of a [signed zone](../tasks/dnssec.md).");
  static final Key<Integer> CALLS =
      key(
          "limits.calls",
          ValueTypes.count(1, 100_000),
          "1000",
          "The maximum number of changes that the node handles at the same time. The"
              + " same number of reads is allowed. Further calls fail with"
              + " RESOURCE_EXHAUSTED. One client may have at most half of the changes.");
  static final Key<Integer> STREAMS =
      key(
          "limits.streams",
          ValueTypes.count(1, 100_000),
          "12000",
          "The maximum number of open response streams, such as watches. The same number"
              + " of upload streams is allowed. Further streams fail with RESOURCE_EXHAUSTED.");
  static final Key<Long> REQUEST_OCTETS =
      key(
          "limits.request_octets",
          ValueTypes.octets("1MiB", "1GiB"),
          "64MiB",
          "The maximum total size of the requests of all changes that the node handles at"
              + " the same time. Reads may take another quarter of this size. Further calls fail"
              + " with RESOURCE_EXHAUSTED.");
  static final Key<Integer> CONNECTIONS =
      key(
          "limits.connections",
          ValueTypes.count(2, 1_000_000),
          "4096",
          "The maximum number of open [connections](limits.md#connections) for gRPC"
              + " calls and for watches over HTTP. One IPv4 address or IPv6 /64 network may have at most half of them.");
  static final Key<Integer> CALLS_PER_CONNECTION =
      key(
          "limits.calls_per_connection",
          ValueTypes.count(1, 100_000),
          "256",
          "The maximum number of calls and streams that one connection carries at the"
              + " same time. Further calls wait at the client.");
  static final Key<Optional<Integer>> RATE_PER_CALLER =
      key(
          "limits.rate_per_caller",
          ValueTypes.orNone("unlimited", ValueTypes.count(1, 1_000_000)),
          "unlimited",
          "The maximum number of calls per second that one client may make at this"
              + " node. Further calls fail with RESOURCE_EXHAUSTED. Rollbacks, freezes,"
              + " overrides, reports of backends and `Status` are not limited, so that they"
              + " work during an incident.");
  static final Key<Integer> WATCH_REVISIONS =
      key(
          "limits.watch_revisions",
          ValueTypes.count(1, 10_000_000),
          "10000",
          "How many of the latest changes the node keeps in memory. An interrupted watch"
              + " can continue only if the node still has the changes that it missed.");
  static final Key<Integer> WATCH_ENTRIES =
      key(
          "limits.watch_entries",
          ValueTypes.count(1, 100_000_000),
          "100000",
          "The maximum total number of DNS names and plans in the changes that the"
              + " node keeps for watches. Each KiB of a name's records counts as one more"
              + " entry, and so do each 128 bytes of a failover's answer that names do not"
              + " share. The latest change is always kept.");

  static final Key<Optional<Duration>> BACKUP_MAX_AGE =
      key(
          "backup.max_age",
          ValueTypes.orNone("unlimited", ValueTypes.duration("1m", "366d")),
          "36h",
          "The age of the last backup at which the node [warns](../tasks/backups.md#monitor-backups)."
              + " Give all nodes the same value.");

  static final Key<Duration> JOURNAL_MAX_AGE =
      key(
          "journal.max_age",
          ValueTypes.duration("1h", "3660d"),
          "90d",
          "How long the [audit log](../tasks/operating.md#audit-log-retention-and-export) keeps its entries.");
  static final Key<Optional<Long>> JOURNAL_MAX_SIZE =
      key(
          "journal.max_size",
          ValueTypes.orNone("off", ValueTypes.octets("1MiB", "16GiB")),
          "1GiB",
          "The maximum size of the audit log's files. Above it, the node deletes the oldest ones. With `off`, the node writes no audit log to disk.");

  static final Key<Boolean> POWERDNS_API_ENABLED =
      key(
          "powerdns_api.enabled",
          ValueTypes.FLAG,
          "false",
          "Serves the [PowerDNS-compatible API](../tasks/powerdns-api.md) under `/api` on the HTTP port.");

  static final Key<Boolean> TRAFFIC_LISTS =
      key(
          "traffic.lists",
          ValueTypes.FLAG,
          "true",
          "Collects traffic statistics: the most frequent names, client networks and response codes for [`holdfast traffic`](../tasks/traffic.md).");
  static final Key<Path> DNSTAP_FILE =
      optional(
          "dnstap.file",
          ValueTypes.PATH,
          "The file to which the node writes queries and responses as [dnstap](../tasks/traffic.md#record-queries-with-dnstap). Each node needs its own.");
  static final Key<Path> DNSTAP_SOCKET =
      optional(
          "dnstap.socket",
          ValueTypes.PATH,
          "The Unix socket of a program that reads dnstap. Set only one of `dnstap.file`, `dnstap.socket` and `dnstap.tcp`.");
  static final Key<HostPort> DNSTAP_TCP =
      optional(
          "dnstap.tcp",
          ValueTypes.ADDRESS,
          "The host and port of a [collector](../tasks/traffic.md#to-a-tcp-collector) that reads dnstap over TCP, without encryption.");
  static final Key<Integer> DNSTAP_ONE_IN =
      key(
          "dnstap.one_in",
          ValueTypes.count(1, 1_000_000),
          "1",
          "The node writes one in this many queries as dnstap, each with its response.");
  static final Key<Long> DNSTAP_MAX_SIZE =
      key(
          "dnstap.max_size",
          ValueTypes.octets("1MiB", "1024GiB"),
          "128MiB",
          "The maximum size of `dnstap.file` and the previous file together.");

  static final Key<Path> TRACE_FILE =
      optional(
          "trace.file",
          ValueTypes.PATH,
          "The file in which the node records a [trace](../tasks/traces.md) of every command that"
              + " it applies. A second file beside it gets the steps of the consensus. Without"
              + " this key, the node records no trace.");
  static final Key<Long> TRACE_MAX_OCTETS =
      key(
          "trace.max_octets",
          ValueTypes.octets("64KiB", "1024GiB"),
          "64MiB",
          "The maximum size of each of the two trace files, counted over all runs of the"
              + " node.");

  static final Key<URI> TRACING_ENDPOINT =
      optional(
          "tracing.endpoint",
          ValueTypes.URL,
          "The OpenTelemetry collector to which the node sends the spans of calls, by"
              + " OTLP over gRPC. Without this key, it sends none.");
  static final Key<Integer> TRACING_ONE_IN =
      key(
          "tracing.one_in",
          ValueTypes.count(1, 1_000_000),
          "1",
          "The node traces one in this many calls. If the client has already decided"
              + " whether to trace a call, that decision applies instead.");

  static final Key<LogConfig.Format> LOG_FORMAT =
      key(
          "log.format",
          ValueTypes.choice(LogConfig.Format.class),
          "text",
          "The format of the log on standard error: lines of text, or one JSON object per"
              + " line.");
  static final Key<LogConfig.Level> LOG_LEVEL =
      key(
          "log.level",
          ValueTypes.choice(LogConfig.Level.class),
          "info",
          "The least severe level that is logged.");
  static final Key<List<LogConfig.LoggerLevel>> LOG_LEVELS =
      optional(
          "log.levels",
          ValueTypes.list(ValueTypes.LOGGER_LEVEL),
          "The levels of single loggers. Each entry also applies to the loggers below the"
              + " one that it names.");

  private Keys() {}

  private static <T> Key<T> required(String name, ValueType<T> kind, String meaning) {
    return added(new Key<>(name, kind, true, Optional.empty(), meaning, false));
  }

  private static <T> Key<T> optional(String name, ValueType<T> kind, String meaning) {
    return added(new Key<>(name, kind, false, Optional.empty(), meaning, false));
  }

  /// An optional key that a running node takes at a reload. Its users must follow `RunningConfig`.
  private static <T> Key<T> reloadable(String name, ValueType<T> kind, String meaning) {
    return added(new Key<>(name, kind, false, Optional.empty(), meaning, true));
  }

  private static <T> Key<T> key(String name, ValueType<T> kind, String standard, String meaning) {
    return added(new Key<>(name, kind, false, Optional.of(standard), meaning, false));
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
