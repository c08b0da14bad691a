package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static dev.holdfast.protocol.StoreFixture.cname;
import static dev.holdfast.protocol.StoreFixture.only;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.guard.GuardSettings;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// An independent slice merges most of its names into the zone together. The result must be that of
/// one atomic enactment for each name, in the same order.
class IndependentSliceTest {
  private static final List<DomainName> OWNERS =
      Stream.of("a", "b", "c", "x.a", "y.x.a", "*.a", "*", "x.b")
          .map(label -> DomainName.of(label + ".example."))
          .toList();

  private static final GuardSettings TWO_ADDRESSES =
      new GuardSettings(
          OptionalInt.of(2),
          OptionalInt.empty(),
          Optional.empty(),
          OptionalInt.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  @Tag("not-for-pit")
  @Test
  void aSliceChangesTheSameNamesAsOneCommandForEach() {
    for (int seed = 0; seed < 2_000; seed++) {
      Random random = new Random(seed);
      StoreFixture together = StoreFixture.withZone();
      together.apply(together.slice(plan(together, random), OWNERS));
      if (random.nextBoolean()) {
        together.guards("example.", TWO_ADDRESSES);
      }
      long plan = plan(together, random);
      StoreFixture singly = new StoreFixture();
      singly.restore(together.state());
      List<DomainName> order = new ArrayList<>(OWNERS);
      Collections.shuffle(order, random);

      together.apply(together.slice(plan, order));
      for (DomainName owner : order) {
        singly.apply(
            new Command.EnactPlan(
                plan, new Command.Scope.Named(List.of(owner)), Command.Mode.ATOMIC, List.of()));
      }

      assertThat(contents(together)).as("seed %d", seed).isEqualTo(contents(singly));
    }
  }

  private static long plan(StoreFixture store, Random random) {
    return store.plan(
        PlanOrigin.Source.OTHER,
        OWNERS.stream().map(owner -> new Command.Desired(owner, contents(random))).toList());
  }

  private static RecordSets contents(Random random) {
    return switch (random.nextInt(10)) {
      case 0, 1 -> RecordSets.NONE;
      case 2 -> only(cname(OWNERS.get(random.nextInt(OWNERS.size())).toString()));
      case 3 -> only(cname(random.nextBoolean() ? "z.x.a.example." : "z.b.example."));
      case 4 -> only(RecordSet.of(RecordType.NS, 60, StoreFixture.name("ns.invalid.")));
      case 5, 6 -> only(a(1));
      default -> only(a(1, 2 + random.nextInt(2)));
    };
  }

  private static List<RecordSets> contents(StoreFixture store) {
    return OWNERS.stream().map(store.state().zones()::contents).toList();
  }
}
