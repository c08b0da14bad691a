package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.chaos.simulation.single.Store;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.GateAnswer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// Everything that happens to the agents. Each run has its own mix of these actions, so that some
/// runs have long series of a few kinds.
final class People {
  private final World world;
  private final Store store;
  private final Judges judges;
  private final Fleet agents;
  private final Operator operator;
  private final List<Repository> repositories;
  private final SeededRandom random;
  private final List<Runnable> actions = new ArrayList<>();

  People(
      World world,
      Store store,
      Judges judges,
      Fleet agents,
      List<Repository> repositories,
      SeededRandom random) {
    this.world = world;
    this.store = store;
    this.judges = judges;
    this.agents = agents;
    this.operator = new Operator(world, store, judges);
    this.repositories = repositories;
    this.random = random;
    Stream.<Runnable>of(
            this::commit, this::deliver, this::deliver, this::stepSomeAgent, agents::round)
        .forEach(action -> actions.addAll(Collections.nCopies(2 + random.below(4), action)));
    Stream.<Runnable>of(
            () -> someRepository().revert(),
            this::forcePush,
            this::restart,
            this::replaceClone,
            this::repeatJob,
            this::accept,
            this::hold,
            this::abandon,
            this::editManually,
            this::rollBack,
            this::backUpOrRestore,
            this::letTimePass)
        .forEach(action ->
            actions.addAll(Collections.nCopies(random.pick(List.of(0, 0, 1, 3)), action)));
    if (!store.state().has(Feature.SOURCES)) {
      actions.addAll(Collections.nCopies(3, this::upgrade));
    }
  }

  void useStages() {
    operator.setStages();
    actions.addAll(
        Collections.nCopies(
            3,
            () ->
                operator.moveRollOut(
                    random.happens(0.4) ? GateAnswer.Verdict.FAILED : GateAnswer.Verdict.PASSED)));
  }

  void act() {
    random.pick(actions).run();
  }

  private Repository someRepository() {
    return random.pick(repositories);
  }

  private Optional<Machine> someMachine() {
    return Optional.of(agents.machines).filter(it -> !it.isEmpty()).map(random::pick);
  }

  private Snapshot recent(Repository repository) {
    return repository.at(before(repository.lastPosition() + 1));
  }

  private int before(int position) {
    return Math.max(0, position - 1 - (int) random.skewed(0, position));
  }

  /// Teams that share a name need `--source`, as the drift would tell them.
  private void commit() {
    Repository repository = someRepository();
    boolean mayShare =
        repositories.stream().noneMatch(it -> it.team.source().isEmpty())
            && agents.machines.stream().noneMatch(Machine::isOfEarlierRelease);
    repository.commit(files -> {
      for (int left = random.pick(List.of(0, 1, 1, 1, 2, 3)); left > 0; left--) {
        repository.team.layout().edit(files, mayShare, random);
      }
    });
  }

  private void forcePush() {
    someRepository().forceBack(1 + random.below(2));
  }

  private void deliver() {
    Repository repository = someRepository();
    List<Machine> machines = agents.machinesOf(repository);
    if (machines.isEmpty()) {
      step(agents.job(repository.tip()));
      return;
    }
    Machine machine = random.pick(machines);
    machine.checkOut(
        random.happens(0.7)
            ? repository.lastPosition()
            : (int) random.between(machine.position(), repository.lastPosition()));
    if (random.happens(0.7)) {
      step(new Fleet.Agent(machine.caller(), machine::work));
    }
  }

  private void stepSomeAgent() {
    step(random.pick(agents.all()));
  }

  private void step(Fleet.Agent agent) {
    agent.stepAtRandom(random);
  }

  private void restart() {
    someMachine().ifPresent(it -> it.restart(random.happens(0.3)));
  }

  private void replaceClone() {
    someMachine()
        .ifPresent(machine -> {
          world.count(Situation.OLD_CLONE);
          machine.checkOut(before(machine.position()));
          if (random.happens(0.7)) {
            machine.restart(random.happens(0.5));
          }
        });
  }

  private void repeatJob() {
    Repository repository = someRepository();
    if (!repository.team.source().isEmpty()) {
      step(agents.job(recent(repository)));
    }
  }

  private void accept() {
    operator.accept(someMachine().map(Machine::files).orElseGet(() -> recent(someRepository())));
  }

  private DomainName someName() {
    return random.pick(someRepository().team.layout().names);
  }

  private void hold() {
    switch (random.below(5)) {
      case 0 -> operator.liftFreezesAndGuard();
      case 1 -> operator.guard(OptionalInt.of(1));
      default -> operator.freeze(someName());
    }
  }

  private void abandon() {
    store.state().plans().sealedNewestFirst().stream()
        .skip(random.pick(List.of(0, 0, 1)))
        .findFirst()
        .ifPresent(plan -> operator.send(new Command.AbandonPlan(plan.generation())));
  }

  private void editManually() {
    Repository repository = someRepository();
    DomainName owner = random.pick(repository.team.layout().names);
    RecordSets earlier = recent(repository).at(owner);
    switch (random.below(5)) {
      case 0 -> operator.send(new Command.GiveBack(Layout.ALL));
      case 1 ->
          Optional.of(owner)
              .filter(judges.ledger()::isInAHead)
              .filter(_ -> earlier.has(RecordType.A))
              .ifPresent(operator::delete);
      default -> {
        if (!earlier.isEmpty() && !store.state().zones().contents(owner).isEmpty()) {
          operator.put(owner, earlier);
        }
      }
    }
  }

  private void rollBack() {
    DomainName owner = someName();
    if (!store.state().zones().contents(owner).isEmpty()) {
      operator.rollBack(
          random.happens(0.5)
              ? new Command.Selection.Endpoints(List.of(owner))
              : new Command.Selection.LiveFrom(store.state().zones().at(owner).generation()));
    }
  }

  private void backUpOrRestore() {
    if (random.happens(0.5)) {
      judges.backUp();
    } else {
      judges.restore();
    }
  }

  private void letTimePass() {
    world.pass(Duration.ofSeconds(random.pick(List.of(11, 21, 61))));
  }

  /// The manual asks for the nodes first, and some people begin with a planner.
  private void upgrade() {
    if (store.state().has(Feature.SOURCES) || random.happens(0.2)) {
      someMachine().ifPresent(Machine::upgrade);
    } else {
      judges.upgrade();
    }
  }
}
