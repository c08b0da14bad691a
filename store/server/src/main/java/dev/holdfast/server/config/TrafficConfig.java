package dev.holdfast.server.config;

import dev.holdfast.dns.dnstap.DnstapFile;
import dev.holdfast.dns.dnstap.DnstapOutput;
import dev.holdfast.dns.dnstap.DnstapSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/// How a node records its DNS traffic.
///
/// @param lists whether it counts the most frequent names, client networks and response codes
/// @param dnstapOneIn it writes one in this many queries as dnstap
/// @param dnstapMaxBytes the size of `dnstapFile` and its predecessor together
public record TrafficConfig(
    boolean lists,
    Optional<Path> dnstapFile,
    Optional<Path> dnstapSocket,
    int dnstapOneIn,
    long dnstapMaxBytes) {
  /// Linux and macOS both allow a little more.
  private static final int SOCKET_PATH_BYTES = 100;

  static TrafficConfig of(Values values) {
    return new TrafficConfig(
        values.get(Keys.TRAFFIC_LISTS),
        values.find(Keys.DNSTAP_FILE),
        values.find(Keys.DNSTAP_SOCKET),
        values.get(Keys.DNSTAP_ONE_IN),
        values.get(Keys.DNSTAP_MAX_SIZE));
  }

  static void check(Values values) {
    boolean hasFile = values.isGiven(Keys.DNSTAP_FILE.name());
    boolean hasSocket = values.isGiven(Keys.DNSTAP_SOCKET.name());
    if (hasFile && hasSocket) {
      values.problem(
          Keys.DNSTAP_SOCKET.name(), "is set, and so is dnstap.file; remove one of them");
    }
    if (!hasFile && values.isGiven(Keys.DNSTAP_MAX_SIZE.name())) {
      values.problem(
          Keys.DNSTAP_MAX_SIZE.name(), "has no effect; set dnstap.file too, or remove it");
    }
    if (!hasFile && !hasSocket && values.isGiven(Keys.DNSTAP_ONE_IN.name())) {
      values.problem(
          Keys.DNSTAP_ONE_IN.name(),
          "has no effect; set dnstap.file or dnstap.socket too, or remove it");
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

  /// Creates the output for dnstap, if there is one, without opening it.
  public Optional<DnstapOutput> dnstapOutput() {
    return dnstapFile
        .<DnstapOutput>map(file -> new DnstapFile(file, dnstapMaxBytes))
        .or(() -> dnstapSocket.map(DnstapSocket::new));
  }
}
