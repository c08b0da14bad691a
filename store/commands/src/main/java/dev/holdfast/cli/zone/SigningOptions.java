package dev.holdfast.cli.zone;

import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.Times;
import dev.holdfast.v1.ParentServers;
import dev.holdfast.v1.SigningSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/// The settings of a signed zone.
final class SigningOptions {

  private static final String AUTOMATIC = "auto";

  @Option(
      names = "--validity",
      paramLabel = "TIME",
      converter = Durations.class,
      description =
          "Of signatures, 1m to 180d; fixed while the zone is signed. TTLs are cut to half of it."
              + " Default: 14d.")
  private Optional<Duration> validity = Optional.empty();

  @Option(
      names = "--propagation",
      paramLabel = "TIME",
      converter = Durations.class,
      description = "Added to every wait, for secondaries that are not in dns.notify. Default: 5m.")
  private Optional<Duration> propagation = Optional.empty();

  @Option(
      names = "--zsk-lifetime",
      paramLabel = "TIME",
      converter = Durations.class,
      description = "Roll the zone-signing key after this time; 0s for never. Default: 90d.")
  private Optional<Duration> zskLifetime = Optional.empty();

  @Option(
      names = "--ksk-lifetime",
      paramLabel = "TIME",
      converter = Durations.class,
      description = "The same for the key that the parent knows. Default: never.")
  private Optional<Duration> kskLifetime = Optional.empty();

  @Option(
      names = "--nsec3",
      negatable = true,
      description = "Send NSEC3 records to secondaries instead of NSEC.")
  private Boolean nsec3;

  @Option(
      names = "--parent",
      paramLabel = "ADDRESS",
      split = ",",
      description =
          "The servers of the parent, which are asked for the DS. Default, or 'auto': the parent in"
              + " this store, else those that dns.resolver finds.")
  private List<String> parents = new ArrayList<>();

  SigningSettings message() {
    SigningSettings.Builder message = SigningSettings.newBuilder();
    validity.map(Times::message).ifPresent(message::setValidity);
    propagation.map(Times::message).ifPresent(message::setPropagation);
    zskLifetime.map(Times::message).ifPresent(message::setZskLifetime);
    kskLifetime.map(Times::message).ifPresent(message::setKskLifetime);
    Optional.ofNullable(nsec3).ifPresent(message::setNsec3);
    if (!parents.isEmpty()) {
      List<String> named = parents.equals(List.of(AUTOMATIC)) ? List.of() : parents;
      message.setParentServers(ParentServers.newBuilder().addAllAddresses(named));
    }
    return message.build();
  }
}
