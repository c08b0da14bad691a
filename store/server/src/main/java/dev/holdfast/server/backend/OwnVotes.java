package dev.holdfast.server.backend;

import dev.holdfast.backend.Ballot;
import dev.holdfast.backend.Verdicts;
import dev.holdfast.backend.Vote;
import dev.holdfast.v1.PlannerVotes;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Lists the votes of one planner. They outlast its report, so they tell a planner that starts
/// which backends it has reached before.
final class OwnVotes {

  /// A page ends after the check with which it reaches this size.
  static final int PAGE_CHARACTERS = 256 << 10;

  private OwnVotes() {}

  /// @param reporter the planner's key
  /// @param after the last check of the previous page; empty at first
  static PlannerVotes page(Verdicts verdicts, String reporter, String after) {
    PlannerVotes.Builder page = PlannerVotes.newBuilder();
    long characters = 0;
    for (Map.Entry<String, List<Ballot>> entry :
        verdicts.byCheck().tailMap(after, false).entrySet()) {
      String check = entry.getKey();
      for (Ballot ballot : entry.getValue()) {
        Optional<Vote> vote = ballot.voteOf(reporter);
        if (vote.isPresent() && (!vote.get().isDown() || ballot.verdict().isDown())) {
          var _ = vote.get().isDown() ? page.addDown(check) : page.addUp(check);
          characters += check.length();
          break;
        }
      }
      if (characters >= PAGE_CHARACTERS) {
        return page.setNextAfter(check).build();
      }
    }
    return page.build();
  }
}
