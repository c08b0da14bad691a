package dev.holdfast.server.drift;

import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.State;
import dev.holdfast.server.reason.ReasonText;
import dev.holdfast.server.translation.plan.SoaTexts;
import dev.holdfast.source.Branch;
import dev.holdfast.source.Head;
import dev.holdfast.source.SourceZone;
import dev.holdfast.source.Version;
import dev.holdfast.source.VersionComparison;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.v1.HeadState;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the drift of whole zones: planners whose files cannot become the head, and heads that do
/// not go live or whose SOA differs. For one thread.
final class SourceDrift {

  /// Each new version is not fully applied for a moment, and that is no drift.
  private static final Duration USUAL_WAIT = Duration.ofMinutes(1);

  /// @param planner its key; empty if the finding is about the head itself
  /// @param generation of the plan that waits, or 0
  /// @param isOffBranch whether the planner has an edit, or a commit of another branch
  record Finding(
      SourceZone stored,
      String planner,
      Instant since,
      DriftCause cause,
      long generation,
      String detail,
      boolean isOffBranch) {}

  private final HeadScan heads;
  private final State state;

  /// The times of the revisions in the audit log. It is filled at its first use.
  private final Map<Long, Instant> times = new HashMap<>();

  SourceDrift(HeadScan heads) {
    this.heads = heads;
    this.state = heads.state();
  }

  Stream<Finding> ofPlanners() {
    return state
        .sources()
        .all()
        .filter(it -> heads.isWanted(it.zone()))
        .flatMap(stored ->
            stored.head().copies().stream()
                .flatMap(copy ->
                    heads
                        .causeOf(stored, copy)
                        .map(cause ->
                            new Finding(
                                stored,
                                copy.planner(),
                                copy.since(),
                                cause,
                                0,
                                detail(stored, copy),
                                offBranch(stored, copy).isPresent()))
                        .stream()));
  }

  private String detail(SourceZone stored, Head.Copy copy) {
    return versions(stored, copy.version())
        + offBranch(stored, copy).map(it -> "; " + it).orElse("")
        + (copy.standing() == VersionComparison.OUTVOTED
            ? "; the planner is outvoted, so its files do not pass even if it is left alone"
            : "");
  }

  private String versions(SourceZone stored, Version own) {
    Optional<Version> head = ComparedHead.of(state, stored, own.checkout());
    if (head.isEmpty() || (stored.head().isPlaceholder() && !own.checkout().isOrdered())) {
      return "The planner has %s; source %s has no version of this zone yet"
          .formatted(own.text(), stored.source());
    }
    return head.get().checkout().isOrdered() || own.checkout().isOrdered()
        ? "The planner has %s; source %s is at %s"
            .formatted(own.text(), stored.source(), head.get().text())
        : "The planner's files differ from those that source %s got at %s, and neither have a commit or number"
            .formatted(stored.source(), stored.head().by().at().truncatedTo(ChronoUnit.SECONDS));
  }

  /// Why a version does not pass as a commit of the production branch. An old commit would not pass
  /// on any branch, and a planner of release 0.4.0 does not know its branch.
  private Optional<String> offBranch(SourceZone stored, Head.Copy copy) {
    Version own = copy.version();
    boolean knowsItsBranch =
        Optional.ofNullable(state.planners().byKey().get(copy.planner()))
            .map(it -> it.summary().gitClone().isPresent())
            .orElse(true);
    if (!knowsItsBranch
        || own.checkout().number() > 0
        || copy.standing() == VersionComparison.BEHIND
        || copy.standing() == VersionComparison.NOT_COMPARABLE) {
      return Optional.empty();
    }
    return heads
        .branchOf(stored.source())
        .map(Branch::name)
        .flatMap(branch -> {
          if (own.checkout().commit().isEmpty()) {
            return Optional.of("the files are in no commit of the production branch " + branch);
          }
          if (!own.checkout().branch().equals(branch)) {
            return Optional.of("the planner's commit is not on the production branch " + branch);
          }
          return Optional.of("the files are edited in the planner's clone")
              .filter(_ -> own.isEdited());
        });
  }

  /// @param isExplained whether the entry of some name shows why a head is not fully applied
  Stream<Finding> ofHeads(Predicate<SourceZone> isExplained) {
    return heads.withFiles().flatMap(it -> ofPlans(it, isExplained).or(() -> ofSoa(it)).stream());
  }

  private Optional<Finding> ofSoa(SourceZone stored) {
    return SoaTexts.ofHead(state, stored)
        .map(detail ->
            new Finding(
                stored,
                "",
                stored.head().by().at(),
                DriftCause.DRIFT_CAUSE_SOA_DIFFERS,
                0,
                detail,
                false));
  }

  private Optional<Finding> ofPlans(SourceZone stored, Predicate<SourceZone> isExplained) {
    return Optional.of(stored)
        .filter(it -> heads.stateOf(it) != HeadState.HEAD_STATE_LIVE && !isExplained.test(it))
        .map(this::notLive)
        .filter(
            it -> !it.since().plus(USUAL_WAIT).isAfter(state.clock()) || isGivenUp(it.stored()));
  }

  /// Whether a part of the head was abandoned or undone, and no planner is there to propose it
  /// again.
  private boolean isGivenUp(SourceZone stored) {
    return stored.head().progress().doubtedAt() > stored.head().movedAt()
        && heads.planners(stored).findAny().isEmpty();
  }

  private Finding notLive(SourceZone stored) {
    HeadState why = heads.stateOf(stored);
    Optional<Plan.Sealed> plan =
        why == HeadState.HEAD_STATE_PLAN_WAITS ? heads.oldestWaitingIn(stored) : Optional.empty();
    String example =
        stored.rolledBack().keySet().stream().findFirst().map(it -> ", such as " + it).orElse("");
    return new Finding(
        stored,
        "",
        plan.map(it -> it.sealed().at()).orElseGet(() -> lastChange(stored.head())),
        DriftCause.DRIFT_CAUSE_FILES_NOT_LIVE,
        plan.map(Plan.Sealed::generation).orElse(0L),
        "%s%s; source %s is at %s"
            .formatted(
                ReasonText.why(why), example, stored.source(), stored.head().version().text()),
        false);
  }

  /// The head has only the revisions of its last plan and its last doubt. If the audit log no
  /// longer has their times, they count as old as the version.
  private Instant lastChange(Head head) {
    if (times.isEmpty()) {
      state.audit().entries().values().forEach(it -> times.putIfAbsent(it.revision(), it.at()));
    }
    Instant accepted = head.by().at();
    return Collections.max(
        List.of(
            accepted,
            times.getOrDefault(head.movedAt(), accepted),
            times.getOrDefault(head.progress().doubtedAt(), accepted)));
  }
}
