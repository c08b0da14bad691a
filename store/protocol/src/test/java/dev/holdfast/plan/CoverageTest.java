package dev.holdfast.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.endpoint.Change;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Compares [Coverage] with a lookup of each endpoint in each plan.
final class CoverageTest {

  private static final Change CHANGE = new Change("test", "", Instant.EPOCH, 1);
  private static final int NAMES = 40;

  static LongStream seeds() {
    return LongStream.range(0, 50);
  }

  /// Other plans may hold more endpoints than all plans in question together.
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void anEndpointIsCoveredIfANewerSealedPlanHasIt(long seed) {
    Random random = new Random(seed);
    Plans plans = Plans.NONE;
    for (long generation = 1; generation <= 12; generation++) {
      plans = plans.with(plan(generation, random));
    }
    List<Plan> questioned =
        plans.all().stream().filter(plan -> plan.generation() <= 1 + random.nextInt(8)).toList();

    Coverage coverage = new Coverage(plans, questioned);

    for (Plan plan : questioned) {
      for (DomainName owner : names(plan)) {
        assertThat(coverage.coveredAfter(plan.generation(), owner))
            .as("%s after plan %d", owner, plan.generation())
            .isEqualTo(covered(plans, plan.generation(), owner));
      }
    }
  }

  private static boolean covered(Plans plans, long generation, DomainName owner) {
    return plans.all().stream()
        .filter(plan -> plan.generation() > generation && plan instanceof Plan.Sealed)
        .anyMatch(plan -> names(plan).contains(owner));
  }

  private static List<DomainName> names(Plan plan) {
    return switch (plan) {
      case Plan.Open open -> List.copyOf(open.contents().endpoints().keySet());
      case Plan.Sealed sealed -> List.copyOf(sealed.contents().endpoints().keySet());
      case Plan.Cleaned _ -> List.of();
    };
  }

  private static Plan plan(long generation, Random random) {
    PlanContents contents = contents(random);
    return switch (random.nextInt(6)) {
      case 0 -> new Plan.Open(generation, CHANGE, 1, CHANGE.at(), contents, Optional.empty());
      case 1 ->
          new Plan.Cleaned(
              generation, CHANGE, CHANGE, Optional.empty(), contents.digest(), Optional.empty());
      default -> new Plan.Sealed(generation, CHANGE, CHANGE, contents, Optional.empty());
    };
  }

  /// One time in four about half of the names, otherwise a few.
  private static PlanContents contents(Random random) {
    int oneIn = random.nextInt(4) == 0 ? 2 : 12;
    return IntStream.range(0, NAMES)
        .filter(_ -> random.nextInt(oneIn) == 0)
        .mapToObj(i -> DomainName.of("e%d.example.".formatted(i)))
        .reduce(
            PlanContents.NONE,
            (contents, owner) -> contents.with(owner, RecordSets.NONE),
            (one, _) -> one);
  }
}
