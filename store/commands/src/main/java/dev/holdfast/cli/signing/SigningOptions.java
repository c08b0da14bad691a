package dev.holdfast.cli.signing;

import dev.holdfast.cli.console.Durations;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.v1.ParentServers;
import dev.holdfast.v1.SigningSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The settings of a signed zone.
final class SigningOptions {

  private static final String AUTOMATIC = "auto";

  @Option(
      names = "--validity",
      paramLabel = "TIME",
      converter = Durations.class,
      description =
          "How long signatures are valid, from 1m to 180d. TTLs are limited to half of this time. Default: 14d.")
  private Optional<Duration> validity = Optional.empty();

  @Option(
      names = "--propagation",
      paramLabel = "TIME",
      converter = Durations.class,
      description =
          "The time that is added to every wait in a key rollover, so that secondaries"
              + " which dns.notify does not list can catch up. Default: 5m.")
  private Optional<Duration> propagation = Optional.empty();

  @Option(
      names = "--zsk-lifetime",
      paramLabel = "TIME",
      converter = Durations.class,
      description =
          "Replace the zone-signing key automatically after this time; 0s means never."
              + " Default: 90d.")
  private Optional<Duration> zskLifetime = Optional.empty();

  @Option(
      names = "--ksk-lifetime",
      paramLabel = "TIME",
      converter = Durations.class,
      description =
          "Replace the key-signing key automatically after this time; 0s means never. For a"
              + " zone with a single key, this is the lifetime of that key. Default: never.")
  private Optional<Duration> kskLifetime = Optional.empty();

  @Option(
      names = "--nsec3",
      negatable = true,
      description =
          "Use NSEC3 records instead of NSEC records in zone transfers to secondaries. Default: NSEC3 if the zone had it at an earlier signer.")
  private Boolean nsec3;

  @Option(
      names = "--parent",
      paramLabel = "ADDRESS",
      split = ",",
      description =
          "The addresses of the parent zone's name servers, which the nodes ask for the DS"
              + " record. Default, or with 'auto': the parent zone in this store if there is one,"
              + " and otherwise the servers that the resolver in dns.resolver finds.")
  private List<String> parents = new ArrayList<>();

  @Option(
      names = "--nxdomain",
      negatable = true,
      description =
          "Answer NXDOMAIN to all clients for a name that does not exist. Default: NOERROR"
              + " without records, which needs a smaller proof (compact denial of existence, RFC"
              + " 9824).")
  private Boolean nxdomain;

  @Option(
      names = "--ignore-targets",
      negatable = true,
      description =
          "Ask the parent for a DS record although external providers, which get no signatures, hold names of the zone. Use this only if no validating resolver asks those targets.")
  private Boolean ignoreTargets;

  @Mixin private DsTtlOption dsTtl = new DsTtlOption();

  SigningSettings message() {
    SigningSettings.Builder message = SigningSettings.newBuilder();
    validity.map(TimeMessages::message).ifPresent(message::setValidity);
    propagation.map(TimeMessages::message).ifPresent(message::setPropagation);
    zskLifetime.map(TimeMessages::message).ifPresent(message::setZskLifetime);
    kskLifetime.map(TimeMessages::message).ifPresent(message::setKskLifetime);
    Optional.ofNullable(nsec3).ifPresent(message::setNsec3);
    Optional.ofNullable(nxdomain).ifPresent(message::setNxdomain);
    Optional.ofNullable(ignoreTargets).ifPresent(message::setIgnoreTargets);
    dsTtl.message().ifPresent(message::setDsTtl);
    if (!parents.isEmpty()) {
      List<String> named = parents.equals(List.of(AUTOMATIC)) ? List.of() : parents;
      message.setParentServers(ParentServers.newBuilder().addAllAddresses(named));
    }
    return message.build();
  }
}
