package dev.holdfast.dns.peer;

import dev.holdfast.process.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;

/// Signs zone files with BIND's and NLnet Labs' tools, which must be on the PATH.
///
/// @param directory for keys and files
record ZoneSigner(Path directory) {

  /// Makes a key for `zone`, and returns the name of its files without their endings.
  String key(String algorithm, String zone, String... flags) throws IOException {
    return run(
        Stream.of(
                Stream.of("dnssec-keygen", "-q", "-a", algorithm),
                Arrays.stream(flags),
                Stream.of(zone))
            .flatMap(words -> words)
            .toArray(String[]::new));
  }

  /// The DS record of a key.
  String delegationSigner(String key) throws IOException {
    return run("dnssec-dsfromkey", "-2", key);
  }

  String run(String... command) throws IOException {
    try {
      return Program.of(command).in(directory).output().strip();
    } catch (InterruptedException stopped) {
      throw new IllegalStateException(stopped);
    }
  }
}
