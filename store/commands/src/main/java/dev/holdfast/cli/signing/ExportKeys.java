package dev.holdfast.cli.signing;

import com.google.protobuf.ListValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ConsistencyOptions;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.dns.signer.Algorithm;
import dev.holdfast.dns.signer.KeyFile;
import dev.holdfast.dns.signer.PrivateKey;
import dev.holdfast.file.AtomicFile;
import dev.holdfast.record.DomainName;
import dev.holdfast.signing.Dnskey;
import dev.holdfast.v1.ExportKeysRequest;
import dev.holdfast.v1.ExportedKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Writes the private keys of a zone to files.
@Command(
    name = "export-keys",
    description = {
      "Writes the private keys of a signed zone to files in BIND's format, for another"
          + " signer.",
      "Knot reads these files with 'keymgr ZONE import-bind FILE'. The command needs"
          + " the role admin."
    },
    footer = "  holdfast zone export-keys eu.example. keys/")
public final class ExportKeys extends ClusterCommand {

  @Parameters(index = "0", paramLabel = "ZONE", description = "The name of the zone.")
  private String zone;

  @Parameters(
      index = "1",
      paramLabel = "DIR",
      description = "The directory for the key files. It is created if it does not exist.")
  private Path directory;

  @Mixin private ConsistencyOptions reading = new ConsistencyOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws IOException {
    ExportKeysRequest request =
        ExportKeysRequest.newBuilder().setZone(zone).setRead(reading.message()).build();
    List<ExportedKey> keys = client.signing().exportKeys(request).getKeysList();
    Files.createDirectories(directory);
    List<String> files = new ArrayList<>();
    for (ExportedKey key : keys) {
      files.add(write(key, files).toString());
    }
    ListValue.Builder list = ListValue.newBuilder();
    files.forEach(file -> list.addValuesBuilder().setStringValue(file));
    console.show(
        Struct.newBuilder().putFields("files", Value.newBuilder().setListValue(list).build()),
        () -> String.join("\n", files));
    return ExitCode.DONE;
  }

  /// Only their owner may read the files. A key with the tag of an earlier one gets another name.
  private Path write(ExportedKey exported, List<String> earlier) throws IOException {
    PrivateKey key =
        new PrivateKey(
            Algorithm.of(exported.getKey().getAlgorithm()).orElseThrow(),
            exported.getKey().getOctets().toByteArray());
    DomainName apex = DomainName.of(zone);
    Dnskey dnskey = key.dnskey(exported.getFlags());
    String name = KeyFile.name(apex, dnskey);
    if (earlier.contains(directory.resolve(name + ".private").toString())) {
      name += "-" + earlier.size();
    }
    AtomicFile.replaceSecret(
        directory.resolve(name + ".key"),
        AtomicFile.utf8(out -> out.write(KeyFile.publicText(apex, dnskey))));
    Path file = directory.resolve(name + ".private");
    AtomicFile.replaceSecret(
        file, AtomicFile.utf8(out -> out.write(KeyFile.privateText(key, Instant.now()))));
    return file;
  }
}
