package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.RecordSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: `records add` and `records remove` change only the values that they name, also while other
/// clients change the same record set.
@Tag("thorough")
class SingleValuesIT {

  private static final String ZONE = "values.test.";

  @BeforeAll
  static void createZone() {
    SharedNode.done("zone", "create", ZONE, "--name-server", "ns1.test.");
  }

  private static Cli records(String... arguments) {
    return SharedNode.run(Cli.with(new String[] {"records"}, arguments));
  }

  private static List<RecordSet> live(String name) {
    try (HoldfastClient client = SharedNode.cluster().client("test")) {
      return client.recordSets().find(name).orElseThrow().getRecordSetsList();
    }
  }

  @Test
  void concurrentAdditionsAndRemovalsAllStay() throws Exception {
    String name = "_acme-challenge." + ZONE;
    records("put", name, "60", "TXT", "old-0", "old-3", "old-6", "old-9").succeeded();
    CyclicBarrier start = new CyclicBarrier(12);
    List<Callable<Cli>> commands =
        IntStream.range(0, start.getParties())
            .<Callable<Cli>>mapToObj(i ->
                () -> {
                  start.await();
                  return i % 3 == 0
                      ? records("remove", name, "TXT", "old-" + i)
                      : records("add", name, "TXT", "new-" + i);
                })
            .toList();

    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (Future<Cli> command : threads.invokeAll(commands)) {
        command.get().succeeded();
      }
    }

    assertThat(live(name).getFirst().getValuesList())
        .hasSize(8)
        .allMatch(value -> value.startsWith("\"new-"));
  }

  @Test
  void theTtlStaysUnlessOneIsGiven() {
    String name = "ttl." + ZONE;

    records("add", name, "A", "192.0.2.1").succeeded();
    assertThat(live(name).getFirst().getTtlSeconds()).isEqualTo(3600);
    records("add", name, "5m", "a", "192.0.2.1").succeeded();
    records("add", name, "A", "192.0.2.2", "192.0.2.3").succeeded();
    records("remove", name, "A", "192.0.2.1").succeeded();

    assertThat(live(name).getFirst().getTtlSeconds()).isEqualTo(300);
    assertThat(live(name).getFirst().getValuesList()).containsExactly("192.0.2.2", "192.0.2.3");
  }

  @Test
  void aValueInAnotherSpellingIsTheSameValueAndARepetitionWritesNothing() {
    String name = "same." + ZONE;
    records("put", name, "60", "AAAA", "2001:db8::1", "2001:db8::2").succeeded();
    records("put", name, "60", "MX", "10 A.example.", "20 b.example.").succeeded();
    String before = records("get", name).out();

    assertThat(records("add", name, "AAAA", "2001:DB8:0::1").succeeded().out()).contains("already");
    assertThat(records("add", name, "MX", "10 a.EXAMPLE.").succeeded().out()).contains("already");
    assertThat(records("remove", name, "TXT", "x").succeeded().out()).contains("nothing to remove");
    assertThat(records("add", name, "TXT", "x", "--dry-run").succeeded().out()).contains("+ \"x\"");
    assertThat(records("get", name).out()).isEqualTo(before);

    records("remove", name, "MX", "20 B.EXAMPLE.").succeeded();
    assertThat(live(name).getFirst().getValuesList()).containsExactly("10 A.example.");
  }

  @Test
  void removingTheLastAddressIsADeletion() {
    String name = "last." + ZONE;
    records("add", name, "A", "192.0.2.1").succeeded();
    records("add", "_sip._udp." + ZONE, "SRV", "0 0 5060 " + name).succeeded();

    Cli refused = records("remove", name, "A", "192.0.2.1");
    assertThat(refused.exitCode()).isOne();
    assertThat(refused.err()).contains("(never-empty)", "  _sip._udp.values.test. SRV");

    records("remove", name, "A", "192.0.2.1", "--grant-override", "--reason", "gone").succeeded();
    assertThat(live(name)).isEmpty();
  }

  @Test
  void refusesWhatIsNotAPlainListOfValuesAndSaysWhereItIsEdited(@TempDir Path directory)
      throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("policies.test.yaml"),
            """
            pool: {type: A, dynamic: {pools: {main: {values: [{value: 192.0.2.1, status: up}]}}, rules: [{pool: main}]}, value: 192.0.2.1}
            geo: {type: A, value: 192.0.2.1, rules: [{subnets: [198.51.100.0/24], value: 192.0.2.2}]}
            host: {type: A, value: 192.0.2.1}
            alias: {type: ALIAS, value: host.policies.test.}
            """);
    SharedNode.done("plan", "submit", file.toString(), "--enact", "--create-zones", "ns1.test.");
    records("put", "weights.policies.test.", "60", "A", "192.0.2.1=1", "192.0.2.2=9").succeeded();
    String before = records("list", "--zone", "policies.test.").out();

    for (String label : List.of("pool", "geo", "alias", "weights")) {
      String name = label + ".policies.test.";
      for (Cli run :
          List.of(
              records("add", name, "A", "192.0.2.7"), records("remove", name, "A", "192.0.2.1"))) {
        assertThat(run.exitCode()).as(run.toString()).isOne();
        assertThat(run.err()).contains("single values cannot be added or removed", "plan file");
      }
    }
    assertThat(records("list", "--zone", "policies.test.").out()).isEqualTo(before);
    records("add", "pool.policies.test.", "TXT", "beside").succeeded();
    assertThat(records("add", "pool.policies.test.", "A", "192.0.2.7").err()).contains("has pools");
  }

  @Test
  void theRecordChecksJudgeTheAddedValueTogetherWithTheOthers() {
    String name = "spf." + ZONE;
    records("add", name, "TXT", "v=spf1 mx -all", "--fail-on-warnings").succeeded();

    Cli refused = records("add", name, "TXT", "v=spf1 a -all", "--fail-on-warnings");

    assertThat(refused.exitCode()).isOne();
    assertThat(live(name).getFirst().getValuesCount()).isOne();
    assertThat(records("add", name, "TXT", "v=spf1 a -all").succeeded().err())
        .containsOnlyOnce("Warning: ");
  }

  @Test
  void aSecondCnameIsRefusedWithTheCommandThatReplacesTheFirst() {
    String name = "www." + ZONE;
    records("add", name, "60", "CNAME", "a.example.").succeeded();

    assertThat(records("add", name, "CNAME", "b.example.").err())
        .contains("holdfast records put www.values.test. 60 CNAME b.example.");
  }
}
