package dev.holdfast.cli.follow;

import dev.holdfast.agents.primary.PrimaryServer;
import dev.holdfast.agents.primary.TransferredZone;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.importing.FollowedZone;
import dev.holdfast.cli.importing.PrimaryOptions;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.Zone;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Ends the following of a zone.
@Command(
    name = "take-over",
    description = {
      "Stops following another primary server, and makes this store the primary of the" + " zone.",
      "First stop all changes at the old primary. The command checks that the zone in"
          + " the store equals the zone at the old primary, and then unfreezes it."
    },
    footer = {
      "  holdfast zone take-over eu.example. --from 192.0.2.53 --tsig transfer.key",
      "  holdfast zone take-over eu.example. --unchecked"
    })
public final class TakeOverZone extends ClusterCommand {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration PAUSE = Duration.ofMillis(500);

  @Parameters(paramLabel = "ZONE", description = "The name of the zone.")
  private String name;

  @Mixin private PrimaryOptions server = new PrimaryOptions();

  @Option(
      names = "--unchecked",
      description =
          "Skip the comparison with the old primary. Use this if that server no longer"
              + " answers.")
  private boolean unchecked;

  @Override
  protected ExitCode run(HoldfastClient client, Console console)
      throws IOException, InterruptedException {
    FollowedZone zone = new FollowedZone(client, DomainName.of(name));
    Optional<PrimaryServer> primary = unchecked ? Optional.empty() : Optional.of(server.required());
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (true) {
      Optional<String> obstacle = obstacle(zone, primary);
      if (obstacle.isEmpty() && zone.unfreeze("taken over")) {
        break;
      }
      if (System.nanoTime() > end) {
        throw CommandException.refused(
            obstacle.orElse("The zone changes all the time.") + " Nothing was changed.");
      }
      Thread.sleep(PAUSE);
    }
    Zone live = zone.find().orElseThrow();
    console.show(
        live,
        () ->
            "Zone %s is taken over with serial %d."
                .formatted(live.getName(), Integer.toUnsignedLong(live.getSerial())));
    return ExitCode.DONE;
  }

  /// Why the zone cannot be taken over yet. The follower copies changes, and the zone is unfrozen
  /// for a moment while it does.
  private Optional<String> obstacle(FollowedZone zone, Optional<PrimaryServer> primary) {
    Optional<Zone> live = zone.find();
    if (live.isEmpty()) {
      throw CommandException.refused("Zone %s does not exist.".formatted(zone.name()));
    }
    if (!FollowedZone.isFollowed(live.get())) {
      return Optional.of("Zone %s does not follow another server.".formatted(zone.name()));
    }
    if (primary.isEmpty()) {
      return Optional.empty();
    }
    TransferredZone source = primary.get().transfer(zone.name());
    return zone.differsFrom(source.toFile(primary.get().toString()))
        ? Optional.of(
            "Zone %s differs from serial %d of %s. Check that 'holdfast zone follow' runs."
                .formatted(zone.name(), source.serial(), primary.get()))
        : Optional.empty();
  }
}
