package dev.holdfast.golden;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.refresh.AnswerIndex;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: an index that follows the states misses no work, and keeps no verdict that nothing uses.
final class AnswerIndexTest {

  private static final String POOL = " A 60 10.0.0.9 pool 10.0.0.1 10.0.0.2";
  private static final Duration UNTIL_REPORTS_EXPIRE = Duration.ofMinutes(5);

  private final ScriptStore store = new ScriptStore();
  private final ScriptAgents agents = new ScriptAgents(store);
  private final AnswerIndex index = new AnswerIndex();

  @Test
  void anExpiredDrainNeedsNoRefreshBeforeFormatSeven() {
    store.format(6);
    run("drain 10.0.0.0/8 for 1m");
    store.pass(Duration.ofMinutes(2));
    follow();
    assertThat(index.nextRefresh()).isEmpty();

    store.format(7);
    follow();

    assertThat(index.nextRefresh()).contains(new Command.Refresh(List.of()));
  }

  @Test
  void theUpgradeToFormatEightListsTheNamesWithInheritedPools() {
    store.format(7);
    run(
        "create-zone example.",
        "open files",
        "stage newest 0 www.example. A 60 10.0.0.1 pool A 60 10.0.0.1 10.0.0.2",
        "seal newest",
        "enact newest all");
    assertThat(index.abnormal()).isEmpty();

    store.format(8);
    follow();

    assertThat(index.abnormal()).containsOnlyKeys(DomainName.of("www.example."));
  }

  /// Format 7 has no verdicts, so nothing but the roles shows that other reports count.
  @Test
  void aChangeOfRolesDecidesWhoseReportsCount() {
    store.format(7);
    run("create-zone example.", "grant-role ada admin over store");
    agents.report("all=unchecked");
    agents.submit("www.example." + POOL);
    agents.votes("one/team pass");
    follow();
    assertThat(index.abnormal()).isEmpty();

    run("enable-access");
    assertThat(index.abnormal()).containsOnlyKeys(DomainName.of("www.example."));

    run("grant-role team planner over store");
    assertThat(index.abnormal()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"put ns.sub.example. A 60 10.0.0.5 static, 1", "create-zone sub.example., 2"})
  void aNameGoesOnFailingOverWhenAnotherNameOfItsPoolsChanges(String change, int due) {
    run("create-zone example.");
    agents.deploy("sub.example. NS 60 ns.sub.example.; ns.sub.example.,www.example." + POOL);
    follow();
    run(change);

    agents.report("10.0.0.1=down");
    follow();

    assertThat(index.dueCount()).isEqualTo(due);
  }

  @Test
  void aDeletedZoneLeavesNoNameForAnAliasToFollow() {
    run("create-zone example.", "create-zone other.");
    agents.deploy("lb.other." + POOL + "; www.example. ALIAS 60 lb.other.");
    follow();

    run("grant zone-not-empty at other. for 1h uses 1", "delete-zone other. override 1");

    assertThat(index.abnormal()).containsOnlyKeys(DomainName.of("www.example."));
  }

  @Test
  void aNameThatTwoEventsConcernGoesWithTheSmallerOne() {
    run("create-zone example.");
    agents.deploy(
        IntStream.range(0, AnswerIndex.SLICE)
                .mapToObj(i -> "n" + i + ".example.")
                .collect(Collectors.joining(","))
            + POOL
            + "; z.example. A 60 10.0.0.9 pool 10.0.0.1 10.0.0.3 10.0.0.4 10.0.0.5 10.0.0.6");
    follow();

    agents.report("10.0.0.1,10.0.0.3=down");
    follow();

    assertThat(index.nextRefresh().orElseThrow().names())
        .hasSize(AnswerIndex.SLICE)
        .contains(DomainName.of("z.example."));
  }

  @Test
  void aVerdictIsForgottenWhenItsLastNameGoesAfterItsLastReport() {
    run("create-zone example.");
    agents.deploy("www.example." + POOL);
    store.pass(UNTIL_REPORTS_EXPIRE);
    follow();
    assertThat(index.nextRefresh()).isEmpty();

    run("put www.example. A 60 10.0.0.5 static");

    assertThat(index.nextRefresh().orElseThrow().unusedChecks()).hasSize(2);
  }

  @Test
  void aNameThatWasOnTheOuterSideOfAZoneKeepsNoVerdict() {
    run("create-zone example.");
    agents.deploy("sub.example. NS 60 ns.sub.example.; ns.sub.example." + POOL);
    follow();
    run("create-zone sub.example.", "delete-zone sub.example.");
    store.pass(UNTIL_REPORTS_EXPIRE);

    run("put ns.sub.example. A 60 10.0.0.5 static");

    assertThat(index.nextRefresh().orElseThrow().unusedChecks()).hasSize(2);
  }

  @Test
  void aVerdictDoesNotStandInForTheMissingOneOfAnotherBackend() {
    run("create-zone example.");
    agents.report("10.0.0.2=unchecked");
    agents.submit("www.example." + POOL);
    agents.submit("www.example." + POOL + " rise 2");
    store.pass(UNTIL_REPORTS_EXPIRE);
    follow();

    assertThat(index.nextRefresh().orElseThrow().unusedChecks()).hasSize(1);
  }

  /// The edit of a forgotten plan looks like a put, so the name then counts as static.
  @Test
  void aNameIsExaminedAgainWhenThePlanThatRemovedItsPoolsIsForgotten() {
    run("create-zone example.");
    agents.deploy("www.example." + POOL);
    agents.deploy("www.example. A 60 10.0.0.1");
    long removal = store.state().lastGeneration();
    agents.plan("www.example." + POOL + " 10.0.0.3");
    run("rollback plan newest", "abandon " + removal);
    assertThat(index.abnormal()).isEmpty();

    while (store.state().plans().find(removal).isPresent()) {
      run("open");
      run("abandon " + store.state().lastGeneration());
    }

    assertThat(index.abnormal()).isNotEmpty().isEqualTo(newIndex().abnormal());
  }

  @Test
  void aNameWithInheritedPoolsIsExaminedAgainWhenItsWaitingPlanIsAbandoned() {
    run(
        "create-zone example.",
        "open files",
        "stage newest 0 www.example. A 60 10.0.0.1 pool A 60 10.0.0.1 10.0.0.2",
        "seal newest",
        "enact newest all");
    long plan = agents.plan("www.example." + POOL);
    follow();
    assertThat(index.dueCount()).isOne();

    run("abandon " + plan);

    assertThat(index.dueCount()).isZero();
    assertThat(index.abnormal()).isEqualTo(newIndex().abnormal());
  }

  private AnswerIndex newIndex() {
    AnswerIndex built = new AnswerIndex();
    built.moveTo(store.state(), store.now());
    return built;
  }

  private void run(String... lines) {
    for (String line : lines) {
      store.accept("ada", ScriptCommand.parse(store.state(), line));
      follow();
    }
  }

  private void follow() {
    index.moveTo(store.state(), store.now());
  }
}
