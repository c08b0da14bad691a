package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.GateVerdict;
import dev.holdfast.v1.ReportGateRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The review of plan files, deletions under a permission, and the set-up of gates, against a real
/// node.
@Tag("thorough")
class ReviewCommandsIT {

  private static final String SERVER = "ns1.example.net.";

  @TempDir Path directory;

  private String file(String zone, String text) throws IOException {
    return Files.writeString(directory.resolve(zone + "yaml"), text).toString();
  }

  private Cli load(String zone, String text) throws IOException {
    return SharedNode.done("plan", "submit", file(zone, text), "--create-zones", SERVER, "--enact");
  }

  private static String names(int count, String address) {
    return IntStream.range(0, count)
        .mapToObj(i -> "n%d: {type: A, value: %s}\n".formatted(i, address))
        .collect(Collectors.joining());
  }

  @Test
  void aDiffOfFilesShowsStagesGuardsAndFreezesAndStoresNothing() throws IOException {
    String zone = "stages.review.test.";
    load(zone, names(9, "192.0.2.1"));
    SharedNode.done("rollout", "set", zone, "--stages", "20,100", "--wait", "1h", "--approval");
    String changed = file(zone, names(8, "192.0.2.2"));
    String plans = SharedNode.done("plan", "list").out();

    assertThat(SharedNode.done("plan", "diff", changed).out())
        .contains(
            "would change 8 names (6 in later stages)",
            "n8." + zone + "  has left the files; it stays, because it belongs to no source");
    SharedNode.done("rollout", "set", zone, "--off");
    SharedNode.done("guards", "set", zone, "--max-endpoints-changed", "50%");
    SharedNode.done("freeze", "n0." + zone, "--reason", "maintenance");
    Cli refused = SharedNode.run("plan", "diff", changed);
    SharedNode.done("unfreeze", "n0." + zone);

    assertThat(refused.exitCode()).isOne();
    assertThat(refused.out())
        .contains("maintenance", "max-endpoints-changed", "would be refused at 8");
    assertThat(SharedNode.done("plan", "list").out()).isEqualTo(plans);
  }

  @Test
  void aChangedFallbackIsShownAndUsersTextStaysInTheCodeBlock() throws IOException {
    String zone = "pools.review.test.";
    String pool =
        "www: {type: A, value: 127.0.0.1, dynamic: {pools: {main: {values: [{value: 127.0.0.1}], fallback: spare}, spare: {values: [{value: %s}]}}, rules: [{pool: main}]}}\n";
    load(zone, pool.formatted("127.0.0.2"));

    List<String> comment =
        SharedNode.done(
                "plan",
                "diff",
                file(zone, pool.formatted("127.0.0.66") + "t: {type: TXT, value: '```` @all <b>'}"),
                "--output",
                "markdown")
            .lines();

    assertThat(comment)
        .containsSubsequence(
            "`````diff",
            "+ 3600 TXT \"```` @all <b>\"",
            "- 3600 A fallback: [127.0.0.2]",
            "+ 3600 A fallback: [127.0.0.66]")
        .endsWith("`````");
    assertThat(SharedNode.run("plan", "list", "--output", "markdown").exitCode()).isEqualTo(2);
  }

  @Test
  void checkDiffAndPutReportAChallengeThatTakesTheAddressOfAWildcard() throws IOException {
    String zone = "wild.review.test.";
    String wildcard = "'*.apps': {type: A, value: 192.0.2.1}\n";
    String warning = "shop.apps.%1$s gets no address from the wildcard *.apps.%1$s".formatted(zone);
    load(zone, wildcard);
    String changed = file(zone, wildcard + "_acme-challenge.shop.apps: {type: TXT, value: t}");

    assertThat(Cli.run("plan", "check", changed).succeeded().out()).contains(warning);
    assertThat(Cli.run("plan", "check", changed, "--strict").exitCode()).isOne();
    assertThat(SharedNode.done("plan", "diff", changed).err()).containsOnlyOnce(warning);
    SharedNode.done("freeze", "--zone", zone, "--reason", "maintenance");
    Cli held = SharedNode.run("plan", "diff", changed, "--output", "markdown");
    SharedNode.done("unfreeze", "--zone", zone);
    assertThat(held.out()).contains(warning);

    String[] put = {"records", "put", "_acme-challenge.shop.apps." + zone, "60", "TXT", "t"};
    assertThat(SharedNode.done(Cli.with(put, "--dry-run")).err()).contains(warning);
    assertThat(SharedNode.done(Cli.with(put, "--replace")).err()).contains(warning);
  }

  @Test
  void aCommentThatIsCutKeepsTheRefusalAndTheDeletion() throws IOException {
    String zone = "cut.review.test.";
    String www = "www: {type: A, ttl: %d, value: 192.0.2.3}\n";
    String first =
        file(
            zone,
            names(899, "192.0.2.1") + www.formatted(600) + "voucher: {type: A, value: 192.0.2.2}");
    SharedNode.done(
        "plan", "submit", first, "--create-zones", SERVER, "--source", "cut", "--enact");
    SharedNode.done("guards", "set", zone, "--ttl-range", "5s..1h");
    SharedNode.done("retire", "allow", zone, "--budget", "10/1d");
    String changed = file(zone, names(899, "192.0.2.2") + www.formatted(3));

    assertThat(
            SharedNode.run("plan", "diff", changed, "--source", "cut", "--output", "markdown")
                .out())
        .hasSizeLessThan(65_536)
        .containsSubsequence(
            "www." + zone,
            "ttl-range",
            "voucher." + zone,
            "n0." + zone,
            "leaves out 0 refusals, 0 deletions");
  }

  @Test
  void theCheckPrintsWarningsOfOneCauseTogetherAndListsAllInJson() throws IOException {
    String option = "%s: {type: A, value: 192.0.2.1, team: web}\n";
    file("a.test.", option.formatted("x") + option.formatted("y"));
    file("b.test.", option.formatted("x") + names(50, "gone.a.test.").replace(" A,", " CNAME,"));

    assertThat(Cli.run("plan", "check", directory.toString()).out())
        .hasLineCount(5)
        .containsSubsequence("team", "likewise at", "b.test.yaml:1", "gone.a.test.", "and 39 more");
    assertThat(
            JsonParser.parseString(
                    Cli.run("plan", "check", directory.toString(), "--output", "json").out())
                .getAsJsonObject()
                .getAsJsonArray("warnings"))
        .hasSize(52)
        .allSatisfy(it ->
            assertThat(it.getAsJsonObject().keySet()).startsWith("file", "line", "key", "reason"))
        .last()
        .asString()
        .contains("\"check\":\"missing-target\"");
  }

  @Test
  void aPermissionLetsNamesBeDeletedWithinItsBudget() throws IOException {
    String zone = "retire.review.test.";
    load(zone, names(3, "192.0.2.1") + "www: {type: CNAME, value: n0.%s}".formatted(zone));
    assertThat(SharedNode.run("records", "delete", "n1." + zone).err()).contains("never-empty");
    SharedNode.done("retire", "allow", zone, "--budget", "1/1h");

    assertThat(SharedNode.run("records", "delete", "n0." + zone).err())
        .contains("target of a live alias");
    SharedNode.done("records", "delete", "n1." + zone);
    assertThat(SharedNode.run("records", "delete", "n2." + zone).err())
        .contains("beyond the budget");
    assertThat(SharedNode.done("retire", "list").out()).containsPattern(zone + " +1h0m +1/1h0m +0");

    SharedNode.done("retire", "revoke", zone);
    assertThat(SharedNode.done("retire", "list").out()).doesNotContain(zone);
  }

  @Test
  void theNameServersOfCreateZonesWinOverThoseOfTheFile() throws IOException {
    String zone = "moved.review.test.";
    String dumped = "'': [{type: A, value: 192.0.2.1}, {type: NS, value: a.old.example.}]";

    assertThat(load(zone, dumped).err()).contains("a.old.example.");
    SharedNode.done("plan", "submit", file(zone, dumped), "--keep-name-servers", "--enact");

    assertThat(SharedNode.done("records", "get", zone).out())
        .contains(SERVER, "192.0.2.1")
        .doesNotContain("old.example");
  }

  @Test
  void aGateIsTriedAndItsBoundsCannotBeIgnored() throws IOException {
    String zone = "gate.review.test.";
    load(zone, names(1, "192.0.2.1"));
    Function<String, String> set =
        query ->
            SharedNode.done(
                    "rollout",
                    "set",
                    zone,
                    "--wait",
                    "1h",
                    "--gate",
                    "http://127.0.0.1:1",
                    "--query",
                    query,
                    "--at-least",
                    "0.9")
                .err();
    assertThat(set.apply("probe_success == 1")).contains("'==' only drops");
    assertThat(set.apply("a / b >= bool 0.9")).contains("NaN");
    assertThat(set.apply("up{job!=\"a>b\"}")).isEmpty();

    try (HoldfastClient client = SharedNode.cluster().client("enactor")) {
      var report = ReportGateRequest.newBuilder().setZone(zone);
      report
          .getAnswerBuilder()
          .setVerdict(GateVerdict.GATE_VERDICT_PASSED)
          .getAskedAtBuilder()
          .setSeconds(1);
      client.rollOuts().reportGate(report.build());
      assertThat(SharedNode.done("rollout", "show", zone).out())
          .contains("at least 0.9")
          .containsPattern("Trial: +unclear .* ignored the bounds");
      report.getAnswerBuilder().setUsedBounds(true);
      client.rollOuts().reportGate(report.build());
      assertThat(SharedNode.done("rollout", "show", zone).out()).containsPattern("Trial: +passed");
    } finally {
      SharedNode.done("rollout", "set", zone, "--off");
    }
  }
}
