package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.Planner.endpoint;
import static dev.holdfast.server.Planner.set;
import static dev.holdfast.server.PooledNames.alias;
import static dev.holdfast.server.PooledNames.failingClosed;
import static dev.holdfast.server.PooledNames.pooled;
import static dev.holdfast.server.PowerDnsClient.delete;
import static dev.holdfast.server.PowerDnsClient.replace;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dev.holdfast.mapping.RecordSetMessages;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.GrantOverrideRequest;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.Variant;
import dev.holdfast.wanted.Placeholder;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: no request of the PowerDNS API harms pools, weights, variants or an ALIAS, which it cannot
/// express.
class PowerDnsWriteBackTest {

  private static final String ZONE = "example.";
  private static final String WWW = "www.example.";
  private static final String MAIN = "192.0.2.1";
  private static final String BACKUP = "192.0.2.2";

  @RegisterExtension
  private final OneNode one = new OneNode(file -> file.with("powerdns_api.enabled", true));

  private final PooledNames names = new PooledNames(one);
  private PowerDnsClient tool;

  @BeforeEach
  void createZone() {
    one.planner()
        .importZone(
            address("plain.example.", "192.0.2.9"),
            endpoint(
                "weighted.example.",
                set("", "A", "192.0.2.3", "192.0.2.4").toBuilder()
                    .addWeights(1)
                    .addWeights(0)
                    .build()),
            endpoint(
                "geo.example.",
                set("", "A", "192.0.2.5").toBuilder()
                    .addVariants(
                        Variant.newBuilder().addSubnets("10.0.0.0/8").addValues("10.0.0.1"))
                    .build()));
    names.up(MAIN, BACKUP);
    names.enact(pooled(WWW, MAIN, BACKUP));
    names.enact(alias("alias.example.", WWW));
    names.awaitAnswer("alias.example.", MAIN);
    tool = PowerDnsClient.of(one.node(), "tool");
  }

  private State state() {
    return one.replica().applied().state();
  }

  private boolean hasPolicy(String name) {
    return !state().zones().at(DomainName.of(name)).definition().isEmpty();
  }

  /// The PATCH of a tool that writes back the whole zone as it is now.
  private JsonObject[] readZone() {
    JsonObject[] sets = tool.rrsets(ZONE).toArray(JsonObject[]::new);
    for (JsonObject set : sets) {
      set.addProperty("changetype", "REPLACE");
    }
    return sets;
  }

  @Test
  void writingBackTheWholeZoneChangesNothing() {
    assertThat(tool.records(ZONE))
        .contains(
            "www.example. 30 A " + MAIN,
            "alias.example. 3600 A " + MAIN,
            "weighted.example. 60 A 192.0.2.3",
            "geo.example. 60 A 192.0.2.5")
        .noneMatch(record -> record.endsWith("192.0.2.4"));
    long before = state().revision();

    assertThat(tool.patch(ZONE, readZone()).error()).isEqualTo("204 ");

    assertThat(state().revision()).isEqualTo(before);
  }

  @Test
  void anEditInAZoneThatIsWrittenBackChangesOnlyItsRecordSet() {
    JsonObject[] sets = readZone();
    tool.patch(ZONE, replace("other.example.", "TXT", 60, "\"raises the serial\""));
    var before = state().zones();
    for (JsonObject set : sets) {
      if (PowerDnsClient.text(set, "name").equals("plain.example.")) {
        set.addProperty("ttl", 5);
      }
    }

    assertThat(tool.patch(ZONE, sets).error()).isEqualTo("204 ");

    assertThat(state().zones().find(DomainName.of(ZONE)).orElseThrow().endpoints().keySet())
        .filteredOn(name -> !state().zones().at(name).endpoint().equals(before.at(name).endpoint()))
        .containsExactly(DomainName.of("plain.example."));
  }

  @Test
  void writingBackAnAnswerFromBeforeAFailoverChangesNothing() {
    JsonObject[] sets = readZone();
    names.down(MAIN);
    names.awaitAnswer(WWW, BACKUP);
    names.awaitAnswer("alias.example.", BACKUP);
    long before = state().revision();

    assertThat(tool.patch(ZONE, sets).error()).startsWith("422 ").contains("cannot express");

    assertThat(state().revision()).isEqualTo(before);
    names.up(MAIN);
    names.awaitAnswer(WWW, MAIN);
  }

  @Test
  void aPoolThatArrivesBetweenTheCheckAndTheWriteIsKept() {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    one.replica()
        .fail(request -> {
          if (request.command() instanceof Command.Transact && isFirst.getAndSet(false)) {
            names.enact(pooled("plain.example.", MAIN, BACKUP));
          }
          return Optional.empty();
        });

    assertThat(tool.patch(ZONE, replace("plain.example.", "A", 60, "192.0.2.10")).error())
        .startsWith("422 rrsets[0]: plain.example. A has pools");

    assertThat(hasPolicy("plain.example.")).isTrue();
  }

  @Test
  void anAliasWithoutAddressesThatArrivesBetweenTheCheckAndTheWriteIsKept() {
    String name = "new.example.";
    AtomicBoolean isFirst = new AtomicBoolean(true);
    one.replica()
        .fail(request -> {
          if (request.command() instanceof Command.Transact && isFirst.getAndSet(false)) {
            names.enact(alias(name, "nowhere.example."));
          }
          return Optional.empty();
        });

    assertThat(tool.patch(ZONE, replace(name, "A", 60, "192.0.2.10")).error())
        .startsWith("422 rrsets[0]: new.example. A has an ALIAS");
    assertThat(tool.patch(ZONE, replace(name, "TXT", 60, "\"note\"")).error()).isEqualTo("204 ");

    assertThat(hasPolicy(name)).isTrue();
  }

  @Test
  void aZoneThatArrivesBetweenTheCheckAndTheImportOfAPostIsLeftAlone() {
    String zone = "new.test.";
    AtomicBoolean isFirst = new AtomicBoolean(true);
    one.replica()
        .fail(request -> {
          if (request.command() instanceof Command.OpenPlan && isFirst.getAndSet(false)) {
            assertThat(post(zone, "first." + zone).status()).isEqualTo(201);
          }
          return Optional.empty();
        });

    assertThat(post(zone, "second." + zone).error()).startsWith("409 ");

    assertThat(tool.records(zone))
        .anyMatch(record -> record.startsWith("first."))
        .noneMatch(record -> record.startsWith("second."));
  }

  private PowerDnsClient.Reply post(String zone, String name) {
    return tool.send(
        "POST",
        "zones",
        "{\"name\": \"%s\", \"nameservers\": [\"ns.test.\"], \"rrsets\": [%s]}"
            .formatted(zone, replace(name, "A", 60, "192.0.2.10")));
  }

  @Test
  void aFailoverBetweenTheCheckAndTheWriteDoesNotStopAPatchBesideThePool() {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    one.replica()
        .fail(request -> {
          if (request.command() instanceof Command.Transact && isFirst.getAndSet(false)) {
            names.down(MAIN);
            names.awaitAnswer(WWW, BACKUP);
          }
          return Optional.empty();
        });

    assertThat(tool.patch(ZONE, replace(WWW, "TXT", 60, "\"note\"")).error()).isEqualTo("204 ");

    assertThat(tool.records(ZONE)).contains(WWW + " 60 TXT \"note\"", WWW + " 30 A " + BACKUP);
    assertThat(hasPolicy(WWW)).isTrue();
  }

  @Test
  void changingOrDeletingWhatTheApiCannotExpressIsRefused() {
    long before = state().revision();
    for (String row :
        new String[] {"www pools", "alias an ALIAS", "weighted weights", "geo variants"}) {
      String name = row.split(" ")[0] + ".example.";
      String error = "422 rrsets[0]: %s A has %s, ".formatted(name, row.split(" ", 2)[1]);
      JsonObject otherTtl = tool.rrsets(ZONE + "?rrset_name=" + name).getFirst();
      otherTtl.addProperty("changetype", "REPLACE");
      otherTtl.addProperty("ttl", 7);

      assertThat(tool.patch(ZONE, otherTtl).error()).startsWith(error);
      assertThat(tool.patch(ZONE, replace(name, "A", 60, "192.0.2.77")).error()).startsWith(error);
      assertThat(tool.patch(ZONE, delete(name, "A")).error()).startsWith(error);
      assertThat(tool.patch(ZONE, replace(name, "A", 60)).error()).startsWith(error);
    }
    assertThat(state().revision()).isEqualTo(before);
  }

  @Test
  void aPoolThatHasFailedClosedShowsNothingAndIsKept() {
    String name = "closed.example.";
    names.up("192.0.2.8");
    names.enact(failingClosed(name, "192.0.2.8"));
    one.node()
        .overrides()
        .grantOverride(
            GrantOverrideRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setReason("a test needs it"))
                .addRules("fail-closed")
                .addEndpoints(name)
                .setWithoutEnd(true)
                .build());
    names.down("192.0.2.8");
    names.awaitAnswer(name, "\"" + Placeholder.TEXT + "\"");
    assertThat(tool.records(ZONE + "?rrset_name=" + name)).isEmpty();

    for (JsonObject change :
        new JsonObject[] {
          replace(name, "A", 30, "192.0.2.8"), replace(name, "CNAME", 30, WWW), delete(name, "A")
        }) {
      assertThat(tool.patch(ZONE, change).error()).contains("closed.example. A has pools");
    }
    assertThat(tool.patch(ZONE, replace(name, "TXT", 60, "\"note\"")).error()).isEqualTo("204 ");
    assertThat(tool.patch(ZONE, delete(name, "TXT")).error()).isEqualTo("204 ");

    names.up("192.0.2.8");
    names.awaitAnswer(name, "192.0.2.8");
  }

  @Test
  void anAliasWithoutAddressesDoesNotGoWithTheLastRecordBesideIt() {
    String name = "dangling.example.";
    names.enact(
        new Command.Desired(
            DomainName.of(name),
            RecordSetMessages.contents(List.of(set("", "TXT", "\"note\""))),
            alias(name, "nowhere.example.").intent().orElseThrow()));

    assertThat(tool.patch(ZONE, delete(name, "TXT")).error()).contains(name + " A has an ALIAS");

    assertThat(hasPolicy(name)).isTrue();
  }

  @Test
  void aRecordSetThatAnOperatorHasMadeStaticCanBeChanged() {
    one.node()
        .recordSets()
        .putRecordSets(
            PutRecordSetsRequest.newBuilder()
                .addRecordSets(set(WWW, "A", MAIN).toBuilder().setTtlSeconds(30))
                .setMakeStatic(true)
                .build());

    assertThat(tool.patch(ZONE, replace(WWW, "A", 30, "192.0.2.77")).error()).isEqualTo("204 ");
  }
}
