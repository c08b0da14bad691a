package dev.holdfast.protocol.write;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Aliases;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;

/// Finds the aliases whose answers a change may affect. [AliasResolver] goes from an alias to its
/// addresses; this goes from a name to its aliases.
///
/// Most aliases lead to a name that exists. Others lead to a missing name that a wildcard answers:
/// these change with the wildcard, and also when another name appears or disappears, because a
/// wildcard does not answer at or below an existing name (RFC 4592, section 3.3.1), and the parents
/// of a name exist with it.
public final class AffectedAliases {

  private final Zones live;
  private final Zones after;
  private final Aliases aliases;

  /// @param live before the change
  /// @param after with the change
  public AffectedAliases(Zones live, Zones after) {
    this.live = live;
    this.after = after;
    this.aliases = after.aliases();
  }

  /// The aliases that lead, directly or through other aliases, to a name whose answer `changes` may
  /// alter. The nearest aliases come first.
  public SequencedSet<DomainName> to(Collection<EndpointUpdate> changes) {
    SequencedSet<DomainName> found = new LinkedHashSet<>();
    if (aliases.byTarget().isEmpty()) {
      return found;
    }
    List<DomainName> last = nearest(changes);
    for (int hop = 1; hop <= Aliases.MAX_CHAIN && !last.isEmpty(); hop++) {
      List<DomainName> next = new ArrayList<>();
      for (DomainName alias : last) {
        if (found.add(alias)) {
          next.addAll(directlyTo(alias));
        }
      }
      last = next;
    }
    return found;
  }

  /// Whether `change` neither depends on another name nor alters its answers. The guards can then
  /// judge the change without the zones that result from it.
  static boolean isIsolated(EndpointUpdate change, Aliases aliases) {
    DomainName owner = change.owner();
    DomainName apex = change.zone().name();
    RecordSets before = change.before().contents();
    RecordSets next = change.contents();
    if (owner.isOuterSide() || owner.isWildcard() || owner.equals(apex)) {
      return false;
    }
    if (before.has(RecordType.CNAME) || next.has(RecordType.CNAME) || handsOnOtherwise(change)) {
      return false;
    }
    return before.isEmpty() == next.isEmpty()
        ? aliases.leadingTo(owner).isEmpty()
        : !aliases.leadInto(branch(owner, apex));
  }

  private List<DomainName> nearest(Collection<EndpointUpdate> changes) {
    List<DomainName> nearest = new ArrayList<>();
    Set<DomainName> searched = new HashSet<>();
    for (EndpointUpdate change : changes) {
      if (change.owner().isOuterSide()) {
        continue;
      }
      nearest.addAll(directlyTo(change.owner()));
      Optional<DomainName> top = top(change);
      if (top.isPresent() && searched.add(top.get())) {
        for (DomainName target : aliases.targetsWithin(top.get())) {
          nearest.addAll(aliases.leadingTo(target));
        }
      }
    }
    return nearest;
  }

  /// The endpoints that lead to `owner`, or to a name that it may answer for as a wildcard.
  private Collection<DomainName> directlyTo(DomainName owner) {
    if (!owner.isWildcard()) {
      return aliases.leadingTo(owner);
    }
    return aliases
        .answeredBy(owner, after)
        .flatMap(target -> aliases.leadingTo(target).stream())
        .toList();
  }

  /// The top of the subtree in which `change` may alter the answers of names that it does not
  /// write. That happens when its name appears or disappears, which affects wildcards, and when it
  /// adds or removes a delegation or a DNAME. The result is empty in all other cases, and if no
  /// alias leads into that branch of the zone.
  private Optional<DomainName> top(EndpointUpdate change) {
    boolean appears = change.before().contents().isEmpty();
    DomainName apex = change.zone().name();
    DomainName top = change.owner();
    if (appears == change.contents().isEmpty() || top.equals(apex)) {
      return handsOnOtherwise(change) ? Optional.of(top) : Optional.empty();
    }
    if (!aliases.leadInto(branch(top, apex))) {
      return Optional.empty();
    }
    Zone without = (appears ? live : after).find(apex).orElseThrow();
    DomainName above = top.parent().orElseThrow();
    while (!above.equals(apex) && !without.exists(above)) {
      top = above;
      above = top.parent().orElseThrow();
    }
    return Optional.of(top);
  }

  private static boolean handsOnOtherwise(EndpointUpdate change) {
    RecordSets before = change.before().contents();
    RecordSets next = change.contents();
    return before.has(RecordType.NS) != next.has(RecordType.NS)
        || before.has(RecordType.DNAME) != next.has(RecordType.DNAME);
  }

  /// The name directly below `apex` that `owner` is or lies below.
  private static DomainName branch(DomainName owner, DomainName apex) {
    return owner.ancestor(apex.labelCount() + 1);
  }
}
