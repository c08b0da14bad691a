package dev.holdfast.chaos.simulation.sources;

import static dev.holdfast.chaos.simulation.sources.Layout.RED;
import static dev.holdfast.chaos.simulation.sources.Layout.address;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.simulation.QuietAgents;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.chaos.simulation.single.Store;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.State;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Which waiting names planners and jobs repeat in their next plan. `MutantsIT` runs the public
/// scripts with the bugs that they must find.
@ExtendWith(QuietAgents.class)
public class RepeatedNamesTest {
  /// The share of the zone that is two names.
  private static final OptionalInt TWO_NAMES = OptionalInt.of(12);

  private final SeededRandom random = new SeededRandom(0);
  private final World world = new World(1, false);
  private final Store store = world.newStore(State.begunIn(Formats.NEWEST));
  private final Judges judges = Judges.of(world, store);
  private final Fleet agents = new Fleet(world, store, judges, 1000, random);
  private final Operator operator = new Operator(world, store, judges);
  private final Repository red =
      new Repository(new Team(RED, Team.Order.GIT, "red"), world, random);

  @Test
  void anUnrelatedCommitLeavesAFrozenAtomicPlanWhole() {
    begin(2);
    operator.guard(OptionalInt.of(50));
    operator.freeze(RED.name("n2"));
    submitAtomically("n1 n2");
    agents.machines.getFirst().restart(false);
    publish("o1", 2);
    assertThat(changed()).containsExactly("o1");

    operator.liftFreezesAndGuard();
    agents.rest();
    assertThat(changed()).containsExactly("n1", "n2", "o1");
  }

  @Test
  public void anUnrelatedCommitLeavesAnAtomicPlanWholeThatIsLargerThanAStage() {
    begin(2);
    operator.setStages();
    submitAtomically("n1 n2 n3");
    publish("o1", 2);
    assertThat(changed()).containsExactly("o1");
  }

  @Test
  public void anEditOfOneNameDoesNotCutARefusedAtomicPlanDownToPartsThatPass() {
    begin(1);
    operator.guard(TWO_NAMES);
    submitAtomically("n1 n2 n3");
    publish("n1", 3);
    assertThat(changed()).isEmpty();
  }

  @Test
  public void aNameThatOnlyAFreezeHoldsStaysInItsOwnPlan() {
    begin(1);
    operator.guard(TWO_NAMES);
    operator.freeze(RED.name("n1"));
    publish("n1", 2);
    publish("n2 n3", 2);
    assertThat(changed()).containsExactly("n2", "n3");
  }

  @Test
  public void frozenNamesThatTheBudgetHoldsTooAreRepeatedAfterARestart() {
    begin(1);
    operator.guard(TWO_NAMES);
    operator.freeze(RED.name("n1"));
    operator.freeze(RED.name("n2"));
    publish("n1 n2 n3", 2);
    agents.machines.getFirst().restart(true);
    publish("n3", 3);
    assertThat(changed()).isEmpty();
  }

  @Test
  public void namesThatWaitForAStageAreRepeatedBeforeTheStageIsFull() {
    begin(1);
    operator.setStages();
    for (String labels : List.of("n1 n2 n3", "o1")) {
      commit(labels, 2);
      agents.machines.getFirst().pull();
      agents.machines.getFirst().step();
    }
    assertThat(store.state().plans().sealedNewestFirst().getFirst().contents().endpoints().size())
        .isEqualTo(4);
  }

  @Test
  public void aJobWithAnUnrelatedCommitLeavesAWaitingAtomicPlanWhole() {
    begin(0);
    operator.freeze(RED.name("n2"));
    submitAtomically("n1 n2");
    red.commit(_ -> {});
    deliver();
    publish("o1", 2);
    assertThat(changed()).containsExactly("o1");
  }

  @Test
  public void aJobThatEditsOneNameOfARefusedAtomicPlanRepeatsTheOthers() {
    begin(0);
    operator.guard(TWO_NAMES);
    submitAtomically("n1 n2 n3");
    publish("n3", 3);
    assertThat(changed()).isEmpty();
  }

  private void begin(int planners) {
    operator.createZones();
    for (int i = 0; i < planners; i++) {
      agents.addMachine(red, false);
    }
    deliver();
  }

  private void commit(String labels, int address) {
    red.commit(files ->
        Stream.of(labels.split(" ")).forEach(it -> files.put(RED.name(it), address(address))));
  }

  private void submitAtomically(String labels) {
    commit(labels, 2);
    agents.atomicJob(red.tip()).step();
    agents.machines.forEach(Machine::pull);
    agents.rest();
    assertThat(changed()).isEmpty();
  }

  private void publish(String labels, int address) {
    commit(labels, address);
    deliver();
  }

  /// Without planners, a job submits the newest commit.
  private void deliver() {
    if (agents.machines.isEmpty()) {
      agents.job(red.tip()).step();
    }
    agents.machines.forEach(Machine::pull);
    agents.rest();
  }

  /// The labels whose address is no longer that of the first commit.
  private List<String> changed() {
    return Stream.of("n1", "n2", "n3", "o1")
        .filter(it -> !store.state().zones().contents(RED.name(it)).equals(address(1)))
        .toList();
  }
}
