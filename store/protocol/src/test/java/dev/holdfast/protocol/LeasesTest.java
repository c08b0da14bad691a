package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.guard.GuardOverride;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// An override of `never-empty` lets DHCP leases end, and only these may end without an end date.
class LeasesTest {

  private static final RecordSet DHCID =
      RecordSet.of(RecordType.DHCID, 60, Rdata.of(new byte[] {0, 1, 1, 7}));

  private final StoreFixture store = StoreFixture.withZone();

  @Test
  void overrideAtAZoneLetsItsLeasesEndAndNothingElse() {
    lease("pc.example.");
    store.apply(store.put("www.example.", a(2)));
    long override = store.grant(5, "never-empty", "example.");

    assertThat(store.refusals(store.delete("pc.example.", override))).isEmpty();
    assertThat(store.refusals(store.delete("www.example.", override)))
        .contains("never-empty www.example.");
  }

  @Test
  void overrideWithoutEndCoversAnyNumberOfLeasesForGood() {
    long override = grantWithoutEnd("dhcp.example.");
    store.pass(Duration.ofDays(400));
    for (int i = 0; i < 3; i++) {
      lease("pc%d.dhcp.example.".formatted(i));
      assertThat(store.refusals(store.delete("pc%d.dhcp.example.".formatted(i), override)))
          .isEmpty();
    }

    GuardOverride granted = store.state().overrides().get(override);
    assertThat(granted.expiresAt()).isEqualTo(GuardOverride.NO_END);
    assertThat(granted.usesLeft()).isEqualTo(1);
  }

  @Test
  void overrideWithoutEndProtectsAllOtherNames() {
    long override = grantWithoutEnd("example.");
    store.apply(store.put("www.example.", a(2)));

    assertThat(store.refusals(store.delete("www.example.", override)))
        .contains("never-empty www.example.");
  }

  @Test
  void onlyNeverEmptyCanBeLiftedWithoutEnd() {
    assertThatThrownBy(() ->
            new Command.GrantOverride(
                List.of("max-removal"), List.of(DomainName.of("example.")), Limits.WITHOUT_END, 1))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void beforeFormatFourAnOverrideCoversOnlyTheNamesGiven() {
    store.format(3);
    lease("pc.example.");
    long override = store.grant(5, "never-empty", "example.");

    assertThat(store.refusals(store.delete("pc.example.", override)))
        .contains("never-empty pc.example.");
  }

  private void lease(String owner) {
    store.apply(store.put(owner, a(1)));
    store.apply(store.put(owner, DHCID));
  }

  private long grantWithoutEnd(String name) {
    Outcome outcome =
        store.apply(
            new Command.GrantOverride(
                List.of("never-empty"), List.of(DomainName.of(name)), Limits.WITHOUT_END, 1));
    return ((Outcome.OverrideGranted) outcome).override();
  }
}
