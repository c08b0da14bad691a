package dev.holdfast.cli.cluster;

import dev.holdfast.cli.console.Table;
import dev.holdfast.cli.console.Times;
import dev.holdfast.v1.Expiry;
import dev.holdfast.v1.ExpiryKind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Prints the expiry of certificates, tokens, keys and backups, as a further table of `status`.
final class ExpiryText {
  private ExpiryText() {}

  /// The most urgent entry of each kind, among those whose warning has begun.
  static List<Expiry> expiringSoon(List<Expiry> all) {
    Map<ExpiryKind, Expiry> first = new LinkedHashMap<>();
    all.stream()
        .filter(Expiry::getNeedsAttention)
        .forEach(it -> first.putIfAbsent(it.getKind(), it));
    return List.copyOf(first.values());
  }

  static String of(List<Expiry> expiries) {
    Table table = Table.of("EXPIRY", "NAME", "FROM", "UNTIL", "WARNS FROM");
    for (Expiry it : expiries) {
      table.row(
          kind(it.getKind()),
          it.getName().replaceAll("\\p{Cc}", " "),
          Times.print(it.getBeganAt()),
          Times.print(it.getEndsAt()),
          Times.print(it.getWarnsAt()));
    }
    return expiries.isEmpty() ? "" : "\n\n" + table.toString().stripTrailing();
  }

  private static String kind(ExpiryKind kind) {
    return switch (kind) {
      case EXPIRY_KIND_NODE -> "certificate of node";
      case EXPIRY_KIND_CA -> "certificate of CA";
      case EXPIRY_KIND_CALLER -> "certificate of client";
      case EXPIRY_KIND_TOKEN -> "token";
      case EXPIRY_KIND_KEY -> "TSIG key";
      case EXPIRY_KIND_BACKUP -> "last backup";
      case EXPIRY_KIND_UNSPECIFIED, UNRECOGNIZED -> "unknown";
    };
  }
}
