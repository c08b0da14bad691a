package dev.holdfast.protocol;

import static dev.holdfast.access.Role.ADMIN;
import static dev.holdfast.access.Role.ENACTOR;
import static dev.holdfast.access.Role.OPERATOR;
import static dev.holdfast.access.Role.PLANNER;
import static dev.holdfast.access.Role.READER;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Area;
import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.drift.Orphans;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.format.Feature;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.guard.Retirement;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.KeyChange;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.SavedBackup;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.RecordSets;
import dev.holdfast.rollout.GateAnswer;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.FilesSample;
import dev.holdfast.source.Offer;
import dev.holdfast.source.Version;
import dev.holdfast.zone.Serial;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Every command by every role, within and outside its scope, checked by the state machine.
class PermissionsTest {

  private static final DomainName ZONE = DomainName.of("eu.example.");
  private static final DomainName INSIDE = DomainName.of("api.eu.example.");
  private static final DomainName OUTSIDE = DomainName.of("api.us.example.");
  private static final Digest HASH = Digest.ofContent(new byte[0]);
  private static final Grant OF_ZONE =
      new Grant(new Principal("new"), READER, new Scope.OneZone(ZONE));

  /// The least role each command takes. The commands of the first table are about `eu.example.` or
  /// `api.eu.example.`; those of the second are about the whole store.
  private static final Map<Role, List<Class<? extends Command>>> OF_NAMES =
      Map.of(
          PLANNER,
          List.of(
              Command.OpenPlan.class,
              Command.StageRecordSets.class,
              Command.SealPlan.class,
              Command.AbandonPlan.class,
              Command.ReportBackends.class,
              Command.ReportPlanner.class,
              Command.JoinSource.class,
              Command.OfferVersions.class,
              Command.ReportOrphans.class),
          ENACTOR,
          List.of(
              Command.EnactPlan.class,
              Command.ClaimEnactment.class,
              Command.ReportEnactment.class,
              Command.ReportGate.class),
          Role.WRITER,
          List.of(
              Command.PutRecordSets.class, Command.DeleteRecordSets.class, Command.Transact.class),
          OPERATOR,
          List.of(
              Command.RollBack.class,
              Command.Freeze.class,
              Command.Unfreeze.class,
              Command.Drain.class,
              Command.Undrain.class,
              Command.GiveBack.class,
              Command.SetRetirement.class,
              Command.AcceptVersions.class,
              Command.ForgetSource.class,
              Command.ApproveStage.class,
              Command.AbortRollOut.class,
              Command.ResumeRollOut.class,
              Command.SetGuards.class,
              Command.SetHistoryLimit.class,
              Command.GrantOverride.class,
              Command.RevokeOverride.class,
              Command.CreateZone.class,
              Command.ImportZone.class,
              Command.DeleteZone.class,
              Command.ChangeKeys.class),
          ADMIN,
          List.of(
              Command.SetRollOutPolicy.class, Command.GrantRole.class, Command.RevokeRole.class));

  private static final Map<Class<? extends Command>, Role> OF_THE_STORE =
      Map.ofEntries(
          entry(Command.CleanUp.class, ENACTOR),
          entry(Command.ForgetPlanner.class, OPERATOR),
          entry(Command.ForgetTarget.class, OPERATOR),
          entry(Command.SetSourceBranch.class, OPERATOR),
          entry(Command.EnableAccess.class, ADMIN),
          entry(Command.DisableAccess.class, ADMIN),
          entry(Command.NoteMembers.class, ADMIN),
          entry(Command.ReportBackup.class, Role.BACKUP),
          entry(Command.AddToken.class, ADMIN),
          entry(Command.RevokeToken.class, ADMIN));

  private final StoreFixture store = new StoreFixture();
  private List<Command> commands = List.of();

  @BeforeEach
  void enableAccess() {
    store.zone("example.");
    store.zone("eu.example.");
    apply(store.put("api.eu.example.", StoreFixture.a(1)));
    apply(store.put("api.us.example.", StoreFixture.a(1)));
    long sealed = store.plan("api.eu.example.", StoreFixture.only(StoreFixture.a(2)));
    apply(new Command.OpenPlan());
    long open = store.state().lastGeneration();
    apply(
        new Command.StageRecordSets(
            open, 0, List.of(new Command.Desired(INSIDE, StoreFixture.only(StoreFixture.a(3))))));
    long override = store.grant(1, NeverEmpty.RULE, "api.eu.example.");
    apply(new Command.GrantRole(new Grant(new Principal("root"), ADMIN, Scope.STORE)));
    apply(new Command.GrantRole(OF_ZONE));
    apply(new Command.EnableAccess());
    apply(drainOfZone());
    commands = commands(sealed, open, override, store.state().revision());
  }

  private static Command drainOfZone() {
    return new Command.Drain(
        List.of(Network.of("192.0.2.0/24")), List.of(new Scope.OneZone(ZONE)), Optional.empty());
  }

  private void apply(Command command) {
    assertThat(store.apply("root", "", command)).isNotInstanceOf(Outcome.Refused.class);
  }

  private static List<Command> commands(long sealed, long open, long override, long drain) {
    return List.of(
        new Command.OpenPlan(),
        // Into a plan that does not exist: no role may change the plan of another caller.
        stageAt(open + 1, INSIDE),
        new Command.SealPlan(open, HASH, 1, 1),
        new Command.EnactPlan(sealed, new Command.Scope.All(), Command.Mode.ATOMIC, List.of()),
        rollBack(INSIDE),
        put(INSIDE),
        new Command.DeleteRecordSets(
            List.of(new Command.Deletion(INSIDE, Optional.empty())), List.of(), List.of()),
        new Command.Transact(
            List.of(),
            new Command.Branch(List.of(), List.of()),
            new Command.Branch(List.of(new Command.Put(INSIDE, StoreFixture.a(4))), List.of()),
            List.of()),
        new Command.CleanUp(1, Duration.ZERO, Optional.empty()),
        new Command.AbandonPlan(sealed),
        new Command.ClaimEnactment("bind", sealed, Duration.ofMinutes(1)),
        new Command.ReportEnactment("bind", sealed, List.of(INSIDE)),
        new Command.ForgetTarget("bind"),
        new Command.ReportBackends("planner-1", List.of()),
        new Command.ReportPlanner(
            "planner-1",
            new PlannerStatus.Summary("", 0, 0),
            false,
            List.of(),
            List.of(),
            List.of(),
            List.of()),
        new Command.ForgetPlanner("planner-1"),
        new Command.Freeze(new Command.Held.Endpoints(List.of(INSIDE))),
        new Command.Unfreeze(new Command.Held.WholeZone(ZONE)),
        drainOfZone(),
        new Command.Undrain(drain),
        new Command.GiveBack(List.of(INSIDE)),
        new Command.SetRetirement(INSIDE, Optional.empty()),
        new Command.JoinSource("p", "dns", new FilesSample("", "", List.of(), 0)),
        new Command.OfferVersions(
            new Offer(
                "dns",
                "p",
                0,
                Checkout.NONE,
                List.of(),
                List.of(
                    new Offer.OfZone(
                        ZONE, 1, false, Checkout.Ancestry.UNKNOWN, false, Optional.empty())))),
        new Command.AcceptVersions(
            "dns", List.of(new Command.ZoneVersion(ZONE, new Version(1, Checkout.NONE, false)))),
        new Command.ForgetSource("dns", Optional.of(ZONE)),
        new Command.SetSourceBranch("dns", "main"),
        new Command.ReportOrphans("p", Orphans.Report.of(ZONE, List.of(), false)),
        new Command.SetRollOutPolicy(ZONE, Optional.empty()),
        new Command.ReportGate(
            ZONE, 1, new GateAnswer(GateAnswer.Verdict.PASSED, "", Instant.EPOCH)),
        new Command.ApproveStage(ZONE, 1, List.of()),
        new Command.AbortRollOut(ZONE, 1),
        new Command.ResumeRollOut(ZONE, 1),
        new Command.SetGuards(ZONE, Optional.of(INSIDE), GuardSettings.NONE),
        new Command.SetHistoryLimit(ZONE, 3),
        new Command.GrantOverride(
            List.of(NeverEmpty.RULE), List.of(INSIDE), Duration.ofMinutes(1), 1),
        new Command.RevokeOverride(override),
        new Command.CreateZone(ZONE, StoreFixture.SOA, Serial.FIRST, RecordSets.NONE),
        new Command.ImportZone(ZONE, StoreFixture.SOA, Serial.FIRST, sealed, List.of()),
        new Command.DeleteZone(ZONE, List.of()),
        new Command.ChangeKeys(new KeyChange.UnsignZone(ZONE, false, Optional.empty(), List.of())),
        new Command.EnableAccess(),
        new Command.DisableAccess(),
        new Command.ReportBackup(new SavedBackup(1, Instant.EPOCH)),
        new Command.NoteMembers("remove n3", "requested"),
        new Command.GrantRole(OF_ZONE),
        new Command.RevokeRole(OF_ZONE),
        new Command.AddToken(
            "ci-1",
            new Principal("new"),
            HASH,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()),
        new Command.RevokeToken("ci-1"));
  }

  private static Command stageAt(long generation, DomainName owner) {
    return new Command.StageRecordSets(
        generation, 1, List.of(new Command.Desired(owner, RecordSets.NONE)));
  }

  private static Command rollBack(DomainName owner) {
    return new Command.RollBack(
        new Command.Selection.Endpoints(List.of(owner)),
        new Command.Destination.Previous(),
        List.of(),
        false);
  }

  private static Command put(DomainName owner, Command.Expectation... expectations) {
    return new Command.PutRecordSets(
        List.of(new Command.Put(owner, StoreFixture.a(4))), List.of(expectations), List.of());
  }

  @Test
  void theTablesAndTheTestCoverEveryCommand() {
    // Only the leader proposes a refresh or a retirement, and no call of the API leads to one.
    assertThat(
            Stream.concat(
                    commands.stream(),
                    Stream.of(new Command.Refresh(List.of()), new Command.Retire("dns", ZONE)))
                .map(Object::getClass))
        .containsExactlyInAnyOrder(Command.class.getPermittedSubclasses());
    assertThat(
            Stream.concat(
                OF_NAMES.values().stream().flatMap(List::stream), OF_THE_STORE.keySet().stream()))
        .containsExactlyInAnyOrderElementsOf(
            commands.stream().<Class<? extends Command>>map(Command::getClass).toList());
  }

  @Test
  void permitsEachRoleAndScopeExactlyTheCommandsInTheTables() {
    List<Scope> scopes =
        List.of(
            Scope.STORE,
            new Scope.OneZone(ZONE),
            new Scope.Suffix(ZONE),
            new Scope.Suffix(DomainName.of("example.")),
            new Scope.OneZone(DomainName.of("example.")),
            new Scope.Suffix(OUTSIDE));
    int permitted = 0;
    for (Role role : Role.values()) {
      for (Scope scope : scopes) {
        String caller = role + " " + scope;
        apply(new Command.GrantRole(new Grant(new Principal(caller), role, scope)));
        for (Command command : commands) {
          boolean may = mayDo(role, scope, command);
          assertThat(isPermitted(caller, command))
              .as("%s, as %s over %s", command, role, scope)
              .isEqualTo(may);
          permitted += may ? 1 : 0;
        }
      }
    }
    assertThat(permitted).isGreaterThan(150);
  }

  /// The permission according to the tables above.
  private static boolean mayDo(Role role, Scope scope, Command command) {
    if (OF_THE_STORE.containsKey(command.getClass())) {
      return role.includes(OF_THE_STORE.get(command.getClass()))
          && scope instanceof Scope.WholeStore;
    }
    Role least =
        OF_NAMES.entrySet().stream()
            .filter(entry -> entry.getValue().contains(command.getClass()))
            .findAny()
            .orElseThrow()
            .getKey();
    boolean anywhere =
        command instanceof Command.OpenPlan
            || command instanceof Command.JoinSource
            || command instanceof Command.OfferVersions
            || command instanceof Command.ReportOrphans
            || command instanceof Command.ClaimEnactment
            || command instanceof Command.ReportBackends
            || command instanceof Command.ReportPlanner;
    boolean there =
        switch (scope) {
          case Scope.WholeStore() -> true;
          case Scope.OneZone(var apex) -> apex.equals(ZONE);
          case Scope.Suffix(var name) -> INSIDE.isWithin(name);
        };
    return role.includes(least) && (anywhere || there);
  }

  /// Applies the command to a copy of the state.
  private boolean isPermitted(String caller, Command command) {
    Step step = Protocol.apply(store.state(), Request.of(caller, command), store.state().clock());
    boolean refused =
        step.reply().outcome() instanceof Outcome.Refused(List<Refusal> refusals)
            && refusals.stream().anyMatch(it -> it.rule().equals(Rule.NOT_PERMITTED));
    if (refused) {
      assertThat(step.state().zones()).isSameAs(store.state().zones());
      assertThat(step.state().plans()).isSameAs(store.state().plans());
      assertThat(step.state().revision()).isEqualTo(store.state().revision());
    }
    assertThat(refused).isEqualTo(Permissions.judge(store.state(), caller, command).isPresent());
    return !refused;
  }

  @Test
  void theRoleBackupIncludesNoOtherAndOnlyAnAdminHasItToo() {
    assertThat(Role.values()).filteredOn(Role.BACKUP::includes).containsExactly(Role.BACKUP);
    assertThat(Role.values())
        .filteredOn(role -> role.includes(Role.BACKUP))
        .containsExactly(ADMIN, Role.BACKUP);
  }

  @Test
  void aWriterIncludesOnlyAReaderAndOnlyOperatorsAndAdminsAreWritersToo() {
    assertThat(Role.values())
        .filteredOn(Role.WRITER::includes)
        .containsExactly(READER, Role.WRITER);
    assertThat(Role.values())
        .filteredOn(role -> role.includes(Role.WRITER))
        .containsExactly(OPERATOR, ADMIN, Role.WRITER);
  }

  @Test
  void aWriteThatNamesAnOverrideWithAnEndNeedsAnOperatorAtEachOfItsNames() {
    long withEnd = store.state().lastOverride();
    apply(
        new Command.GrantOverride(List.of(NeverEmpty.RULE), List.of(ZONE), Limits.WITHOUT_END, 1));
    long forLeases = store.state().lastOverride();
    grant("ops", OPERATOR, new Scope.Suffix(ZONE));
    grant("script", Role.WRITER, new Scope.Suffix(ZONE));
    grant("script", OPERATOR, new Scope.Suffix(OUTSIDE));

    assertThat(directWrites(List.of(forLeases))).allMatch(it -> isPermitted("script", it));
    assertThat(directWrites(List.of(forLeases, withEnd)))
        .noneMatch(it -> isPermitted("script", it))
        .allMatch(it -> isPermitted("ops", it));
    assertThat(directWrites(List.of(forLeases + 1)))
        .allSatisfy(it ->
            assertThat(store.apply("script", "", it).refusals())
                .containsExactly(new Refusal.OverrideUnknown(forLeases + 1)));
  }

  private static List<Command> directWrites(List<Long> overrides) {
    List<Command.Put> puts = List.of(new Command.Put(INSIDE, StoreFixture.a(4)));
    List<Command.Deletion> deletions = List.of(new Command.Deletion(INSIDE, Optional.empty()));
    Command.Branch nothing = new Command.Branch(List.of(), List.of());
    Command.Branch putting = new Command.Branch(puts, List.of());
    return List.of(
        new Command.PutRecordSets(puts, List.of(), overrides),
        new Command.DeleteRecordSets(deletions, List.of(), overrides),
        new Command.Transact(List.of(), putting, nothing, overrides),
        new Command.Transact(List.of(), nothing, putting, overrides));
  }

  @Test
  void aWriterDeletesANameOnlyUnderAPermissionToRetire() {
    grant("script", Role.WRITER, new Scope.OneZone(ZONE));
    Command deletion = directWrites(List.of()).get(1);
    assertThat(store.apply("script", "", deletion).refusals())
        .extracting(Refusal::rule)
        .containsExactly(NeverEmpty.RULE);

    apply(
        new Command.SetRetirement(
            ZONE, Optional.of(new Retirement.Terms(Duration.ofHours(1), 10, Duration.ofHours(1)))));

    assertThat(store.apply("script", "", deletion)).isInstanceOf(Outcome.RecordSetsDeleted.class);
  }

  @Test
  void beforeItsFormatARefusalDoesNotNameTheRoleWriter() {
    store.format(Feature.WRITERS.format() - 1);
    State before = store.state();

    assertThat(directWrites(List.of()))
        .map(it -> (Refusal.RoleMissing) Permissions.judge(before, "stranger", it).orElseThrow())
        .allMatch(it -> it.role() == OPERATOR);
  }

  @Test
  void aCallerWithoutARoleOrWithoutANameMayDoNothing() {
    for (String stranger : List.of("stranger", "", " ", "tab\there")) {
      assertThat(commands).noneMatch(command -> isPermitted(stranger, command));
      assertThat(Permissions.mayRead(store.state(), stranger, new Area.Nowhere())).isFalse();
    }
  }

  @Test
  void whileAccessIsDisabledEverybodyMayDoEverything() {
    apply(new Command.DisableAccess());
    assertThat(commands).allMatch(command -> isPermitted("stranger", command));
    assertThat(Permissions.mayRead(store.state(), "stranger", Area.store())).isTrue();
  }

  @Test
  void refusesACommandWithOneNameOutOfScope() {
    grant("ops", OPERATOR, new Scope.Suffix(ZONE));
    Command both =
        new Command.RollBack(
            new Command.Selection.Endpoints(List.of(INSIDE, OUTSIDE)),
            new Command.Destination.Previous(),
            List.of(),
            false);
    assertThat(Permissions.judge(store.state(), "ops", both))
        .hasValue(
            new Refusal.RoleMissing(
                "ops",
                OPERATOR,
                Optional.of(new Area.Name(OUTSIDE)),
                List.of(new Grant(new Principal("ops"), OPERATOR, new Scope.Suffix(ZONE)))));
    grant("ops", OPERATOR, new Scope.Suffix(OUTSIDE));
    assertThat(Permissions.judge(store.state(), "ops", both)).isEmpty();
  }

  @Test
  void aPreconditionNeedsReadPermissionForItsName() {
    grant("ops", OPERATOR, new Scope.Suffix(ZONE));
    Command looking =
        put(INSIDE, new Command.Expectation(OUTSIDE, new Command.Precondition.Present()));
    assertThat(isPermitted("ops", looking)).isFalse();
    grant("ops", READER, new Scope.Suffix(OUTSIDE));
    assertThat(isPermitted("ops", looking)).isTrue();
  }

  @Test
  void sealingAndEnactingNeedPermissionForAllTheirNames() {
    long wide = wide();
    grant("planner", PLANNER, new Scope.Suffix(ZONE));
    grant("enactor", ENACTOR, new Scope.Suffix(ZONE));
    Command all =
        new Command.EnactPlan(wide, new Command.Scope.All(), Command.Mode.INDEPENDENT, List.of());
    Command part =
        new Command.EnactPlan(
            wide, new Command.Scope.Named(List.of(INSIDE)), Command.Mode.ATOMIC, List.of());
    assertThat(isPermitted("enactor", all)).isFalse();
    assertThat(isPermitted("enactor", part)).isTrue();
    assertThat(isPermitted("planner", new Command.SealPlan(wide, HASH, 2, 2))).isFalse();
  }

  private long wide() {
    apply(new Command.OpenPlan());
    long generation = store.state().lastGeneration();
    List<Command.Desired> endpoints = new ArrayList<>();
    Arrays.asList(INSIDE, OUTSIDE)
        .forEach(owner ->
            endpoints.add(new Command.Desired(owner, StoreFixture.only(StoreFixture.a(5)))));
    apply(new Command.StageRecordSets(generation, 0, endpoints));
    return generation;
  }

  @Test
  void aNewChildZoneTakesItsNamesOutOfTheParentsScope() {
    grant("ops", OPERATOR, new Scope.OneZone(DomainName.of("example.")));
    assertThat(isPermitted("ops", put(OUTSIDE))).isTrue();
    RecordSets servers =
        RecordSets.of(
            dev.holdfast.record.RecordSet.of(
                dev.holdfast.record.RecordType.NS, 60, StoreFixture.name("ns.invalid.")));
    apply(store.delete("api.us.example.", overrideAt("api.us.example.")));
    apply(
        new Command.CreateZone(
            DomainName.of("us.example."), StoreFixture.SOA, Serial.FIRST, servers));
    assertThat(isPermitted("ops", put(OUTSIDE))).isFalse();
  }

  private long overrideAt(String owner) {
    return ((Outcome.OverrideGranted)
            store.apply(
                "root",
                "",
                new Command.GrantOverride(
                    List.of(NeverEmpty.RULE),
                    List.of(DomainName.of(owner)),
                    Duration.ofMinutes(1),
                    1)))
        .override();
  }

  private void grant(String principal, Role role, Scope scope) {
    apply(new Command.GrantRole(new Grant(new Principal(principal), role, scope)));
  }
}
