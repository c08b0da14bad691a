package dev.holdfast.cli.signing;

import com.google.protobuf.ByteString;
import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.WriteOverrides;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.dns.signer.Algorithm;
import dev.holdfast.dns.signer.KeyFile;
import dev.holdfast.dns.textfile.TextFile;
import dev.holdfast.v1.PrivateKey;
import dev.holdfast.v1.SignZoneRequest;
import dev.holdfast.v1.SignZoneResponse;
import dev.holdfast.v1.SigningStage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Signs a zone, or changes how it is signed.
@Command(
    name = "sign",
    description = {
      "Signs a zone with DNSSEC, and prints the DS record for its parent zone.",
      "If the zone is already signed, the command changes the settings that you give,"
          + " and cancels an earlier 'zone unsign'."
    },
    footer = {
      "  holdfast zone sign eu.example.",
      "  holdfast zone sign eu.example. --algorithm 15 --keys 1 --parent 192.0.2.53",
      "  holdfast zone sign eu.example. --ksk ksk.private --zsk zsk.private"
    })
public final class SignZone extends ClusterCommand {

  @Parameters(paramLabel = "ZONE", description = "The name of the zone.")
  private String zone;

  @Option(
      names = "--algorithm",
      paramLabel = "N",
      description =
          "The signing algorithm: 8 (RSA/SHA-256), 13 (ECDSA P-256) or 15 (Ed25519). Default: that of the"
              + " key in --ksk, or else 13.")
  private Optional<String> algorithm = Optional.empty();

  @Option(
      names = "--keys",
      paramLabel = "N",
      description =
          "The number of keys. With 2, the zone has a key-signing key (KSK), whose DS"
              + " record the parent publishes, and a zone-signing key (ZSK), which signs the"
              + " records. With 1, a single key does both. Default: as many as you give with --ksk"
              + " and --zsk, or else 2.")
  private Optional<Integer> keys = Optional.empty();

  @Option(
      names = "--ksk",
      paramLabel = "FILE",
      description =
          "Use the key-signing key of an earlier signer instead of a new one. Give a"
              + " .private file of BIND or a .pem file of Knot.")
  private Optional<Path> ksk = Optional.empty();

  @Option(
      names = "--zsk",
      paramLabel = "FILE",
      description =
          "Use the zone-signing key of an earlier signer instead of a new one. Give a"
              + " .private file of BIND or a .pem file of Knot. This option needs --ksk.")
  private Optional<Path> zsk = Optional.empty();

  @Option(
      names = "--shared",
      description =
          "Declare that another provider also signs and serves this zone (multi-signer DNSSEC,"
              + " RFC 8901). The DNSKEY records that the zone already has stay published.")
  private boolean shared;

  @Option(
      names = "--other-keys",
      paramLabel = "FILE",
      description =
          "A file with the DNSKEY records of another provider that also signs this zone, as"
              + " dig prints them. They replace those that were given earlier. This option implies"
              + " --shared.")
  private Optional<Path> otherKeys = Optional.empty();

  @Option(
      names = "--alone",
      description = "End --shared, because no other provider serves this zone any more.")
  private boolean alone;

  @Mixin private SigningOptions settings = new SigningOptions();
  @Mixin private ChangeOptions change = new ChangeOptions();
  @Mixin private WriteOverrides overrides = new WriteOverrides();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws IOException {
    check();
    SignZoneRequest.Builder request =
        SignZoneRequest.newBuilder()
            .setHeader(change.header())
            .setZone(zone)
            .setSettings(settings.message())
            .setAlgorithm(algorithm.map(SignZone::number).orElse(0))
            .setKeyCount(keys.map(SignZone::count).orElse(0))
            .addAllOverrideIds(overrides.ids());
    if (shared || alone) {
      request.setShared(shared);
    }
    if (ksk.isPresent()) {
      request.setKsk(read(ksk.get(), SignZone::privateKey));
    }
    if (zsk.isPresent()) {
      request.setZsk(read(zsk.get(), SignZone::privateKey));
    }
    if (otherKeys.isPresent()) {
      request.addAllOtherKeys(read(otherKeys.get(), KeyFile::publicKeys));
    }
    SignZoneResponse response =
        overrides.send(client, console, request.build(), client.signing()::sign);
    console.show(response, () -> SigningText.of(response.getSigning()));
    // The store has no record of a target that has only received imports and direct changes.
    if (response.getSigning().getStage() == SigningStage.SIGNING_STAGE_STARTING
        && !response.getSigning().getSettings().getIgnoreTargets()) {
      console.note(
          "External providers get no signatures. If one answers for this zone, make it a secondary before the parent gets the DS record.");
    }
    return ExitCode.DONE;
  }

  private void check() {
    if (alone && (shared || otherKeys.isPresent())) {
      throw CommandException.usage("--alone excludes --shared and --other-keys.");
    }
    if (zsk.isPresent() && (ksk.isEmpty() || keys.equals(Optional.of(1)))) {
      throw CommandException.usage("--zsk needs --ksk, and a zone with two keys.");
    }
  }

  /// The number of the algorithm that `--algorithm` names.
  static int number(String text) {
    return Arrays.stream(Algorithm.values())
        .filter(it -> text.equalsIgnoreCase(it.name()) || text.equals("" + it.number()))
        .findFirst()
        .orElseThrow(() ->
            CommandException.usage(
                "--algorithm is '%s'; give 8 (RSASHA256), 13 (ECDSAP256SHA256) or 15 (ED25519)."
                    .formatted(text)))
        .number();
  }

  /// Checks the value of `--keys`.
  static int count(int keys) {
    if (keys != 1 && keys != 2) {
      throw CommandException.usage("--keys is %d; give 1 or 2.".formatted(keys));
    }
    return keys;
  }

  private static <T> T read(Path file, Function<String, T> parser) throws IOException {
    String text = TextFile.read(file);
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException wrong) {
      throw CommandException.usage("%s cannot be used: %s.".formatted(file, wrong.getMessage()));
    }
  }

  private static PrivateKey privateKey(String text) {
    var key = KeyFile.parse(text);
    return PrivateKey.newBuilder()
        .setAlgorithm(key.algorithm().number())
        .setOctets(ByteString.copyFrom(key.toBytes()))
        .build();
  }
}
