package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.chaos.simulation.actor.SubmitterProgram;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.chaos.simulation.single.Store;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.Guards;
import dev.holdfast.guard.Retirement;
import dev.holdfast.guard.VelocityLimit;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.Gate;
import dev.holdfast.rollout.GateAnswer;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.zone.Zone;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;

/// Sends the commands of an operator. The [Operator] chooses them at random, and scripts in a fixed
/// order.
final class Commands {

  static final String CALLER = "operator";
  static final Duration HOUR = Duration.ofHours(1);
  static final Duration RETIREMENT_DELAY = Duration.ofSeconds(30);
  static final Duration RETIREMENT_WINDOW = Duration.ofMinutes(5);
  private static final Duration STAGE_TIME = Duration.ofSeconds(PlanFiles.ALIAS_TTL_SECONDS + 1L);

  /// Nothing contacts this address: the operator makes up the answers.
  private static final RollOutPolicy POLICY =
      new RollOutPolicy(
          List.of(10, 30, 100), Duration.ofSeconds(10), Gate.http("http://127.0.0.1/"));

  private final World world;
  private final Store store;
  private final Judges judges;
  private final SeededRandom random;

  /// @param random divides plans into chunks
  Commands(World world, Store store, Judges judges, SeededRandom random) {
    this.world = world;
    this.store = store;
    this.judges = judges;
    this.random = random;
  }

  Outcome send(Command command) {
    return store.apply(CALLER, command).outcome();
  }

  void setGuards(
      DomainName zone, OptionalInt minAddresses, OptionalInt share, Optional<Duration> window) {
    send(
        new Command.SetGuards(
            zone,
            Optional.empty(),
            new GuardSettings(
                minAddresses,
                OptionalInt.of(50),
                Optional.of(new VelocityLimit(60, HOUR)),
                share,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                window)));
  }

  Optional<RollOut> rollOut(DomainName zone) {
    return store
        .state()
        .zones()
        .find(zone)
        .flatMap(Zone::rollOut)
        .filter(it -> it.isRunning() || it.isAborted());
  }

  void reportGate(DomainName zone, RollOut rollOut, GateAnswer.Verdict verdict) {
    send(
        new Command.ReportGate(
            zone, rollOut.stage().step(), new GateAnswer(verdict, "", world.now())));
  }

  void advance(DomainName zone, RollOut rollOut) {
    if (rollOut.isAborted()) {
      send(new Command.ResumeRollOut(zone, rollOut.id()));
    } else {
      world.pass(STAGE_TIME);
      reportGate(zone, rollOut, GateAnswer.Verdict.PASSED);
    }
  }

  /// Passes the gates and resumes aborted rollouts; returns whether there was any rollout.
  boolean advanceRollOuts() {
    List<DomainName> zones =
        Catalogue.ZONES.stream().filter(zone -> rollOut(zone).isPresent()).toList();
    zones.forEach(zone -> advance(zone, rollOut(zone).orElseThrow()));
    return !zones.isEmpty();
  }

  void put(DomainName owner, RecordType type, Stated.Fixed fixed) {
    put(owner, type, fixed, false);
  }

  void put(DomainName owner, RecordType type, Stated.Fixed fixed, boolean isStatic) {
    RecordSet set =
        new RecordSet(
            type,
            fixed.ttl(),
            fixed.values().stream().map(value -> RdataText.parse(type, value)).toList());
    send(
        new Command.PutRecordSets(
            List.of(new Command.Put(owner, set, isStatic)), List.of(), List.of()));
  }

  void grant(List<String> rules, List<DomainName> names, int uses) {
    send(
        new Command.GrantOverride(rules, names, uses == 1 ? HOUR : Duration.ofDays(1), uses, true));
  }

  void allowFailingClosed(List<DomainName> names) {
    send(
        new Command.GrantOverride(
            List.of(Guards.FAIL_CLOSED), names, Limits.WITHOUT_END, 1, false));
  }

  void setStages(DomainName zone) {
    send(new Command.SetRollOutPolicy(zone, Optional.of(POLICY)));
  }

  /// @param budget how many names may be retired within [#RETIREMENT_WINDOW]
  void allowRetiring(DomainName zone, int budget) {
    send(
        new Command.SetRetirement(
            zone, Optional.of(new Retirement.Terms(RETIREMENT_DELAY, budget, RETIREMENT_WINDOW))));
  }

  void deleteText(DomainName owner) {
    send(
        new Command.DeleteRecordSets(
            List.of(new Command.Deletion(owner, Optional.of(RecordType.TXT))),
            List.of(),
            List.of()));
  }

  void rollBack(Command.Selection selection) {
    rollBack(selection, Optional.empty(), false);
  }

  void rollBack(Command.Selection selection, Optional<RecordType> type, boolean freezes) {
    send(
        new Command.RollBack(
            selection, new Command.Destination.Previous(), List.of(), freezes, type));
  }

  /// A plan waits at a new name whose addresses are rejected, so its rollout does not end until an
  /// operator decides about them.
  void giveBackRejectedAddresses(PlanFiles files) {
    List<DomainName> names = judges.holds().waitingForAddresses(judges.view(), files);
    if (!names.isEmpty()) {
      send(new Command.GiveBack(names));
    }
  }

  /// Ends the freezes of single names, including those of rollbacks.
  void unfreezeNames() {
    store
        .state()
        .freezes()
        .endpoints()
        .keySet()
        .forEach(owner -> send(new Command.Unfreeze(new Command.Held.Endpoints(List.of(owner)))));
  }

  /// Repairs the backends of each name that `files` would leave with only records that have failed
  /// closed. `never-empty` refuses such an edit until one of those records answers again.
  ///
  /// @return whether a backend was repaired
  boolean repairClosedRecords(PlanFiles files) {
    boolean isRepaired = false;
    for (View.Name name : judges.view().names().values()) {
      List<RecordType> changed = files.differences(name);
      if (changed.isEmpty() || name.addresses().isEmpty()) {
        continue;
      }
      Map<RecordType, Stated> entry = files.entries().get(name.owner());
      List<RecordType> kept = Catalogue.FAMILIES.stream().filter(entry::containsKey).toList();
      if (kept.stream().allMatch(type -> name.answer(type).isEmpty())) {
        for (RecordType type : kept) {
          if (name.pooled().containsKey(type) && entry.get(type) instanceof Stated.Pooled record) {
            isRepaired |= world.dead().removeAll(record.members());
          }
        }
      }
    }
    return isRepaired;
  }

  void submit(PlanFiles files, Predicate<DomainName> isIncluded) {
    List<Command.Desired> desired =
        files.entries().keySet().stream()
            .filter(isIncluded)
            .map(files.contents()::desired)
            .toList();
    PlanOrigin origin =
        new PlanOrigin(PlanOrigin.OTHER.source(), "", FilesVersion.UNKNOWN, false, true);
    if (!desired.isEmpty()
        && send(new Command.OpenPlan(Optional.of(origin)))
            instanceof Outcome.PlanOpened(long generation)) {
      judges.opened(generation, files, Act.Author.PERSON, false);
      SubmitterProgram.submit(store.calls(CALLER, () -> {}, _ -> {}), generation, desired, random);
    }
  }
}
