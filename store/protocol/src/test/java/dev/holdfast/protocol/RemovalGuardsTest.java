package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static dev.holdfast.protocol.StoreFixture.cname;
import static dev.holdfast.protocol.StoreFixture.only;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.VelocityLimit;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.wanted.Pools;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/// `velocity` at aliases, and the guards on removals when a name returns to its primaries.
class RemovalGuardsTest {

  private static final DomainName WWW = DomainName.of("www.example.");

  private final StoreFixture store = StoreFixture.withZone();

  private static GuardSettings guards(OptionalInt maxRemoval, int velocity) {
    return new GuardSettings(
        OptionalInt.empty(),
        maxRemoval,
        Optional.of(new VelocityLimit(velocity, Duration.ofHours(1))),
        OptionalInt.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private List<String> enact(PlanOrigin.Source source, RecordSet set, Pools pools) {
    long plan = store.plan(source, List.of(new Command.Desired(WWW, only(set), pools)));
    return store.refusals(store.enact(plan, Command.Mode.INDEPENDENT));
  }

  private List<String> failOver(int... addresses) {
    return enact(PlanOrigin.Source.HEALTH, a(addresses), Pools.NONE);
  }

  /// The name has an alias, whose guards count the same changes.
  private void pooled(int maxRemoval, RecordSet primaries, RecordSet spares) {
    enact(PlanOrigin.Source.FILES, primaries, ZoneGuardTest.pools(primaries, spares));
    store.apply(store.put("alias.example.", cname("www.example.")));
    store.guards("example.", guards(OptionalInt.of(maxRemoval), 60));
  }

  @Test
  void anAliasRemembersWhatItsTargetHasLost() {
    store.apply(store.put("lb.example.", a(1, 2, 3, 4, 5, 6, 7, 8)));
    store.apply(store.put("www.example.", cname("lb.example.")));
    store.apply(
        new Command.SetGuards(
            DomainName.of("example."), Optional.of(WWW), guards(OptionalInt.empty(), 50)));

    assertThat(store.refusals(store.put("lb.example.", a(1, 2, 3, 4)))).isEmpty();
    assertThat(store.refusals(store.put("lb.example.", a(1, 2))))
        .containsExactly("velocity www.example.");
    store.pass(Duration.ofHours(1));
    assertThat(store.refusals(store.put("lb.example.", a(1, 2)))).isEmpty();
  }

  @Test
  void aNameReturnsToItsPrimariesInOneStepAndCanFailOverAgain() {
    pooled(50, a(1, 2), a(3, 4));

    for (int outage = 0; outage < 3; outage++) {
      assertThat(failOver(2, 3, 4)).isEmpty();
      assertThat(failOver(3, 4)).isEmpty();
      assertThat(failOver(1, 2)).isEmpty();
    }
  }

  @Test
  void aSpareCanBeGivenUpWhereOneAddressIsMoreThanTheGuardAllows() {
    pooled(30, a(1, 2), a(3));
    failOver(1, 2, 3);

    assertThat(failOver(1, 2)).isEmpty();
  }

  @Test
  void aFailOverIsStillBoundedByBothGuards() {
    pooled(50, a(1, 2, 3, 4), a(5));

    assertThat(failOver(1)).contains("max-removal www.example.");
    assertThat(failOver(1, 2)).isEmpty();
    assertThat(failOver(1)).contains("velocity www.example.");
    assertThat(failOver(1, 2, 3)).isEmpty();
    assertThat(failOver(1, 2)).isEmpty();
    assertThat(failOver(1)).contains("velocity www.example.");
  }

  @Test
  void otherChangesTakeNoRemovalsBack() {
    pooled(50, a(1, 2), a(3));
    failOver(1);
    store.apply(store.put("www.example.", a(1, 2)));

    assertThat(store.refusals(store.put("www.example.", a(1)))).contains("velocity www.example.");
  }
}
