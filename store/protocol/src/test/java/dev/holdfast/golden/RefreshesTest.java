package dev.holdfast.golden;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.endpoint.Change;
import dev.holdfast.protocol.delta.HealthChanged;
import dev.holdfast.protocol.delta.StateDelta;
import dev.holdfast.protocol.refresh.AnswerIndex;
import dev.holdfast.protocol.refresh.Refreshes;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.protocol.write.AnswerWriter;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Aliases;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: a refresh does only the work that is due, also if it arrives late or twice.
final class RefreshesTest {

  private static final DomainName WWW = DomainName.of("www.example.");
  private static final String POOL = "www.example. A 60 10.0.0.9 pool 10.0.0.1 10.0.0.2";

  private final ScriptStore store = new ScriptStore();
  private final ScriptAgents agents = new ScriptAgents(store);

  @Test
  void aRefreshWritesEachNameOnceAndSkipsThoseWithoutPools() {
    run("create-zone example.");
    agents.deploy(POOL + "; put.example. A 60 10.0.0.9 pool 10.0.0.1");
    run("put put.example. A 60 10.0.0.5 static");
    agents.report("10.0.0.1=down");

    Step step = refresh("www.example.,example.,put.example.,www.example.,no.zone.");

    assertThat(step.events()).hasSize(1);
  }

  @Test
  void aRefreshWithoutWorkTakesNoRevision() {
    run("create-zone example.");
    agents.deploy(POOL);
    run("drain 10.9.0.0/16 for 1h");
    long revision = store.state().revision();

    refresh("www.example.");
    Step last = store.accept(AnswerWriter.AUTHOR, new Command.Refresh(List.of()));

    assertThat(store.state().revision()).isEqualTo(revision);
    assertThat(last.reply().outcome())
        .isEqualTo(
            new Outcome.Refreshed(0, List.of(), List.of(), List.of(Change.Cause.DRAIN_EXPIRY)));
  }

  @ParameterizedTest
  @CsvSource({"7, 0", "8, 1"})
  void fromFormatEightOnlySomeAliasesFollowInTheStepOfTheirTarget(int format, int left) {
    store.format(format);
    run("create-zone example.");
    run("put lb.example. A 60 10.0.0.1");
    int aliases = Refreshes.ALIASES_AT_ONCE + 1;
    agents.deploy(
        IntStream.range(0, aliases)
                .mapToObj("n%d.example."::formatted)
                .collect(Collectors.joining(","))
            + " ALIAS 60 lb.example.");

    assertThat(run("put lb.example. A 60 10.0.0.2").events()).hasSize(1 + aliases - left);
  }

  @Test
  void onlyAChangedVerdictIsNews() {
    run("create-zone example.");
    agents.deploy(POOL);
    agents.votes("a/team pass");
    State before = store.state();

    agents.votes("b/team pass");
    assertThat(changesFacts(before)).isFalse();

    agents.votes("a/team 10.0.0.1=down");
    agents.votes("b/team 10.0.0.1=down");
    agents.report("10.0.0.1=down");
    assertThat(changesFacts(before)).isTrue();
  }

  @Test
  void aVerdictIsNotForgottenIfANameHasBegunToUseItAgain() {
    AnswerIndex index = new AnswerIndex();
    run("create-zone example.");
    agents.deploy(POOL);
    run("put www.example. A 60 10.0.0.5 static");
    store.pass(Duration.ofMinutes(5));
    index.moveTo(store.state(), store.now());
    assertThat(index.nextRefresh().orElseThrow().unusedChecks()).hasSize(2);

    run("rollback www.example.");
    index.moveTo(store.state(), store.now());

    assertThat(index.nextRefresh()).isEmpty();
  }

  @Test
  void aLateRefreshOfChecksThatAreReportedOrGoneTakesNoRevision() {
    run("create-zone example.");
    agents.deploy(POOL);
    String reported = store.state().verdicts().byCheck().keySet().iterator().next();
    long revision = store.state().revision();

    store.accept(AnswerWriter.AUTHOR, new Command.Refresh(List.of(), List.of(reported, "gone")));

    assertThat(store.state().revision()).isEqualTo(revision);
  }

  /// The pool of the other family loses one address in each round, which counts the rounds.
  @Test
  void anAliasFollowsItsTargetInAtMostAsManyRoundsAsAChainHasLinks() {
    run("create-zone example.");
    run("put six.example. AAAA 60 2001:db8::1 2001:db8::2");
    agents.deploy(poolOf(17) + " and ALIAS 60 six.example. AAAA");
    run("set-guards example. at www.example. max-removal=10");
    run("drain 10.0.0.0/24");

    run("put six.example. AAAA 60 2001:db8::2");

    assertThat(addresses(store.state())).isEqualTo(17 - Aliases.MAX_CHAIN);
  }

  /// Each round removes 1 % of the addresses: two while there are 200 or more, and then one.
  @Test
  void aPreviewEndsAfterAHundredRounds() {
    run("create-zone example.");
    agents.deploy(poolOf(210));
    run("set-guards example. max-removal=1");
    run("drain 10.0.0.0/24");

    State previewed = Refreshes.preview(store.state(), List.of(WWW), store.now());

    assertThat(addresses(previewed)).isEqualTo(210 - 6 * 2 - 94);
  }

  /// A pool whose addresses are all in 10.0.0.0/24, except for one.
  private static String poolOf(int size) {
    return IntStream.range(1, size)
        .mapToObj(i -> "10.0.0." + i + "=up")
        .collect(Collectors.joining(" ", "www.example. A 60 10.0.1.1 pool 10.0.1.1=up ", ""));
  }

  private static int addresses(State state) {
    return state.zones().contents(WWW).find(RecordType.A).orElseThrow().rdata().size();
  }

  private Step refresh(String names) {
    return store.accept(AnswerWriter.AUTHOR, new Command.Refresh(ScriptCommand.names(names)));
  }

  private Step run(String line) {
    return store.accept("ada", ScriptCommand.parse(store.state(), line));
  }

  private boolean changesFacts(State before) {
    return StateDelta.between(before, store.state()).changes().stream()
        .anyMatch(change -> change instanceof HealthChanged health && health.changesFacts());
  }
}
