package dev.holdfast.spec.conformance.machine;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.spec.conformance.Counterpart;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.zone.NameState;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The state machine in the terms of `Repairs.tla`.
final class RepairsMachine implements Counterpart<Sender> {

  private static final DomainName NAME = Numbers.owner("a");
  private static final Command.Held HELD = new Command.Held.Endpoints(List.of(NAME));

  @Override
  public Sender start() {
    Sender joined =
        Sender.EMPTY.withZone(Numbers.APEX).with(SourceCommands.join("", SourceCommands.SOURCE));
    Sender checked = WantedValues.reporting(joined, Map.of(1, true, 2, true, 3, true));
    Sender first = SourceCommands.withLivePlan(checked, 1, files("pair", WantedValues.NONE));
    return SourceCommands.withLivePlan(first, 2, files("wide", WantedValues.NONE));
  }

  private static List<Command.Desired> files(String definition, String text) {
    return List.of(new WantedValues.Entry(definition, text).at("a"));
  }

  @Override
  public Sender after(Sender store, String action, List<Object> arguments) {
    return switch (action) {
      case "ChangeHealth" -> changeHealth(store, (Integer) arguments.getFirst());
      case "Refresh" -> store.with(new Command.Refresh(List.of(NAME)));
      case "EnactPlan" ->
          SourceCommands.withSealedPlan(store, 3, files("wide", "text")).enactingNewestPlan();
      case "Put" -> {
        RecordSet set =
            new RecordSet(
                RecordType.A,
                (Integer) arguments.get(1),
                Sender.values(Sender.members(arguments.getFirst(), Integer.class)));
        Command.Put put = new Command.Put(NAME, set, (Boolean) arguments.getLast());
        yield store.trying(
            Sender.ROOT, new Command.PutRecordSets(List.of(put), List.of(), List.of()));
      }
      case "RollBack" -> rollBack(store, new Command.Destination.Previous());
      case "RollBackToLive" ->
          rollBack(
              store,
              new Command.Destination.Generation(
                  store.state().zones().at(NAME).endpoint().orElseThrow().live().generation()));
      case "Freeze" -> store.trying(Sender.ROOT, new Command.Freeze(HELD));
      case "Unfreeze" -> store.with(new Command.Unfreeze(HELD));
      default -> throw new IllegalArgumentException("Repairs has no action " + action);
    };
  }

  private static Sender changeHealth(Sender store, int backend) {
    boolean wasDown =
        store.state().verdicts().ballots(WantedValues.check(backend)).stream()
            .anyMatch(it -> it.verdict().isDown());
    return WantedValues.reporting(store, Map.of(backend, wasDown));
  }

  private static Sender rollBack(Sender store, Command.Destination destination) {
    return store.trying(
        Sender.ROOT,
        new Command.RollBack(
            new Command.Selection.Endpoints(List.of(NAME)), destination, List.of(), true));
  }

  @Override
  public Object compared(Sender store) {
    NameState name = store.state().zones().at(NAME);
    RecordSet answer = name.contents().find(RecordType.A).orElseThrow();
    Optional<RecordSet> pool = name.definition().pooled(RecordType.A).map(PooledSet::whole);
    NameCondition condition = WantedValues.index(List.of(store)).abnormal().get(NAME);
    return Map.of(
        "wanted",
        Map.of(
            "values",
            Sender.numbers(pool.orElse(answer).rdata()),
            "ttl",
            answer.ttlSeconds(),
            "isPool",
            pool.isPresent()),
        "answer",
        store.addressesAt(NAME),
        "freeze",
        store
            .state()
            .freezes()
            .ofEndpoint(NAME)
            .map(it -> it.isOfRollBack() ? "rollback" : "operator")
            .orElse("none"),
        "hasText",
        name.contents().has(RecordType.TXT),
        "isListed",
        condition != null && condition.kind() == NameCondition.Kind.STATIC);
  }
}
