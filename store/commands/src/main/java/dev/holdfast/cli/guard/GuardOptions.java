package dev.holdfast.cli.guard;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.v1.AllowedNetworks;
import dev.holdfast.v1.GuardSettings;
import dev.holdfast.v1.TtlRange;
import dev.holdfast.v1.VelocityLimit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/// Settings of guards.
final class GuardOptions {

  @Option(
      names = "--min-addresses",
      paramLabel = "N",
      description = "A name that has addresses must keep at least this many.")
  private Optional<Integer> minAddresses = Optional.empty();

  @Option(
      names = "--max-removal",
      paramLabel = "N%",
      converter = Percentages.class,
      description = "One change may remove at most this share of a name's addresses.")
  private Optional<Integer> maxRemoval = Optional.empty();

  @Option(
      names = "--velocity",
      paramLabel = "N%/TIME",
      converter = Velocities.class,
      description =
          "All changes within the given time together may remove at most this share of a name's"
              + " addresses.")
  private Optional<VelocityLimit> velocity = Optional.empty();

  @Option(
      names = {"--max-names-changed", "--max-endpoints-changed"},
      paramLabel = "N%[/TIME]",
      converter = ChangeLimits.class,
      description =
          "The guard max-endpoints-changed, which limits the blast radius: one plan or command"
              + " may change at most this share of the zone's names. With a time such as 1h, all"
              + " changes within that time count together. Failovers and rollbacks are exempt."
              + " This guard cannot be combined with --name.")
  private Optional<GuardSettings> maxEndpointsChanged = Optional.empty();

  @Option(
      names = "--change-floor",
      paramLabel = "N",
      description =
          "With --max-names-changed: this many names may change even if they are more than that"
              + " share, which keeps a small zone usable. Default: 1.")
  private Optional<Integer> changeFloor = Optional.empty();

  @Option(
      names = "--ttl-range",
      paramLabel = "MIN..MAX",
      converter = TtlRanges.class,
      description = "Every TTL must lie in this range, as in 30s..1h. Both limits are allowed.")
  private Optional<TtlRange> ttlRange = Optional.empty();

  @Option(
      names = "--families",
      description = "A name that has addresses must have both A and AAAA records.")
  private boolean families;

  @Option(
      names = "--no-families",
      description =
          "With --name: do not require both A and AAAA records at this name, even if its zone"
              + " does.")
  private boolean noFamilies;

  @Option(
      names = "--allowed-networks",
      split = ",",
      paramLabel = "CIDR",
      description = "Every address must belong to one of these networks, separated by commas.")
  private List<String> allowedNetworks = new ArrayList<>();

  GuardSettings message() {
    if (families && noFamilies) {
      throw CommandException.usage("Give --families or --no-families, not both.");
    }
    if (changeFloor.isPresent() && maxEndpointsChanged.isEmpty()) {
      throw CommandException.usage("--change-floor needs --max-names-changed.");
    }
    GuardSettings.Builder settings = GuardSettings.newBuilder();
    minAddresses.ifPresent(settings::setMinAddresses);
    maxRemoval.ifPresent(settings::setMaxRemovalPercent);
    velocity.ifPresent(settings::setVelocity);
    maxEndpointsChanged.ifPresent(settings::mergeFrom);
    changeFloor.ifPresent(settings::setMaxEndpointsChangedFloor);
    ttlRange.ifPresent(settings::setTtlRange);
    if (families || noFamilies) {
      settings.setFamilies(families);
    }
    if (!allowedNetworks.isEmpty()) {
      settings.setAllowedNetworks(AllowedNetworks.newBuilder().addAllNetworks(allowedNetworks));
    }
    return settings.build();
  }
}
