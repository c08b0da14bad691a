package dev.holdfast.server.drift;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.plan.Plan;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Finds the names whose verdicts depend on other names, through aliases, wildcards and
/// delegations.
///
/// It errs on the safe side, by comparing whole branches. A branch is a name directly below an
/// apex, with all names below it: `a.b.example.` lies in the branch `b.example.` of the zone
/// `example.`.
final class NameLinks {

  private NameLinks() {}

  static DomainName branch(DomainName name, DomainName apex) {
    return name.plain().equals(apex) ? apex : name.plain().ancestor(apex.labelCount() + 1);
  }

  /// The branches in which a write may change the verdict on what a plan states for a name.
  static List<DomainName> plannedBranches(
      Zones zones, Plan.Sealed plan, DomainName listedAs, NameState name) {
    Wanted wanted = plan.contents().wanted(listedAs);
    List<DomainName> branches = new ArrayList<>();
    for (DomainName target :
        wanted.definition().hasTargets()
            ? wanted.definition().targets()
            : wanted.contents().aliasTargets()) {
      branches.add(
          zones.enclosing(target).map(zone -> branch(target, zone.name())).orElse(DomainName.ROOT));
    }
    // A wildcard may answer before a name is added and after it is deleted, and a delegation hides
    // the names below it.
    if (((name.wanted().isEmpty() || wanted.isEmpty()) && hasWildcardAbove(plan, name))
        || delegates(wanted.contents())) {
      branches.add(branch(name.owner(), name.zone().orElseThrow().name()));
    }
    return branches;
  }

  private static boolean hasWildcardAbove(Plan.Sealed plan, NameState name) {
    Zone zone = name.zone().orElseThrow();
    DomainName owner = name.owner().plain();
    return IntStream.range(zone.name().labelCount(), owner.labelCount())
        .mapToObj(labels -> owner.ancestor(labels).wildcard())
        .anyMatch(it -> zone.endpoint(it).isPresent() || plan.contents().covers(it));
  }

  /// Whether the live aliases, wildcards or delegations connect a name with others.
  static boolean isLinked(
      Zones zones, DomainName apex, DomainName name, Optional<Endpoint> endpoint) {
    return name.plain().isWildcard()
        || zones.aliases().leadInto(branch(name, apex))
        || endpoint
            .filter(it -> !it.live().targets().isEmpty() || delegates(it.live().contents()))
            .isPresent();
  }

  private static boolean delegates(RecordSets contents) {
    return contents.has(RecordType.NS) || contents.has(RecordType.DNAME);
  }
}
