package dev.holdfast.server.explain;

import dev.holdfast.drift.Drift;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.explain.FactCollector.Kind;
import dev.holdfast.server.reason.Reason;
import dev.holdfast.server.reason.ReasonText;
import dev.holdfast.server.reason.Reasons;
import dev.holdfast.v1.ConditionKind;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.zone.NameState;
import java.util.List;

/// The facts about what waits or is held at one name: its [Reason]s.
record HoldFacts(State state, String caller, Route.Hop hop, FactCollector findings) {

  void add() {
    add(hop.owner());
    if (hop.visit().isOfWildcard()) {
      // A plan may be about to give the name records of its own.
      add(state.zones().at(hop.visit().name()));
    }
  }

  private void add(NameState name) {
    List<Reason> reasons = new Reasons(state).examine(name);
    boolean isRefused = reasons.stream().anyMatch(Reason.Refused.class::isInstance);
    boolean isAborted = reasons.stream().anyMatch(Reason.RollOutAborted.class::isInstance);
    for (Reason reason : reasons) {
      ReasonText.Explained text = ReasonText.explain(reason, name, hop.type(), state, caller);
      switch (reason) {
        case Reason.Rejected _ -> trouble(Kind.REJECTED, text);
        case Reason.RolledBack back -> {
          addIfStatic(name, back.edit(), back.edit().types());
          trouble(Kind.REJECTED, text);
        }
        case Reason.Frozen _ -> trouble(Kind.FREEZE, text);
        case Reason.RollOutAborted _ -> trouble(Kind.ABORT, text);
        case Reason.RollOutRunning _ ->
            text.sentences().forEach(it -> findings.fact(Kind.STAGE, it));
        case Reason.WaitingPlan _ -> {
          text.sentences().forEach(it -> findings.add(Kind.WAITS, it, isRefused));
          if (!isRefused) {
            text.nextSteps().forEach(findings::next);
          }
        }
        case Reason.CoveredPlan _ -> trouble(Kind.WAITS, text);
        case Reason.Refused _ when reason.cause() != DriftCause.DRIFT_CAUSE_WAITING_FOR_STAGE ->
            trouble(Kind.GUARD, text);
        case Reason.Refused _ when isAborted -> text.nextSteps().forEach(findings::next);
        case Reason.Refused _ -> trouble(Kind.STAGE, text);
        case Reason.ChangedManually(var edit, var types) -> {
          addIfStatic(name, edit, types);
          trouble(Kind.BY_HAND, text);
        }
        case Reason.Reported report -> {
          // The store's own mark of a manual change is more exact than a report of it.
          if (report.isInRole() && report.drift().cause() != Drift.Cause.CHANGED_BY_HAND) {
            trouble(Kind.FILES, text);
          }
        }
        case Reason.BrokenFile _, Reason.LeftFiles _ -> trouble(Kind.FILES, text);
        case Reason.NoZone _, Reason.HeldAnswer _ -> {
          // The route and the facts about health show these.
        }
      }
    }
  }

  private void trouble(Kind kind, ReasonText.Explained text) {
    text.sentences().forEach(it -> findings.trouble(kind, it));
    text.nextSteps().forEach(findings::next);
  }

  private void addIfStatic(NameState name, Provenance.ByHand edit, List<RecordType> types) {
    RecordType type = hop.type();
    if (types.contains(type) && edit.definition().has(type) && !name.definition().has(type)) {
      findings.message().setCondition(ConditionKind.CONDITION_KIND_STATIC);
      findings.trouble(Kind.BY_HAND, ReasonText.STATIC);
    }
  }
}
