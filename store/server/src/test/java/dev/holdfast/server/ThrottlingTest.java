package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.contract.Failure;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.v1.Refusal;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: a request above a limit of the store is refused with rule, limit and figure, and with a
/// retry time where a retry can succeed.
class ThrottlingTest {

  @RegisterExtension private final OneNode one = new OneNode();

  @Test
  void refusesAnotherOpenPlanUntilOneIsSealed() {
    List<Long> open = new ArrayList<>();
    for (int i = 0; i < Limit.OPEN_PLANS_OF_CALLER.usual(); i++) {
      open.add(one.planner().open());
    }

    Failure.Throttled throttled = Failures.of(Failure.Throttled.class, () -> one.planner().open());

    Refusal refusal = throttled.refusals().getFirst();
    assertThat(refusal.getRule()).isEqualTo("too-many-open-plans");
    assertThat(refusal.getLimit()).contains("64");
    assertThat(throttled.retryAfter()).hasValueSatisfying(it -> assertThat(it).isPositive());
    assertThat(throttled.header()).isPresent();
    one.planner().seal(open.getFirst(), address("a.example.", "192.0.2.1"));
    assertThat(one.planner().open()).isPositive();
  }
}
