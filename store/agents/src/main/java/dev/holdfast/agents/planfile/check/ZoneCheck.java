package dev.holdfast.agents.planfile.check;

import dev.holdfast.agents.planfile.contents.DynamicRecord;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.dns.review.DelegationReview;
import dev.holdfast.dns.review.RecordReview;
import dev.holdfast.dns.review.ShadowedName;
import dev.holdfast.dns.review.Warning;
import dev.holdfast.dns.zonefile.FilePosition;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Wanted;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Runs the record checks on the files of one zone, and gives each warning its position. Only
/// [PlanCheck] runs this, so no warning stops a planner or costs it time.
final class ZoneCheck {

  private final DomainName zone;
  private final PlannedContents own;
  private final Map<DomainName, FilePosition> positions;
  private final StatedNames all;
  private final List<PlanProblem> warnings = new ArrayList<>();
  private final Set<DomainName> shadowed = new HashSet<>();

  /// @param own the contents of this zone's files alone
  ZoneCheck(
      DomainName zone,
      PlannedContents own,
      Map<DomainName, FilePosition> positions,
      StatedNames all) {
    this.zone = zone;
    this.own = own;
    this.positions = positions;
    this.all = all;
  }

  /// @param loops see [StatedNames#cnameLoops()]
  List<PlanProblem> run(Map<DomainName, DomainName> loops, boolean hasYaml) {
    boolean hasWildcard = own.endpoints().keySet().stream().anyMatch(DomainName::isWildcard);
    RecordReview review = new RecordReview(zone, all, this::warn);
    for (DomainName owner : own.endpoints().keySet()) {
      review.check(owner, wanted(owner));
      if (loops.containsKey(owner) && isOwn(owner)) {
        warn(RecordReview.cnameLoop(owner, loops.get(owner)));
      }
      if (hasWildcard) {
        checkWildcard(owner);
      }
    }
    // The reader of a zone file has made this review already.
    if (hasYaml) {
      new DelegationReview<>(zone, own.endpoints()::get, new Entries()).run(own.endpoints());
    }
    warnings.sort(Comparator.comparing(PlanProblem::file).thenComparingInt(PlanProblem::line));
    return warnings;
  }

  /// Reports only the nearest name above `owner`, and each name once.
  private void checkWildcard(DomainName owner) {
    for (ShadowedName found : ShadowedName.by(owner, zone, this::wanted)) {
      DomainName name = found.name();
      if (!name.equals(owner) && !own.kept().containsKey(name) && isOwn(name) && mayBeHost(found)) {
        if (shadowed.add(name)) {
          warnings.add(PlanProblem.of(positions.get(owner), found.warning("%s", _ -> true)));
        }
        return;
      }
    }
  }

  /// Files do not show which names clients ask for. A challenge or a service directly below a name
  /// shows that the name is in use. Without one, a name above a wildcard or above several hosts is
  /// taken as a mere branch, such as `berlin` above `db.berlin` and `web.berlin`.
  private boolean mayBeHost(ShadowedName found) {
    DomainName name = found.name();
    DomainName child = found.cause().ancestor(name.labelCount() + 1);
    return child.beginsWith("_")
        || (!child.isWildcard()
            && StatedNames.first(own, name).filter(it -> it.isWithin(child)).isPresent()
            && child
                .afterSubtree()
                .flatMap(it -> StatedNames.first(own, it))
                .filter(it -> it.isWithin(name))
                .isEmpty());
  }

  private Wanted wanted(DomainName name) {
    return StatedNames.wanted(own, name);
  }

  private boolean isOwn(DomainName name) {
    return all.isIn(zone, name);
  }

  private void warn(Warning warning) {
    warnings.add(PlanProblem.of(positions.get(warning.owner()), warning));
  }

  private final class Entries implements DelegationReview.Subject<RecordSets> {
    @Override
    public boolean has(RecordSets records, RecordType type) {
      return records.has(type) || (type.isAddress() && records.has(DynamicRecord.ALIAS));
    }

    /// Has A in place of an ALIAS.
    @Override
    public List<RecordType> types(RecordSets records) {
      return records.asList().stream()
          .map(set -> set.type().equals(DynamicRecord.ALIAS) ? RecordType.A : set.type())
          .toList();
    }

    @Override
    public List<Rdata> nameServers(RecordSets records) {
      return records.find(RecordType.NS).map(RecordSet::rdata).orElse(List.of());
    }

    @Override
    public boolean isManagedElsewhere(DomainName server) {
      return !isOwn(server) || all.mayHaveUnseenAddress(server);
    }

    @Override
    public void report(Warning warning) {
      // The reading has remarked on the other records within an inner zone.
      if (isOwn(warning.owner()) || warning.type().equals(Optional.of(RecordType.NS))) {
        warn(warning);
      }
    }
  }
}
