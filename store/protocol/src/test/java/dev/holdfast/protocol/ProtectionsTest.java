package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.backend.PlannerReport;
import dev.holdfast.backend.Reporter;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.endpoint.Live;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.Retirement;
import dev.holdfast.guard.VelocityLimit;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.refresh.AnswerIndex;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.record.Clients;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.GeoLocation;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.Gate;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Goal: guards, stages, drains, undo and failover do not get in each other's way. Each test is one
/// story; the simulation in the module `chaos` tries the other orders.
class ProtectionsTest {

  private static final DomainName ZONE = DomainName.of("example.");
  private static final RecordSet TEXT =
      RecordSet.of(RecordType.TXT, 60, Rdata.of(new byte[] {1, 'x'}));

  private final StoreFixture store = StoreFixture.withZone();
  private final AnswerIndex index = new AnswerIndex();
  private int versions;

  @BeforeEach
  void allBackendsAreUp() {
    down();
  }

  @Test
  void anAbortBringsBackNeitherADrainedNorADeadAddress() {
    deploy(pooled("www", a(1, 2, 3, 4)));
    protect(100);
    deploy(pooled("www", a(1, 2, 3, 4, 5)));
    store.apply(
        new Command.Drain(
            List.of(Network.of("10.0.0.1/32")), List.of(Scope.STORE), Optional.empty()));
    down(2);

    abort();

    assertThat(answer("www")).isEqualTo(a(3, 4));
  }

  @Test
  void anAliasFollowsAFailOverWithoutARollOut() {
    deploy(pooled("www", a(1), a(2)));
    deploy(alias("www"));
    protect(20);

    down(1);

    assertThat(store.contents("example.").find(RecordType.A)).contains(a(2));
    assertThat(zone().rollOut()).isEmpty();
  }

  @Test
  void anAliasBesideAStaticFamilyLosesWhatItsTargetLoses() {
    RecordSet six = RecordSet.of(RecordType.AAAA, 60, Rdata.of(new byte[16]));
    deploy(pooled("www", a(1)));
    deploy(alias("www"));
    store.apply(store.put("example.", six));

    deploy(new Command.Desired(name("www"), RecordSets.of(six)));

    assertThat(store.contents("example.").find(RecordType.A)).isEmpty();
  }

  @Test
  void anAliasHasTheVariantsOfItsTarget() {
    RecordSet varied =
        RecordSet.joined(
            List.of(a(1), a(2)), List.of(new Clients(List.of(), List.of(new GeoLocation("EU")))));
    store.apply(store.put("www.example.", varied));

    deploy(alias("www"));

    assertThat(store.contents("example.").find(RecordType.A)).contains(varied);
  }

  @Test
  void theClientsOfADeadRegionGetAHealthyOne() {
    PooledSet.Rule europe =
        new PooledSet.Rule(
            new Clients(List.of(), List.of(new GeoLocation("EU"))), List.of(pool(a(2))));
    deploy(
        desired(
            "www",
            new PooledSet(
                a(1, 2),
                List.of(pool(a(1))),
                FailurePolicy.STANDARD,
                List.of(europe),
                check("/"))));

    down(1);

    assertThat(answer("www").split()).containsExactly(a(2), a(2));
  }

  @Test
  void theGuardsOnRemovalsLetAWholeSiteFailOver() {
    deploy(pooled("www", a(1, 2), a(3)));
    protect(20);

    down(1, 2);

    assertThat(answer("www")).isEqualTo(a(3));
  }

  @Test
  void theGuardOfAnAliasInAnotherZoneStopsNoFailOver() {
    deploy(pooled("www", a(1, 2)));
    store.zone("other.");
    store.apply(store.put("www.other.", StoreFixture.cname("www.example.")));
    store.guards(
        "other.",
        new GuardSettings(
            OptionalInt.of(2),
            OptionalInt.empty(),
            Optional.empty(),
            OptionalInt.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));

    down(1);

    assertThat(answer("www")).isEqualTo(a(2));
  }

  @Test
  void aPlanThatAddedANameIsRolledBackAfterAFailOver() {
    deploy(pooled("www", a(1, 2)));
    long wrong = deploy(pooled("new", a(3)), pooled("www", a(1, 2, 9)));
    down(1);

    store.apply(
        new Command.RollBack(
            new Command.Selection.LiveFrom(wrong),
            new Command.Destination.Previous(),
            List.of(),
            true));

    assertThat(answer("www")).isEqualTo(a(2));
    assertThat(answer("new")).isEqualTo(a(3));
  }

  @Test
  void aPutOfTextKeepsNoWrongAddressFromTheAbort() {
    deploy(pooled("www", a(1)));
    protect(100);
    deploy(pooled("www", a(9)));
    store.apply(store.put("www.example.", TEXT));
    assertThat(store.contents("www.example.")).isEqualTo(RecordSets.of(a(9), TEXT));

    abort();

    assertThat(store.contents("www.example.")).isEqualTo(RecordSets.of(a(1), TEXT));
  }

  @Test
  void aPutOfTextReleasesNoRefusedPlan() {
    deploy(many(10, label -> pooled(label, a(1))));
    store.guards("example.", guards(20, Optional.empty()));
    long wrong = deploy(many(3, label -> pooled(label, a(9))));

    assertThat(store.refusals(store.put("n0.example.", TEXT))).isEmpty();
    store.apply(store.enact(wrong, Command.Mode.INDEPENDENT));

    assertThat(answering(a(1))).isEqualTo(10);
  }

  @Test
  void anUndoneMistakeLeavesRoomForAFailOver() {
    deploy(pooled("www", a(1, 2)));
    protect(100);
    deploy(pooled("www", a(1, 9)));
    abort();

    down(1);

    assertThat(answer("www")).isEqualTo(a(2));
  }

  @Test
  void aWrongCheckReachesOnlyOneStage() {
    deploy(many(19, label -> pooled(label, a(1), a(2))));
    protect(100);
    store.apply(
        new Command.ReportBackends(
            "other",
            List.of(
                new Backend(
                    check("/typo").at(a(1).rdata().getFirst()).key(), "status 404", List.of()),
                new Backend(check("/typo").at(a(2).rdata().getFirst()).key(), "", List.of()))));

    deploy(many(19, label -> desired(label, set("/typo", a(1), a(2)))));

    assertThat(answering(a(2))).isEqualTo(2);
  }

  @Test
  void newNamesBelowAWildcardAreStagedAndTakenBack() {
    deploy(pooled("*", a(1)));
    protect(100);

    deploy(many(2, label -> pooled(label, a(9))));
    assertThat(answering(a(9))).isEqualTo(1);

    abort();
    assertThat(answering(a(9))).isZero();
  }

  @Test
  void aPlanLeavesTheTypesThatItKeepsAsTheyAreWhenItGoesLive() {
    store.apply(store.put("www.example.", a(1)));
    long plan =
        plan(
            new Command.Desired(
                name("www"),
                RecordSets.of(TEXT),
                new Intent(Definition.NONE, List.of(RecordType.A), false)));

    store.apply(store.enact(plan, Command.Mode.ATOMIC));

    assertThat(store.contents("www.example.")).isEqualTo(RecordSets.of(a(1), TEXT));
  }

  @Test
  void answersStayWhenAllReportsHaveExpired() {
    deploy(pooled("www", a(1, 2)));
    down(1);

    store.pass(Duration.ofMinutes(5));
    settle();

    assertThat(answer("www")).isEqualTo(a(2));
    assertThat(index.abnormal().get(name("www")).kind()).isEqualTo(NameCondition.Kind.UNCHECKED);
  }

  @Test
  void aSmallFailOverGoesBeforeTheRestOfALargeOne() {
    deploy(many(3 * AnswerIndex.SLICE, label -> pooled(label, a(1, 2))));
    deploy(pooled("www", a(3, 4)));
    report(1);
    refreshOnce();

    report(1, 3);
    refreshOnce();

    assertThat(answer("www")).isEqualTo(a(4));
    assertThat(answering(a(1, 2))).isGreaterThan(AnswerIndex.SLICE);
  }

  @Test
  void aNameWhoseAnswerCannotBeSelectedStopsNoOther() {
    deploy(pooled("damaged", a(1, 2)), pooled("www", a(1, 2)));
    report(1);
    // No command can put a CNAME beside a pool of addresses.
    NameState was = store.state().zones().at(name("damaged"));
    Live live = was.endpoint().orElseThrow().live();
    Endpoint damaged =
        Endpoint.first(
            new Live(
                live.generation(),
                RecordSets.of(StoreFixture.cname("a.invalid.")),
                live.change(),
                live.basis()));
    List<RuntimeException> failures = new ArrayList<>();
    AnswerIndex tolerant = new AnswerIndex(failures::add);

    tolerant.moveTo(
        store.state().with(store.state().zones().with(List.of(new EndpointUpdate(was, damaged)))),
        store.now());

    assertThat(tolerant.nextRefresh()).contains(new Command.Refresh(List.of(name("www"))));
    assertThat(failures).singleElement().asString().contains("damaged.example.");
  }

  @Test
  void aReportCountsOnlyAtTheNamesThatItsCallerMayPlan() {
    deploy(pooled("api", a(1, 2)), pooled("www", a(1, 2)));
    store.pass(PlannerReport.VALID_FOR);
    grant("someone", Role.ADMIN, Scope.STORE);
    grant("guest", Role.PLANNER, new Scope.Suffix(name("api")));
    store.apply(new Command.EnableAccess());
    Backend dead = new Backend(check("/").at(a(1).rdata().getFirst()).key(), "timeout", List.of());
    store.apply(
        "guest",
        "",
        new Command.ReportBackends(new Reporter("planner", "guest").key(), List.of(dead)));
    settle();
    assertThat(answer("api")).isEqualTo(a(2));
    assertThat(answer("www")).isEqualTo(a(1, 2));

    grant("guest", Role.PLANNER, Scope.STORE);
    settle();

    assertThat(answer("www")).isEqualTo(a(2));
  }

  @Test
  void aPlanCannotPutACnameBesideATypeThatItKeeps() {
    store.apply(store.put("www.example.", TEXT));
    long plan =
        plan(
            new Command.Desired(
                name("www"),
                RecordSets.of(StoreFixture.cname("a.invalid.")),
                new Intent(Definition.NONE, List.of(RecordType.TXT), false)));

    assertThat(store.refusals(store.enact(plan, Command.Mode.ATOMIC)))
        .containsExactly("cname-alone www.example.");
  }

  @Test
  void aPutWhileAWrongPlanIsOpenDoesNotCutItDown() {
    deploy(many(10, label -> pooled(label, a(1))));
    store.guards("example.", guards(20, Optional.empty()));
    store.apply(
        new Command.OpenPlan(
            Optional.of(
                new PlanOrigin(
                    PlanOrigin.Source.FILES,
                    "planner",
                    new FilesVersion(9, store.state().revision()),
                    false,
                    true))));
    long wrong = store.state().lastGeneration();
    store.apply(store.put("n0.example.", TEXT));

    store.seal(wrong, List.of(many(3, label -> pooled(label, a(9)))));
    store.apply(store.enact(wrong, Command.Mode.INDEPENDENT));

    assertThat(answering(a(1))).isEqualTo(10);
  }

  @Test
  void aPlannerFromBeforePoolsMayFailOverPastTheGuardOfTheZone() {
    assertThat(enactWithoutOrigin(PlanOrigin.Source.FILES, RecordSets.of(a(1, 2)))).isEmpty();
    store.guards("example.", guards(0, Optional.empty()));

    assertThat(enactWithoutOrigin(PlanOrigin.Source.HEALTH, RecordSets.of(a(2)))).isEmpty();
    assertThat(enactWithoutOrigin(PlanOrigin.Source.HEALTH, RecordSets.of(a(2), TEXT)))
        .containsExactly("max-endpoints-changed example.");
    assertThat(enactWithoutOrigin(PlanOrigin.Source.FILES, RecordSets.of(a(3))))
        .containsExactly("max-endpoints-changed example.");
  }

  @Test
  void aZoneHasAtMostAHundredPermissionsToRetireNames() {
    var terms = Optional.of(new Retirement.Terms(Duration.ofHours(1), 1, Duration.ofHours(1)));
    for (int i = 0; i < 100; i++) {
      assertThat(store.refusals(new Command.SetRetirement(name("n" + i), terms))).isEmpty();
    }

    assertThat(store.apply(new Command.SetRetirement(ZONE, terms)).refusals())
        .singleElement()
        .extracting(Refusal::message)
        .asString()
        .endsWith("at most 100 permissions; found 101");
  }

  private List<String> enactWithoutOrigin(PlanOrigin.Source source, RecordSets contents) {
    store.apply(
        "planner",
        (source == PlanOrigin.Source.HEALTH ? "health checks" : "plan files")
            + " in plans, version 0000000000000001",
        new Command.OpenPlan());
    long plan = store.state().lastGeneration();
    store.seal(
        plan,
        List.of(
            new Command.Desired(name("api"), contents),
            new Command.Desired(name("www"), contents)));
    return store.refusals(store.enact(plan, Command.Mode.ATOMIC));
  }

  private void grant(String caller, Role role, Scope scope) {
    store.apply(new Command.GrantRole(new Grant(new Principal(caller), role, scope)));
  }

  private static DomainName name(String label) {
    return DomainName.of(label + ".example.");
  }

  private static HealthCheck.Options check(String path) {
    return new HealthCheck.Options(HealthCheck.Protocol.HTTP, 80, "shared", path);
  }

  private static Pool pool(RecordSet members) {
    return new Pool(
        "pool",
        members.rdata().stream().map(it -> new Pool.Member(it, 1, Pool.Status.OBEY)).toList());
  }

  private static PooledSet set(String path, RecordSet... pools) {
    return new PooledSet(
        pools[0],
        Stream.of(pools).map(ProtectionsTest::pool).toList(),
        FailurePolicy.STANDARD,
        List.of(),
        check(path));
  }

  private static Command.Desired pooled(String label, RecordSet... pools) {
    return desired(label, set("/", pools));
  }

  private static Command.Desired desired(String label, PooledSet set) {
    return new Command.Desired(
        name(label),
        RecordSets.of(set.whole()),
        Intent.of(new Definition(List.of(set), List.of())));
  }

  /// The apex as an ALIAS.
  private static Command.Desired alias(String target) {
    return new Command.Desired(
        ZONE,
        RecordSets.NONE,
        new Intent(
            new Definition(List.of(), List.of(new Alias(RecordType.A, 60, name(target)))),
            List.of(RecordType.NS),
            false));
  }

  private static Command.Desired[] many(int count, Function<String, Command.Desired> ofLabel) {
    return IntStream.range(0, count)
        .mapToObj(i -> ofLabel.apply("n" + i))
        .toArray(Command.Desired[]::new);
  }

  private static GuardSettings guards(int percentOfZone, Optional<Duration> window) {
    return new GuardSettings(
        OptionalInt.empty(),
        OptionalInt.of(50),
        Optional.of(new VelocityLimit(60, Duration.ofHours(1))),
        OptionalInt.of(percentOfZone),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        window);
  }

  /// Sets the guards that the manual recommends, and a first stage of a tenth.
  private void protect(int percentOfZone) {
    store.guards("example.", guards(percentOfZone, Optional.of(Duration.ofHours(1))));
    store.apply(
        new Command.SetRollOutPolicy(
            ZONE,
            Optional.of(
                new RollOutPolicy(List.of(10, 100), Duration.ofMinutes(5), Gate.APPROVAL))));
  }

  private long plan(Command.Desired... endpoints) {
    PlanOrigin origin =
        new PlanOrigin(
            PlanOrigin.Source.FILES,
            "planner",
            new FilesVersion(++versions, store.state().revision()),
            false,
            true);
    long plan =
        ((Outcome.PlanOpened) store.apply(new Command.OpenPlan(Optional.of(origin)))).generation();
    store.seal(plan, List.of(endpoints));
    return plan;
  }

  private long deploy(Command.Desired... endpoints) {
    long plan = plan(endpoints);
    store.apply(store.enact(plan, Command.Mode.INDEPENDENT));
    settle();
    return plan;
  }

  private void abort() {
    assertThat(store.refusals(new Command.AbortRollOut(ZONE, zone().rollOut().orElseThrow().id())))
        .isEmpty();
  }

  /// Reports these backends down and all others up.
  private void report(Integer... down) {
    store.apply(
        new Command.ReportBackends(
            "planner",
            IntStream.rangeClosed(1, 9)
                .mapToObj(i ->
                    new Backend(
                        check("/").at(a(i).rdata().getFirst()).key(),
                        List.of(down).contains(i) ? "timeout" : "",
                        List.of()))
                .toList()));
  }

  private void down(Integer... backends) {
    report(backends);
    settle();
  }

  private void settle() {
    for (int round = 0; refreshOnce(); round++) {
      assertThat(round).as("refreshes in a row").isLessThan(100);
    }
  }

  private boolean refreshOnce() {
    index.moveTo(store.state(), store.now());
    return index.nextRefresh().map(store::apply).isPresent();
  }

  private Zone zone() {
    return store.state().zones().find(ZONE).orElseThrow();
  }

  private RecordSet answer(String label) {
    return store.contents(label + ".example.").find(RecordType.A).orElseThrow();
  }

  private long answering(RecordSet addresses) {
    return zone().endpoints().values().stream()
        .filter(it -> it.live().contents().asList().contains(addresses))
        .count();
  }
}
