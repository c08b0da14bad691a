package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import dev.holdfast.v1.DiffPlanResponse;
import dev.holdfast.v1.EnactPlanResponse;
import dev.holdfast.v1.GetPlanResponse;
import dev.holdfast.v1.SealPlanResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/// Plans by the command, against a real node.
class PlanCommandsIT {

  @TempDir Path directory;
  private String zone;

  @BeforeEach
  void createZone(TestInfo test) {
    zone = test.getTestMethod().orElseThrow().getName().toLowerCase() + ".test.";
    SharedNode.done("zone", "create", zone, "--name-server", "ns1.test.");
  }

  @Test
  void aPlanIsSubmittedComparedEnactedAndRolledBack() throws IOException {
    plan("api: {type: A, ttl: 60, value: 192.0.2.1}");
    SharedNode.done("plan", "submit", directory.toString(), "--enact");
    plan("api: {type: A, ttl: 60, value: 192.0.2.2}");
    String generation = submit();
    Cli diff = SharedNode.done("plan", "diff", generation);
    assertThat(diff.lines())
        .containsSubsequence("  - 60 A 192.0.2.1", "  + 60 A 192.0.2.2")
        .anyMatch(line -> line.contains("would go live at 1 name"))
        .last()
        .asString()
        .contains("holdfast plan enact " + generation, "--reviewed");
    assertThat(SharedNode.done("plan", "enact", generation, "--atomic").out())
        .contains("Plan %s is live at 1 name".formatted(generation));
    assertThat(live()).contains("192.0.2.2");
    assertThat(SharedNode.done("plan", "rollback", "api." + zone).out())
        .contains("Rolled back 1 name");
    assertThat(live()).contains("192.0.2.1");
    Cli late = SharedNode.run("plan", "enact", generation);
    assertThat(late.exitCode()).isEqualTo(1);
    assertThat(late.err()).contains("stale-generation");
  }

  @Test
  void aChangedSpareIsShownAndRolledBack() throws IOException {
    String file =
        "api: {type: A, ttl: 60, value: 127.0.0.1, dynamic: {rules: [{pool: a}], pools: {a: {fallback: b, values: [{value: 127.0.0.1}]}, b: {values: [{value: 127.0.0.2}]}}}}";
    plan(file);
    SharedNode.done("plan", "submit", directory.toString(), "--enact");
    plan(file.replace("127.0.0.2", "127.0.0.3") + "\nnew: {type: A, value: 192.0.2.1}");
    String generation = submit();

    for (String compared : List.of(generation, directory.toString())) {
      assertThat(SharedNode.done("plan", "diff", compared, "api." + zone).lines())
          .filteredOn(line -> line.startsWith("  "))
          .containsExactly(
              "  - 60 A pools.b: {values: [{value: 127.0.0.2}]}",
              "  + 60 A pools.b: {values: [{value: 127.0.0.3}]}");
    }
    assertThat(SharedNode.done("plan", "show", generation, "--contents").out())
        .contains("pools.b: {values: [{value: 127.0.0.3}]}", "rules[0]: {pool: a}");

    SharedNode.done("plan", "enact", generation);
    assertThat(
            SharedNode.done("plan", "rollback", "--plan", generation, "--leave-unfrozen").lines())
        .contains(
            "  - pools.b: {values: [{value: 127.0.0.3}]}",
            "  + pools.b: {values: [{value: 127.0.0.2}]}",
            "Left as they are, because the plan added them: new." + zone);
    plan(file);
    assertThat(SharedNode.done("plan", "diff", directory.toString()).out())
        .contains("would change 0 names");
  }

  @Test
  void theDiffWarnsOfRulesAndEachClientGetsItsOwnAnswer() throws IOException {
    plan(
        """
        api:
          type: A
          value: 192.0.2.9
          dynamic:
            pools:
              office: {values: [{value: 192.0.2.3, status: up}]}
              world: {values: [{value: 192.0.2.5, status: up}]}
            rules: [{pool: office, subnets: [10.0.0.0/8]}, {pool: world}]
        """);
    String generation = submit();

    assertThat(SharedNode.done("plan", "diff", generation).err())
        .contains("external providers get the default answer", "api." + zone);

    SharedNode.done("plan", "enact", generation);
    assertThat(SharedNode.done("records", "get", "api." + zone, "--client", "10.1.2.3").out())
        .containsPattern("192.0.2.3 +1 \\(10.0.0.0/8\\) +/8")
        .doesNotContain("192.0.2.5");
    assertThat(SharedNode.done("records", "get", "api." + zone, "--client", "198.51.100.7").out())
        .containsPattern("192.0.2.5 +default +/1")
        .contains("The node has no GeoIP database");
    for (String client : List.of("office", "10.1", "10.1.0/24")) {
      Cli wrong = SharedNode.run("records", "get", "api." + zone, "--client", client);
      assertThat(wrong.exitCode()).isEqualTo(2);
      assertThat(wrong.err()).contains("'%s' is no network or address".formatted(client));
    }
  }

  @Test
  void aRepositoryOfOctodnsIsComparedAndMovedOver() throws IOException {
    String made = "made." + zone;
    Files.writeString(directory.resolve(made + "yaml"), "www: {type: CNAME, value: web.example}");
    Path configuration =
        Files.writeString(
            directory.resolve("config.yaml"),
            """
            providers:
              files: {class: octodns.provider.yaml.YamlProvider, directory: ., default_ttl: 600}
            zones: {'*': {lenient: true, sources: [files]}}
            """);
    String[] diff = {
      "plan", "diff", configuration.toString(), "--octodns-root", directory.toString()
    };

    Cli before = SharedNode.done(diff);
    assertThat(before.lines()).contains("  + 600 CNAME web.example.");
    assertThat(before.err()).contains("The store has no zone " + made);

    Cli submit =
        SharedNode.done(
            "plan",
            "submit",
            configuration.toString(),
            "--octodns-root",
            directory.toString(),
            "--create-zones",
            "ns1.test.",
            "--enact");
    assertThat(submit.err()).contains("Zone %s was created.".formatted(made));
    assertThat(SharedNode.done("zone", "export", made).out()).contains("web.example.", "ns1.test.");
    assertThat(SharedNode.done(diff).out()).contains("would change 0 names. 1 name is unchanged.");
  }

  @Test
  void aFileChangesNoNameOfAZoneWithinItsOwn() throws IOException {
    SharedNode.done("zone", "create", "sub." + zone, "--name-server", "ns1.test.");
    SharedNode.done("records", "put", "api.sub." + zone, "60", "A", "192.0.2.1");
    plan("api.sub: {type: A, value: 192.0.2.2}");

    Cli submit =
        SharedNode.done("plan", "submit", directory.toString(), "--enact", "--default-ttl", "7");

    assertThat(submit.err()).contains("never answered");
    assertThat(SharedNode.done("records", "get", "api.sub." + zone).out()).contains("192.0.2.1");
    assertThat(SharedNode.done("records", "get", "api.sub.%s@%1$s".formatted(zone)).out())
        .containsPattern("7\\s.*A\\s+192.0.2.2");
  }

  @Test
  void bothSidesOfACutNeedTheInnerZone() throws IOException {
    plan("sub: {type: NS, value: ns.example.}");
    Files.writeString(directory.resolve("sub." + zone + "yaml"), "'': {type: TXT, value: text}");

    Cli submit = SharedNode.run("plan", "submit", directory.toString());

    assertThat(submit.exitCode()).isEqualTo(1);
    assertThat(submit.err()).contains("sub." + zone, "--create-zones");
  }

  @Test
  void aFileGoesIntoAnOuterZoneOnlyIfItIsLiveThere() throws IOException {
    Path file = directory.resolve("sub." + zone + "yaml");
    Files.writeString(file, "a: {type: A, value: 192.0.2.1}\nb: {type: A, value: 192.0.2.2}");

    Cli refused = SharedNode.run("plan", "submit", file.toString());
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.err()).contains("holdfast zone create sub." + zone);
    assertThat(SharedNode.done("plan", "diff", file.toString()).out())
        .contains("would change once its zone is created", "+ 3600 A 192.0.2.2", "change 2 names");

    SharedNode.done("records", "put", "a.sub." + zone, "60", "A", "192.0.2.1");

    assertThat(SharedNode.done("plan", "submit", file.toString(), "--enact").err())
        .contains("Warning: The store has no zone sub." + zone);
    assertThat(SharedNode.done("records", "get", "b.sub." + zone).out()).contains("192.0.2.2");
  }

  @Test
  void anAliasGetsTheAddressesOfItsTargetOrAWarning() throws IOException {
    plan(
        "web: {type: A, value: 192.0.2.1}\n'': {type: ALIAS, ttl: 60, value: web.%s}\nout: {type: ALIAS, ttl: 60, value: cdn.invalid.}"
            .formatted(zone));

    Cli diff = SharedNode.done("plan", "diff", directory.toString());

    assertThat(diff.lines()).contains("  + 60 A 192.0.2.1");
    assertThat(diff.err()).contains("cdn.invalid.");
  }

  @Test
  void listsReportThatTheyWereCutShort() throws IOException {
    plan("a: {type: A, value: 192.0.2.1}\nb: {type: A, value: 192.0.2.1}");
    SharedNode.done("plan", "submit", directory.toString(), "--enact");
    submit();

    Cli plans = SharedNode.done("plan", "list", "--limit", "1");
    assertThat(plans.lines()).hasSize(2);
    assertThat(plans.err()).contains("stops after 1 plan", "--limit");
    // The list has the plans of all tests, and so may have notes on their atomic plans.
    assertThat(SharedNode.done("plan", "list", "--limit", "100000").err())
        .doesNotContain("stops after", "--limit");

    String[] records = {"records", "list", "--zone", zone, "--type", "A", "--limit"};
    assertThat(SharedNode.done(Cli.with(records, "1")).err())
        .contains("stops after 1 name", "--limit");
    assertThat(SharedNode.done(Cli.with(records, "2")).err()).isEmpty();
  }

  @Test
  void enactingReportsThatNotAllRefusalsAreListed() throws IOException {
    plan(
        IntStream.range(0, 1001)
            .mapToObj("n%d: {type: A, value: 192.0.2.1}"::formatted)
            .collect(Collectors.joining("\n")));
    String late = submit();
    SharedNode.done("plan", "submit", directory.toString(), "--enact");

    assertThat(SharedNode.run("plan", "enact", late).err())
        .contains("Only 1000 of the 1001 refused names", "holdfast plan diff " + late);
  }

  @Test
  void aWholePlanIsRolledBack() throws IOException {
    plan("a: {type: A, value: 192.0.2.1}\nb: {type: A, value: 192.0.2.1}");
    SharedNode.done("plan", "submit", directory.toString(), "--enact");
    plan("a: {type: A, value: 192.0.2.2}\nb: {type: A, value: 192.0.2.2}");
    String generation = submit();
    SharedNode.done("plan", "enact", generation);
    assertThat(SharedNode.done("plan", "rollback", "--plan", generation).out())
        .contains("Rolled back 2 names");
  }

  @Test
  void theRollBackOfAPlanLeavesWhatItRestatedAndWhatWasChangedAgain() throws IOException {
    String file =
        "www: {type: A, value: 192.0.2.%d}\ndb: {type: A, value: 192.0.2.%d}\napi: {type: A, value: 192.0.2.%d}";
    plan(file.formatted(1, 50, 10));
    SharedNode.done("plan", "enact", submit());
    plan(file.formatted(1, 51, 10));
    SharedNode.done("plan", "enact", submit());
    plan(file.formatted(66, 51, 66));
    String wrong = submit();
    SharedNode.done("plan", "enact", wrong);
    plan(file.formatted(66, 51, 11));
    SharedNode.done("plan", "enact", submit());

    assertThat(SharedNode.done("plan", "rollback", "--plan", wrong).lines())
        .contains(
            "www.%s A, TTL 3600".formatted(zone),
            "Warning: Not restored, because they were changed again after the plan: api." + zone);
    assertThat(SharedNode.done("records", "get", "db." + zone).out()).contains("192.0.2.51");
    assertThat(SharedNode.done("freezes").out())
        .contains("www." + zone)
        .doesNotContain("db." + zone);
    assertThat(SharedNode.run("plan", "rollback", "--plan", wrong).err())
        .contains("no name has records that this plan changed");
  }

  @Test
  void anOverrideForEnactorsRetiresANameWithoutBeingNamed() throws IOException {
    plan("old: {type: A, value: 192.0.2.1}");
    SharedNode.done("plan", "enact", submit());
    plan("old: []");
    String retiring = submit();
    String[] grant = {
      "override",
      "grant",
      "--rule",
      "never-empty",
      "--at",
      "old." + zone,
      "--for",
      "10m",
      "--reason",
      "retired",
      "--for-enactors"
    };

    assertThat(SharedNode.done(grant).out())
        .contains("Enactors use it by themselves, for at most 1 plan.");
    assertThat(SharedNode.done("plan", "diff", retiring).out()).contains("would go live at 1 name");
    SharedNode.done("plan", "enact", retiring);

    assertThat(SharedNode.done("override", "list").out())
        .contains("enactors, used by plan " + retiring);
    assertThat(SharedNode.done("override", "list", "--output", "json").out())
        .contains("\"forEnactors\": true");
  }

  @Test
  void aRefusedEndpointStopsTheOthersOnlyIfAtomic() throws IOException {
    plan("kept: {type: A, value: 192.0.2.1}");
    SharedNode.done("plan", "submit", directory.toString(), "--enact");
    plan("kept: []\nnew: {type: A, value: 192.0.2.2}");
    Cli atomic = SharedNode.run("plan", "submit", directory.toString(), "--enact", "--atomic");
    assertThat(atomic.exitCode()).isEqualTo(1);
    assertThat(atomic.err()).contains("never-empty", "kept." + zone);
    assertThat(SharedNode.run("records", "get", "new." + zone).exitCode()).isEqualTo(1);
    Cli independent =
        SharedNode.run("plan", "submit", directory.toString(), "--enact", "--output", "json");
    assertThat(independent.exitCode()).isEqualTo(1);
    EnactPlanResponse.Builder response = EnactPlanResponse.newBuilder();
    JsonFormat.parser().merge(independent.out(), response);
    assertThat(response.getEnactedCount()).isEqualTo(1);
    assertThat(response.getRefusedCount()).isEqualTo(1);
  }

  @Test
  void showPrintsTheContentsOfAPlan() throws IOException {
    plan("api: {type: A, ttl: 60, value: 192.0.2.1}");
    String generation = submit();
    assertThat(SharedNode.done("plan", "show", generation, "--contents").out())
        .contains("sealed", "ada", "source      other", "api." + zone, "192.0.2.1");
    GetPlanResponse.Builder response = GetPlanResponse.newBuilder();
    JsonFormat.parser()
        .merge(
            SharedNode.done("plan", "show", generation, "--contents", "--output", "json").out(),
            response);
    assertThat(response.getEndpointsList()).hasSize(1);
    assertThat(SharedNode.done("plan", "list", "--state", "sealed").out()).contains(generation);
  }

  @Test
  void aChangeOfWeightIsShownAndCompared() throws IOException {
    plan("api: {type: A, ttl: 60, values: [{value: 192.0.2.1, weight: 10}]}");
    SharedNode.done("plan", "submit", directory.toString(), "--enact");
    plan("api: {type: A, ttl: 60, values: [{value: 192.0.2.1, weight: 20}]}");
    String generation = submit();
    assertThat(SharedNode.done("plan", "show", generation, "--contents").out())
        .contains("192.0.2.1=20");
    assertThat(SharedNode.done("plan", "diff", generation).lines())
        .containsSubsequence("  - 60 A 192.0.2.1=10", "  + 60 A 192.0.2.1=20");
  }

  @Test
  void jsonDiffIsTheMessageOfTheApi() throws IOException {
    plan("api: {type: A, ttl: 60, value: 192.0.2.1}");
    DiffPlanResponse.Builder response = DiffPlanResponse.newBuilder();
    JsonFormat.parser()
        .merge(SharedNode.done("plan", "diff", submit(), "--output", "json").out(), response);
    assertThat(response.getWouldEnactCount()).isEqualTo(1);
  }

  @Test
  void aPlanForTheApexKeepsNameServersAndPrintsRemarks() throws IOException {
    Path file = plan("'': {type: A, ttl: 60, value: 192.0.2.1, octodns: {azuredns: {}}}");
    Cli run = SharedNode.done("plan", "submit", directory.toString(), "--enact");
    assertThat(run.err()).contains(file + ":1: ''.octodns.azuredns: ", "has no effect here");
    assertThat(SharedNode.done("records", "get", zone).out()).contains("192.0.2.1", "ns1.test.");
  }

  @Test
  void aBadPlanFileMakesNoPlan() throws IOException {
    Path file = plan("api: {type: A, value: 192.0.2.1}\nbad: {type: A, weights: 3}");
    Cli run = SharedNode.run("plan", "submit", directory.toString(), "--reason", "must not appear");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains(file + ":2: bad.weights: ", "No plan was submitted");
    assertThat(SharedNode.done("plan", "list").out()).doesNotContain("must not appear");
  }

  @Test
  void anEmptyDirectoryMakesNoPlan() {
    Cli run = SharedNode.run("plan", "submit", directory.toString());
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("contains no names");
  }

  @Test
  void reportsTheGenerationOfAnUnknownPlan() {
    for (String command : new String[] {"show", "diff", "enact"}) {
      Cli run = SharedNode.run("plan", command, "999999");
      assertThat(run.exitCode()).as(command).isEqualTo(1);
      assertThat(run.err()).contains("999999").doesNotContain("Exception");
    }
  }

  @Test
  void aRefusedAtomicPlanWaitsAsAWholeUntilAWriteOvertakesIt() throws IOException {
    plan("api: {type: A, value: 192.0.2.1}\ndb: {type: A, value: 192.0.2.11}");
    SharedNode.done("plan", "submit", directory.toString(), "--enact");
    plan("api: {type: A, value: 192.0.2.2}\ndb: []");
    String generation =
        SharedNode.done("plan", "submit", directory.toString(), "--atomic").out().split(" ")[1];

    assertThat(SharedNode.run("plan", "enact", generation).err()).contains("never-empty");
    assertThat(SharedNode.run("plan", "enact", generation, "api." + zone).err())
        .contains("atomic-plan");
    assertThat(SharedNode.run("plan", "diff", generation).out()).contains("refused as a whole");
    assertThat(SharedNode.done("plan", "list").err())
        .contains("holdfast plan abandon " + generation);
    assertThat(SharedNode.run("drift", zone).out())
        .contains("waiting for the whole plan", "refused by a guard");

    SharedNode.done("records", "put", "db." + zone, "60", "A", "192.0.2.12");
    assertThat(SharedNode.done("plan", "show", generation).out()).contains("overtaken");
    assertThat(SharedNode.run("plan", "enact", generation).err())
        .contains("Submit its files again");
    assertThat(live()).contains("192.0.2.1");
  }

  @Test
  void cleanupDeletesOldPlansAndKeepsTheNewest() throws IOException {
    plan("www: {type: A, value: 192.0.2.1}");
    String wanted = submit();
    plan("api: {type: A, value: 192.0.2.1}");
    SharedNode.done("plan", "submit", directory.toString(), "--enact");
    submit();
    String newest = submit();
    Cli run = SharedNode.done("cleanup", "--keep", "1");
    assertThat(run.out()).startsWith("Deleted ").contains(wanted + " (not enacted yet)");
    assertThat(SharedNode.done("plan", "list", "--state", "sealed").out()).contains(newest);
  }

  private Path plan(String yaml) throws IOException {
    return Files.writeString(
        directory.resolve(zone.substring(0, zone.length() - 1) + ".yaml"), yaml);
  }

  private String submit() throws InvalidProtocolBufferException {
    SealPlanResponse.Builder response = SealPlanResponse.newBuilder();
    JsonFormat.parser()
        .merge(
            SharedNode.done("plan", "submit", directory.toString(), "--output", "json").out(),
            response);
    return Long.toString(response.getPlan().getGeneration());
  }

  private String live() {
    return SharedNode.done("records", "get", "api." + zone).out();
  }
}
