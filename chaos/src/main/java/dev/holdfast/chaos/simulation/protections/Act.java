package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.RollOut;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A command with its effects, as the judges see it.
///
/// @param plan the one that the command seals, enacts or rolls back
/// @param overrides those that the store shows as used by this plan, or by another from the same
///   files
record Act(
    Command command,
    Outcome outcome,
    View before,
    View after,
    Optional<Submitted> plan,
    List<Long> overrides) {

  /// Who has made a plan.
  enum Author {
    PLANNER,

    /// A job that submits the planners' source as an atomic plan.
    ATOMIC_JOB,

    /// A person who submits some entries without a source.
    PERSON
  }

  /// A sealed plan.
  ///
  /// @param files from which it was made
  /// @param isOfNewestFiles whether there were no newer files when it was opened
  /// @param atOpening the names when its generation was allocated
  /// @param inAtomicPlans the names at which an atomic plan waited at that time
  record Submitted(
      long generation,
      PlanFiles files,
      Author author,
      boolean isOfNewestFiles,
      Instant openedAt,
      View atOpening,
      Set<DomainName> inAtomicPlans) {

    boolean isManual() {
      return author == Author.PERSON;
    }

    boolean isSameChangeAs(Submitted other) {
      return !isManual() && !other.isManual() && files.equals(other.files);
    }
  }

  /// The names whose desired state the command changes.
  List<DomainName> edited() {
    return written().stream().filter(owner -> !editedTypes(owner).isEmpty()).toList();
  }

  List<RecordType> editedTypes(DomainName owner) {
    return View.differences(before.at(owner).wanted(), after.at(owner).wanted());
  }

  List<Slot> editedSlots() {
    return written().stream()
        .flatMap(owner -> editedTypes(owner).stream().map(type -> new Slot(owner, type)))
        .toList();
  }

  /// Whether the enacted plan goes live at this name, with or without a change.
  boolean reaches(DomainName owner) {
    return before.at(owner).fence() < command.enactedPlan()
        && after.at(owner).fence() == command.enactedPlan();
  }

  /// Whether a rollback is accepted, or is refused only because the store finds nothing to undo.
  boolean rollsBack() {
    return command instanceof Command.RollBack
        && outcome.refusals().stream().allMatch(Refusal.PlanChangedNothing.class::isInstance);
  }

  List<DomainName> written() {
    return before == after
        ? List.of()
        : before.names().keySet().stream()
            .filter(owner -> before.at(owner) != after.at(owner))
            .toList();
  }

  List<DomainName> retired() {
    return outcome instanceof Outcome.Retired retired ? retired.names() : List.of();
  }

  boolean deletes(long generation) {
    return outcome.equals(new Outcome.PlanAbandoned(generation))
        || outcome instanceof Outcome.CleanedUp cleanUp && cleanUp.cleaned().contains(generation);
  }

  boolean isAbort() {
    return outcome instanceof Outcome.RollOutMoved moved && moved.phase() == RollOut.Phase.ABORTED;
  }

  /// Whether a failing gate aborts a rollout, so that no person has decided that.
  boolean isAbortByGate() {
    return isAbort() && command instanceof Command.ReportGate;
  }

  boolean isUndo() {
    return isAbort() || command instanceof Command.RollBack;
  }

  /// Whether the store treats the edit of a plan as a return. [LimitJudge] checks that it is one.
  boolean isReturn(DomainName owner) {
    return isEnactment() && after.at(owner).isUndone();
  }

  /// Whether the store deletes the name as the undo of its creation. [RetirementJudge] checks that
  /// it may.
  boolean isRevert(DomainName owner) {
    return retired().contains(owner) && after.at(owner).isUndone();
  }

  boolean isEnactment() {
    return command instanceof Command.EnactPlan;
  }

  /// Whether the plan adds a name from which one of its earlier slices has hidden the wildcard.
  boolean completesSubtree(DomainName owner) {
    return isEnactment()
        && WideCatalogue.SUBTREE.contains(owner)
        && !before.serves(owner)
        && plan.orElseThrow().atOpening.serves(owner)
        && WideCatalogue.SUBTREE.stream()
            .anyMatch(it -> before.at(it).fence() == command.enactedPlan());
  }

  boolean isAtomic() {
    return plan.filter(it -> it.author == Author.ATOMIC_JOB).isPresent();
  }

  /// The zone of a command whose outcome is [Outcome.RollOutMoved].
  DomainName zone() {
    if (command instanceof Command.ReportGate gate) {
      return gate.zone();
    }
    return command instanceof Command.AbortRollOut abort
        ? abort.zone()
        : ((Command.ResumeRollOut) command).zone();
  }
}
