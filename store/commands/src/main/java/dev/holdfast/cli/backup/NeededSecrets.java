package dev.holdfast.cli.backup;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.protocol.state.State;
import dev.holdfast.server.config.KeyConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The secrets with which the keys in a backup are encrypted.
///
/// @param uses the zones and TSIG keys that need each secret, by the id of the secret
record NeededSecrets(SortedMap<String, List<String>> uses) {

  static NeededSecrets of(State state) {
    NeededSecrets needed = new NeededSecrets(new TreeMap<>());
    state
        .zones()
        .all()
        .forEach(zone ->
            zone.signing().stream()
                .flatMap(signing -> signing.keys().stream())
                .map(key -> key.privateKey().secret())
                .distinct()
                .forEach(id -> needed.add(id, "zone " + zone.name())));
    state.access().tokens().values().stream()
        .filter(token -> !token.isExpired(state.clock()))
        .forEach(token ->
            token.key().ifPresent(key -> needed.add(key.secret(), "TSIG key " + token.id())));
    return needed;
  }

  private void add(String id, String use) {
    uses.computeIfAbsent(id, _ -> new ArrayList<>()).add(use);
  }

  boolean isEmpty() {
    return uses.isEmpty();
  }

  /// The needed secrets that the secret file of `keys` lacks.
  NeededSecrets missingIn(KeyConfig keys) {
    SortedMap<String, List<String>> missing = new TreeMap<>(uses);
    if (!isEmpty()) {
      try {
        keys.secret().ids().forEach(missing::remove);
      } catch (IllegalArgumentException unusable) {
        throw CommandException.usage(
            "The secret file cannot be used: %s.".formatted(unusable.getMessage()));
      }
    }
    return new NeededSecrets(missing);
  }

  /// Such as `secret 1a2b3c4d (for zone example. and 2 more)`.
  @Override
  public String toString() {
    return uses.entrySet().stream()
        .map(secret ->
            "secret %s (for %s%s)"
                .formatted(
                    secret.getKey(),
                    secret.getValue().getFirst(),
                    secret.getValue().size() == 1
                        ? ""
                        : " and %d more".formatted(secret.getValue().size() - 1)))
        .collect(Collectors.joining(" and "));
  }
}
