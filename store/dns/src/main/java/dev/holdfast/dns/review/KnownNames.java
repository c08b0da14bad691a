package dev.holdfast.dns.review;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Wanted;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The names among which a review looks up targets: those of plan files, or those of live zones.
public interface KnownNames {

  /// What would answer a query.
  sealed interface Match {
    /// The name's own records, or those of a wildcard.
    record Entry(DomainName owner, Wanted wanted) implements Match {}

    /// The name is in a known zone, and has no records.
    record Missing() implements Match {}

    /// The answer comes from other servers, a DNAME, or [unseen][KnownNames#unseen] records.
    record Unknown() implements Match {}
  }

  Wanted at(DomainName name);

  /// Whether the name, or a name below it, has records.
  boolean exists(DomainName name);

  boolean isApex(DomainName name);

  /// Whether the records of the zone are known. A zone whose files have errors has none.
  boolean isComplete(DomainName apex);

  /// Whether the name was written on purpose, however unusual it is.
  boolean mentions(DomainName name);

  /// The types that the name may have beyond [#at]. An empty set stands for any type.
  Optional<Set<RecordType>> unseen(DomainName name);

  /// Whether these are plan files. Warnings then say so, because the live zone may have more.
  boolean areFiles();

  default Match find(DomainName name) {
    Optional<DomainName> source =
        unseen(name).isPresent() || exists(name) ? Optional.of(name) : Optional.empty();
    for (int labels = name.labelCount(); labels >= 0; labels--) {
      DomainName above = name.ancestor(labels);
      if (source.isEmpty()
          && !above.equals(name)
          && (exists(above) || unseen(above.wildcard()).isPresent())) {
        source = Optional.of(above.wildcard());
      }
      if (!above.equals(name) && mayHave(above, RecordType.DNAME)) {
        break;
      }
      if (isApex(above)) {
        return isComplete(above) ? matchAt(source.orElse(name)) : new Match.Unknown();
      }
      if (mayHave(above, RecordType.NS)) {
        break;
      }
    }
    return new Match.Unknown();
  }

  private Match matchAt(DomainName owner) {
    Wanted wanted = at(owner);
    if (mayHaveUnseenAddress(owner) || (wanted.isEmpty() && unseen(owner).isPresent())) {
      return new Match.Unknown();
    }
    return wanted.isEmpty() ? new Match.Missing() : new Match.Entry(owner, wanted);
  }

  private boolean mayHave(DomainName owner, RecordType type) {
    return at(owner).has(type) || unseen(owner).filter(it -> it.contains(type)).isPresent();
  }

  default boolean mayHaveUnseenAddress(DomainName owner) {
    return unseen(owner)
        .filter(types ->
            types.isEmpty()
                || types.stream().anyMatch(it -> it.isAddress() || it.equals(RecordType.CNAME)))
        .isPresent();
  }

  /// Whether the name is in `zone`, and not in another known zone within it.
  default boolean isIn(DomainName zone, DomainName name) {
    return name.isWithin(zone)
        && IntStream.rangeClosed(zone.labelCount() + 1, name.labelCount())
            .mapToObj(name::ancestor)
            .noneMatch(this::isApex);
  }

  /// One name of each loop of CNAMEs that `starts` lead to, with its target in that loop.
  default Map<DomainName, DomainName> cnameLoops(Iterable<DomainName> starts) {
    return Loops.among(starts, this::nextInChain);
  }

  /// The names that answer for the targets of the name's CNAME, also for those in pools.
  private List<DomainName> nextInChain(DomainName owner) {
    Wanted wanted = at(owner);
    List<DomainName> targets =
        wanted.definition().has(RecordType.CNAME)
            ? wanted.definition().targets()
            : wanted.contents().aliasTargets();
    return targets.stream()
        .flatMap(
            it -> find(it) instanceof Match.Entry entry ? Stream.of(entry.owner()) : Stream.empty())
        .toList();
  }
}
