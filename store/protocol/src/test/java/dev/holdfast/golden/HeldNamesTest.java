package dev.holdfast.golden;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.holdfast.protocol.refresh.AnswerIndex;
import dev.holdfast.protocol.refresh.Conditions;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.write.AnswerWriter;
import dev.holdfast.record.DomainName;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Goal: held names cost nothing while their obstacle lasts, and go on as soon as it ends.
final class HeldNamesTest {

  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private final ScriptStore store = new ScriptStore();
  private final ScriptAgents agents = new ScriptAgents(store);
  private final AnswerIndex index = new AnswerIndex();

  @BeforeEach
  void createZone() {
    run("create-zone example.");
  }

  private void run(String line) {
    store.accept("ada", ScriptCommand.parse(store.state(), line));
  }

  private int due() {
    index.moveTo(store.state(), store.now());
    return index.dueCount();
  }

  private void settle() {
    while (due() > 0) {
      store.accept(AnswerWriter.AUTHOR, index.nextRefresh().orElseThrow());
    }
  }

  private void deployAndDrain(int names, String obstacle) {
    agents.deploy(
        IntStream.range(0, names)
                .mapToObj("n%d.example."::formatted)
                .collect(Collectors.joining(","))
            + " A 60 10.0.0.3 pool 10.0.0.0=up 10.0.0.1=up 10.0.0.3=up");
    run(obstacle);
    run("drain 10.0.0.0/31");
    settle();
  }

  /// The allocated bytes stand for the work. To examine one name takes hundreds of them.
  @Tag("not-for-pit")
  @ParameterizedTest
  @CsvSource({
    "freeze zone example., unfreeze zone example.",
    "set-guards example. min-addresses=3, set-guards example. none",
    "set-guards example. velocity=50/1h, set-guards example. none"
  })
  void neitherTimeNorOtherWritesCostWorkForEachHeldName(String obstacle, String end) {
    int names = 2_000;
    run("create-zone other.");
    deployAndDrain(names, obstacle);
    long least = Long.MAX_VALUE;
    for (int turn = 1; turn <= 3; turn++) {
      store.pass(Duration.ofMinutes(1));
      run("put www.other. A 60 10.9.9." + turn);
      long before = THREADS.getCurrentThreadAllocatedBytes();
      int due = due();
      least = Math.min(least, THREADS.getCurrentThreadAllocatedBytes() - before);
      assertThat(due).isZero();
    }
    assertThat(least).isLessThan(10L * names);

    run(end);
    assertThat(due()).isEqualTo(names);
  }

  @Test
  void velocityFreesANameAtTheEndOfItsWindow() {
    deployAndDrain(1, "set-guards example. velocity=50/1h");
    store.pass(Duration.ofHours(1).minusMillis(1));
    assertThat(due()).isZero();
    store.pass(Duration.ofMillis(1));
    assertThat(due()).isOne();
  }

  @Test
  void aNameFailsClosedOnceNoCnameLeadsToIt() {
    agents.deploy("www.example. A 60 10.0.0.9 pool 10.0.0.1 policy fail-closed 50%");
    run("grant fail-closed at www.example. for ever uses 1");
    run("put shop.example. CNAME 60 www.example.");
    agents.report("10.0.0.1=down");
    assertThat(due()).isZero();

    run("put shop.example. CNAME 60 elsewhere.invalid.");
    assertThat(due()).isOne();
  }

  @Test
  void aFollowerNoticesThatAFreezeHasOvertakenARefresh() {
    agents.deploy("www.example. A 60 10.0.0.1 pool 10.0.0.1 10.0.0.2");
    agents.report("10.0.0.1=down");
    assertThat(due()).isOne();

    run("freeze www.example.");
    assertThat(due()).isZero();
  }

  @Test
  void anAliasIsDueWhenItsStaticTargetChanges() {
    agents.deploy("lb.example. A 60 10.0.0.1; www.example. ALIAS 60 lb.example.");
    run("freeze www.example.");
    settle();

    run("put lb.example. A 60 10.0.0.2");
    assertThat(due()).isZero();
    assertThat(index.abnormal()).containsOnlyKeys(DomainName.of("www.example."));

    run("unfreeze www.example.");
    assertThat(due()).isOne();
  }

  @Test
  void eachNameIsFreedAtTheEndOfItsOwnWindow() {
    agents.deploy(
        "a.example. A 60 10.0.0.3 pool 10.0.0.0=up 10.0.0.1=up 10.0.0.3=up; b.example. A 60 10.0.1.3 pool 10.0.1.0=up 10.0.1.1=up 10.0.1.3=up");
    run("set-guards example. velocity=50/1h");
    run("drain 10.0.0.0/31");
    settle();
    store.pass(Duration.ofMinutes(10));
    run("drain 10.0.1.0/31");
    settle();

    store.pass(Duration.ofMinutes(50));
    assertThat(due()).isOne();
    store.pass(Duration.ofMinutes(10));
    assertThat(due()).isEqualTo(2);
  }

  @Test
  void writesFreeDependentNamesAtMostEveryTwoSeconds() {
    agents.deploy("www.example. A 60 10.0.0.9 pool 10.0.0.1 policy fail-closed 50%");
    run("grant fail-closed at www.example. for ever uses 1");
    run("put shop.example. CNAME 60 www.example.");
    agents.report("10.0.0.1=down");
    assertThat(due()).isZero();
    run("put other.example. A 60 10.0.0.7");
    assertThat(due()).isZero();

    run("put shop.example. CNAME 60 elsewhere.invalid.");
    assertThat(due()).isZero();
    store.pass(Duration.ofSeconds(2));
    assertThat(due()).isOne();
  }

  @Test
  void aNewOverrideFreesAGuardedName() {
    deployAndDrain(1, "set-guards example. min-addresses=3");
    run("grant min-addresses at n0.example. for 1h uses 1 enactors");
    assertThat(due()).isOne();
  }

  /// `max-removal` lets one address go. Without that guard all would, which `never-empty` refuses.
  @Test
  void aFollowerNoticesThatAnOverrideHasOvertakenARefresh() {
    agents.deploy("www.example. A 60 10.0.0.9 pool 10.0.0.1 10.0.0.2 policy fail-closed 50%");
    run("set-guards example. max-removal=50");
    agents.report("10.0.0.1,10.0.0.2=down");
    assertThat(due()).isOne();

    run("grant max-removal at www.example. for 1h uses 1 enactors");

    assertThat(due()).isZero();
    assertThat(index.abnormal().get(DomainName.of("www.example.")).guard())
        .isEqualTo("never-empty");
  }

  @ParameterizedTest
  @CsvSource({
    "never-empty at www.example. for 1h uses 1 enactors",
    "fail-closed at example. for ever uses 1"
  })
  void aFollowerNoticesThatADueRefreshHasLostItsOverride(String override) {
    agents.deploy("www.example. A 60 10.0.0.9 pool 10.0.0.1 policy fail-closed 50%");
    run("grant " + override);
    agents.report("10.0.0.1=down");
    assertThat(due()).isOne();

    run("revoke 1");

    assertThat(due()).isZero();
  }

  @Test
  void aNameIsNoLongerStaticByHandOnceItIsGivenBack() {
    agents.deploy("www.example. A 60 10.0.0.9 pool 10.0.0.1");
    run("put www.example. A 60 10.0.0.5 static");
    settle();
    assertThat(index.abnormal()).containsOnlyKeys(DomainName.of("www.example."));

    run("give-back www.example.");
    settle();
    assertThat(index.abnormal()).isEmpty();
    assertThat(Conditions.of(store.state(), DomainName.of("www.example."), store.now())).isEmpty();
  }

  @Test
  void aHeldNameKeepsItsConditionOnTheOuterSideOfANewZone() {
    agents.deploy(
        "sub.example. NS 60 ns.sub.example.; ns.sub.example. A 60 10.0.0.9 pool 10.0.0.1 10.0.0.2");
    run("set-guards example. min-addresses=2");
    agents.report("10.0.0.1=down");
    settle();

    run("create-zone sub.example.");
    settle();
    assertThat(index.abnormal())
        .containsOnlyKeys(DomainName.ofEndpoint("ns.sub.example.@example."));

    run("delete-zone sub.example.");
    settle();
    assertThat(index.abnormal()).containsOnlyKeys(DomainName.of("ns.sub.example."));
  }

  @Test
  void aDeletedZoneTakesItsConditionsAlong() {
    agents.deploy("www.example. A 60 10.0.0.9 pool 10.0.0.1 10.0.0.2");
    agents.report("10.0.0.1=down");
    settle();

    run("grant zone-not-empty at example. for 1h uses 1");
    run("delete-zone example. override 1");

    assertThat(due()).isZero();
    assertThat(index.abnormal()).isEmpty();
  }

  @Test
  void aHigherLimitFreesAName() {
    agents.deploy("www.example. A 60 10.0.0.9 pool 10.0.0.1 10.0.0.2");
    agents.checks("10.0.0.1=down");
    store.limit(Limit.ENDPOINT_OCTETS, 1);
    agents.report("pass");
    assertThat(due()).isZero();

    store.limit(Limit.ENDPOINT_OCTETS, 1_000);

    assertThat(due()).isOne();
  }

  @Test
  void theDeletionOfTheSignaturesAtTheApexFreesAName() {
    agents.deploy("www.example. A 60 10.0.0.9 pool 10.0.0.1 10.0.0.2");
    run("put example. RRSIG 60 signature");
    agents.report("10.0.0.1=down");
    assertThat(due()).isZero();

    run("delete example. RRSIG");

    assertThat(due()).isOne();
  }

  @Test
  void theExpiryOfAnOverrideChangesTheGuardThatHoldsAName() {
    DomainName name = DomainName.of("n0.example.");
    run("grant max-removal at n0.example. for 10s uses 1 enactors");
    deployAndDrain(1, "set-guards example. min-addresses=3 max-removal=10");
    assertThat(index.abnormal().get(name).guard()).isEqualTo("min-addresses");

    store.pass(Duration.ofSeconds(11));

    assertThat(due()).isZero();
    assertThat(index.abnormal().get(name).guard()).isEqualTo("max-removal");
  }

  static IntStream seeds() {
    return IntStream.range(0, 100);
  }

  @Tag("thorough")
  @ParameterizedTest
  @MethodSource("seeds")
  void anIndexThatHasFollowedAHistoryEqualsANewOne(int seed) {
    RandomPools random = new RandomPools(seed);
    agents.submit(random.files());
    for (int turn = 0; turn < 60; turn++) {
      store.pass(Duration.ofSeconds(7));
      if (turn % 6 == 0) {
        agents.report(random.results());
      } else {
        store.apply(Request.of("ada", ScriptCommand.parse(store.state(), random.command())));
      }
      AnswerIndex fresh = new AnswerIndex();
      fresh.moveTo(store.state(), store.now());
      assertThat(due()).as("turn %d", turn).isEqualTo(fresh.dueCount());
      assertThat(index.abnormal()).as("turn %d", turn).isEqualTo(fresh.abnormal());
      settle();
    }
  }
}
