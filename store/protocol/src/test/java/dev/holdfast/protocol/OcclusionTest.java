package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static dev.holdfast.protocol.StoreFixture.cname;
import static dev.holdfast.protocol.StoreFixture.only;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Serial;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Goal: a delegation or DNAME hides names that have answers only with an override.
class OcclusionTest {

  private final StoreFixture store = StoreFixture.withZone();

  @Test
  void refusesADelegationThatHidesAddressesOfItsName() {
    store.apply(store.put("api.example.", a(1)));

    assertThat(store.refusals(store.put("api.example.", ns("ns.elsewhere."))))
        .containsExactly("never-empty api.example.");
    long plan = store.plan("api.example.", RecordSets.of(a(1), ns("ns.elsewhere.")));
    assertThat(store.refusals(store.enact(plan, Command.Mode.INDEPENDENT)))
        .containsExactly("never-empty api.example.");
    long override = store.grant(1, "never-empty", "api.example.");
    assertThat(store.refusals(store.put("api.example.", ns("ns.elsewhere."), override))).isEmpty();
  }

  @Test
  void refusesADelegationThatHidesOtherRecordsExceptText() {
    store.apply(
        store.put("mail.example.", RecordSet.of(RecordType.CAA, 60, StoreFixture.name("x."))));
    store.apply(store.put("token.example.", text()));

    assertThat(store.refusals(store.put("mail.example.", ns("ns.elsewhere."))))
        .containsExactly("never-empty mail.example.");
    assertThat(store.refusals(store.put("token.example.", ns("ns.elsewhere.")))).isEmpty();
  }

  @Test
  void acceptsNewDelegationsWithDsRecordsAndGlue() {
    RecordSet signer = RecordSet.of(RecordType.DS, 60, Rdata.of(new byte[24]));
    assertThat(store.refusals(store.put("eu.example.", signer))).isEmpty();
    assertThat(store.refusals(store.put("ns.eu.example.", a(1)))).isEmpty();
    assertThat(store.refusals(store.put("eu.example.", ns("ns.eu.example.")))).isEmpty();
    assertThat(store.refusals(store.put("eu.example.", ns("ns.elsewhere.")))).isEmpty();

    store.apply(store.put("us.example.", a(1)));
    assertThat(store.refusals(store.put("us.example.", ns("us.example."))))
        .as("its address is its glue")
        .isEmpty();
  }

  @Test
  void nameServersAtTheApexHideNothing() {
    assertThat(store.refusals(store.put("example.", a(1)))).isEmpty();
    assertThat(store.refusals(store.put("example.", ns("ns.elsewhere.")))).isEmpty();
    long plan = store.plan("example.net.", RecordSets.of(a(1), ns("ns.elsewhere.")));
    Command load =
        new Command.ImportZone(
            DomainName.of("example.net."), StoreFixture.SOA, Serial.FIRST, plan, List.of());
    assertThat(store.refusals(load)).isEmpty();
  }

  @Test
  void aDelegationNeedsOverridesForAllHiddenNamesAndAliases() {
    store.apply(store.put("lb.example.", a(1)));
    store.apply(store.put("x.lb.example.", a(2)));
    store.apply(store.put("www.example.", cname("lb.example.")));
    store.apply(store.put("api.example.", cname("x.lb.example.")));
    assertThat(store.refusals(store.put("lb.example.", ns("ns.elsewhere."))))
        .containsExactly(
            "never-empty lb.example.",
            "never-empty x.lb.example.",
            "never-empty www.example.",
            "never-empty api.example.");
    long override = store.grant(9, "never-empty", "lb.example.", "x.lb.example.");
    long plan =
        store.plan(
            "lb.example.", only(ns("ns.elsewhere.")),
            "www.example.", only(cname("lb.example.")),
            "api.example.", only(a(3)));
    assertThat(
            store.refusals(
                new Command.EnactPlan(
                    plan, new Command.Scope.All(), Command.Mode.ATOMIC, List.of(override))))
        .as("a plan that says again what an alias holds does not name it")
        .containsExactly("never-empty www.example.");
  }

  @Test
  void aDnameNeedsOverridesForNamesBelowItAndTheirAliases() {
    store.apply(store.put("lb.example.", a(1)));
    store.apply(store.put("x.lb.example.", a(2)));
    store.apply(store.put("www.example.", cname("lb.example.")));
    store.apply(store.put("api.example.", cname("x.lb.example.")));
    RecordSet dname = RecordSet.of(RecordType.DNAME, 60, StoreFixture.name("elsewhere."));

    assertThat(store.refusals(store.put("lb.example.", dname)))
        .as("a DNAME leaves its own name as it is")
        .containsExactly("never-empty x.lb.example.", "never-empty api.example.");
  }

  @Test
  void reportsAtMost100HiddenNames() {
    Object[] hosts = new Object[2 * 150];
    for (int i = 0; i < 150; i++) {
      hosts[2 * i] = "h%03d.lb.example.".formatted(i);
      hosts[2 * i + 1] = only(a(1));
    }
    store.apply(store.enact(store.plan(hosts), Command.Mode.ATOMIC));

    assertThat(store.refusals(store.put("lb.example.", ns("ns.elsewhere."))))
        .hasSize(100)
        .startsWith("never-empty h000.lb.example.");
  }

  @Test
  void anAliasMayLeadBelowANewDelegation() {
    store.apply(store.put("*.example.", a(1)));
    store.apply(store.put("api.example.", a(1)));
    store.apply(store.put("www.example.", cname("api.example.")));
    long plan =
        store.plan(
            "api.example.", only(cname("api.cdn.example.")),
            "cdn.example.", only(ns("ns.elsewhere.")));

    assertThat(store.refusals(store.enact(plan, Command.Mode.ATOMIC))).isEmpty();
  }

  private static RecordSet ns(String server) {
    return RecordSet.of(RecordType.NS, 60, StoreFixture.name(server));
  }

  private static RecordSet text() {
    return RecordSet.of(RecordType.TXT, 60, Rdata.of(new byte[] {1, 'x'}));
  }
}
