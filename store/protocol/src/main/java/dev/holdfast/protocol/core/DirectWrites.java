package dev.holdfast.protocol.core;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Placeholder;
import dev.holdfast.zone.Edit;
import dev.holdfast.zone.NameState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// `WriteDirectly` in `Holdfast.tla`: puts, deletions and transactions, which need no plan.
///
/// Each command first turns its record sets into the whole next contents of its names, which are
/// the model's `change`. [#writeDirectly] then draws a generation and writes in the same step, at
/// all names or at none. That generation is the newest, so it passes every fence, and raises these
/// fences above all plans that exist.
public final class DirectWrites {

  private DirectWrites() {}

  public static Transition putRecordSets(
      State state, Command.PutRecordSets command, DirectRules rules) {
    Map<DomainName, WantedContents> wanted = new LinkedHashMap<>();
    List<Refusal> refusals = rules.refusalsOfRequest(command.expectations());
    put(state, command.puts(), wanted, refusals);
    LiveWriter.Result written = writeDirectly(state, wanted, refusals, rules);
    return concluded(
        state, written, generation -> new Outcome.RecordSetsPut(generation, written.enacted()));
  }

  public static Transition deleteRecordSets(
      State state, Command.DeleteRecordSets command, DirectRules rules) {
    Map<DomainName, WantedContents> wanted = new LinkedHashMap<>();
    List<Refusal> refusals = rules.refusalsOfRequest(command.expectations());
    delete(state, command.deletions(), wanted, rules);
    int deleted = 0;
    for (WantedContents one : wanted.values()) {
      deleted += one.before().wanted().contents().size() - one.stated().size();
    }
    wanted.values().removeIf(one -> !one.isChange());
    if (refusals.isEmpty() && wanted.isEmpty()) {
      return Transition.of(state, new Outcome.RecordSetsDeleted(0, 0));
    }
    int recordSets = deleted;
    return concluded(
        state,
        writeDirectly(state, wanted, refusals, rules),
        generation -> new Outcome.RecordSetsDeleted(generation, recordSets));
  }

  /// Compares, and then carries out one of the two branches in the same step.
  public static Transition transact(State state, Command.Transact command, DirectRules rules) {
    List<Refusal> refusals = rules.refusalsOfRequest(List.of());
    boolean held = command.comparisons().stream().allMatch(rules::holds);
    Command.Branch branch = held ? command.then() : command.otherwise();
    Map<DomainName, WantedContents> wanted = new LinkedHashMap<>();
    delete(state, branch.deletions(), wanted, rules);
    put(state, branch.puts(), wanted, refusals);
    dropDeletionsOfNothing(state, branch, wanted);
    if (refusals.isEmpty() && wanted.isEmpty()) {
      return Transition.of(state, new Outcome.Transacted(held, 0, 0));
    }
    LiveWriter.Result written = writeDirectly(state, wanted, refusals, rules);
    return concluded(
        state, written, generation -> new Outcome.Transacted(held, generation, written.enacted()));
  }

  /// Writes all of `wanted` under one new generation, or nothing if any part is refused.
  ///
  /// @param refusals the refusals that the command has found before the write
  private static LiveWriter.Result writeDirectly(
      State state,
      Map<DomainName, WantedContents> wanted,
      List<Refusal> refusals,
      DirectRules rules) {
    if (!refusals.isEmpty()) {
      return LiveWriter.Result.nothing(state, List.of(), refusals);
    }
    State drawn = state.drawingGeneration();
    LiveWriter writer =
        new LiveWriter(drawn, drawn.lastGeneration(), Command.Mode.ATOMIC, rules.ofWrite(drawn));
    for (WantedContents one : wanted.values()) {
      NameState name = one.before();
      writer.write(name, Edit.of(name, rules.wanted(name, one.contents(), one.pinned())));
    }
    return writer.conclude();
  }

  /// A refused write leaves `before`, so it does not even use up its generation.
  private static Transition concluded(
      State before, LiveWriter.Result written, Function<Long, Outcome> outcome) {
    return written.refused()
        ? Transition.of(before, new Outcome.Refused(written.refusals()))
        : new Transition(
            written.state(), outcome.apply(written.state().lastGeneration()), written.events());
  }

  /// Adds record sets to `wanted`, where each replaces the record set of its type.
  private static void put(
      State state,
      List<Command.Put> puts,
      Map<DomainName, WantedContents> wanted,
      List<Refusal> refusals) {
    for (Command.Put put : puts) {
      DomainName endpoint = put.endpoint(state);
      WantedContents before = wanted(state, endpoint, wanted);
      try {
        wanted.put(endpoint, before.with(put));
      } catch (InvalidRecordException problem) {
        refusals.add(
            put.recordSet().type().equals(RecordType.SOA)
                ? new Refusal.BadRecordSet(put.owner(), problem.getMessage())
                : new Refusal.CnameNotAlone(put.owner(), problem.getMessage()));
      }
    }
  }

  /// Removes record sets from `wanted`.
  private static void delete(
      State state,
      List<Command.Deletion> deletions,
      Map<DomainName, WantedContents> wanted,
      DirectRules rules) {
    for (Command.Deletion deletion : deletions) {
      DomainName endpoint = deletion.endpoint(state);
      WantedContents one = wanted(state, endpoint, wanted);
      RecordSets left =
          deletion
              .type()
              .map(type -> rules.without(one.before(), one.contents(), type))
              .orElse(RecordSets.NONE);
      wanted.put(endpoint, one.with(left));
    }
  }

  private static WantedContents wanted(
      State state, DomainName owner, Map<DomainName, WantedContents> wanted) {
    WantedContents before = wanted.get(owner);
    return before == null ? WantedContents.unchanged(state.zones().at(owner)) : before;
  }

  /// Drops deletions of record sets that do not exist, which give the endpoint no new generation. A
  /// put gives it one even if it changes nothing, as in PutRecordSets.
  private static void dropDeletionsOfNothing(
      State state, Command.Branch branch, Map<DomainName, WantedContents> wanted) {
    Set<DomainName> put =
        branch.puts().stream().map(one -> one.endpoint(state)).collect(Collectors.toSet());
    wanted.entrySet().removeIf(one -> !one.getValue().isChange() && !put.contains(one.getKey()));
  }

  /// The contents that a direct write gives an endpoint.
  ///
  /// @param before the name before the write
  /// @param contents everything the endpoint holds afterwards
  /// @param pinned the types that become static even if they keep their values
  private record WantedContents(NameState before, RecordSets contents, List<RecordType> pinned) {

    /// The name with its present contents.
    static WantedContents unchanged(NameState before) {
      return new WantedContents(before, before.contents(), List.of());
    }

    WantedContents with(RecordSets changed) {
      return new WantedContents(before, changed, pinned);
    }

    WantedContents with(Command.Put put) {
      return new WantedContents(
          before,
          stated().with(put.recordSet()),
          put.isStatic()
              ? Stream.concat(pinned.stream(), Stream.of(put.recordSet().type())).toList()
              : pinned);
    }

    /// The contents without the record that the store adds to a name that has failed closed.
    RecordSets stated() {
      return Placeholder.removedFrom(contents, before.definition());
    }

    boolean isChange() {
      return !contents.equals(before.contents());
    }
  }
}
