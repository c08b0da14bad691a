package dev.holdfast.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Goal: a team that uses up a shared limit does not lock out the administrator.
class SharedLimitsTest {

  private static final Scope TEAM = new Scope.Suffix(DomainName.of("example."));

  private final StoreFixture store = StoreFixture.withZone();
  private int commands;

  @BeforeEach
  void enableAccess() {
    store.apply(new Command.GrantRole(new Grant(new Principal("root"), Role.ADMIN, Scope.STORE)));
    store.apply(new Command.GrantRole(new Grant(new Principal("someone"), Role.ADMIN, TEAM)));
    store.apply(new Command.GrantRole(new Grant(new Principal("other"), Role.OPERATOR, TEAM)));
    store.apply("root", "", new Command.EnableAccess());
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "DRAINS",
        "FROZEN_ENDPOINTS",
        "FROZEN_ZONES",
        "OVERRIDES",
        "NAMES_FOR_ENACTORS",
        "GRANTS",
        "OPEN_PLANS"
      })
  void theAdministratorHasATenthMore(Limit limit) {
    store.limit(limit, 20);

    assertThat(accepted("someone", limit)).isEqualTo(limit == Limit.GRANTS ? 17 : 20);
    assertThat(accepted("root", limit)).isEqualTo(2);
  }

  @Test
  void theAdministratorCanOpenAPlanWhenTooManyAreSealed() {
    store.limit(Limit.SEALED_PLANS, 1);
    store.plan("www.example.", StoreFixture.only(StoreFixture.a(1)));

    assertThat(store.apply(new Command.OpenPlan())).isInstanceOf(Outcome.Refused.class);
    assertThat(store.apply("root", "", new Command.OpenPlan()))
        .isInstanceOf(Outcome.PlanOpened.class);
  }

  @Test
  void oneTeamGetsHalfOfTheDrains() {
    assertThat(accepted("someone", Limit.DRAINS)).isEqualTo(500);
    assertThat(accepted("other", Limit.DRAINS)).isEqualTo(500);
    assertThat(accepted("root", Limit.DRAINS)).isEqualTo(100);
  }

  @Test
  void formatSixHasNeitherSharesNorAReserve() {
    store.format(6);

    assertThat(accepted("someone", Limit.DRAINS)).isEqualTo(1_000);
    assertThat(accepted("root", Limit.DRAINS)).isZero();
  }

  /// Takes from the limit until the store refuses that.
  private int accepted(String caller, Limit limit) {
    for (int count = 0; ; count++) {
      if (store.apply(caller, "", taking(limit)) instanceof Outcome.Refused refused) {
        assertThat(refused.refusals()).map(Refusal::rule).containsExactly(limit.rule());
        return count;
      }
    }
  }

  private Command taking(Limit limit) {
    DomainName name = DomainName.of("n" + commands++ + ".example.");
    return switch (limit) {
      case DRAINS ->
          new Command.Drain(List.of(Network.of("10.0.0.0/8")), List.of(TEAM), Optional.empty());
      case FROZEN_ENDPOINTS -> new Command.Freeze(new Command.Held.Endpoints(List.of(name)));
      case FROZEN_ZONES -> new Command.Freeze(new Command.Held.WholeZone(name));
      case OVERRIDES, NAMES_FOR_ENACTORS ->
          new Command.GrantOverride(
              List.of(NeverEmpty.RULE), List.of(name), Duration.ofHours(1), 1, true);
      case GRANTS ->
          new Command.GrantRole(new Grant(new Principal(name.toString()), Role.READER, TEAM));
      case OPEN_PLANS -> new Command.OpenPlan();
      default -> throw new IllegalArgumentException("no command for " + limit);
    };
  }
}
