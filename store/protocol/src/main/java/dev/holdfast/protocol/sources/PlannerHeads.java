package dev.holdfast.protocol.sources;

import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Branch;
import dev.holdfast.source.HeadStatus;
import dev.holdfast.source.Membership;
import dev.holdfast.source.Source;
import dev.holdfast.source.SourceZone;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// The heads that one planner follows.
///
/// @param membership empty if the planner has to join a source first
/// @param changed after the revision that the planner has named
/// @param total the number of all its heads, by which it notices a forgotten one
/// @param ofEarlierPlanners the zones on which planners without a source report; only in a read
///   from revision 0
/// @param branch the production branch of the source
/// @param storesSoas whether the store keeps the SOA of an offered version
public record PlannerHeads(
    Optional<Membership> membership,
    long revision,
    List<HeadStatus> changed,
    int total,
    Set<DomainName> ofEarlierPlanners,
    Optional<Branch> branch,
    boolean storesSoas) {

  /// @param planner see [dev.holdfast.backend.Reporter#key]
  public static PlannerHeads read(State state, String planner, long after) {
    return read(
        state,
        PlannerScope.of(state, planner),
        state.sources().membershipOf(planner),
        planner,
        after);
  }

  /// The same for a caller that submits files once.
  public static PlannerHeads ofSource(State state, String caller, String source, long after) {
    return read(
        state,
        PlannerScope.ofCaller(state, caller),
        Optional.of(new Membership(source, true)),
        "",
        after);
  }

  private static PlannerHeads read(
      State state,
      PlannerScope scope,
      Optional<Membership> membership,
      String planner,
      long after) {
    List<SourceZone> all =
        membership.stream()
            .flatMap(it -> state.sources().of(it.source()))
            .filter(it -> scope.reachesFilesOf(it.zone()))
            .filter(it -> !it.head().isPlaceholder() || it.head().copyOf(planner).isPresent())
            .toList();
    Set<DomainName> ofEarlierPlanners = new TreeSet<>();
    state
        .planners()
        .byKey()
        .forEach((other, status) -> {
          if (after == 0
              && !status.summary().knowsSources()
              && state.sources().membershipOf(other).isEmpty()) {
            status.zones().keySet().stream()
                .filter(scope::reachesFilesOf)
                .forEach(ofEarlierPlanners::add);
          }
        });
    return new PlannerHeads(
        membership,
        state.revision(),
        all.stream()
            .filter(it -> it.changedAt() > after)
            .map(it -> HeadStatus.of(it, planner))
            .toList(),
        all.size(),
        ofEarlierPlanners,
        membership.map(it -> state.sources().byName().get(it.source())).flatMap(Source::branch),
        state.has(Feature.FILE_SOAS));
  }
}
