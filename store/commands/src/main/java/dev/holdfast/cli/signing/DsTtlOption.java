package dev.holdfast.cli.signing;

import dev.holdfast.cli.console.Seconds;
import dev.holdfast.contract.TimeMessages;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;

/// The TTL of the parent's DS records, as an operator states it.
final class DsTtlOption {

  @Option(
      names = "--ds-ttl",
      paramLabel = "TIME",
      converter = Seconds.OrDuration.class,
      description =
          "The TTL that the parent zone gives the DS record. The nodes wait for this TTL or for the longest one that they have seen, whichever is longer. Default: 2d if they have seen none.")
  private Optional<Duration> ttl = Optional.empty();

  Optional<com.google.protobuf.Duration> message() {
    return ttl.map(TimeMessages::message);
  }
}
