package dev.holdfast.server.config;

import dev.holdfast.dns.dnstap.DnstapFile;
import dev.holdfast.dns.dnstap.DnstapOutput;
import dev.holdfast.dns.dnstap.DnstapSocket;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// How a node records its DNS traffic.
///
/// @param lists whether it counts the most frequent names, client networks and response codes
/// @param dnstapOneIn it writes one in this many queries as dnstap
/// @param dnstapMaxBytes the size of `dnstapFile` and its predecessor together
public record TrafficConfig(
    boolean lists,
    Optional<Path> dnstapFile,
    Optional<Path> dnstapSocket,
    Optional<HostPort> dnstapTcp,
    int dnstapOneIn,
    long dnstapMaxBytes) {
  /// Linux and macOS both allow a little more.
  private static final int SOCKET_PATH_BYTES = 100;

  static TrafficConfig of(Values values) {
    return new TrafficConfig(
        values.get(Keys.TRAFFIC_LISTS),
        values.find(Keys.DNSTAP_FILE),
        values.find(Keys.DNSTAP_SOCKET),
        values.find(Keys.DNSTAP_TCP),
        values.get(Keys.DNSTAP_ONE_IN),
        values.get(Keys.DNSTAP_MAX_SIZE));
  }

  static void check(Values values) {
    List<String> outputs =
        Stream.of(Keys.DNSTAP_FILE.name(), Keys.DNSTAP_SOCKET.name(), Keys.DNSTAP_TCP.name())
            .filter(values::isGiven)
            .toList();
    outputs.stream()
        .skip(1)
        .forEach(key ->
            values.problem(
                key, "is set, and so is %s; remove one of them".formatted(outputs.getFirst())));
    if (!values.isGiven(Keys.DNSTAP_FILE.name()) && values.isGiven(Keys.DNSTAP_MAX_SIZE.name())) {
      values.problem(
          Keys.DNSTAP_MAX_SIZE.name(), "has no effect; set dnstap.file too, or remove it");
    }
    if (outputs.isEmpty() && values.isGiven(Keys.DNSTAP_ONE_IN.name())) {
      values.problem(
          Keys.DNSTAP_ONE_IN.name(),
          "has no effect; set dnstap.file, dnstap.socket or dnstap.tcp too, or remove it");
    }
    values
        .find(Keys.DNSTAP_SOCKET)
        .filter(path -> path.toString().getBytes(StandardCharsets.UTF_8).length > SOCKET_PATH_BYTES)
        .ifPresent(path ->
            values.problem(
                Keys.DNSTAP_SOCKET.name(),
                "%s is too long for a Unix socket; choose a path of at most %d bytes"
                    .formatted(path, SOCKET_PATH_BYTES)));
  }

  /// The reasons why this user cannot write dnstap to the configured path, by key. They are no
  /// errors of the configuration, because a node must start and answer DNS all the same.
  ///
  /// @param dataDirectory may be missing, because the node creates it with its parents
  public Map<String, String> unusablePaths(Path dataDirectory) {
    Map<String, String> reasons = new TreeMap<>();
    dnstapFile
        .filter(file -> !isInDirectoryToCreate(file, dataDirectory))
        .flatMap(DnstapFile::check)
        .ifPresent(reason -> reasons.put(Keys.DNSTAP_FILE.name(), reason));
    dnstapSocket
        .flatMap(DnstapSocket::check)
        .ifPresent(reason -> reasons.put(Keys.DNSTAP_SOCKET.name(), reason));
    return reasons;
  }

  private static boolean isInDirectoryToCreate(Path file, Path dataDirectory) {
    Path directory = file.getParent();
    return directory != null && dataDirectory.startsWith(directory) && Files.notExists(directory);
  }

  /// Creates the output for dnstap, if there is one, without opening it.
  public Optional<DnstapOutput> dnstapOutput() {
    return dnstapFile
        .<DnstapOutput>map(file -> new DnstapFile(file, dnstapMaxBytes))
        .or(() -> dnstapSocket.map(UnixDomainSocketAddress::of).map(DnstapSocket::new))
        .or(() ->
            dnstapTcp
                .map(tcp -> InetSocketAddress.createUnresolved(tcp.host(), tcp.port()))
                .map(DnstapSocket::new));
  }
}
