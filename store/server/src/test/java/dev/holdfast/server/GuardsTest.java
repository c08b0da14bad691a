package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Duration;
import dev.holdfast.contract.Failure;
import dev.holdfast.v1.AllowedNetworks;
import dev.holdfast.v1.GetGuardsRequest;
import dev.holdfast.v1.GetGuardsResponse;
import dev.holdfast.v1.GrantOverrideRequest;
import dev.holdfast.v1.GuardInForce;
import dev.holdfast.v1.GuardSettings;
import dev.holdfast.v1.GuardsSet;
import dev.holdfast.v1.ListGuardsRequest;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.SetGuardsRequest;
import dev.holdfast.v1.TtlRange;
import dev.holdfast.v1.VelocityLimit;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: guards can be set for a zone or an endpoint, refuse with name, limit and figure, and can
/// be listed with their source.
class GuardsTest {

  @RegisterExtension private static final OneNode one = new OneNode();

  private final Planner planner = one.plannerOfNewZone();
  private final String api = planner.name("api");
  private final String www = planner.name("www");

  @BeforeEach
  void importZone() {
    planner.importZone(
        address(api, "192.0.2.1", "192.0.2.2", "192.0.2.3", "192.0.2.4"),
        address(www, "192.0.2.1"));
  }

  private void set(String endpoint, GuardSettings.Builder settings) {
    one.node()
        .guards()
        .setGuards(
            SetGuardsRequest.newBuilder()
                .setZone(planner.zone())
                .setEndpoint(endpoint)
                .setSettings(settings)
                .build());
  }

  private GetGuardsResponse inForce(String name) {
    return one.node().guards().getGuards(GetGuardsRequest.newBuilder().setName(name).build());
  }

  private String inForce(String name, String rule) {
    GuardInForce guard =
        inForce(name).getGuardsList().stream()
            .filter(each -> each.getRule().equals(rule))
            .findFirst()
            .orElseThrow();
    String source = guard.getSource().name().substring("SOURCE_".length());
    return (source + " " + guard.getLimit()).strip();
  }

  private Refusal refused(String name, String... addresses) {
    long plan = planner.seal(address(name, addresses));
    return Failures.refusal(() -> planner.enactAll(plan));
  }

  private static void assertRefusal(Refusal refusal, String rule, String limit, String figure) {
    assertThat(refusal.getRule()).isEqualTo(rule);
    assertThat(refusal.getLimit()).isEqualTo(limit);
    assertThat(refusal.getFigure()).isEqualTo(figure);
    assertThat(refusal.getMessage())
        .contains("grant %s an override".formatted(refusal.getSubject()));
  }

  @Test
  void eachGuardRefusesWithItsNameLimitAndFigure() {
    set("", GuardSettings.newBuilder().setMinAddresses(2));
    assertRefusal(refused(api, "192.0.2.1"), "min-addresses", "at least 2 addresses", "1, 4 now");
    set("", GuardSettings.newBuilder().setMaxRemovalPercent(50));
    assertRefusal(
        refused(api, "192.0.2.1"),
        "max-removal",
        "at most 50 % of the addresses removed in one change",
        "3 of 4");
    set("", GuardSettings.newBuilder().setTtlRange(TtlRange.newBuilder().setMaxSeconds(30)));
    assertRefusal(
        refused(api, "192.0.2.1"), "ttl-range", "TTLs of 0 to 30 seconds", "A with 60 seconds");
    set("", GuardSettings.newBuilder().setFamilies(true));
    assertRefusal(refused(api, "192.0.2.1"), "families", "both A and AAAA", "A alone");
    set(
        "",
        GuardSettings.newBuilder()
            .setAllowedNetworks(AllowedNetworks.newBuilder().addNetworks("192.0.2.0/30")));
    assertRefusal(
        refused(api, "192.0.2.1", "192.0.2.4"),
        "allowed-networks",
        "addresses in 192.0.2.0/30",
        "192.0.2.4");
  }

  @Test
  void theVelocityLimitCountsEarlierRemovals() {
    set(
        "",
        GuardSettings.newBuilder()
            .setVelocity(
                VelocityLimit.newBuilder()
                    .setPercent(50)
                    .setWindow(Duration.newBuilder().setSeconds(3600))));
    planner.enactAll(planner.seal(address(api, "192.0.2.1", "192.0.2.2")));

    assertRefusal(
        refused(api, "192.0.2.1"),
        "velocity",
        "at most 50 % of the addresses removed within 1 h",
        "3 of 4, 2 of them before this change");
  }

  @Test
  void refusalsNameTheSettingThatCounts() {
    set("", GuardSettings.newBuilder().setMinAddresses(2));
    assertThat(refused(api, "192.0.2.1").getMessage())
        .startsWith(api + " would have 1 address; the zone requires 2 (min-addresses)");

    set(api, GuardSettings.newBuilder().setMinAddresses(3));
    assertThat(refused(api, "192.0.2.1").getMessage())
        .startsWith(api + " would have 1 address; its own setting requires 3");
  }

  @Test
  void endpointSettingsOverrideZoneSettings() {
    set("", GuardSettings.newBuilder().setMinAddresses(2).setFamilies(true));
    set(www, GuardSettings.newBuilder().setMinAddresses(1).setFamilies(false));

    assertThat(inForce(www, "min-addresses")).isEqualTo("ENDPOINT at least 1 address");
    assertThat(inForce(www, "families")).isEqualTo("ENDPOINT");
    assertThat(inForce(api, "min-addresses")).isEqualTo("ZONE at least 2 addresses");
    assertThat(inForce(api, "velocity")).isEqualTo("NOWHERE");
    assertThat(inForce(api, "never-empty")).startsWith("ALWAYS ");
    assertThat(inForce(www).getGuardsList())
        .extracting(GuardInForce::getRule)
        .hasSize(9)
        .doesNotHaveDuplicates();
    assertThat(
            one.node()
                .guards()
                .listGuards(ListGuardsRequest.newBuilder().setZone(planner.zone()).build())
                .getGuardsList())
        .extracting(GuardsSet::getEndpoint)
        .containsExactly("", www);
  }

  @Test
  void newSettingsReplaceAllOldOnes() {
    set("", GuardSettings.newBuilder().setMinAddresses(2));
    set("", GuardSettings.newBuilder().setMaxRemovalPercent(50));
    assertThat(inForce(api, "min-addresses")).isEqualTo("NOWHERE");

    set("", GuardSettings.newBuilder());
    assertThat(
            one.node()
                .guards()
                .listGuards(ListGuardsRequest.newBuilder().setZone(planner.zone()).build())
                .getGuardsList())
        .isEmpty();
  }

  @Test
  void grantsOverridesOnlyForGuards() {
    set("", GuardSettings.newBuilder().setMinAddresses(2));
    long override = TestRequests.grant(one.node(), "min-addresses", www);
    assertThat(override).isPositive();

    Failure.InvalidInput unknown =
        Failures.of(
            Failure.InvalidInput.class,
            () ->
                one.node()
                    .overrides()
                    .grantOverride(
                        GrantOverrideRequest.newBuilder()
                            .setHeader(RequestHeader.newBuilder().setReason("a test"))
                            .addRules("frozen")
                            .addEndpoints(www)
                            .setExpiresIn(Duration.newBuilder().setSeconds(60))
                            .build()));
    assertThat(unknown.problem()).contains("'frozen' is not a rule", "max-removal", "velocity");
  }

  @Test
  void refusesAnInvalidValueAndNamesTheField() {
    assertThat(
            Stream.<Consumer<GuardSettings.Builder>>of(
                    settings -> settings.setMinAddresses(1001),
                    settings -> settings.setMaxRemovalPercent(101),
                    settings -> settings.getVelocityBuilder().setPercent(3),
                    settings -> settings.getTtlRangeBuilder().setMinSeconds(9),
                    settings -> settings.getAllowedNetworksBuilder(),
                    settings -> settings.getAllowedNetworksBuilder().addNetworks("192.0.2.1/24"),
                    settings -> settings.getAllowedNetworksBuilder().addNetworks("x"))
                .map(this::wrongField)
                .toList())
        .isEqualTo(
            List.of(
                "settings.min_addresses",
                "settings.max_removal_percent",
                "settings.velocity.window",
                "settings.ttl_range.max_seconds",
                "settings.allowed_networks.networks",
                "settings.allowed_networks.networks[0]",
                "settings.allowed_networks.networks[0]"));
    assertThat(
            Failures.of(
                    Failure.InvalidInput.class,
                    () -> set(www, GuardSettings.newBuilder().setMaxEndpointsChangedPercent(5)))
                .problem())
        .contains("set it at the zone");
  }

  private String wrongField(Consumer<GuardSettings.Builder> mistake) {
    GuardSettings.Builder settings = GuardSettings.newBuilder();
    mistake.accept(settings);
    return Failures.of(Failure.InvalidInput.class, () -> set("", settings)).field();
  }

  @Test
  void refusesGuardsForANameOutsideTheZone() {
    assertThat(Failures.of(Failure.NotFound.class, () -> inForce("a.nowhere.")).rule())
        .isEqualTo("no-such-zone");
    assertThat(
            Failures.refusal(() -> set("a.nowhere.", GuardSettings.newBuilder().setMinAddresses(1)))
                .getRule())
        .isEqualTo("outside-zone");
  }
}
