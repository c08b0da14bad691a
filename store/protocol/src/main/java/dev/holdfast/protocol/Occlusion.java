package dev.holdfast.protocol;

import dev.holdfast.guard.Guard;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.Zones;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The part of `never-empty` that concerns other names: a new delegation (NS below the apex) hides
/// its own name and every name below it, and a new DNAME every name below it, whatever those
/// endpoints hold.
final class Occlusion {

  /// How many hidden names a refusal lists: a small command may hide a million, and its reply is
  /// stored.
  static final int MOST_LISTED = 100;

  private Occlusion() {}

  /// Whether `change` makes a delegation or a DNAME. Where a zone within this one answers for the
  /// name, it hides nothing.
  static boolean begins(EndpointUpdate change) {
    return !change.owner().isOuterSide()
        && (delegates(change) || appears(RecordType.DNAME, change));
  }

  /// The names that answer now and that the delegation or DNAME of `change` would hide. The
  /// delegation's own name servers are not included: their addresses are its glue.
  ///
  /// @param live before the change
  /// @param after with the change
  static Stream<DomainName> hidden(EndpointUpdate change, Zones live, Zones after) {
    DomainName owner = change.owner();
    Stream<DomainName> below = after.find(change.zone().name()).orElseThrow().answeringBelow(owner);
    Stream<DomainName> hidden =
        delegates(change)
            ? Stream.concat(Stream.of(owner), below).filter(isGlue(change.contents()).negate())
            : below;
    return hidden.filter(name -> answers(live.contents(name)));
  }

  /// @param by the owner of the delegation or DNAME
  static Refusal.GuardBroken refusal(DomainName hidden, DomainName by) {
    return new Refusal.GuardBroken(
        hidden, new Guard.Violation.Hidden(by), Refusal.SetBy.DEFAULT, Optional.empty());
  }

  private static boolean delegates(EndpointUpdate change) {
    return appears(RecordType.NS, change) && !change.owner().equals(change.zone().name());
  }

  private static boolean appears(RecordType type, EndpointUpdate change) {
    return change.contents().has(type) && !change.before().contents().has(type);
  }

  /// A DS is answered at a delegation as well.
  private static boolean answers(RecordSets contents) {
    return NeverEmpty.answers(contents.without(RecordType.DS)) > 0;
  }

  private static Predicate<DomainName> isGlue(RecordSets delegation) {
    Set<DomainName> nameServers =
        delegation.find(RecordType.NS).map(RecordSet::rdata).stream()
            .flatMap(values -> values.stream().map(Rdata::toBytes))
            .map(DomainName::fromWire)
            .collect(Collectors.toSet());
    return nameServers::contains;
  }
}
