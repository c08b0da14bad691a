package dev.holdfast.protocol;

import dev.holdfast.endpoint.Change;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// PutRecordSets and DeleteRecordSets: open, seal and enact in one log entry. Always atomic.
final class DirectWrites {

  private DirectWrites() {}

  static Transition putRecordSets(State state, Command.PutRecordSets command, Change change) {
    Map<DomainName, WantedContents> wanted = new LinkedHashMap<>();
    List<Refusal> refusals = problems(state, command.expectations(), command.overrides());
    put(state, command.puts(), wanted, refusals);
    WriteResult written = write(state, wanted, refusals, command.overrides(), change);
    return concluded(
        state, written, generation -> new Outcome.RecordSetsPut(generation, written.enacted()));
  }

  /// Puts record sets in place of those of their type in what is wanted.
  static void put(
      State state,
      List<Command.Put> puts,
      Map<DomainName, WantedContents> wanted,
      List<Refusal> refusals) {
    for (Command.Put put : puts) {
      DomainName endpoint = put.endpoint(state);
      WantedContents before = wanted(state, endpoint, wanted);
      try {
        wanted.put(endpoint, before.with(before.contents().with(put.recordSet())));
      } catch (InvalidRecordException problem) {
        refusals.add(
            put.recordSet().type().equals(RecordType.SOA)
                ? new Refusal.BadRecordSet(put.owner(), problem.getMessage())
                : new Refusal.CnameNotAlone(put.owner(), problem.getMessage()));
      }
    }
  }

  /// Takes record sets away from what is wanted.
  static void delete(
      State state, List<Command.Deletion> deletions, Map<DomainName, WantedContents> wanted) {
    for (Command.Deletion deletion : deletions) {
      DomainName endpoint = deletion.endpoint(state);
      WantedContents before = wanted(state, endpoint, wanted);
      RecordSets left = deletion.type().map(before.contents()::without).orElse(RecordSets.NONE);
      wanted.put(endpoint, before.with(left));
    }
  }

  private static WantedContents wanted(
      State state, DomainName owner, Map<DomainName, WantedContents> wanted) {
    WantedContents before = wanted.get(owner);
    return before == null ? WantedContents.unchanged(state.zones().at(owner)) : before;
  }

  static Transition deleteRecordSets(State state, Command.DeleteRecordSets command, Change change) {
    Map<DomainName, WantedContents> wanted = new LinkedHashMap<>();
    List<Refusal> refusals = problems(state, command.expectations(), command.overrides());
    delete(state, command.deletions(), wanted);
    int deleted = 0;
    for (WantedContents one : wanted.values()) {
      deleted += one.before().contents().size() - one.contents().size();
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
  static WriteResult write(
      State state,
      Map<DomainName, WantedContents> wanted,
      List<Refusal> refusals,
      List<Long> overrides,
      Change change) {
    if (!refusals.isEmpty()) {
      return WriteResult.nothing(state, refusals);
    }
    State drawn = state.drawingGeneration();
    LiveWriter writer =
        new LiveWriter(
            drawn,
            drawn.lastGeneration(),
            change,
            OverrideUse.of(state, overrides),
            Command.Mode.ATOMIC);
    wanted.values().forEach(one -> writer.propose(one.before(), one.contents()));
    return writer.conclude();
  }

  static Transition concluded(State before, WriteResult written, Function<Long, Outcome> outcome) {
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
}
