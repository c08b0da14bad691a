package dev.holdfast.spec.conformance.machine;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.spec.conformance.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;

/// Plan 2 adds two names below a wildcard, with a wrong A record. Plan 3 has the same records.
/// Either plan creates a name, and operators put other record sets there. After the rollback of
/// plan 2, the wrong record stays only where the name would have no address without it.
///
/// Both plans also wait at one other name, so that the rollback always has something to reject.
final class AddedNamesScenario implements Scenario<AddedNamesScenario.World> {
  private static final List<String> NAMES = List.of("a", "b");
  private static final int WRONG = 2;
  private static final int LATER = 3;
  private static final PSet<String> ADDRESS = HashTreePSet.singleton("A");

  /// @param creators the plan that has created each name
  record World(Sender store, PMap<String, Integer> creators, boolean isRolledBack) {}

  @Override
  public World start() {
    Sender joined =
        Sender.EMPTY.withZone(Numbers.APEX).with(SourceCommands.join("", SourceCommands.SOURCE));
    Sender covered = SourceCommands.withLivePlan(joined, 1, List.of(address("*", 1)));
    Sender wrong = SourceCommands.withSealedPlan(covered, WRONG, entries(1));
    return new World(
        SourceCommands.withSealedPlan(wrong, LATER, entries(2)), HashTreePMap.empty(), false);
  }

  private static List<Command.Desired> entries(int otherAddress) {
    return Stream.concat(
            NAMES.stream().map(it -> address(it, 3)), Stream.of(address("other", otherAddress)))
        .toList();
  }

  private static Command.Desired address(String name, int number) {
    return new Command.Desired(Numbers.owner(name), Sender.contents(List.of(number)));
  }

  @Override
  public List<Step<World>> steps(World world) {
    if (world.isRolledBack()) {
      return List.of();
    }
    List<Step<World>> steps = new ArrayList<>(List.of(rollBack(world)));
    for (String name : NAMES) {
      if (world.creators().containsKey(name)) {
        Stream.of("AAAA", "TXT")
            .filter(type -> !types(world).get(name).contains(type))
            .forEach(type -> steps.add(put(world, name, type)));
      } else {
        Stream.of(WRONG, LATER).forEach(plan -> steps.add(enact(world, plan, name)));
      }
    }
    return steps;
  }

  private static Step<World> enact(World world, int plan, String name) {
    Sender store = world.store().enacting(Numbers.generation(plan), Numbers.owner(name));
    World next = new World(store, world.creators().plus(name, plan), false);
    return new Step<>(
        "enact plan %d at %s".formatted(plan, name),
        next,
        types(next).equals(types(world).plus(name, ADDRESS)));
  }

  private static Step<World> put(World world, String name, String type) {
    RecordSet addresses = RecordSet.of(RecordType.AAAA, Sender.TTL_SECONDS, Rdata.of(new byte[16]));
    Command put =
        type.equals("TXT")
            ? UndoMachine.put(name, type)
            : new Command.PutRecordSets(
                List.of(new Command.Put(Numbers.owner(name), addresses)), List.of(), List.of());
    World next = new World(world.store().with(put), world.creators(), false);
    return new Step<>(
        "put %s at %s".formatted(type, name),
        next,
        types(next).equals(types(world).plus(name, types(world).get(name).plus(type))));
  }

  /// A TXT record alone would hide the wildcard, so never-empty keeps the address beside it.
  private static Step<World> rollBack(World world) {
    Sender store = world.store().rollingBack(Numbers.generation(WRONG), Optional.empty());
    World next = new World(store, world.creators(), true);
    boolean isUndone =
        NAMES.stream()
            .allMatch(name -> {
              PSet<String> had = types(world).get(name);
              return types(next)
                  .get(name)
                  .equals(had.equals(ADDRESS.plus("TXT")) ? had : had.minus("A"));
            });
    return new Step<>("roll back", next, isUndone);
  }

  @Override
  public Object key(World world) {
    return List.of(types(world), world.creators(), world.isRolledBack());
  }

  private static PMap<String, PSet<String>> types(World world) {
    Map<String, PSet<String>> types =
        NAMES.stream().collect(Collectors.toMap(it -> it, it -> types(world.store(), it)));
    return HashTreePMap.from(types);
  }

  private static PSet<String> types(Sender store, String name) {
    return HashTreePSet.from(
        store.state().zones().contents(Numbers.owner(name)).asList().stream()
            .map(it -> it.type().toString())
            .toList());
  }
}
