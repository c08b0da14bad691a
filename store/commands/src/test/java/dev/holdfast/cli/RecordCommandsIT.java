package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import dev.holdfast.v1.GetRecordSetsResponse;
import dev.holdfast.v1.WatchRecordSetsResponse;
import dev.holdfast.wanted.Placeholder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Record sets by the command, against a real node.
@Tag("thorough")
class RecordCommandsIT {

  @BeforeAll
  static void createZone() {
    SharedNode.done("zone", "create", "records.test.", "--name-server", "ns1.test.");
  }

  @Test
  void aRecordSetIsLiveAfterPutAndShowsItsAuthor() throws InvalidProtocolBufferException {
    SharedNode.done("records", "put", "a.records.test.", "60", "A", "192.0.2.1", "192.0.2.2");
    assertThat(SharedNode.done("records", "get", "a.records.test.").lines())
        .hasSize(3)
        .anySatisfy(line -> assertThat(line).contains("192.0.2.2", "60", "ada"));
    GetRecordSetsResponse.Builder response = GetRecordSetsResponse.newBuilder();
    JsonFormat.parser()
        .merge(
            SharedNode.done("records", "get", "a.records.test.", "--output", "json").out(),
            response);
    assertThat(response.getEndpoints(0).getRecordSets(0).getValuesList())
        .containsExactly("192.0.2.1", "192.0.2.2");
  }

  @Test
  void theRefusalOfADeletionTellsTheMailServerFromAnUnusedHost() {
    SharedNode.done("records", "put", "mailer.records.test.", "60", "A", "192.0.2.25");
    SharedNode.done("records", "put", "idle.records.test.", "60", "A", "192.0.2.26");
    SharedNode.done("records", "put", "post.records.test.", "60", "MX", "1 mailer.records.test.");
    SharedNode.done("records", "put", "idle.records.test.", "60", "MX", "1 idle.records.test.");

    Cli used = SharedNode.run("records", "delete", "mailer.records.test.");
    Cli tried = SharedNode.run("records", "delete", "mailer.records.test.", "--dry-run");
    Cli unused = SharedNode.run("records", "delete", "idle.records.test.");

    assertThat(List.of(used, tried, unused))
        .allSatisfy(run -> assertThat(run.exitCode()).isOne())
        .allSatisfy(
            run -> assertThat(run.err()).containsOnlyOnce("override").contains("0 queries"));
    assertThat(used.err()).contains("  post.records.test. MX");
    assertThat(tried.err()).contains("  post.records.test. MX");
    assertThat(unused.err()).contains("No record in the store points to idle.records.test.");
    assertThat(SharedNode.run("records", "delete", "idle.records.test.", "A").err())
        .contains("  idle.records.test. MX");
  }

  @Test
  void aTtlMayHaveUnitsInAPutAndInATransaction(@TempDir Path directory) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("units.json"),
            """
            {"then": {"put": [{"name": "units.records.test.", "type": "MX", "ttl_seconds": "1W", "values": ["0 ."]}]}}
            """);

    assertThat(SharedNode.done("records", "put", "units.records.test.", "1h30m", "TXT", "x").out())
        .contains("TTL 5400");
    assertThat(SharedNode.done("records", "transact", file.toString()).out())
        .contains("TTL 604800");
  }

  @Test
  void getTakesATypeAfterTheNameUnlessThatWordIsANameOfTheStore() {
    String name = "both.records.test.";
    SharedNode.done("records", "put", name, "60", "A", "192.0.2.1");
    SharedNode.done("records", "put", name, "60", "TXT", "text");
    SharedNode.done("zone", "create", "md.", "--name-server", "ns1.test.");

    assertThat(SharedNode.done("records", "get", name, "a").out())
        .contains("192.0.2.1")
        .doesNotContain("text");
    assertThat(SharedNode.done("records", "get", name, "MD").out())
        .contains("192.0.2.1", "text", "ns1.test.");
    assertThat(SharedNode.run("records", "get", name, "a.").err())
        .contains("Nothing was ever live at a.");
  }

  @Test
  void anAliasAndACnameAtTheApexAreSentToPlanFiles() {
    assertThat(SharedNode.run("records", "put", "records.test.", "60", "CNAME", "a.example.").err())
        .contains("is the apex of its zone and cannot have a CNAME", "Use an ALIAS in a plan file");
    assertThat(SharedNode.run("records", "put", "records.test.", "60", "ALIAS", "a.example.").err())
        .startsWith("TYPE: an ALIAS is written in a plan file");
  }

  @Test
  void textKeepsItsSpacesAndIsPrintedAsStored() {
    Cli put = SharedNode.done("records", "put", "spf.records.test.", "60", "txt", "v=spf1 mx -all");

    assertThat(put.lines()).endsWith("  + \"v=spf1 mx -all\"");
    assertThat(put.err()).isEmpty();
    assertThat(SharedNode.done("records", "get", "spf.records.test.").out())
        .contains("\"v=spf1 mx -all\"");
  }

  @Test
  void anErrorNamesTheArgumentAndChangesNothing() {
    String name = "typed.records.test.";
    SharedNode.done("records", "put", name, "60", "A", "192.0.2.1");

    assertThat(SharedNode.run("records", "put", name, "60", "CNAME", "lb").err())
        .startsWith("VALUE: 'lb' is not a fully qualified name");
    assertThat(SharedNode.run("records", "put", name, "60", "AA", "1").err()).startsWith("TYPE: ");
    assertThat(SharedNode.run("records", "put", "a..b", "60", "A", "192.0.2.1").err())
        .startsWith("NAME: ");
    assertThat(SharedNode.run("records", "list", "--under", "a..b").err()).startsWith("--under: ");
    assertThat(SharedNode.done("records", "get", name).out()).contains("192.0.2.1");
  }

  @Test
  void theApiKeepsItsReadingAndWarns(@TempDir Path directory) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("put.json"),
            """
            {"then": {"put": [{"name": "raw.records.test.", "type": "TXT", "values": ["v=spf1 mx"]},
              {"name": "raw.records.test.", "type": "MX", "ttl_seconds": 60, "values": ["10 mail"]}]}}
            """);

    assertThat(SharedNode.done("records", "transact", file.toString()).err())
        .contains("TTL is 0 or missing", "without its spaces", "the fully qualified name 'mail.'");
    assertThat(SharedNode.done("records", "get", "raw.records.test.").out())
        .contains("\"v=spf1\" \"mx\"", "10 mail.");
    assertThat(
            SharedNode.done(
                    "records", "put", "dotless.records.test.", "60", "CNAME", "lb.example.net")
                .err())
        .contains("lacks its final dot");
  }

  @Test
  void readsAndPrintsWeightsBehindTheirAddresses() throws InvalidProtocolBufferException {
    SharedNode.done("records", "put", "w.records.test.", "60", "A", "192.0.2.2=90", "192.0.2.1=0");
    assertThat(SharedNode.done("records", "get", "w.records.test.").lines())
        .hasSize(3)
        .anySatisfy(line -> assertThat(line).contains(" 192.0.2.1=0 "))
        .anySatisfy(line -> assertThat(line).contains(" 192.0.2.2=90 "));
    assertThat(SharedNode.done("records", "list", "--under", "w.records.test.").out())
        .contains(" 192.0.2.2=90 ");
    assertThat(
            SharedNode.done(
                    "records", "watch", "--name", "w.records.test.", "--current", "--for", "0s")
                .out())
        .contains("60 A 192.0.2.1=0, 192.0.2.2=90");
    GetRecordSetsResponse.Builder response = GetRecordSetsResponse.newBuilder();
    JsonFormat.parser()
        .merge(
            SharedNode.done("records", "get", "w.records.test.", "--output", "json").out(),
            response);
    assertThat(response.getEndpoints(0).getRecordSets(0).getWeightsList()).containsExactly(0, 90);
  }

  @Test
  void refusesInvalidAndMissingWeights() {
    Cli large = SharedNode.run("records", "put", "w.records.test.", "60", "A", "192.0.2.1=65536");
    assertThat(large.exitCode()).isEqualTo(2);
    assertThat(large.err()).contains("0 to 65535", "'65536'");
    Cli lacking =
        SharedNode.run("records", "put", "w.records.test.", "60", "A", "192.0.2.1=1", "192.0.2.2");
    assertThat(lacking.exitCode()).isEqualTo(2);
    assertThat(lacking.err()).contains("192.0.2.2 has no weight");
  }

  @Test
  void anEqualsSignInTextIsNoWeight() {
    SharedNode.done("records", "put", "t.records.test.", "60", "TXT", "key=1");
    assertThat(SharedNode.done("records", "get", "t.records.test.").out()).contains("\"key=1\"");
  }

  @Test
  void anAliasAndAddressesReplaceEachOtherInOneStep() {
    String name = "alias.records.test.";
    SharedNode.done("records", "put", name, "60", "A", "192.0.2.1");
    SharedNode.done("records", "put", name, "60", "AAAA", "2001:db8::1");

    Cli alias = SharedNode.done("records", "put", name, "60", "CNAME", "lb.example.net.");

    assertThat(alias.out()).contains("CNAME is live at " + name);
    assertThat(SharedNode.done("records", "get", name).out())
        .contains("lb.example.net.")
        .doesNotContain("192.0.2.1", "2001:db8::1");
    SharedNode.done("records", "put", name, "60", "AAAA", "2001:db8::2");
    assertThat(SharedNode.done("records", "get", name).out())
        .contains("2001:db8::2")
        .doesNotContain("lb.example.net.");
  }

  @Test
  void anAliasPutUnderARequestIdIsPutOnce() {
    String name = "alias-once.records.test.";
    SharedNode.done("records", "put", name, "60", "A", "192.0.2.1");
    String[] put = {
      "records", "put", name, "60", "CNAME", "lb.example.net.", "--request-id", "cli-alias"
    };
    Cli first = SharedNode.done(put);
    SharedNode.done("records", "put", name, "60", "A", "192.0.2.2");

    assertThat(SharedNode.done(put).out()).isEqualTo(first.out());
    assertThat(SharedNode.done("records", "get", name).out()).contains("192.0.2.2");
  }

  @Test
  void theRefusalOfAnAliasPrintsACommandThatWorks() {
    String name = "mixed.records.test.";
    SharedNode.done("records", "put", name, "60", "A", "192.0.2.1");
    SharedNode.done("records", "put", name, "60", "TXT", "\"kept\"");

    Cli refused = SharedNode.run("records", "put", name, "60", "CNAME", "lb.example.net.");

    assertThat(refused.exitCode()).isEqualTo(1);
    String command = refused.err().lines().toList().getLast().strip();
    assertThat(command)
        .isEqualTo("holdfast records put %s 60 CNAME lb.example.net. --replace".formatted(name));
    assertThat(SharedNode.done("records", "get", name).out()).contains("192.0.2.1", "kept");
    SharedNode.done(command.substring("holdfast ".length()).split(" "));
    assertThat(SharedNode.done("records", "get", name).out())
        .contains("lb.example.net.")
        .doesNotContain("192.0.2.1", "kept");
  }

  @Test
  void refusesTextBesideAnAliasAndSuggestsACommand() {
    String name = "text.records.test.";
    SharedNode.done("records", "put", name, "60", "CNAME", "lb.example.net.");

    Cli refused = SharedNode.run("records", "put", name, "60", "TXT", "word");

    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.err())
        .contains(
            "cname-alone", "put addresses there first", "records put %s 60 A".formatted(name));
  }

  @Test
  void refusesAnAliasAtTheApexAndSuggestsACommand() {
    Cli refused =
        SharedNode.run("records", "put", "records.test.", "60", "CNAME", "lb.example.net.");

    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.err()).contains("has name servers", "records put records.test. 60 A");
  }

  @Test
  void reportsANameThatNeverHadRecords() {
    Cli run = SharedNode.run("records", "get", "never.records.test.");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("never.records.test.");
  }

  @Test
  void deletingTheLastRecordSetNeedsAnOverride() {
    SharedNode.done("records", "put", "last.records.test.", "60", "A", "192.0.2.1");
    Cli refused = SharedNode.run("records", "delete", "last.records.test.");
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.err()).contains("Refused", "never-empty", "override");
    Cli granted =
        SharedNode.done(
            "override",
            "grant",
            "--rule",
            "never-empty",
            "--at",
            "last.records.test.",
            "--for",
            "10m",
            "--reason",
            "retired");
    String id = granted.out().split(" ")[1];
    assertThat(SharedNode.done("override", "list").out()).contains("last.records.test.", "retired");
    SharedNode.done("records", "delete", "last.records.test.", "--override", id);
    assertThat(SharedNode.done("records", "get", "last.records.test.").out())
        .contains("(no records)");
    assertThat(SharedNode.done("override", "list").out()).doesNotContain("last.records.test.");
  }

  @Test
  void thePermissionToFailClosedNeedsNoTime() {
    Cli granted =
        SharedNode.done(
            "override grant --rule fail-closed --at shut.records.test. --reason meant".split(" "));

    assertThat(SharedNode.done("override", "list").out())
        .containsPattern("fail-closed +shut.records.test. +revoked +any +failovers");
    SharedNode.done("override", "revoke", granted.out().split(" ")[1]);
  }

  @Test
  void anExportPointsOutPlaceholders() {
    SharedNode.done(
        "records", "put", "shut.records.test.", "5", "TXT", '"' + Placeholder.TEXT + '"');

    assertThat(SharedNode.done("zone", "export", "records.test.").err())
        .contains("1 name that failed closed, such as shut.records.test.");
  }

  @Test
  void anOverrideIsRevoked() {
    Cli granted =
        SharedNode.done(
            "override",
            "grant",
            "--rule",
            "never-empty",
            "--at",
            "x.records.test.",
            "--for",
            "10m",
            "--reason",
            "r");
    String id = granted.out().split(" ")[1];
    SharedNode.done("override", "revoke", id);
    Cli again = SharedNode.run("override", "revoke", id);
    assertThat(again.exitCode()).isEqualTo(1);
    assertThat(again.err()).contains("override-unknown");
  }

  @Test
  void refusesAChangeIfTheGenerationDiffers() {
    SharedNode.done("records", "put", "cas.records.test.", "60", "A", "192.0.2.1");
    Cli run =
        SharedNode.run(
            "records", "put", "cas.records.test.", "60", "A", "192.0.2.2", "--if-generation", "1");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("precondition");
    assertThat(SharedNode.done("records", "get", "cas.records.test.").out()).contains("192.0.2.1");
  }

  @Test
  void aRequestIdIsCarriedOutOnce() {
    String[] put = {
      "records", "put", "once.records.test.", "60", "A", "192.0.2.1", "--request-id", "cli-once"
    };
    Cli first = SharedNode.done(put);
    SharedNode.done("records", "put", "once.records.test.", "60", "A", "192.0.2.2");
    Cli again = SharedNode.done(put);
    assertThat(first.err()).isEmpty();
    assertThat(again.out()).isEqualTo(first.out());
    assertThat(again.err()).contains("cli-once had been made before, at revision ");
  }

  @Test
  void aRepeatedRequestReportsItsEarlierRefusal() {
    String[] put =
        "records put r.records.test. 60 A 192.0.2.1 --if-generation 7 --request-id cli-no"
            .split(" ");
    assertThat(SharedNode.run(put).err()).startsWith("Refused");
    assertThat(SharedNode.run(put).err())
        .startsWith("Request cli-no had been made before, at revision ")
        .contains("Refused");
  }

  @Test
  void localReadsReportTheirRevisionAndAge() {
    SharedNode.done("zone", "create", "local-reads.test.", "--name-server", "ns1.test.");
    SharedNode.done("records", "put", "www.local-reads.test.", "60", "A", "192.0.2.1");
    for (String read :
        List.of(
            "records get www.local-reads.test.",
            "records list --under www.local-reads.test.",
            "records history www.local-reads.test.",
            "zone list --output json",
            "zone export local-reads.test.",
            "freezes")) {
      assertThat(SharedNode.done(read.split(" ")).err()).isEmpty();
      assertThat(SharedNode.done((read + " --local").split(" ")).err())
          .as(read)
          .containsOnlyOnce("Read locally")
          .containsPattern("at revision [0-9]+, and had last heard from a leader [0-9]+m?s before");
    }
  }

  @Test
  void aReadFailsIfNoNodeReachesItsMinimumRevision() {
    assertThat(SharedNode.done("records", "list", "--min-revision", "1").out()).contains("test.");
    Cli early =
        Cli.timedOut(
            () -> SharedNode.run("zone", "list", "--min-revision", "1000000000", "--timeout", "5s"),
            "has only reached");
    assertThat(early.err()).contains("has only reached revision ", "the read asks for 1000000000");
  }

  @Test
  void refusesAnInvalidValue() {
    Cli run = SharedNode.run("records", "put", "bad.records.test.", "60", "A", "192.0.2.300");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("192.0.2.300");
  }

  @Test
  void aNameOutsideAllZonesIsRefused() {
    Cli run = SharedNode.run("records", "put", "www.elsewhere.test.", "60", "A", "192.0.2.1");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("no-such-zone");
  }

  @Test
  void listsEndpointsByZonePrefixAndType() {
    SharedNode.done("records", "put", "list-1.records.test.", "60", "A", "192.0.2.1");
    SharedNode.done("records", "put", "list-2.records.test.", "60", "TXT", "\"two words\"");
    assertThat(
            SharedNode.done("records", "list", "--zone", "records.test.", "--prefix", "list-")
                .lines())
        .hasSize(3);
    assertThat(SharedNode.done("records", "list", "--prefix", "list-", "--type", "TXT").lines())
        .hasSize(2);
    assertThat(SharedNode.done("records", "list", "--under", "nothing.test.").out())
        .contains("No name matches");
  }

  @Test
  void listsTheOwnersOfNamesAndTheValuesThatMatch() {
    String name = "sought.records.test.";
    SharedNode.done("records", "put", name, "60", "TXT", "a needle", "hay");

    assertThat(SharedNode.done("records", "list", name, "--details").lines())
        .hasSize(3)
        .last(InstanceOfAssertFactories.STRING)
        .contains("direct writes");
    assertThat(SharedNode.done("records", "list", name, "--value-part", "NEEDLE").out())
        .contains("a needle")
        .doesNotContain("hay");
    assertThat(
            SharedNode.done("records", "list", name, "--value-part", "hay", "--output", "json")
                .out())
        .contains("NAME_OWNER_DIRECT", "KIND_RECORD");
    assertThat(SharedNode.run("records", "list", "--value", "").err())
        .startsWith("--value is empty");
  }

  @Test
  void watchPrintsChangesAsTheyHappen() {
    SharedNode.done("records", "put", "watched.records.test.", "60", "A", "192.0.2.1");
    List<WatchRecordSetsResponse> events;
    try (RunningCli watch =
        SharedNode.start(
            "records",
            "watch",
            "--name",
            "watched.records.test.",
            "--current",
            "--output",
            "json")) {
      watch.awaitOutput("192.0.2.1");
      SharedNode.done("records", "put", "watched.records.test.", "60", "A", "192.0.2.2");
      watch.awaitOutput("192.0.2.2");
      events = watch.stop().lines().stream().map(RecordCommandsIT::event).toList();
    }
    assertThat(events)
        .flatExtracting(WatchRecordSetsResponse::getEndpointsList)
        .last()
        .satisfies(endpoint ->
            assertThat(endpoint.getRecordSets(0).getValuesList()).containsExactly("192.0.2.2"));
  }

  private static WatchRecordSetsResponse event(String line) {
    WatchRecordSetsResponse.Builder event = WatchRecordSetsResponse.newBuilder();
    try {
      JsonFormat.parser().merge(line, event);
    } catch (InvalidProtocolBufferException notJson) {
      throw new AssertionError(line, notJson);
    }
    return event.build();
  }
}
