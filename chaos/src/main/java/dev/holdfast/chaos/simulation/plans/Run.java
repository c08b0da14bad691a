package dev.holdfast.chaos.simulation.plans;

import dev.holdfast.agents.enactor.EnactorOptions;
import dev.holdfast.agents.enactor.EnactorPass;
import dev.holdfast.chaos.simulation.Scenario;
import dev.holdfast.chaos.simulation.actor.StoreCalls;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.chaos.simulation.judge.BreachException;
import dev.holdfast.chaos.simulation.single.Agents;
import dev.holdfast.chaos.simulation.single.EnactorView;
import dev.holdfast.chaos.simulation.single.RunContext;
import dev.holdfast.chaos.simulation.single.Store;
import dev.holdfast.chaos.simulation.single.Work;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.TtlRange;
import dev.holdfast.plan.Atomicity;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.Gate;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/// The run of one seed. Its first half mixes atomic plans with other writes. Its second half adds
/// names below wildcards and a delegation. Freezes and a guard hold single names in both.
final class Run implements Scenario.Play<Situation> {

  static final DomainName ZONE = DomainName.of("example.");
  private static final Soa SOA = new Soa(60, ZONE, ZONE, 60, 60, 60, 60);
  private static final RecordSet NAME_SERVER =
      RecordSet.of(RecordType.NS, 60, Rdata.of(DomainName.of("ns.invalid.").toWire()));

  private static final int FOLLOWERS_EVERY = 11;
  private static final int STEPS = 25;
  private static final int ROUNDS_OF_NEW_NAMES = 3;
  private static final int WHOLE_SLICE = 1_000;

  /// Each pass may add only one level of new names.
  private static final int PASSES_TO_FINISH = 5;

  private static final int TTL_SECONDS = 60;
  private static final int REFUSED_TTL_SECONDS = 5;
  private static final List<DomainName> HOSTS = below(ZONE, "h1 h2 h3 h4 h5");

  /// Names that a plan may add below a wildcard. Clients also ask for others.
  private static final String NESTED = "a x.a y.a z.x.a *.a *.x.a b x.b";

  private final SeededRandom random;
  private final RunContext<Situation> context;
  private final Store store;
  private final Judges judges;
  private final Set<DomainName> frozen = new TreeSet<>();
  private int addresses;

  Run(long seed, boolean isLogged) {
    this.random = new SeededRandom(seed);
    this.context =
        new RunContext<>(
            new RunContext.Sampling<>(
                Situation.SNAPSHOT_COPY, Situation.FOLLOWERS_COMPARED, FOLLOWERS_EVERY),
            seed,
            isLogged);
    this.store = context.newStore(State.EMPTY);
    this.judges = new Judges(context);
    store.listen(judges);
  }

  @Override
  public RunContext<Situation> context() {
    return context;
  }

  @Override
  public void play() {
    operate(new Command.CreateZone(ZONE, SOA, Serial.FIRST, RecordSets.of(NAME_SERVER)));
    HOSTS.forEach(this::put);
    playAtomicPlans();
    for (int round = 0; round < ROUNDS_OF_NEW_NAMES; round++) {
      playNewNames(DomainName.of("r" + round + "." + ZONE));
    }
  }

  private void playAtomicPlans() {
    setGuard(true);
    List<Runnable> enactors = enactors(List.of(1, 2, WHOLE_SLICE), this::interfere);
    for (int step = 0; step < STEPS; step++) {
      switch (random.below(4)) {
        case 0 -> submitAtHosts();
        case 1 -> random.pick(enactors).run();
        default -> interfere();
      }
    }
    requireRestOfEarlierEnactor();
    finish();
  }

  private void submitAtHosts() {
    Map<DomainName, RecordSets> contents = new TreeMap<>();
    some(HOSTS).forEach(owner -> contents.put(owner, RecordSets.of(address(ttl()))));
    boolean isOfImport = random.happens(0.1);
    boolean isAtomic = !isOfImport && random.happens(0.6);
    long generation = open(isAtomic);
    if (isAtomic || isOfImport) {
      judges.wholePlans.add(generation, contents, isOfImport);
    }
    if (random.happens(0.1)) {
      put(random.pick(HOSTS));
    }
    seal(generation, contents, isOfImport);
  }

  /// One command of an operator or another program.
  private void interfere() {
    long plan = Math.max(1, store.state().lastGeneration() - random.below(3));
    switch (random.below(10)) {
      case 0, 1 -> toggleFreeze(random.pick(HOSTS));
      case 2 -> put(random.pick(HOSTS));
      case 3 -> setGuard(random.happens(0.5));
      case 4 -> setStages(random.happens(0.5));
      case 5 -> operate(new Command.CleanUp(1, Duration.ofHours(1), Optional.empty()));
      case 6 -> operate(new Command.ClaimEnactment("provider", plan, Duration.ofSeconds(1)));
      case 7 -> operate(new Command.ImportZone(ZONE, SOA, Serial.FIRST, plan, List.of()));
      default -> {
        boolean isAll = random.happens(0.5);
        operate(
            new Command.EnactPlan(
                plan,
                isAll ? new Command.Scope.All() : new Command.Scope.Named(some(HOSTS)),
                random.pick(List.of(Command.Mode.values())),
                List.of(),
                Optional.empty(),
                isAll && random.happens(0.5)));
      }
    }
  }

  /// An enactor of release 0.4.0 tries an atomic plan once, and then only if it would pass.
  private void requireRestOfEarlierEnactor() {
    List<Long> written = new ArrayList<>();
    Runnable enactor =
        enactor(
            true,
            random.happens(0.5),
            random.pick(List.of(1, WHOLE_SLICE)),
            written::add,
            () -> {});
    enactor.run();
    written.clear();
    // A write elsewhere changes the revision, so the enactor cannot rely on its last refusal.
    operate(new Command.SetHistoryLimit(ZONE, 3));
    enactor.run();
    if (written.stream().anyMatch(judges.wholePlans::awaits)) {
      throw new BreachException(
          "rest", "An enactor of release 0.4.0 sends refused plans again: %s".formatted(written));
    }
  }

  /// The store keeps an address at a new parent whatever the slices are, but at new children and
  /// siblings only within one slice. So small slices get plans in which only parents have
  /// addresses.
  private void playNewNames(DomainName top) {
    put(top.wildcard());
    setGuard(true);
    boolean isSliced = random.happens(0.5);
    Map<DomainName, RecordSets> first = new TreeMap<>();
    for (DomainName owner : some(below(top, NESTED))) {
      boolean hasAddress =
          isSliced ? owner.labelCount() == top.labelCount() + 1 : random.happens(0.7);
      first.put(owner, RecordSets.of(hasAddress ? address(ttl()) : text(ttl())));
    }
    DomainName cut = DomainName.of("sub-" + top);
    first.put(cut, RecordSets.of(NAME_SERVER));
    first.put(DomainName.of("ns." + cut), RecordSets.of(address(TTL_SECONDS)));
    Map<DomainName, RecordSets> second = new TreeMap<>();
    some(first.keySet().stream().filter(it -> !it.isWildcard()).toList())
        .forEach(owner ->
            second.put(
                DomainName.of("_acme-challenge." + owner), RecordSets.of(text(TTL_SECONDS))));
    Map<DomainName, RecordSets> both = new TreeMap<>(first);
    both.putAll(second);
    judges.newNames.begin(
        store.state().zones(), both, below(top, NESTED + " other other.a other.x.a"));

    List<Long> generations = List.of(open(false), open(false));
    int ofFirst = random.below(2);
    seal(generations.get(ofFirst), first, false);
    seal(generations.get(1 - ofFirst), second, false);
    Runnable freezing = () -> toggleFreeze(random.pick(List.copyOf(first.keySet())));
    List<Runnable> enactors = enactors(isSliced ? List.of(1, 2) : List.of(WHOLE_SLICE), freezing);
    for (int step = 0; step < STEPS / 4; step++) {
      (random.happens(0.5) ? freezing : random.pick(enactors)).run();
    }
    finish();
  }

  /// Once nothing holds a name, enactors finish: those of release 0.4.0 all ordinary plans, and
  /// those of this release all plans.
  private void finish() {
    List.copyOf(frozen).forEach(this::toggleFreeze);
    setGuard(false);
    setStages(false);
    operate(new Command.ForgetTarget("provider"));
    store.state().plans().sealedNewestFirst().stream()
        .filter(plan -> plan.is(Atomicity.IMPORT))
        .forEach(plan -> operate(new Command.AbandonPlan(plan.generation())));
    for (boolean isEarlier : List.of(true, false)) {
      Runnable enactor = enactor(isEarlier, false, WHOLE_SLICE, _ -> {}, () -> {});
      for (int pass = 0; waitingPlan(isEarlier).isPresent(); pass++) {
        if (pass == PASSES_TO_FINISH) {
          throw new BreachException(
              "progress",
              "Nothing holds plan %d, but it does not go live."
                  .formatted(waitingPlan(isEarlier).orElseThrow()));
        }
        enactor.run();
      }
    }
  }

  /// A plan that is the newest at one of its names, and is not live there.
  private Optional<Long> waitingPlan(boolean ignoresAtomic) {
    Set<DomainName> seen = new HashSet<>();
    for (Plan.Sealed plan : store.state().plans().sealedNewestFirst()) {
      for (DomainName owner : plan.contents().endpoints().keySet()) {
        if (seen.add(owner)
            && store.state().zones().at(owner).generation() < plan.generation()
            && !(ignoresAtomic && judges.wholePlans.awaits(plan.generation()))) {
          return Optional.of(plan.generation());
        }
      }
    }
    return Optional.empty();
  }

  /// One enactor of each release.
  private List<Runnable> enactors(List<Integer> sliceSizes, Runnable interference) {
    return Stream.of(true, false)
        .map(isEarlier ->
            enactor(isEarlier, random.happens(0.2), random.pick(sliceSizes), _ -> {}, interference))
        .toList();
  }

  /// Runs one pass each time.
  ///
  /// @param interference sometimes happens between the steps of a pass
  private Runnable enactor(
      boolean isEarlier,
      boolean isAtomic,
      int sliceSize,
      LongConsumer onWrite,
      Runnable interference) {
    EnactorPass pass =
        new EnactorPass(
            new EnactorView(Agents.sealedPlans(calls("enactor")), isEarlier, onWrite),
            EnactorOptions.DEFAULT.withAtomic(isAtomic).withSliceSize(sliceSize),
            _ -> {
              if (random.happens(0.1)) {
                interference.run();
              }
            });
    return () -> {
      if (isEarlier) {
        context.count(Situation.EARLIER_ENACTOR);
      }
      Work passFromStart =
          () -> {
            var _ = pass.run(0);
          };
      passFromStart.perform();
    };
  }

  /// Each command takes a second.
  private StoreCalls calls(String caller) {
    return store.calls(caller, () -> context.timeline().idle(Duration.ofSeconds(1)), _ -> {});
  }

  /// Sends a command of an operator, which may be refused.
  private Outcome operate(Command command) {
    return calls("operator").call(command, "").outcome();
  }

  private long open(boolean isAtomic) {
    operate(new Command.OpenPlan(Optional.of(PlanOrigin.OTHER.atomicIf(isAtomic))));
    return store.state().lastGeneration();
  }

  private void seal(long generation, Map<DomainName, RecordSets> contents, boolean forImport) {
    List<Command.Desired> names =
        contents.entrySet().stream()
            .map(it -> new Command.Desired(it.getKey(), it.getValue()))
            .toList();
    var staged =
        (Outcome.RecordSetsStaged) operate(new Command.StageRecordSets(generation, 0, names));
    operate(
        new Command.SealPlan(
            generation, staged.digest(), names.size(), names.size(), Optional.empty(), forImport));
  }

  private void put(DomainName owner) {
    operate(
        new Command.PutRecordSets(
            List.of(new Command.Put(owner, address(TTL_SECONDS))), List.of(), List.of()));
  }

  private void toggleFreeze(DomainName owner) {
    Command.Held held = new Command.Held.Endpoints(List.of(owner));
    if (frozen.remove(owner)) {
      operate(new Command.Unfreeze(held));
    } else {
      frozen.add(owner);
      operate(new Command.Freeze(held));
    }
  }

  private void setGuard(boolean isOn) {
    GuardSettings guards =
        new GuardSettings(
            OptionalInt.empty(),
            OptionalInt.empty(),
            Optional.empty(),
            OptionalInt.empty(),
            Optional.of(new TtlRange(TTL_SECONDS, TTL_SECONDS)),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    operate(new Command.SetGuards(ZONE, Optional.empty(), isOn ? guards : GuardSettings.NONE));
  }

  private void setStages(boolean isOn) {
    RollOutPolicy policy =
        new RollOutPolicy(List.of(40, 100), Duration.ofMinutes(5), Gate.APPROVAL);
    operate(new Command.SetRollOutPolicy(ZONE, Optional.of(policy).filter(_ -> isOn)));
  }

  private int ttl() {
    return random.happens(0.15) ? REFUSED_TTL_SECONDS : TTL_SECONDS;
  }

  /// An address that no other write has.
  private RecordSet address(int ttlSeconds) {
    addresses++;
    return RecordSet.of(
        RecordType.A,
        ttlSeconds,
        Rdata.of(new byte[] {10, 0, (byte) (addresses >> 8), (byte) addresses}));
  }

  private static RecordSet text(int ttlSeconds) {
    return RecordSet.of(RecordType.TXT, ttlSeconds, Rdata.of(new byte[] {1, 'x'}));
  }

  /// At least one of `names`.
  private List<DomainName> some(List<DomainName> names) {
    DomainName certain = random.pick(names);
    return names.stream().filter(it -> it.equals(certain) || random.happens(0.4)).toList();
  }

  private static List<DomainName> below(DomainName top, String labels) {
    return Stream.of(labels.split(" ")).map(it -> DomainName.of(it + "." + top)).toList();
  }
}
