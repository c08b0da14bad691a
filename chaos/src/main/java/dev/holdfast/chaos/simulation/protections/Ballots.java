package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.backend.Reporter;
import dev.holdfast.record.DomainName;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The votes and health states in each zone. Only [VerdictJudge] writes here, after it has checked
/// a change against the reports, so the other judges can take a health state for what the planners
/// have last found.
final class Ballots {
  /// @param changed the revision at which the backend last went up or down, or a vote was last lost
  record Count(BackendResult verdict, Map<Reporter, BackendResult> votes, long changed) {}

  private final Reports reports;
  private final Map<Probe, Count> ofShop = new HashMap<>();
  private final Map<Probe, Count> ofBrand = new HashMap<>();

  Ballots(Reports reports) {
    this.reports = reports;
  }

  /// The counts in the zone of a name.
  Map<Probe, Count> at(DomainName owner) {
    return owner.isWithin(Catalogue.SHOP) ? ofShop : ofBrand;
  }

  /// A check without a count of its own has that of its other schedule.
  Optional<Count> count(DomainName owner, Probe probe) {
    Map<Probe, Count> counts = at(owner);
    Count own = counts.get(probe);
    return Optional.ofNullable(own != null ? own : counts.get(probe.sibling()));
  }

  Optional<BackendResult> verdict(DomainName owner, Probe probe) {
    return count(owner, probe).map(Count::verdict);
  }

  /// Whether a planner with a vote has this check in a report that has not expired.
  boolean isFresh(DomainName owner, Probe probe) {
    return count(owner, probe)
        .filter(it ->
            it.votes.keySet().stream().anyMatch(planner -> reports.of(planner).containsKey(probe)))
        .isPresent();
  }

  /// Each caller has one vote, which is that of most of its planners. A tie is up. The first
  /// planner by name gives the addresses.
  static BackendResult majority(Map<Reporter, BackendResult> votes) {
    if (votes.size() == 1) {
      return votes.values().iterator().next();
    }
    Map<String, Integer> leads = new HashMap<>();
    votes.forEach(
        (planner, vote) -> leads.merge(planner.caller(), vote.isDown() ? 1 : -1, Integer::sum));
    return new BackendResult(
        2 * leads.values().stream().filter(lead -> lead > 0).count() > leads.size(),
        votes
            .get(Collections.min(votes.keySet(), Comparator.comparing(Reporter::key)))
            .addresses());
  }
}
