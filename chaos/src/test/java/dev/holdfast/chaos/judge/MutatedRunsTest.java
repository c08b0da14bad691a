package dev.holdfast.chaos.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.judge.order.LinearizabilityJudge;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests the judges themselves: they pass every good run, and each finds every fault it covers in
/// runs with one change.
@Tag("thorough")
class MutatedRunsTest {

  private static final List<Run> GOOD =
      IntStream.rangeClosed(1, 12).mapToObj(RandomRun::of).toList();

  @Test
  void goodRunsPass() {
    for (int i = 0; i < GOOD.size(); i++) {
      int seed = i + 1;
      assertThat(GOOD.get(i).judgeResults())
          .allSatisfy(judgeResult ->
              assertThat(judgeResult.held()).as("seed %d, %s", seed, judgeResult).isTrue());
    }
  }

  @Test
  void goodRunsContainEveryJudgedKindOfOperation() {
    Run run = GOOD.getFirst();

    assertThat(run.witness().counts())
        .containsKeys(
            "changes acknowledged",
            "changes refused",
            "changes turned away",
            "linearizable reads",
            "local reads",
            "unknown outcomes that happened",
            "unknown outcomes that did not happen");
    assertThat(run.watches().count("streams resumed")).isPositive();
    assertThat(run.search().count("of unknown outcome")).isPositive();
  }

  @ParameterizedTest
  @EnumSource
  void everyJudgeFindsTheMutationsItCovers(Mutation mutation) {
    int tried = 0;
    for (int i = 0; i < GOOD.size(); i++) {
      int seed = i + 1;
      Optional<Run> bad = mutation.of(GOOD.get(i), new Random(seed));
      if (bad.isPresent()) {
        tried++;
        assertThat(mutation.judged(bad.get()))
            .allSatisfy(judgeResult ->
                assertThat(judgeResult.violations())
                    .as("seed %d, %s", seed, judgeResult)
                    .isNotEmpty()
                    .extracting(RuleViolation::rule)
                    .doesNotContain(LinearizabilityJudge.IN_TIME));
      }
    }
    assertThat(tried).as("runs that had a place for it").isGreaterThan(GOOD.size() / 2);
  }
}
