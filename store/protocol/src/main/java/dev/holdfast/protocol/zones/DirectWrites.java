package dev.holdfast.protocol.zones;

import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.PlanDigest;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.protocol.write.Edit;
import dev.holdfast.protocol.write.LiveWriter;
import dev.holdfast.protocol.write.OverrideUse;
import dev.holdfast.protocol.write.Writer;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Placeholder;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// PutRecordSets, DeleteRecordSets and Transact: the changes that need no plan. Each draws a
/// generation and makes it live in the same step, at all of its endpoints or at none.
public final class DirectWrites {

  private DirectWrites() {}

  public static Transition putRecordSets(
      State state, Command.PutRecordSets command, Change change) {
    Map<DomainName, WantedContents> wanted = new LinkedHashMap<>();
    List<Refusal> refusals = problems(state, command.expectations(), command.overrides());
    put(state, command.puts(), wanted, refusals);
    LiveWriter.Result written = write(state, wanted, refusals, command.overrides(), change);
    return concluded(
        state, written, generation -> new Outcome.RecordSetsPut(generation, written.enacted()));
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
      State state, List<Command.Deletion> deletions, Map<DomainName, WantedContents> wanted) {
    for (Command.Deletion deletion : deletions) {
      DomainName endpoint = deletion.endpoint(state);
      WantedContents before = wanted(state, endpoint, wanted);
      RecordSets left =
          deletion.type().map(type -> before.without(type, state)).orElse(RecordSets.NONE);
      wanted.put(endpoint, before.with(left));
    }
  }

  private static WantedContents wanted(
      State state, DomainName owner, Map<DomainName, WantedContents> wanted) {
    WantedContents before = wanted.get(owner);
    return before == null ? WantedContents.unchanged(state.zones().at(owner)) : before;
  }

  public static Transition deleteRecordSets(
      State state, Command.DeleteRecordSets command, Change change) {
    Map<DomainName, WantedContents> wanted = new LinkedHashMap<>();
    List<Refusal> refusals = problems(state, command.expectations(), command.overrides());
    delete(state, command.deletions(), wanted);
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
        write(state, wanted, refusals, command.overrides(), change),
        generation -> new Outcome.RecordSetsDeleted(generation, recordSets));
  }

  /// Writes all of `wanted` under one new generation, or nothing if any part is refused.
  private static LiveWriter.Result write(
      State state,
      Map<DomainName, WantedContents> wanted,
      List<Refusal> refusals,
      List<Long> overrides,
      Change change) {
    if (!refusals.isEmpty()) {
      return LiveWriter.Result.nothing(state, List.of(), refusals);
    }
    State drawn = state.drawingGeneration();
    LiveWriter writer =
        new LiveWriter(
            drawn,
            new Writer.Direct(),
            drawn.lastGeneration(),
            Command.Mode.ATOMIC,
            OverrideUse.of(state, overrides),
            change);
    wanted
        .values()
        .forEach(one -> writer.write(one.before(), Edit.of(one.before(), one.wanted(state))));
    return writer.conclude();
  }

  private static Transition concluded(
      State before, LiveWriter.Result written, Function<Long, Outcome> outcome) {
    return written.refused()
        ? Transition.of(before, new Outcome.Refused(written.refusals()))
        : new Transition(
            written.state(), outcome.apply(written.state().lastGeneration()), written.events());
  }

  private static List<Refusal> problems(
      State state, List<Command.Expectation> expectations, List<Long> overrides) {
    List<Refusal> refusals = new ArrayList<>();
    OverrideUse.problem(state, overrides).ifPresent(refusals::add);
    for (Command.Expectation expectation : expectations) {
      unmet(state, expectation).ifPresent(refusals::add);
    }
    return refusals;
  }

  private static Optional<Refusal> unmet(State state, Command.Expectation expectation) {
    DomainName owner = expectation.owner();
    Optional<Long> live =
        state
            .zones()
            .at(owner)
            .endpoint()
            .filter(found -> !found.isRetired())
            .map(found -> found.live().generation());
    return switch (expectation.precondition()) {
      case Command.Precondition.Absent() ->
          live.map(generation -> new Refusal.RecordSetsPresent(owner, generation));
      case Command.Precondition.Present() ->
          live.isPresent() ? Optional.empty() : Optional.of(new Refusal.RecordSetsAbsent(owner));
      case Command.Precondition.AtGeneration(long expected) ->
          live.equals(Optional.of(expected))
              ? Optional.empty()
              : Optional.of(new Refusal.OtherGeneration(owner, expected, live));
    };
  }

  /// Compares, and then carries out one of the two branches in the same step.
  public static Transition transact(State state, Command.Transact command, Change change) {
    List<Refusal> refusals = new ArrayList<>();
    OverrideUse.problem(state, command.overrides()).ifPresent(refusals::add);
    boolean held = command.comparisons().stream().allMatch(it -> holds(state, it));
    Command.Branch branch = held ? command.then() : command.otherwise();
    Map<DomainName, WantedContents> wanted = new LinkedHashMap<>();
    delete(state, branch.deletions(), wanted);
    put(state, branch.puts(), wanted, refusals);
    dropDeletionsOfNothing(state, branch, wanted);
    if (refusals.isEmpty() && wanted.isEmpty()) {
      return Transition.of(state, new Outcome.Transacted(held, 0, 0));
    }
    LiveWriter.Result written = write(state, wanted, refusals, command.overrides(), change);
    return concluded(
        state, written, generation -> new Outcome.Transacted(held, generation, written.enacted()));
  }

  /// Drops deletions of record sets that do not exist, which give the endpoint no new generation. A
  /// put gives it one even if it changes nothing, as in PutRecordSets.
  private static void dropDeletionsOfNothing(
      State state, Command.Branch branch, Map<DomainName, WantedContents> wanted) {
    Set<DomainName> put =
        branch.puts().stream().map(one -> one.endpoint(state)).collect(Collectors.toSet());
    wanted.entrySet().removeIf(one -> !one.getValue().isChange() && !put.contains(one.getKey()));
  }

  private static boolean holds(State state, Command.Comparison comparison) {
    DomainName owner =
        comparison
            .type()
            .map(type -> state.endpointOf(comparison.owner(), type))
            .orElse(comparison.owner());
    Optional<Endpoint> endpoint =
        state.zones().at(owner).endpoint().filter(found -> !found.isRetired());
    RecordSets contents = contents(endpoint, comparison);
    return switch (comparison.condition()) {
      case Command.Condition.Exists(boolean whether) -> contents.isEmpty() != whether;
      case Command.Condition.AtRevision(long revision) ->
          endpoint.filter(found -> found.live().change().revision() == revision).isPresent();
      case Command.Condition.AtGeneration(long generation) ->
          endpoint.filter(found -> found.live().generation() == generation).isPresent();
      case Command.Condition.Contents(Digest digest) ->
          !contents.isEmpty()
              && PlanDigest.extend(PlanDigest.EMPTY, owner, contents).equals(digest);
    };
  }

  /// The record sets that the comparison checks: all of the endpoint's, or those of one type.
  private static RecordSets contents(Optional<Endpoint> endpoint, Command.Comparison comparison) {
    RecordSets all = endpoint.map(found -> found.live().contents()).orElse(RecordSets.NONE);
    return comparison
        .type()
        .map(type -> all.find(type).map(RecordSets::of).orElse(RecordSets.NONE))
        .orElse(all);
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

    Wanted wanted(State state) {
      return state.has(Feature.ONE_UNDO)
          ? KeptPools.after(before, contents, pinned)
          : before.wanted().overwrittenBy(contents);
    }

    RecordSets stated() {
      return Placeholder.removedFrom(contents, before.definition());
    }

    /// A name that has failed closed keeps its pools when it loses its last static record set.
    RecordSets without(RecordType type, State state) {
      boolean isClosed =
          state.has(Feature.WORKING_ANSWERS)
              && !contents.isEmpty()
              && before.definition().types().stream().noneMatch(before.contents()::has);
      return isClosed
          ? Placeholder.ifEmpty(contents.without(type), before.definition())
          : contents.without(type);
    }

    boolean isChange() {
      return !contents.equals(before.contents());
    }
  }
}
