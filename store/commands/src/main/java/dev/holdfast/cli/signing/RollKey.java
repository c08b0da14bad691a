package dev.holdfast.cli.signing;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.CancelRolloverRequest;
import dev.holdfast.v1.CancelRolloverResponse;
import dev.holdfast.v1.RollKeyRequest;
import dev.holdfast.v1.RollKeyResponse;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Begins a rollover.
@Command(
    name = "roll",
    description = {
      "Starts a DNSSEC key rollover in a signed zone: of the ZSK, the KSK or the algorithm.",
      "The nodes take the remaining steps by themselves, and 'holdfast zone signing'"
          + " shows the next one."
    },
    footer = {
      "  holdfast zone roll eu.example.",
      "  holdfast zone roll eu.example. --ksk",
      "  holdfast zone roll eu.example. --algorithm 13",
      "  holdfast zone roll eu.example. --ksk --cancel"
    })
public final class RollKey extends ClusterCommand {

  @Parameters(paramLabel = "ZONE", description = "The name of the zone.")
  private String zone;

  @Option(
      names = "--ksk",
      description =
          "Replace the key-signing key (KSK), whose DS record the parent zone publishes. A zone"
              + " with a single key needs this option. Default: replace the zone-signing key"
              + " (ZSK).")
  private boolean ksk;

  @Option(
      names = "--compromised",
      description =
          "Remove the old key as soon as the TTLs of the zone's records allow. If the key is already being replaced, this shortens that rollover.")
  private boolean compromised;

  @Option(
      names = "--algorithm",
      paramLabel = "N",
      description =
          "Replace all keys by keys of this algorithm: 8 (RSA/SHA-256), 13 (ECDSA P-256) or 15 (Ed25519).")
  private Optional<String> algorithm = Optional.empty();

  @Option(
      names = "--keys",
      paramLabel = "N",
      description = "Replace all keys by this number of keys: 1 or 2.")
  private Optional<Integer> keys = Optional.empty();

  @Option(
      names = "--cancel",
      description = "Cancel the running rollover, in steps that keep the zone valid.")
  private boolean cancel;

  @Mixin private ChangeOptions change = new ChangeOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    boolean replacesAll = algorithm.isPresent() || keys.isPresent();
    if (cancel && (replacesAll || compromised)) {
      throw CommandException.usage("--cancel excludes --algorithm, --keys and --compromised.");
    }
    if (replacesAll && (ksk || compromised)) {
      throw CommandException.usage(
          "--algorithm and --keys replace all keys, and exclude --ksk and --compromised.");
    }
    if (cancel) {
      CancelRolloverResponse response =
          client
              .signing()
              .cancelRollover(
                  CancelRolloverRequest.newBuilder()
                      .setHeader(change.header())
                      .setZone(zone)
                      .setKsk(ksk)
                      .build());
      console.show(response, () -> SigningText.of(response.getSigning()));
      return ExitCode.DONE;
    }
    RollKeyRequest request =
        RollKeyRequest.newBuilder()
            .setHeader(change.header())
            .setZone(zone)
            .setKsk(ksk)
            .setCompromised(compromised)
            .setAlgorithm(algorithm.map(SignZone::number).orElse(0))
            .setKeyCount(keys.map(SignZone::count).orElse(0))
            .build();
    RollKeyResponse response = client.signing().roll(request);
    console.show(response, () -> SigningText.of(response.getSigning()));
    console.note(
        "Save a backup when the rollover has ended, because earlier backups lack the new key.");
    return ExitCode.DONE;
  }
}
