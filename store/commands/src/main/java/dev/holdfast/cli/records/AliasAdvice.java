package dev.holdfast.cli.records;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.mapping.Advice;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.RecordSet;
import java.util.List;

/// Advice for record sets that are refused because a CNAME must be the only record at its name (RFC
/// 2181, section 10.1).
final class AliasAdvice {

  private static final String ALIAS = "CNAME";
  private static final String NAME_SERVERS = "NS";

  private AliasAdvice() {}

  /// Sentences with a command line that works.
  static String on(RecordSet refused, HoldfastClient client) {
    List<String> types =
        client
            .recordSets()
            .find(refused.getName())
            .map(LiveEndpoint::getRecordSetsList)
            .orElse(List.of())
            .stream()
            .map(RecordSet::getType)
            .toList();
    String name = refused.getName();
    if (types.contains(ALIAS)) {
      return "%s is an alias (CNAME), so it cannot have other records. To replace the alias, put addresses there first:%n  %s"
          .formatted(name, puttingAddresses(refused));
    }
    if (types.contains(NAME_SERVERS)) {
      return "%s has name servers, so it cannot be an alias. Put the addresses of %s there:%n  %s"
          .formatted(name, refused.getValues(0), puttingAddresses(refused));
    }
    return "%s has records of type %s, and an alias (CNAME) must be the only record of its name. To replace them in one step (for several names at once, see 'holdfast records transact'):%n  %s"
        .formatted(name, String.join(", ", types), replacing(refused));
  }

  private static String puttingAddresses(RecordSet set) {
    return Advice.command(
        "holdfast records put %s %d A ADDRESS", set.getName(), set.getTtlSeconds());
  }

  private static String replacing(RecordSet alias) {
    return Advice.command(
        "holdfast records put %s %d %s %s --replace",
        alias.getName(), alias.getTtlSeconds(), alias.getType(), alias.getValues(0));
  }
}
