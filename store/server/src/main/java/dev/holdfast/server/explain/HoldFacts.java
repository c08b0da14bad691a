package dev.holdfast.server.explain;

import dev.holdfast.access.Area;
import dev.holdfast.drift.Drift;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.freeze.Freeze;
import dev.holdfast.freeze.Freezes;
import dev.holdfast.mapping.PlannerMessages;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.plans.PlanPreview;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.Fence;
import dev.holdfast.record.RecordType;
import dev.holdfast.rejection.Rejection;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.server.explain.FactCollector.Kind;
import dev.holdfast.server.translation.plan.DriftMessages;
import dev.holdfast.server.translation.refusal.NeededOverrides;
import dev.holdfast.server.translation.refusal.Redaction;
import dev.holdfast.server.translation.refusal.RefusalText;
import dev.holdfast.source.SourceZone;
import dev.holdfast.v1.ConditionKind;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The facts about what waits or is held at one name.
record HoldFacts(State state, String caller, Route.Hop hop, FactCollector findings) {

  void add() {
    add(hop.owner());
    if (hop.visit().isOfWildcard()) {
      // A plan may be about to give the name records of its own.
      add(state.zones().at(hop.visit().name()));
    }
  }

  private void add(NameState name) {
    state.rejections().at(name.owner()).forEach(it -> addRejection(name, it));
    Freezes freezes = state.freezes();
    Stream.of(freezes.ofEndpoint(name.owner()), freezes.ofZone(hop.apex()), freezes.ofStore())
        .flatMap(Optional::stream)
        .forEach(this::addFreeze);
    state.plans().sealedNewestFirst().stream()
        .filter(it -> Fence.admits(it.generation(), name) && it.contents().covers(name.owner()))
        .findFirst()
        .ifPresent(plan -> addWaiting(name, plan));
    name.zone().flatMap(Zone::rollOut).ifPresent(it -> addRollOut(name, it));
    addManualChange(name);
    addFiles(name);
  }

  private void addFreeze(Freeze freeze) {
    findings.trouble(
        Kind.FREEZE,
        "The freeze of %s stops %s. It was set %s"
            .formatted(
                freeze.area(),
                freeze.isOfRollBack() ? "plans, but not failovers" : "all changes and failovers",
                Phrases.by(freeze.by())));
    if (freeze.isOfRollBack()) {
      findings.next(
          "When the plans are right again, run 'holdfast unfreeze %s'".formatted(freeze.area()));
    }
  }

  private void addRejection(NameState name, Rejection rejection) {
    findings.trouble(
        Kind.REJECTED,
        "No plan may bring %s. Plan %d was rolled back %s"
            .formatted(
                Phrases.wanted(rejection.type(), rejection.value()),
                rejection.plan(),
                Phrases.by(rejection.by())));
    findings.next(
        "Correct the plan file. If it is right after all, run 'holdfast records give-back %s'"
            .formatted(name.owner()));
  }

  /// @param plan the newest that can go live at the name, which is the one that enactors write
  ///   there
  private void addWaiting(NameState name, Plan.Sealed plan) {
    PlanPreview preview = PlanPreview.ofSlice(state, plan, List.of(name.owner()), state.clock());
    Wanted after = preview.changeAt(name.owner()).after();
    List<RecordType> types = after.differing(name.wanted());
    if (types.isEmpty()) {
      return;
    }
    List<Refusal> refusals =
        Stream.concat(
                preview.at(name.owner()).refusals().stream(),
                preview.refusalsOfWholeChange().stream())
            .toList();
    findings.add(
        Kind.WAITS,
        "Plan %d has been waiting since %s to give %s %s"
            .formatted(
                plan.generation(),
                Phrases.time(plan.sealed().at()),
                name.owner(),
                Phrases.list(types.stream().map(it -> Phrases.wanted(it, after)).toList())),
        !refusals.isEmpty());
    refusals.forEach(it -> addRefusal(name, plan, it));
    if (refusals.isEmpty()) {
      findings.next(
          "If plan %d keeps waiting, check that an enactor runs, and read its log"
              .formatted(plan.generation()));
    }
  }

  private void addRefusal(NameState name, Plan.Sealed plan, Refusal refusal) {
    if (refusal instanceof Refusal.Frozen) {
      findings.next(
          "Plan %d continues when 'holdfast unfreeze' has ended the freeze"
              .formatted(plan.generation()));
      return;
    }
    if (refusal instanceof Refusal.Rejected) {
      // The rejection has a fact of its own.
      return;
    }
    Refusal shown = Redaction.of(refusal, state, caller);
    findings.next(RefusalText.nextStep(shown));
    NeededOverrides.adviceForPlan(shown, plan.generation(), state).ifPresent(findings::next);
    boolean isOfRollOut = refusal.rule().equals(RollOutPolicy.RULE);
    if (!isOfRollOut || name.zone().flatMap(Zone::rollOut).filter(RollOut::isAborted).isEmpty()) {
      findings.trouble(
          isOfRollOut ? Kind.STAGE : Kind.GUARD,
          "Plan %d is held: %s"
              .formatted(plan.generation(), RefusalText.withoutNextStep(shown, state)));
    }
  }

  /// Only a reader of the whole zone may see who has aborted its rollout, and why.
  private void addRollOut(NameState name, RollOut rollOut) {
    if (rollOut.isAborted()) {
      String by =
          rollOut
              .progress()
              .end()
              .filter(_ -> Permissions.mayRead(state, caller, Area.zone(hop.apex())))
              .map(it -> " " + Phrases.by(it.by()))
              .orElse("");
      findings.trouble(
          Kind.ABORT,
          "Zone %s holds its plans, because rollout %d was aborted%s"
              .formatted(hop.apex(), rollOut.id(), by));
    } else if (rollOut.isRunning() && rollOut.copies().containsKey(name.owner().plain())) {
      findings.fact(
          Kind.STAGE,
          "Rollout %d has changed this name, and is in stage %d. 'holdfast rollout abort %s' would undo it"
              .formatted(rollOut.id(), rollOut.stage().index() + 1, hop.apex()));
    }
  }

  private void addManualChange(NameState name) {
    if (name.provenance() instanceof Provenance.ByHand edit
        && edit.types().contains(hop.type())
        && state.rejections().against(name.owner(), edit.wanted()).stream()
            .noneMatch(it -> it.type().equals(hop.type()))) {
      if (edit.definition().has(hop.type()) && !name.definition().has(hop.type())) {
        findings.message().setCondition(ConditionKind.CONDITION_KIND_STATIC);
        findings.trouble(
            Kind.BY_HAND,
            "The name does not fail over, because its pools or its ALIAS were replaced");
      }
      findings.trouble(
          Kind.BY_HAND,
          "%s was changed manually; its plan file has %s"
              .formatted(name.owner(), Phrases.wanted(hop.type(), edit.wanted())));
      findings.next(
          Phrases.advice(DriftMessages.nextStep(DriftCause.DRIFT_CAUSE_CHANGED_BY_HAND), name));
    }
  }

  /// Adds what keeps the plan files from reaching the name before there is any plan.
  private void addFiles(NameState name) {
    state
        .planners()
        .byKey()
        .forEach((key, status) -> {
          if (!status.isSilent(state.clock()) && PlannerScope.of(state, key).covers(name.owner())) {
            Optional.ofNullable(status.names().get(name.owner()))
                .map(it -> it.drift())
                .filter(it -> it.cause() != Drift.Cause.CHANGED_BY_HAND)
                .ifPresent(it -> addDrift(name, it));
            Optional.ofNullable(status.zones().get(hop.apex()))
                .filter(it -> !it.problem().isEmpty())
                .ifPresent(it -> addDrift(name, new Drift(Drift.Cause.FILE_ERROR, it.problem())));
          }
        });
    for (SourceZone files : state.sources().over(name)) {
      SourceZone.Mark mark = files.marks().get(name.owner().plain());
      if (mark != null && !state.sources().have(name)) {
        findings.trouble(
            Kind.FILES,
            "%s has left the plan files of source %s at %s"
                .formatted(name.owner(), files.source(), Phrases.time(mark.at())));
        findings.next(
            Phrases.advice(DriftMessages.nextStep(DriftCause.DRIFT_CAUSE_NOT_IN_FILES), name));
      }
    }
  }

  /// The detail may quote other names of the zone's files.
  private void addDrift(NameState name, Drift drift) {
    DriftCause cause = PlannerMessages.message(drift.cause());
    boolean hasDetail =
        !drift.detail().isEmpty() && Permissions.mayRead(state, caller, Area.zone(hop.apex()));
    findings.trouble(
        Kind.FILES,
        "A planner does not follow its files (%s)%s"
            .formatted(DriftMessages.why(cause), hasDetail ? ": " + drift.detail() : ""));
    findings.next(Phrases.advice(DriftMessages.nextStep(cause), name));
  }
}
