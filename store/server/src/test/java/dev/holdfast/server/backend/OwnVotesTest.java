package dev.holdfast.server.backend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backend.Ballot;
import dev.holdfast.backend.Verdict;
import dev.holdfast.backend.Verdicts;
import dev.holdfast.backend.Vote;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.v1.PlannerVotes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OwnVotesTest {

  private SortedTable<String, List<Ballot>> ballots = SortedTable.empty();

  @Test
  void listsThePlannersVotesWithoutFailuresThatOthersHaveOutvoted() {
    add("passes", "mine", "", "");
    add("passes only here", "mine", "", "timeout");
    add("fails", "mine", "timeout", "timeout");
    add("fails only here", "mine", "timeout", "");
    add("of another planner", "other", "", "");

    assertThat(page(""))
        .isEqualTo(
            PlannerVotes.newBuilder()
                .addUp("passes")
                .addUp("passes only here")
                .addDown("fails")
                .build());
  }

  @Test
  void continuesAfterAFullPage() {
    String large = "a".repeat(OwnVotes.PAGE_CHARACTERS);
    add(large, "mine", "", "");
    add("b", "mine", "", "");

    assertThat(page("").getUpList()).containsExactly(large);
    assertThat(page(page("").getNextAfter()))
        .isEqualTo(PlannerVotes.newBuilder().addUp("b").build());
  }

  private void add(String check, String planner, String ownProblem, String agreedProblem) {
    Vote vote = new Vote(planner, ownProblem, 0, Optional.empty(), 1);
    Verdict verdict = new Verdict(agreedProblem, 0, Optional.empty(), Instant.EPOCH);
    ballots = ballots.plus(check, List.of(new Ballot(List.of(""), List.of(vote), verdict, 1)));
  }

  private PlannerVotes page(String after) {
    return OwnVotes.page(new Verdicts(ballots, SortedTable.empty()), "mine", after);
  }
}
