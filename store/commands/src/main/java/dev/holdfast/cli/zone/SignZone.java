package dev.holdfast.cli.zone;

import com.google.protobuf.ByteString;
import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.OverrideOptions;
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
      "Signs a zone with DNSSEC, and prints the DS record for its parent.",
      "For a signed zone it changes the settings that you give, and cancels 'zone unsign'."
    },
    footer = {
      "  holdfast zone sign eu.example.",
      "  holdfast zone sign eu.example. --algorithm 15 --keys 1 --parent 192.0.2.53",
      "  holdfast zone sign eu.example. --ksk ksk.private --zsk zsk.private"
    })
final class SignZone extends ClusterCommand {

  @Parameters(paramLabel = "ZONE", description = "Name of the zone.")
  private String zone;

  @Option(
      names = "--algorithm",
      paramLabel = "N",
      description = "13 (ECDSA P-256) or 15 (Ed25519). Default: 13.")
  private Optional<String> algorithm = Optional.empty();

  @Option(
      names = "--keys",
      paramLabel = "N",
      description = "1 key for everything, or 2: one for the parent, one for records. Default: 2.")
  private Optional<Integer> keys = Optional.empty();

  @Option(
      names = "--ksk",
      paramLabel = "FILE",
      description =
          "The key that the parent knows, from an earlier signer: a .private file of BIND or a"
              + " .pem file of Knot.")
  private Optional<Path> ksk = Optional.empty();

  @Option(names = "--zsk", paramLabel = "FILE", description = "The same for the zone-signing key.")
  private Optional<Path> zsk = Optional.empty();

  @Option(
      names = "--shared",
      description =
          "Another signer answers for the zone too (RFC 8901). The DNSKEY records that the zone"
              + " has stay published.")
  private boolean shared;

  @Option(
      names = "--other-keys",
      paramLabel = "FILE",
      description = "DNSKEY records of that signer, as dig prints them; they replace earlier ones.")
  private Optional<Path> otherKeys = Optional.empty();

  @Option(names = "--alone", description = "The other signer no longer answers for the zone.")
  private boolean alone;

  @Mixin private SigningOptions settings = new SigningOptions();
  @Mixin private ChangeOptions change = new ChangeOptions();
  @Mixin private OverrideOptions overrides = new OverrideOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws IOException {
    check();
    SignZoneRequest.Builder request =
        SignZoneRequest.newBuilder()
            .setHeader(change.header())
            .setZone(zone)
            .setSettings(settings.message())
            .setAlgorithm(algorithm.map(SignZone::number).orElse(0))
            .setKeyCount(keys.orElse(0))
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
    SignZoneResponse response = client.signing().sign(request.build());
    console.show(response, () -> SigningText.of(response.getSigning()));
    return ExitCode.DONE;
  }

  private void check() {
    if (alone && (shared || otherKeys.isPresent())) {
      throw CommandException.usage("--alone excludes --shared and --other-keys.");
    }
    if (keys.filter(count -> count != 1 && count != 2).isPresent()) {
      throw CommandException.usage("--keys is %d; give 1 or 2.".formatted(keys.get()));
    }
    if (zsk.isPresent() && (ksk.isEmpty() || keys.equals(Optional.of(1)))) {
      throw CommandException.usage("--zsk needs --ksk, and a zone with two keys.");
    }
  }

  private static int number(String text) {
    return Arrays.stream(Algorithm.values())
        .filter(it -> text.equalsIgnoreCase(it.name()) || text.equals("" + it.number()))
        .findFirst()
        .orElseThrow(() ->
            CommandException.usage(
                "--algorithm is '%s'; give 13 (ECDSAP256SHA256) or 15 (ED25519).".formatted(text)))
        .number();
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
