package dev.holdfast.source;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zones;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// All sources, with their planners and heads.
///
/// @param members by [dev.holdfast.backend.Reporter#key]
/// @param byZone by the zone of the files, and then by source
public record Sources(
    SortedTable<String, Source> byName,
    SortedTable<String, Member> members,
    SortedTable<DomainName, SortedTable<String, SourceZone>> byZone) {

  public static final Sources NONE =
      new Sources(SortedTable.empty(), SortedTable.empty(), SortedTable.empty());

  /// @param branch that the planner has named last, or the empty text. It outlasts the planner's
  ///   report, which a peer removes once the planner is silent
  public record Member(
      Membership membership, Instant joinedAt, @Since(Feature.BRANCHES) String branch) {

    public Member naming(String other) {
      return new Member(membership, joinedAt, other);
    }
  }

  public Optional<Membership> membershipOf(String planner) {
    return Optional.ofNullable(members.get(planner)).map(Member::membership);
  }

  public boolean isMember(String planner, String source) {
    return membershipOf(planner).filter(it -> it.source().equals(source)).isPresent();
  }

  public Optional<SourceZone> find(String source, DomainName zone) {
    return Optional.ofNullable(byZone.get(zone)).map(it -> it.get(source));
  }

  /// The source's entry in the zone, or a placeholder that is not stored yet.
  public SourceZone findOrPlaceholder(String source, DomainName zone) {
    return find(source, zone).orElseGet(() -> SourceZone.of(source, zone, Head.PLACEHOLDER, 0));
  }

  public Stream<SourceZone> all() {
    return byZone.values().stream().flatMap(it -> it.values().stream());
  }

  public Stream<SourceZone> of(String source) {
    return byZone.values().stream().map(it -> it.get(source)).filter(Objects::nonNull);
  }

  /// The heads whose files could have the name. The files of a zone say nothing about the names of
  /// another zone of the store within it.
  public List<SourceZone> over(NameState name) {
    if (byZone.isEmpty()) {
      return List.of();
    }
    DomainName owner = name.owner().plain();
    List<SourceZone> found = new ArrayList<>(1);
    for (int labels = name.zone().map(it -> it.name().labelCount()).orElse(0);
        labels <= owner.labelCount();
        labels++) {
      SortedTable<String, SourceZone> here = byZone.get(owner.ancestor(labels));
      if (here != null) {
        for (SourceZone one : here.values()) {
          if (!one.head().isPlaceholder()) {
            found.add(one);
          }
        }
      }
    }
    return found;
  }

  /// Like [#over], but for a name on a parent's side without the heads of the inner zones, whose
  /// files have other records of the same name.
  public List<SourceZone> onSideOf(NameState name, Zones zones) {
    return name.owner().isOuterSide() && name.zone().isPresent()
        ? over(name).stream()
            .filter(it -> zones.nameIn(name.owner().outerZone(), it.zone()).equals(it.zone()))
            .toList()
        : over(name);
  }

  /// Whether any head has the name on the side on which it is.
  public boolean haveOnItsSide(NameState name, Zones zones) {
    return onSideOf(name, zones).stream()
        .anyMatch(it -> it.names().containsKey(name.owner().plain()));
  }

  /// Whether the name is in the head of any source.
  public boolean have(NameState name) {
    return over(name).stream().anyMatch(it -> it.names().containsKey(name.owner().plain()));
  }

  /// The source that decides the records of a name: of those that have it, the one that got it
  /// first. Two sources would otherwise undo each other's plans without end.
  public Optional<String> ownerOf(NameState name) {
    DomainName owner = name.owner().plain();
    return over(name).stream()
        .filter(it -> it.extent() != HeadProgress.Extent.NO_FILES && it.names().containsKey(owner))
        .min(Comparator.comparing(it -> it.names().get(owner)))
        .map(SourceZone::source);
  }

  public Sources with(Source source) {
    return source.equals(byName.get(source.name()))
        ? this
        : new Sources(byName.plus(source.name(), source), members, byZone);
  }

  public Sources withMembers(SortedTable<String, Member> changed) {
    return new Sources(byName, changed, byZone);
  }

  public Sources with(SourceZone changed) {
    SortedTable<String, SourceZone> here = byZone.getOrDefault(changed.zone(), SortedTable.empty());
    return here.get(changed.source()) == changed
        ? this
        : new Sources(
            byName, members, byZone.plus(changed.zone(), here.plus(changed.source(), changed)));
  }

  public Sources without(SourceZone gone) {
    SortedTable<String, SourceZone> others = byZone.get(gone.zone()).minus(gone.source());
    return new Sources(
        byName,
        members,
        others.isEmpty() ? byZone.minus(gone.zone()) : byZone.plus(gone.zone(), others));
  }

  public Sources revised(UnaryOperator<SourceZone> revision) {
    Sources next = this;
    for (SourceZone one : all().toList()) {
      next = next.with(revision.apply(one));
    }
    return next;
  }
}
