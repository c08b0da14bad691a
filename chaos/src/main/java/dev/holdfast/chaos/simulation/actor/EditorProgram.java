package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.access.Scope;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// An operator who gets in the planners' way: changes their names manually, rolls them back,
/// abandons their plans, and sets and lifts freezes, guards and drains.
final class EditorProgram implements Process.Program {
  @Override
  public void run(Process me) {
    Client client = new Client(me);
    OperatorProgram.create(me, client, SimulatedNames.RECONCILED);
    long longestPause = me.random().between(1_000_000, 8_000_000);
    while (true) {
      me.sleep(me.random().between(10_000, longestPause));
      try {
        act(client, me.random());
      } catch (UnreachableException trouble) {
        me.log(() -> "gives up: no node answered");
      }
    }
  }

  private static void act(Client client, SeededRandom random) {
    DomainName owner = random.pick(SimulatedNames.RECONCILED_NAMES);
    switch (random.below(14)) {
      case 0, 1, 2 -> put(client, owner, random);
      case 3 ->
          client.call(
              new Command.DeleteRecordSets(
                  List.of(new Command.Deletion(owner, Optional.of(RecordType.TXT))),
                  List.of(),
                  List.of()),
              "");
      case 4 ->
          client.call(
              new Command.RollBack(
                  new Command.Selection.Endpoints(List.of(owner)),
                  new Command.Destination.Previous(),
                  List.of(),
                  random.happens(0.3)),
              "it was better before");
      case 5 -> plan(client, owner, random);
      case 6, 7 -> abandon(client, random);
      case 8, 9 -> client.call(new Command.Freeze(random.pick(held())), "looking into it");
      case 10 -> setGuards(client, OperatorProgram.guards(random));
      case 11 -> drain(client, random);
      case 12 -> undrain(client, random);
      default -> lift(client);
    }
  }

  /// Contents that the files can have too, or others.
  private static RecordSets contents(SeededRandom random) {
    return new PlanSources.Entry(false, random.below(3), random.below(3))
        .contents(Set.of(random.below(8)));
  }

  private static void put(Client client, DomainName owner, SeededRandom random) {
    Command.Put put = new Command.Put(owner, random.pick(contents(random).asList()));
    client.call(new Command.PutRecordSets(List.of(put), List.of(), List.of()), "");
  }

  private static void plan(Client client, DomainName owner, SeededRandom random) {
    if (client.call(new Command.OpenPlan(), "").outcome() instanceof Outcome.PlanOpened opened) {
      List<Command.Desired> desired = List.of(new Command.Desired(owner, contents(random)));
      SubmitterProgram.submit(client, opened.generation(), desired, random);
    }
  }

  private static void abandon(Client client, SeededRandom random) {
    List<Plan.Sealed> plans =
        client.read().plans().sealedNewestFirst().stream()
            .filter(plan -> plan.origin().isPlanner())
            .limit(2)
            .toList();
    if (!plans.isEmpty()) {
      client.call(new Command.AbandonPlan(random.pick(plans).generation()), "it looks wrong");
    }
  }

  /// Drains a backend in the planners' zone, or for a short time in a zone that is not theirs.
  private static void drain(Client client, SeededRandom random) {
    List<Network> backend =
        List.of(Network.of("127.9.0.%d/32".formatted(1 + random.below(PlanSources.FAILING))));
    client.call(
        random.happens(0.7)
            ? new Command.Drain(backend, List.of(PlanSources.RECONCILED), Optional.empty())
            : new Command.Drain(
                backend,
                List.of(new Scope.Suffix(SimulatedNames.DIRECT)),
                Optional.of(Duration.ofSeconds(random.between(1, 120)))),
        "maintenance");
  }

  private static void undrain(Client client, SeededRandom random) {
    List<Long> drains = List.copyOf(client.read().drains().byId().keySet());
    if (!drains.isEmpty()) {
      client.call(new Command.Undrain(random.pick(drains)), "maintenance is over");
    }
  }

  private static List<Command.Held> held() {
    List<Command.Held> held = new ArrayList<>();
    held.add(new Command.Held.WholeZone(SimulatedNames.RECONCILED));
    SimulatedNames.RECONCILED_NAMES.forEach(
        owner -> held.add(new Command.Held.Endpoints(List.of(owner))));
    return held;
  }

  private static void setGuards(Client client, GuardSettings guards) {
    client.call(new Command.SetGuards(SimulatedNames.RECONCILED, Optional.empty(), guards), "");
  }

  /// Ends all freezes and guards of the zone.
  static void lift(Client client) {
    held().forEach(held -> client.call(new Command.Unfreeze(held), "seen enough"));
    setGuards(client, GuardSettings.NONE);
  }
}
