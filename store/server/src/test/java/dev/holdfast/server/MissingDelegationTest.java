package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.Planner.endpoint;
import static dev.holdfast.server.Planner.set;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ProtocolStringList;
import dev.holdfast.v1.PlannedEndpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// An import of a zone within another one names the records that the outer zone lacks.
class MissingDelegationTest {

  private static final String WARNING =
      """
      %1$s does not delegate child.%1$s, so secondaries of %1$s deny the names in it. \
      Delegate it:
        holdfast records put child.%1$s@%1$s 60 NS ns.child.%1$s
        holdfast records put ns.child.%1$s@%1$s 60 A 192.0.2.7\
      """;

  @RegisterExtension private static final OneNode one = new OneNode();

  private final Planner parent = one.plannerOfNewZone();
  private final String child = parent.name("child");

  private ProtocolStringList outer(PlannedEndpoint... more) {
    return load(parent, endpoint(parent.zone(), set("", "NS", "ns1.example.")), more);
  }

  private ProtocolStringList inner() {
    return load(
        new Planner(one.node(), child),
        endpoint(child, set("", "NS", "ns." + child)),
        address("ns." + child, "192.0.2.7"));
  }

  private static ProtocolStringList load(
      Planner planner, PlannedEndpoint apex, PlannedEndpoint... more) {
    PlannedEndpoint[] all = new PlannedEndpoint[more.length + 1];
    all[0] = apex;
    System.arraycopy(more, 0, all, 1, more.length);
    return planner.importZone(planner.seal(all)).getHeader().getWarningsList();
  }

  @Test
  void importOfTheInnerZoneNamesTheCommands() {
    assertThat(outer()).isEmpty();
    assertThat(inner()).containsExactly(WARNING.formatted(parent.zone()));
  }

  @Test
  void importOfTheOuterZoneNamesTheCommands() {
    assertThat(inner()).isEmpty();
    assertThat(outer()).containsExactly(WARNING.formatted(parent.zone()));
  }

  @Test
  void delegatedZoneNeedsNothing() {
    assertThat(
            outer(
                endpoint(child, set("", "NS", "ns." + child)), address("ns." + child, "192.0.2.7")))
        .isEmpty();
    assertThat(inner()).isEmpty();
  }
}
