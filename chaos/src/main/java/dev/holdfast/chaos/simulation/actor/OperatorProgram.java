package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.VelocityLimit;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// Operators: create zones, set guards, freeze and unfreeze, roll back, and override guards where
/// intended.
final class OperatorProgram implements Process.Program {

  private static final Duration OVERRIDE_VALID = Duration.ofMinutes(2);

  @Override
  public void run(Process me) {
    Client client = new Client(me);
    found(me, client);
    while (true) {
      me.sleep(me.random().between(500_000, 6_000_000));
      try {
        act(me, client);
      } catch (UnreachableException trouble) {
        me.log(() -> "gives up: no node answered");
      }
    }
  }

  private static void found(Process me, Client client) {
    for (DomainName zone :
        List.of(SimulatedNames.PLANNED, SimulatedNames.DIRECT, SimulatedNames.SPARE)) {
      create(me, client, zone);
    }
    try {
      setGuards(me, client);
    } catch (UnreachableException trouble) {
      me.log(() -> "leaves the zone without guards: no node answered");
    }
  }

  /// Creates a zone, however long that takes.
  static void create(Process me, Client client, DomainName zone) {
    while (true) {
      try {
        client.call(SimulatedNames.creation(zone), "");
        return;
      } catch (UnreachableException trouble) {
        me.log(() -> "tries again to make zone " + zone);
      }
    }
  }

  private static void act(Process me, Client client) {
    SeededRandom random = me.random();
    switch (random.below(15)) {
      case 0, 1 -> freeze(me, client);
      case 2, 3 -> rollBack(client, random);
      case 4, 11 -> setGuards(me, client);
      case 5, 13, 14 -> retire(client, random);
      case 6, 7 -> remakeSpare(client, random);
      case 12 -> importZone(client, random);
      case 8 ->
          client.call(new Command.SetHistoryLimit(SimulatedNames.PLANNED, random.below(4)), "");
      case 9 -> cleanUp(client);
      default -> fillSpare(client, random);
    }
  }

  /// Freezes a name or zone, and unfreezes it after a while.
  private static void freeze(Process me, Client client) {
    SeededRandom random = me.random();
    Command.Held held =
        switch (random.below(5)) {
          case 0 -> new Command.Held.WholeStore();
          case 1 -> new Command.Held.WholeZone(SimulatedNames.PLANNED);
          default -> new Command.Held.Endpoints(List.of(random.pick(SimulatedNames.planned())));
        };
    client.call(new Command.Freeze(held), "looking into it");
    me.sleep(random.skewed(100_000, 20_000_000));
    client.call(new Command.Unfreeze(held), "seen enough");
  }

  private static void rollBack(Client client, SeededRandom random) {
    DomainName owner = random.pick(SimulatedNames.planned());
    boolean freeze = random.happens(0.5);
    client.call(
        new Command.RollBack(
            new Command.Selection.Endpoints(List.of(owner)),
            new Command.Destination.Previous(),
            List.of(),
            freeze),
        "it was better before");
    if (freeze) {
      client.call(new Command.Unfreeze(new Command.Held.Endpoints(List.of(owner))), "");
    }
  }

  private static void setGuards(Process me, Client client) {
    GuardSettings guards =
        me.environment().behaviour().guardsOnlyShare()
            ? onlyShare(me.random())
            : guards(me.random());
    client.call(new Command.SetGuards(SimulatedNames.PLANNED, Optional.empty(), guards), "");
  }

  private static GuardSettings onlyShare(SeededRandom random) {
    GuardSettings none = GuardSettings.NONE;
    return new GuardSettings(
        none.minAddresses(),
        none.maxRemovalPercent(),
        none.velocity(),
        OptionalInt.of(20 + random.below(50)),
        none.ttlRange(),
        none.bothFamilies(),
        none.allowedNetworks());
  }

  static GuardSettings guards(SeededRandom random) {
    GuardSettings none = GuardSettings.NONE;
    Optional<VelocityLimit> velocity =
        random.happens(0.5)
            ? Optional.of(
                new VelocityLimit(30 + random.below(70), Duration.ofSeconds(random.between(5, 60))))
            : Optional.empty();
    boolean limitsChanges = random.happens(0.5);
    GuardSettings settings =
        new GuardSettings(
            random.happens(0.3) ? OptionalInt.of(1 + random.below(2)) : OptionalInt.empty(),
            random.happens(0.3) ? OptionalInt.of(50 + random.below(50)) : OptionalInt.empty(),
            velocity,
            limitsChanges ? OptionalInt.of(20 + random.below(80)) : OptionalInt.empty(),
            none.ttlRange(),
            none.bothFamilies(),
            none.allowedNetworks(),
            limitsChanges && random.happens(0.5)
                ? Optional.of(Duration.ofSeconds(random.between(5, 60)))
                : Optional.empty());
    return random.happens(0.4) ? none : settings;
  }

  /// Cleans up, and forgets all deleted names that nothing needs.
  private static void cleanUp(Client client) {
    client.call(
        new Command.CleanUp(1, Duration.ofSeconds(20), Optional.of(Duration.ZERO)), "tidying");
  }

  /// Retires a name, which needs an override. Late plans may have that name.
  private static void retire(Client client, SeededRandom random) {
    DomainName owner =
        random.pick(random.happens(0.5) ? SimulatedNames.DIRECT_NAMES : SimulatedNames.ofPlans());
    override(client, "never-empty", owner)
        .ifPresent(id ->
            client.call(
                new Command.DeleteRecordSets(
                    List.of(new Command.Deletion(owner, Optional.empty())), List.of(), List.of(id)),
                "retired"));
    cleanUp(client);
  }

  private static void remakeSpare(Client client, SeededRandom random) {
    List<Long> overrides =
        override(client, Rule.ZONE_NOT_EMPTY, SimulatedNames.SPARE).map(List::of).orElse(List.of());
    client.call(new Command.DeleteZone(SimulatedNames.SPARE, overrides), "no longer needed");
    client.call(SimulatedNames.creation(SimulatedNames.SPARE), "needed after all");
    fillSpare(client, random);
  }

  /// Imports a new zone; another one may be deleted meanwhile.
  private static void importZone(Client client, SeededRandom random) {
    client.call(
        new Command.DeleteZone(
            SimulatedNames.IMPORTED,
            override(client, Rule.ZONE_NOT_EMPTY, SimulatedNames.IMPORTED)
                .map(List::of)
                .orElse(List.of())),
        "to be imported anew");
    if (client.call(new Command.OpenPlan(), "").outcome() instanceof Outcome.PlanOpened opened
        && SubmitterProgram.submit(
            client, opened.generation(), SimulatedNames.file(random), random)) {
      if (random.happens(0.5)) {
        remakeSpare(client, random);
      }
      Command.CreateZone zone = SimulatedNames.creation(SimulatedNames.IMPORTED);
      client.call(
          new Command.ImportZone(
              zone.zone(), zone.soa(), zone.serial(), opened.generation(), List.of()),
          "zone file");
    }
  }

  private static void fillSpare(Client client, SeededRandom random) {
    DomainName owner = random.pick(SimulatedNames.SPARE_NAMES);
    client.call(
        new Command.PutRecordSets(
            List.of(new Command.Put(owner, SimulatedNames.addresses(RecordType.A, random))),
            List.of(),
            List.of()),
        "");
  }

  private static Optional<Long> override(Client client, String rule, DomainName name) {
    Command grant = new Command.GrantOverride(List.of(rule), List.of(name), OVERRIDE_VALID, 1);
    return client.call(grant, "meant").outcome() instanceof Outcome.OverrideGranted granted
        ? Optional.of(granted.override())
        : Optional.empty();
  }
}
