package dev.holdfast.server.explain;

import dev.holdfast.contract.TimeMessages;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.endpoint.SetEdit;
import dev.holdfast.mapping.Advice;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.NewNames;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.explain.FactCollector.Kind;
import dev.holdfast.server.translation.Phrases;
import dev.holdfast.source.SourceFiles;
import dev.holdfast.v1.LastEdit;
import java.util.Optional;

/// The last edit of one record set, and the last failover after it, from the history in the state.
record EditFacts(State state, Route.Hop hop, FactCollector findings) {

  void add() {
    hop.owner().endpoint().ifPresent(this::add);
    if (hop.visit().isOfWildcard()) {
      state
          .zones()
          .at(hop.visit().name())
          .endpoint()
          .filter(it -> !it.history().isEmpty())
          .ifPresent(it ->
              findings.fact(
                  Kind.WILDCARD, "Its own records were deleted " + Phrases.by(it.live().change())));
    }
  }

  private void add(Endpoint endpoint) {
    RecordType type = hop.type();
    Live live = endpoint.live();
    if (live.change().isRefresh() && live.definition().has(type)) {
      findings.fact(
          Kind.FAIL_OVER,
          "The name's answer last changed at %s: %s"
              .formatted(Phrases.time(live.change().at()), live.change().reason()));
    }
    Optional<Live> edited =
        live.wanted().isEmpty() && !endpoint.history().isEmpty()
            ? Optional.of(live)
            : SetEdit.last(endpoint, type).map(SetEdit::after);
    Live oldest = endpoint.history().isEmpty() ? live : endpoint.history().getLast();
    Change change = edited.orElse(oldest).change();
    if (edited.isEmpty() && !oldest.wanted().has(type)) {
      return;
    }
    // A full history may have lost the edit, and begin with that of another type.
    boolean isWhole =
        endpoint.history().size() < hop.owner().zone().orElseThrow().settings().historyLimit();
    if (!change.isRefresh() && (edited.isPresent() || isWhole)) {
      addEdit(change);
    } else {
      findings.fact(
          Kind.LAST_EDIT,
          "These records were not edited after %s. ".formatted(Phrases.time(change.at()))
              + Advice.command(
                  "'holdfast records history %s' shows earlier changes", hop.owner().owner()));
    }
  }

  private void addEdit(Change change) {
    Optional<Plan> plan = state.plans().find(change.generation());
    Change asked = plan.map(Plan::opened).orElse(change);
    Optional<SourceFiles> files =
        plan.flatMap(it -> it.origin().sourceFiles()).filter(it -> it.checkout().isOrdered());
    LastEdit.Builder edit =
        LastEdit.newBuilder()
            .setAt(TimeMessages.message(change.at()))
            .setCaller(asked.author())
            .setReason(asked.reason().isEmpty() ? change.reason() : asked.reason());
    plan.ifPresent(
        it -> edit.setPlan(it.generation()).setCanRollBack(canRollBack(it.generation())));
    files
        .flatMap(it -> it.checkout().commit())
        .ifPresent(it -> edit.setCommit(it.id()).setAuthor(it.author()));
    describe(
        edit.build(),
        change.isUndo(),
        files.map(SourceFiles::text).orElse(Phrases.reason(edit.getReason())),
        hop,
        findings);
  }

  /// A trial of the rollback would cost as much as the plan has names.
  private boolean canRollBack(long plan) {
    if (NewNames.isAdded(hop.owner(), plan)) {
      return NewNames.wildcardOver(hop.owner(), plan).isPresent();
    }
    // The guard never-empty refuses to take a name's first addresses away.
    return SetEdit.last(hop.owner().endpoint().orElseThrow(), hop.type())
        .filter(it ->
            !RecordSet.canVary(hop.type())
                || it.before().contents().asList().stream()
                    .map(RecordSet::type)
                    .anyMatch(RecordSet::canVary))
        .isPresent();
  }

  /// @param origin the commit, or else the caller's reason
  static void describe(
      LastEdit edit, boolean isUndo, String origin, Route.Hop hop, FactCollector findings) {
    String actor =
        edit.getPlan() > 0
            ? "Plan %d of %s".formatted(edit.getPlan(), edit.getCaller())
            : "Principal " + edit.getCaller();
    String act = !hop.owner().wanted().has(hop.type()) ? "deleted" : isUndo ? "restored" : "wrote";
    findings.message().setLastEdit(edit);
    findings.fact(
        Kind.LAST_EDIT,
        Phrases.sentence(
                "%s %s the records at %s%s"
                    .formatted(
                        actor,
                        act,
                        Phrases.time(edit.getAt()),
                        origin.isEmpty() ? "" : ": " + origin))
            + (edit.getCanRollBack()
                ? " 'holdfast plan rollback --plan %d' undoes that plan".formatted(edit.getPlan())
                : ""));
  }
}
