package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import dev.holdfast.v1.GetGuardsResponse;
import dev.holdfast.v1.GetHistoryResponse;
import dev.holdfast.v1.ListFreezesResponse;
import dev.holdfast.v1.SealPlanResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/// Freezes, history, rollback and guards by the command, against a real node.
class OperatorCommandsIT {

  @TempDir Path directory;
  private String zone;
  private String api;

  @BeforeEach
  void createEndpoint(TestInfo test) {
    zone = test.getTestMethod().orElseThrow().getName().toLowerCase() + ".test.";
    api = "api." + zone;
    SharedNode.done("zone", "create", zone, "--name-server", "ns1.test.");
    put("192.0.2.1", "192.0.2.2");
  }

  private void put(String... addresses) {
    SharedNode.done(
        Cli.with(
            new String[] {"records", "put", api, "60", "A"},
            Cli.with(addresses, "--reason", "set up")));
  }

  private String live() {
    return SharedNode.done("records", "get", api).out();
  }

  @Test
  void refusesChangesOfAFrozenEndpointWithCallerAndReason() {
    assertThat(SharedNode.done("freeze", api, "--reason", "half of it is down").out())
        .contains(api + " is frozen", "holdfast unfreeze " + api);
    Cli put = SharedNode.run("records", "put", api, "60", "A", "192.0.2.9");
    assertThat(put.exitCode()).isEqualTo(1);
    assertThat(put.err()).contains("frozen by ada", "half of it is down");
    assertThat(live()).doesNotContain("192.0.2.9");
    assertThat(SharedNode.done("freezes", api).out()).contains(api, "ada", "half of it is down");
    assertThat(SharedNode.done("unfreeze", api).out())
        .contains("The freeze of %s ends.".formatted(api));
    SharedNode.done("records", "put", api, "60", "A", "192.0.2.9");
    assertThat(SharedNode.run("unfreeze", api).err()).contains("not-frozen");
  }

  @Test
  void aFrozenZoneFreezesAllItsEndpoints() throws InvalidProtocolBufferException {
    SharedNode.done("freeze", "--zone", zone, "--reason", "moving");
    assertThat(SharedNode.run("records", "put", "new." + zone, "60", "A", "192.0.2.9").err())
        .contains("zone " + zone + " was frozen by ada");
    assertThat(SharedNode.done("zone", "list").out()).contains("by ada: moving");
    assertThat(SharedNode.done("status").out())
        .contains("Zone %s is frozen".formatted(zone), "By ada: moving");
    ListFreezesResponse.Builder freezes = ListFreezesResponse.newBuilder();
    JsonFormat.parser()
        .merge(SharedNode.done("freezes", "new." + zone, "--output", "json").out(), freezes);
    assertThat(freezes.getFreezes(0).getZone()).isEqualTo(zone);
    SharedNode.done("unfreeze", "--zone", zone);
  }

  @Test
  void rollbackRestoresAnyContentOfTheHistory() throws InvalidProtocolBufferException {
    put("192.0.2.3");
    put("192.0.2.4");
    GetHistoryResponse.Builder history = GetHistoryResponse.newBuilder();
    JsonFormat.parser()
        .merge(SharedNode.done("records", "history", api, "--output", "json").out(), history);
    assertThat(history.getContentsCount()).isEqualTo(3);
    String first = Long.toString(history.getContents(2).getGeneration());

    Cli back =
        SharedNode.done("plan", "rollback", api, "--to", first, "--reason", "new ones are down");

    assertThat(back.out()).contains("  - 192.0.2.4", "A freeze keeps all plans from " + api);
    assertThat(live()).contains("192.0.2.1", "192.0.2.2").doesNotContain("192.0.2.4");
    assertThat(SharedNode.done("records", "history", api).out())
        .contains("(live)", "ada", "set up", "192.0.2.3", "rolled back: new ones are down");
    SharedNode.done("unfreeze", api);
    assertThat(SharedNode.done("plan", "rollback", api, "--leave-unfrozen").out())
        .contains("  + 192.0.2.4")
        .doesNotContain("freeze");
    assertThat(SharedNode.done("freezes", api).out()).contains("No freeze applies");
    put("192.0.2.5");
  }

  @Test
  void aZoneKeepsTheConfiguredAmountOfHistory() {
    assertThat(SharedNode.done("zone", "keep-history", zone, "1").out())
        .contains("keep 1 earlier version.");
    put("192.0.2.3");
    put("192.0.2.4");
    assertThat(SharedNode.done("records", "history", api).out())
        .contains("192.0.2.3", "keeps 1 earlier version of each name")
        .containsPattern("\\[\\d+] .* 192.0.2.1\n");
    Cli run = SharedNode.run("zone", "keep-history", zone, "101");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("0..100");
  }

  @Test
  void aFreezeWarnsThatFailOverStops() {
    assertThat(SharedNode.done("freeze", api, "--reason", "looking").out())
        .contains("do not fail over");
    SharedNode.done("unfreeze", api);
  }

  @Test
  void settingGuardsNamesThoseThatItRemoves() {
    assertThat(
            SharedNode.done("guards", "set", zone, "--min-addresses", "2", "--max-removal", "50%")
                .err())
        .isEmpty();

    assertThat(SharedNode.done("guards", "set", zone, "--min-addresses", "1").err())
        .contains("were removed", "--max-removal 50%")
        .doesNotContain("--min-addresses");
  }

  @Test
  void settingGuardsNamesABudgetThatLosesItsWindow() {
    SharedNode.done("guards", "set", zone, "--max-endpoints-changed", "20%/1h");

    assertThat(SharedNode.done("guards", "set", zone, "--max-endpoints-changed", "30%").err())
        .contains("were removed", "--max-endpoints-changed 20%/1h");
  }

  @Test
  void guardsAreSetShownListedAndEnforced() throws InvalidProtocolBufferException {
    String options =
        "--min-addresses 2 --max-removal 50% --velocity 60%/1h --max-endpoints-changed 100%"
            + " --ttl-range 30s..1h --allowed-networks 192.0.2.0/24";
    Cli set = SharedNode.done(Cli.with(new String[] {"guards", "set", zone}, options.split(" ")));
    assertThat(set.out()).contains("Set at zone " + zone + ": " + options);
    SharedNode.done("guards", "set", zone, "--endpoint", api, "--min-addresses", "1");
    assertThat(SharedNode.done("guards", "list", zone).out())
        .contains("the zone", options, api, "--min-addresses 1");
    assertThat(SharedNode.done("guards", "show", api).lines())
        .anyMatch(line -> line.matches("min-addresses +at least 1 address +the name"))
        .anyMatch(line -> line.matches("families +off +-"))
        .anyMatch(line -> line.matches("never-empty .* always on"));
    Cli refused = SharedNode.run("records", "put", api, "60", "A", "203.0.113.1");
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.err())
        .contains("max-removal", "2 of 2", "velocity", "allowed-networks", "203.0.113.1");
    GetGuardsResponse.Builder shown = GetGuardsResponse.newBuilder();
    JsonFormat.parser()
        .merge(SharedNode.done("guards", "show", zone, "--output", "json").out(), shown);
    assertThat(shown.getZoneSettings().getMinAddresses()).isEqualTo(2);
    SharedNode.done("guards", "set", zone, "--clear");
    SharedNode.done("guards", "set", zone, "--endpoint", api, "--clear");
    SharedNode.done("records", "put", api, "60", "A", "203.0.113.1");
  }

  @Test
  void refusesInvalidOptionsOfGuardsPlansAndFreezes() {
    assertMisuse("Give the guards to set, or --clear", "guards", "set", zone);
    assertMisuse("cannot be combined with others", "guards", "set", zone, "--clear", "--families");
    assertMisuse("not both", "guards", "set", zone, "--families", "--no-families");
    assertMisuse("such as 30%", "guards", "set", zone, "--max-removal", "half");
    assertMisuse("such as 30%/1h", "guards", "set", zone, "--velocity", "30%");
    assertMisuse("such as 30s..1h", "guards", "set", zone, "--ttl-range", "60");
    assertMisuse("bits set behind", "guards", "set", zone, "--allowed-networks", "192.0.2.1/24");
    assertMisuse("64 hexadecimal digits", "plan", "enact", "1", "--reviewed", "abc");
    assertMisuse("--reason", "freeze", api);
    assertMisuse("mutually exclusive", "freeze", api, "--store", "--reason", "x");
  }

  private static void assertMisuse(String expected, String... arguments) {
    Cli run = SharedNode.run(arguments);
    assertThat(run.exitCode()).as(run.err()).isEqualTo(2);
    assertThat(run.err()).contains(expected);
  }

  @Test
  void diffPrintsTheCommandThatEnactsExactlyThoseChanges() throws IOException {
    Files.writeString(
        directory.resolve(zone.substring(0, zone.length() - 1) + ".yaml"),
        "api: {type: A, ttl: 60, values: [192.0.2.1, 192.0.2.7]}");
    SealPlanResponse.Builder sealed = SealPlanResponse.newBuilder();
    JsonFormat.parser()
        .merge(
            SharedNode.done("plan", "submit", directory.toString(), "--output", "json").out(),
            sealed);
    String generation = Long.toString(sealed.getPlan().getGeneration());
    String command = SharedNode.done("plan", "diff", generation, "--atomic").lines().getLast();
    assertThat(command).startsWith("To do exactly this: holdfast plan enact " + generation);
    String[] words = command.substring(command.indexOf("plan enact")).split(" ");
    put("192.0.2.1", "192.0.2.2", "192.0.2.3");

    Cli overtaken = SharedNode.run(words);
    assertThat(overtaken.exitCode()).isEqualTo(1);
    assertThat(overtaken.err()).contains("not-as-reviewed");

    JsonFormat.parser()
        .merge(
            SharedNode.done("plan", "submit", directory.toString(), "--output", "json").out(),
            sealed.clear());
    String again =
        SharedNode.done("plan", "diff", Long.toString(sealed.getPlan().getGeneration()))
            .lines()
            .getLast();
    SharedNode.done(again.substring(again.indexOf("plan enact")).split(" "));
    assertThat(live()).contains("192.0.2.7");
  }
}
