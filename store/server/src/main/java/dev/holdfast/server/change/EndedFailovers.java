package dev.holdfast.server.change;

import dev.holdfast.dns.review.Check;
import dev.holdfast.dns.review.Warning;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.Zones;
import java.util.Collection;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds the record sets whose pools or ALIAS a write replaces by static records.
///
/// A zone file, a DNS update and a program that writes back what it has read know only records. So
/// they end a failover without meaning to, whenever their records differ from the present answer.
final class EndedFailovers {

  private EndedFailovers() {}

  /// @param contents returns what the write makes of a name in `written`
  /// @param isReported selects the record sets that get a warning
  static Stream<Warning> of(
      Zones before,
      Collection<DomainName> written,
      Function<DomainName, Wanted> contents,
      BiPredicate<DomainName, RecordType> isReported) {
    return written.stream()
        .flatMap(owner ->
            before.at(owner).wanted().definition().types().stream()
                .filter(
                    type -> isStatic(contents.apply(owner), type) && isReported.test(owner, type))
                .map(type ->
                    Warning.of(
                        Check.ENDS_FAILOVER,
                        owner,
                        type,
                        "",
                        "failover ends at %s, because static %s records replace its pools or its ALIAS; leave the name out, or change it in the plan file",
                        owner,
                        type)));
  }

  private static boolean isStatic(Wanted wanted, RecordType type) {
    return wanted.has(type) && !wanted.definition().has(type);
  }
}
