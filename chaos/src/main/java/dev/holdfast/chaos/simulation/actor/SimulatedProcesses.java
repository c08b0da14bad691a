package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.chaos.simulation.engine.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// All processes of one run: two planners, three enactors, and the other clients.
public final class SimulatedProcesses {

  /// Smaller numbers in the network belong to nodes.
  private static final int FIRST_NETWORK_ID = 100;

  private record Role(String name, Process.Program program) {}

  private static final List<Role> ROLES =
      List.of(
          new Role("enactor-1", new EnactorProgram()),
          new Role("enactor-2", new EnactorProgram()),
          new Role("enactor-3", new EnactorProgram()),
          new Role("planner-1", new PlannerProgram()),
          new Role("planner-2", new PlannerProgram()),
          new Role("author", new AuthorProgram()),
          new Role("editor", new EditorProgram()),
          new Role("submitter-1", new SubmitterProgram()),
          new Role("submitter-2", new SubmitterProgram()),
          new Role("writer-1", new WriterProgram()),
          new Role("writer-2", new WriterProgram()),
          new Role("operator", new OperatorProgram()),
          new Role("claimant", new ClaimantProgram()),
          new Role("reader", new SessionProgram()),
          new Role("hoarder", new LargePlanProgram()));

  private static final int ENACTORS = 3;

  private SimulatedProcesses() {}

  public static int size() {
    return ROLES.size();
  }

  /// The numbers of the enactors among all processes.
  public static List<Integer> enactors() {
    return IntStream.range(0, ENACTORS).boxed().toList();
  }

  public static List<String> names() {
    return ROLES.stream().map(Role::name).toList();
  }

  public static boolean isEnactor(Process process) {
    return process.networkId() < FIRST_NETWORK_ID + ENACTORS;
  }

  /// Whether it is an enactor or a planner. These go on after the faults have ended.
  public static boolean isAgent(Process process) {
    return isEnactor(process) || PlanSources.PLANNERS.contains(process.name());
  }

  public static List<Process> of(Environment environment, SeededRandom random) {
    List<Process> processes = new ArrayList<>();
    for (Role role : ROLES) {
      processes.add(
          new Process(
              environment,
              role.name(),
              FIRST_NETWORK_ID + processes.size(),
              random.fork(role.name()),
              role.program()));
    }
    return processes;
  }

  /// The process that publishes a plan for all endpoints at the end, when only a quorum is left.
  public static Process recoveryProcess(
      Environment environment, SeededRandom random, RecoveryCheck recoveryCheck) {
    return new Process(
        environment,
        "rescuer",
        FIRST_NETWORK_ID + ROLES.size(),
        random.fork("rescuer"),
        recoveryCheck);
  }

  /// The process that plays the gate and the operator of rollouts.
  public static Process stager(
      Environment environment, SeededRandom random, RollOutProgram program) {
    return new Process(
        environment, "stager", FIRST_NETWORK_ID + ROLES.size() + 2, random.fork("stager"), program);
  }

  /// The process that proposes the leader's refreshes.
  public static Process refresher(Environment environment, SeededRandom random) {
    return new Process(
        environment,
        "refresher",
        FIRST_NETWORK_ID + ROLES.size() + 3,
        random.fork("refresher"),
        new RefresherProgram());
  }

  /// The process that lifts what holds the planners back at the end.
  public static Process clearer(Environment environment, SeededRandom random, Clearance clearance) {
    return new Process(
        environment,
        "clearer",
        FIRST_NETWORK_ID + ROLES.size() + 1,
        random.fork("clearer"),
        clearance);
  }
}
