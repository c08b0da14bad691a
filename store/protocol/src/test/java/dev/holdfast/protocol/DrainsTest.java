package dev.holdfast.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Scope;
import dev.holdfast.drain.Drain;
import dev.holdfast.guard.Network;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The commands that begin and end drains.
class DrainsTest {

  private final StoreFixture store = StoreFixture.withZone();

  private static Command drain(Optional<Duration> validFor) {
    return new Command.Drain(List.of(Network.of("192.0.2.0/24")), List.of(Scope.STORE), validFor);
  }

  private List<Long> inForce() {
    return store.state().drains().inForce(store.now()).stream().map(Drain::id).toList();
  }

  @Test
  void aDrainLastsUntilItsTimeOrUntilItIsEnded() {
    long timed = ((Outcome.Drained) store.apply(drain(Optional.of(Duration.ofHours(2))))).drain();
    long open = ((Outcome.Drained) store.apply(drain(Optional.empty()))).drain();
    assertThat(inForce()).containsExactly(timed, open);

    store.pass(Duration.ofHours(2));
    assertThat(inForce()).containsExactly(open);
    assertThat(store.refusals(new Command.Undrain(timed)))
        .containsExactly("no-such-drain drain " + timed);

    assertThat(store.refusals(new Command.Undrain(open))).isEmpty();
    assertThat(store.state().drains().byId()).isEmpty();
  }

  @Test
  void onlyDrainsInForceCountTowardsTheLimit() {
    store.limit(Limit.DRAINS, 1);
    store.apply(drain(Optional.of(Duration.ofHours(2))));

    assertThat(store.refusals(drain(Optional.empty())))
        .containsExactly("too-many-drains the store");
    store.pass(Duration.ofHours(2));
    assertThat(store.refusals(drain(Optional.empty()))).isEmpty();
  }
}
