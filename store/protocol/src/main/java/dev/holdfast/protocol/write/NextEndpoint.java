package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.Basis;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.selection.AliasResolver;
import dev.holdfast.protocol.selection.Answer;
import dev.holdfast.protocol.selection.Answers;
import dev.holdfast.protocol.selection.RemovalLimit;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSets;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Placeholder;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.Edit;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Computes the endpoint that an edit would leave at a name, for the names of one command.
///
/// For a put of plain records, that is an endpoint with those records under the write's generation,
/// and with the replaced records in its history. Features add to it in this order:
///
/// | | step | why it has this place |
/// |---|---|---|
/// | 1 | A plan leaves rejected values out, and an undo finds its pools. | It decides what is wanted. |
/// | 2 | The nodes keep their own DNSSEC records. | Those must not count as a change in step 3. |
/// | 3 | A name that has this desired state only gets the generation. | It needs no new answer. |
/// | 4 | A routing policy selects the answer. | It needs the final desired state. |
/// | 5 | The name gets its provenance and the pools of earlier releases. | Both kinds of write need them. |
final class NextEndpoint {
  private final State state;
  private final Writer writer;
  private final long generation;
  private final Change change;

  /// The change as the endpoints with new contents store it. They all share one of these objects.
  private final Change edit;

  private final Change undo;
  private final Provenances provenances;
  private final RejectedValues rejected;
  private final Map<Basis, Basis> bases = new HashMap<>();

  /// Empty until a name has a definition.
  private Optional<Answers> answers = Optional.empty();

  NextEndpoint(State state, Writer writer, long generation, Change change) {
    this.state = state;
    this.writer = writer;
    this.generation = generation;
    this.change = change;
    this.edit =
        state.has(Feature.ROLL_BACK_OF_CHANGES) && !OldPlanners.isFromBeforePools(state, writer)
            ? change.under(generation)
            : change;
    this.undo = state.has(Feature.DEFINITIONS) ? edit.asUndo() : edit;
    this.provenances = new Provenances(state);
    this.rejected = new RejectedValues(state.rejections(), writer, generation);
  }

  Answers answers() {
    if (answers.isEmpty()) {
      answers = Optional.of(new Answers(state));
    }
    return answers.get();
  }

  RejectedValues rejected() {
    return rejected;
  }

  Edit allowed(NameState name, Edit stated) {
    return rejected.allowed(name, stated);
  }

  Proposal propose(NameState name, Edit stated) {
    Edit next = asStored(name, completed(name, stated));
    Wanted wanted = next.wanted();
    boolean isAdoption = isAdoption(name, wanted);
    boolean holds = (isAdoption || isUnchanged(name, wanted)) && !changesLetters(name, wanted);
    Endpoint after = holds ? restated(name, wanted.definition()) : changed(name, wanted);
    EndpointUpdate update =
        new EndpointUpdate(name, withPools(withProvenance(after, name, next), name, next));
    return new Proposal(
        update, holds, isAdoption ? ChangeKind.RESTATED : ChangeKind.of(state, writer, update));
  }

  private Edit completed(NameState name, Edit stated) {
    return writer.undoes() && state.has(Feature.WORKING_ANSWERS)
        ? new LiveDefinition(state, answers().facts()).ofUndo(name, stated)
        : allowed(name, stated);
  }

  private Edit asStored(NameState name, Edit proposed) {
    return proposed.with(
        ContentRules.asStored(state.zones(), writer, name, proposed.wanted().contents()));
  }

  private boolean isUnchanged(NameState name, Wanted wanted) {
    return state.has(Feature.ONLY_REAL_CHANGES) && wanted.isSameAs(name.wanted());
  }

  /// Programs read back what they have put, so a direct write can change nothing but capitals. For
  /// plans and imports, such values are the same and stay as they are.
  private boolean changesLetters(NameState name, Wanted wanted) {
    if (!(writer instanceof Writer.Direct)
        || !(wanted.contents().hasCapitals() || name.contents().hasCapitals())) {
      return false;
    }
    return wanted.contents().asList().stream()
        .filter(set -> !wanted.definition().has(set.type()))
        .anyMatch(set -> name.contents().find(set.type()).filter(set::isIdenticalTo).isEmpty());
  }

  /// Whether the name only gets a definition of what it answers already, as after an upgrade.
  private boolean isAdoption(NameState name, Wanted wanted) {
    if (!(writer instanceof Writer.OfPlan) || !ChangeKind.isFirstDefinition(name, wanted)) {
      return false;
    }
    return wanted.definition().aliases().isEmpty()
        || answers().unchecked(name, wanted.definition()).isEmpty()
            && !Collections.disjoint(
                atTypesOfAliases(name.contents(), wanted.definition()),
                Answer.valuesIn(answers().edited(name, wanted, _ -> false).contents()));
  }

  /// Static addresses of the other family show nothing about the target of an ALIAS.
  private static List<Rdata> atTypesOfAliases(RecordSets contents, Definition definition) {
    return definition.aliases().stream()
        .flatMap(alias -> contents.find(alias.type()).stream())
        .flatMap(set -> set.answered().stream())
        .toList();
  }

  private Endpoint restated(NameState name, Definition definition) {
    Endpoint kept = name.keep(generation, change).after();
    Basis basis = kept.live().basis();
    return definition.isEmpty()
        ? kept
        : kept.with(basis(definition, basis.fence(), basis.drained()));
  }

  private Endpoint changed(NameState name, Wanted wanted) {
    boolean isUndo =
        writer.undoes()
            || writer instanceof Writer.OfPlan it && ChangeKind.isReturn(it.plan(), name, wanted);
    Definition definition = wanted.definition();
    if (definition.isEmpty()) {
      return enacted(name, wanted.contents(), definition, List.of(), isUndo);
    }
    if (definition.equals(name.definition())) {
      // Only static record sets change. The others follow the facts through refreshes.
      RecordSets contents =
          wanted.taking(definition.types(), name.wanted()).orElseThrow().contents();
      return enacted(name, contents, definition, name.basis().drained(), isUndo);
    }
    return withNewAnswer(name, wanted, isUndo);
  }

  /// The endpoint with another routing policy, and the answer that the policy selects.
  private Endpoint withNewAnswer(NameState name, Wanted wanted, boolean isUndo) {
    Definition definition = wanted.definition();
    Answer answer = answers().edited(name, wanted, trusted(name, wanted, isUndo));
    // Only a refresh withdraws a record set, so that `never-empty` refuses no edit for its
    // health. A new name would withdraw that of its wildcard.
    NameState answering =
        state.has(Feature.WORKING_ANSWERS)
            ? AliasResolver.answeringUntilEdit(state.zones(), name)
            : name;
    RecordSets contents =
        RemovalLimit.apply(
                name,
                definition,
                answer.withdrawingNothingOf(answering.wanted(), wanted),
                _ -> false,
                state)
            .contents();
    return enacted(name, contents, definition, answer.drainedFrom(contents), isUndo);
  }

  /// The endpoint with `answer` live, and with the write's generation as its fence.
  private Endpoint enacted(
      NameState name,
      RecordSets answer,
      Definition definition,
      List<Rdata> drained,
      boolean isUndo) {
    RecordSets contents =
        state.has(Feature.WORKING_ANSWERS) ? Placeholder.ifEmpty(answer, definition) : answer;
    // A plan that passes the fence may be older than a failover. The answer's generation must
    // rise.
    boolean isOlder =
        name.endpoint().isPresent() && name.endpoint().get().live().generation() >= generation;
    return name.enact(
            new Live(
                isOlder ? state.lastGeneration() + 1 : generation,
                contents,
                isUndo ? undo : edit,
                basis(definition, isOlder ? generation : 0, drained)))
        .after();
  }

  /// An undo trusts the answer that it restores. A person's plan trusts all its values, because its
  /// zone may have no planner that would ever check them.
  Predicate<Rdata> trusted(NameState name, Wanted wanted, boolean isUndo) {
    if (!isUndo) {
      return _ -> writer instanceof Writer.ManualPlan;
    }
    RecordSets restored =
        writer.undoes()
            ? wanted.contents()
            : name.endpoint().flatMap(Endpoint::previousOther).orElseThrow().contents();
    return Answer.valuesIn(restored)::contains;
  }

  private Basis basis(Definition definition, long fence, List<Rdata> drained) {
    return definition.isEmpty() && fence == 0
        ? Basis.NONE
        : bases.computeIfAbsent(new Basis(definition, fence, drained), it -> it);
  }

  private Endpoint withProvenance(Endpoint after, NameState name, Edit next) {
    if (!state.has(Feature.PROVENANCE)) {
      return after;
    }
    return after.with(
        next.handEdit().isPresent()
            ? next.handEdit().get()
            : provenances.after(name, next.wanted(), writer));
  }

  private Endpoint withPools(Endpoint after, NameState name, Edit next) {
    if (!state.has(Feature.POOLS)) {
      return after;
    }
    boolean keepsPools = next.handEdit().isPresent() && state.has(Feature.WORKING_ANSWERS);
    return after.with(
        keepsPools ? LiveDefinition.poolsBeside(name, next.wanted().definition()) : next.pools());
  }
}
