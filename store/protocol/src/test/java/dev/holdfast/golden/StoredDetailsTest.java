package dev.holdfast.golden;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.drift.Orphans;
import dev.holdfast.endpoint.Basis;
import dev.holdfast.endpoint.BudgetCharges;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.guard.BudgetUsage;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.write.PlannedChange;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.source.SourceZone;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Intent;
import dev.holdfast.zone.NameState;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: the rules hold also for commands and stored facts that golden scripts cannot express.
final class StoredDetailsTest {

  private static final DomainName WWW = DomainName.of("www.example.");

  private final ScriptStore store = new ScriptStore();
  private final ScriptAgents agents = new ScriptAgents(store);
  private final ScriptSources sources = new ScriptSources(store);

  @BeforeEach
  void createZone() {
    run("create-zone example.");
  }

  @Test
  void aStaticNameStoresNoBasis() {
    run("put www.example. A 60 10.0.0.1");

    assertThat(www().basis()).isEqualTo(Basis.NONE);
  }

  @Test
  void aNewNameLeavesNoEntryInTheBudget() {
    run("set-guards example. max-endpoints-changed=100 within=1h");

    run("put www.example. A 60 10.0.0.1");

    assertThat(www().zone().orElseThrow().spent()).isEqualTo(BudgetUsage.NONE);
  }

  @Test
  void aChangeOfCapitalsIsNoDeletion() {
    run("put www.example. NS 60 a.invalid.");
    run("put www.example. TXT 60 note");
    run("set-guards example. max-endpoints-changed=100 within=1h velocity=50/1h");
    run("delete www.example. TXT");
    BudgetCharges before = www().charges();
    Rdata capitals =
        ScriptCommand.rdata(RecordType.NS, "a.invalid.")
            .writtenAs("\1A\7invalid\0".getBytes(StandardCharsets.US_ASCII));
    Command.Put put = new Command.Put(WWW, RecordSet.of(RecordType.NS, 60, capitals));

    store.accept("ada", new Command.PutRecordSets(List.of(put), List.of(), List.of()));

    assertThat(www().contents().hasCapitals()).isTrue();
    assertThat(www().charges()).isEqualTo(before);
  }

  @Test
  void theDriftListsANameAtWhichOnlyARejectionStopsThePlan() {
    agents.deploy("www.example. A 60 10.0.0.1");
    run("freeze www.example.");
    long generation = agents.plan("www.example. A 60 10.0.0.2");
    run("rollback plan newest");
    Plan.Sealed plan = (Plan.Sealed) store.state().plans().find(generation).orElseThrow();

    assertThat(PlannedChange.reader(store.state(), plan).apply(WWW).isEmpty()).isTrue();
    assertThat(PlannedChange.exists(store.state(), plan).test(WWW, www())).isTrue();
  }

  @Test
  void aPlanThatKeepsARecordSetDoesNotEndItsRejection() {
    agents.deploy("www.example. A 60 10.0.0.1");
    agents.deploy("www.example. A 60 10.0.0.2");
    run("rollback www.example.");
    PlanOrigin origin =
        new PlanOrigin(PlanOrigin.Source.OTHER, "", FilesVersion.UNKNOWN, false, true);
    store.accept("ada", new Command.OpenPlan(Optional.of(origin)));
    RecordSets text = RecordSets.of(ScriptCommand.recordSet(List.of("TXT", "60", "note")));
    Command.Desired entry =
        new Command.Desired(WWW, text, new Intent(Definition.NONE, List.of(RecordType.A), false));
    store.accept(
        "ada", new Command.StageRecordSets(store.state().lastGeneration(), 0, List.of(entry)));
    run("seal newest");

    run("enact newest all");

    assertThat(www().contents().size()).isEqualTo(2);
    assertThat(store.state().rejections().at(WWW)).hasSize(1);
  }

  @Test
  void laterFilesWithTheRejectedValueKeepTheRevisionOfTheRollback() {
    sources.join(List.of("one", "dns"));
    sources.files("one c1: www.example. A 60 10.0.0.1");
    sources.files("one c2 after: www.example. A 60 10.0.0.2");
    run("rollback www.example.");
    long revision = store.state().revision();

    sources.files("one c3 after: www.example. A 60 10.0.0.2 and TXT 60 note");

    assertThat(head().rolledBack()).containsEntry(WWW, revision);
  }

  /// The leader looks at the marks again and again, so that work is bounded.
  @ParameterizedTest
  @CsvSource({"0, false", "1, true"})
  void needlessMarksAreRemovedOnlyAmongTheOrphansThatCanBeListed(int more, boolean stays) {
    sources.join(List.of("one", "dns"));
    // One offer cannot list all of these names.
    sources.files("one c1: a.example.," + names("m", Orphans.MAX_LISTED / 2) + " TXT 60 note");
    sources.files("one c2 after: a.example. TXT 60 note");
    sources.files(
        "one c3 after: a.example.,www.example.,"
            + names("n", Orphans.MAX_LISTED / 2 + more)
            + " TXT 60 note");
    sources.files("one c4 after: a.example. TXT 60 note");
    run("delete www.example.");

    sources.heads();

    assertThat(head().marks().containsKey(WWW)).isEqualTo(stays);
  }

  private static String names(String prefix, int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> prefix + i + ".example.")
        .collect(Collectors.joining(","));
  }

  private SourceZone head() {
    return store.state().sources().all().findFirst().orElseThrow();
  }

  private NameState www() {
    return store.state().zones().at(WWW);
  }

  private void run(String line) {
    store.accept("ada", ScriptCommand.parse(store.state(), line));
  }
}
