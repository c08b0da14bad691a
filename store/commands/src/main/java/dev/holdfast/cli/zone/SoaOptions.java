package dev.holdfast.cli.zone;

import static dev.holdfast.zone.Soa.DEFAULT_EXPIRE_SECONDS;
import static dev.holdfast.zone.Soa.DEFAULT_MINIMUM_SECONDS;
import static dev.holdfast.zone.Soa.DEFAULT_REFRESH_SECONDS;
import static dev.holdfast.zone.Soa.DEFAULT_RETRY_SECONDS;

import dev.holdfast.cli.console.Seconds;
import dev.holdfast.cli.console.TypedValues;
import dev.holdfast.dns.text.ValueReview;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.Soa;
import dev.holdfast.v1.Zone;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/// The fields of an SOA record that `zone create` and `zone set-soa` share.
final class SoaOptions {

  @Option(
      names = "--mailbox",
      paramLabel = "ADDRESS",
      description =
          "The email address of the person responsible for the zone, as ada@example.com or ada.example.com. A new zone has hostmaster@ZONE.")
  private Optional<String> mailbox = Optional.empty();

  @Option(
      names = "--refresh",
      converter = Seconds.class,
      paramLabel = "SECONDS",
      description =
          "How often secondaries check the zone for changes. A new zone has "
              + DEFAULT_REFRESH_SECONDS
              + ".")
  private Optional<Integer> refresh = Optional.empty();

  @Option(
      names = "--retry",
      converter = Seconds.class,
      paramLabel = "SECONDS",
      description =
          "How long secondaries wait after a failed check before they try again. A new zone has "
              + DEFAULT_RETRY_SECONDS
              + ".")
  private Optional<Integer> retry = Optional.empty();

  @Option(
      names = "--expire",
      converter = Seconds.class,
      paramLabel = "SECONDS",
      description =
          "How long secondaries keep answering while they cannot reach the primary. A new zone has "
              + DEFAULT_EXPIRE_SECONDS
              + ".")
  private Optional<Integer> expire = Optional.empty();

  @Option(
      names = "--minimum",
      converter = Seconds.class,
      paramLabel = "SECONDS",
      description =
          "How long resolvers may cache that a name does not exist (the negative TTL). A new zone"
              + " has "
              + DEFAULT_MINIMUM_SECONDS
              + ".")
  private Optional<Integer> minimum = Optional.empty();

  /// Sets the fields that the user has given.
  void applyTo(Soa.Builder soa) {
    mailbox
        .filter(it -> !it.isEmpty())
        .map(ValueReview::mailbox)
        .map(it -> name("--mailbox", it))
        .ifPresent(soa::setResponsibleMailbox);
    refresh.ifPresent(soa::setRefreshSeconds);
    retry.ifPresent(soa::setRetrySeconds);
    expire.ifPresent(soa::setExpireSeconds);
    minimum.ifPresent(soa::setMinimumSeconds);
  }

  static String name(String option, String typed) {
    return TypedValues.read(option, RecordType.NS, List.of(typed)).getFirst();
  }

  /// The zone's SOA record, as a line below the result of a command.
  static String line(Zone zone) {
    Soa soa = zone.getSoa();
    return "\n  %d SOA %s %s %d %d %d %d %d"
        .formatted(
            soa.getTtlSeconds(),
            soa.getPrimaryNameServer(),
            soa.getResponsibleMailbox(),
            Integer.toUnsignedLong(zone.getSerial()),
            soa.getRefreshSeconds(),
            soa.getRetrySeconds(),
            soa.getExpireSeconds(),
            soa.getMinimumSeconds());
  }
}
