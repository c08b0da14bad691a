package dev.holdfast.cli.access;

import dev.holdfast.access.TsigSecret;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.dns.tsig.TsigKeyFile;
import dev.holdfast.record.Excerpt;
import dev.holdfast.v1.TsigAlgorithm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The TSIG key that `--import` names.
record ImportedKey(TsigAlgorithm algorithm, TsigSecret secret) {

  private static final int NAMES_LISTED = 10;

  /// @param id selects the key, if the file has names
  /// @param stated the algorithm on the command line
  static ImportedKey read(Path path, String id, Optional<TsigAlgorithm> stated) throws IOException {
    if (path.toString().endsWith("=") && !Files.exists(path)) {
      throw CommandException.usage("--import takes a file, and not the secret itself.");
    }
    TsigKeyFile file = TsigKeyFile.read(path);
    List<TsigKeyFile.Key> keys = file.keys();
    try {
      if (keys.isEmpty()) {
        return new ImportedKey(
            stated.orElse(TsigAlgorithm.TSIG_ALGORITHM_HMAC_SHA256), file.bareSecret());
      }
      TsigKeyFile.Key key = named(path, keys, id);
      TsigAlgorithm algorithm = new TsigAlgorithms().convert(key.algorithm().toString());
      if (stated.orElse(algorithm) != algorithm) {
        throw CommandException.usage(
            "%s: the key %s has the algorithm %s, and not %s. Leave out --tsig."
                .formatted(path, id, key.algorithm(), TsigAlgorithms.text(stated.orElseThrow())));
      }
      return new ImportedKey(algorithm, key.secret());
    } catch (IllegalArgumentException invalid) {
      throw CommandException.usage(invalid.getMessage());
    }
  }

  private static TsigKeyFile.Key named(Path path, List<TsigKeyFile.Key> keys, String id) {
    List<TsigKeyFile.Key> found =
        keys.stream()
            .filter(it -> it.name().equalsIgnoreCase(id) || it.name().equalsIgnoreCase(id + "."))
            .toList();
    if (found.size() > 1) {
      throw CommandException.usage(
          "%s has %d keys with the name %s. Keep only one of them."
              .formatted(path, found.size(), id));
    }
    if (found.isEmpty()) {
      String names =
          keys.stream()
              .limit(NAMES_LISTED)
              .map(it -> Excerpt.of(it.name()))
              .collect(Collectors.joining(", "));
      throw CommandException.usage(
          "%s has no key %s, but %s%s. Clients send the name of their key, so give that name as ID."
              .formatted(path, id, names, keys.size() > NAMES_LISTED ? " and others" : ""));
    }
    return found.getFirst();
  }
}
