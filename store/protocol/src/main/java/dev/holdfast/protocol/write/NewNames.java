package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the answers that a name changes by beginning to exist.
public final class NewNames {
  private NewNames() {}

  /// Whether the new name takes clients from a wildcard, or hides the names below it.
  ///
  /// @param plan the generation that adds it. Other names that this plan adds do not count
  static boolean changesAnswers(NameState name, Wanted next, long plan) {
    return wildcardOver(name, plan).isPresent() || hidesOlderNames(name, next, plan);
  }

  static boolean hidesOlderNames(NameState name, Wanted next, long plan) {
    return !name.owner().isOuterSide()
        && (next.has(RecordType.NS) || next.has(RecordType.DNAME))
        && name.zone()
            .orElseThrow()
            .answeringBelow(name.owner())
            .anyMatch(it -> isOlder(name.zone().get().at(it), plan));
  }

  /// The records of the wildcard that would answer for the name if it did not exist.
  public static Optional<RecordSets> wildcardOver(NameState name, long plan) {
    return wildcard(name, plan).map(NameState::contents);
  }

  static Optional<NameState> wildcard(NameState name, long plan) {
    return wildcard(name, it -> isOlder(it, plan));
  }

  /// The wildcard that would answer for the name if only the names that pass `exists` existed.
  public static Optional<NameState> wildcard(NameState name, Predicate<NameState> exists) {
    Zone zone = name.zone().orElseThrow();
    DomainName owner = name.owner();
    for (int labels = owner.labelCount() - 1;
        !owner.isOuterSide() && labels >= zone.name().labelCount();
        labels--) {
      DomainName above = owner.ancestor(labels);
      NameState wildcard = zone.at(above.wildcard());
      if (exists.test(wildcard)) {
        return Optional.of(wildcard);
      }
      if (exists.test(zone.at(above))) {
        break;
      }
    }
    return Optional.empty();
  }

  /// The top of the subtree that begins to exist with `name`, which RFC 5155 calls the next closer
  /// name; empty if no wildcard answers for `name`.
  public static Optional<DomainName> subtreeOf(NameState name) {
    Zone zone = name.zone().orElseThrow();
    for (int labels = zone.name().labelCount() + 1; labels <= name.owner().labelCount(); labels++) {
      DomainName top = name.owner().ancestor(labels);
      if (!zone.exists(top)) {
        DomainName wildcard = name.owner().ancestor(labels - 1).wildcard();
        return zone.contents(wildcard).isEmpty() ? Optional.empty() : Optional.of(top);
      }
    }
    return Optional.empty();
  }

  /// Whether a name with these record sets gives its clients an address, or leads them to one.
  public static boolean hasAddress(Wanted wanted) {
    return Stream.of(RecordType.A, RecordType.AAAA, RecordType.CNAME).anyMatch(wanted::has);
  }

  /// Whether the name exists, and not only because of `plan`.
  public static boolean isOlder(NameState name, long plan) {
    return !name.wanted().isEmpty()
        && name.endpoint()
            .filter(it ->
                it.lastEdit().change().generation() != plan
                    || it.previousOther().filter(was -> !was.wanted().isEmpty()).isPresent())
            .isPresent();
  }

  /// Whether nothing was wanted at the name before the plan, as far as its history shows.
  public static boolean isAdded(NameState name, long generation) {
    Endpoint endpoint = name.endpoint().orElseThrow();
    return endpoint.history().stream()
        .filter(past -> past.fence() < generation)
        .findFirst()
        .map(past -> past.wanted().isEmpty())
        .orElse(
            name.zone().orElseThrow().settings().historyLimit()
                > (endpoint.live().change().isRefresh() ? 1 : 0));
  }
}
