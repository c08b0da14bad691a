package dev.holdfast.protocol.sources;

import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.source.Branch;
import dev.holdfast.source.Commit;
import dev.holdfast.source.Head;
import dev.holdfast.source.HeadProgress;
import dev.holdfast.source.Offer;
import dev.holdfast.source.Source;
import dev.holdfast.source.SourceZone;
import dev.holdfast.source.Sources;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides which branch is the production branch of a source. [BranchOrder] has the rules that
/// follow from it.
///
/// | who | sets the first branch | changes it |
/// |---|---|---|
/// | planners | when all reporting planners name the same one | when one changes its naming so that they all name the same other one |
/// | a job | in a source without planners | never |
/// | an operator | always | always |
///
/// Planners change the branch only at a new naming, so their later reports do not undo the choice
/// of an operator. A silent planner keeps its vote for the present branch. Otherwise an outage of
/// one site and a stray checkout at the other would make that checkout the production branch.
public final class SourceBranches {

  private SourceBranches() {}

  public static Transition setSourceBranch(State state, Command.SetSourceBranch command) {
    Source source = state.sources().byName().get(command.source());
    if (source == null) {
      return Transition.refused(
          state, new Refusal.NoSuchSource(command.source(), Optional.empty()));
    }
    return Transition.of(
        state.with(withBranch(state.sources(), source, command.branch())),
        new Outcome.SourceBranchSet(source.branch().map(Branch::name).orElse("")));
  }

  /// @param state with the planner's new report
  public static State afterReport(State state, String planner) {
    Sources.Member member = state.sources().members().get(planner);
    if (member == null) {
      return state;
    }
    String named = cloneOf(state, planner).map(PlannerStatus.Clone::branch).orElse("");
    State noted = withNaming(state, planner, named);
    Source source = state.sources().byName().get(member.membership().source());
    boolean isNewNaming = !named.equals(member.branch());
    boolean isChosen =
        !named.isEmpty()
            && (source.branch().isEmpty() || (isNewNaming && !isHeldBySilentPlanner(noted, source)))
            && doAllName(noted, source, named);
    return isChosen ? noted.with(withBranch(noted.sources(), source, named)) : noted;
  }

  /// A planner that is gone for good no longer keeps the branch from changing.
  public static State afterForgetting(State state, String planner) {
    return withNaming(state, planner, "");
  }

  private static State withNaming(State state, String planner, String branch) {
    Sources sources = state.sources();
    Sources.Member member = sources.members().get(planner);
    return member == null || member.branch().equals(branch)
        ? state
        : state.with(sources.withMembers(sources.members().plus(planner, member.naming(branch))));
  }

  private static boolean doAllName(State state, Source source, String branch) {
    return reportingPlanners(state, source.name())
        .allMatch(it -> namedBy(state, it).equals(branch));
  }

  /// Strict planners have their branch from their configuration, and not from a checkout.
  private static boolean isHeldBySilentPlanner(State state, Source source) {
    String present = source.branch().orElseThrow().name();
    return !areAllStrict(state, source)
        && planners(state.sources(), source.name())
            .anyMatch(it -> namedBy(state, it).equals(present));
  }

  private static boolean areAllStrict(State state, Source source) {
    return reportingPlanners(state, source.name())
        .allMatch(it -> cloneOf(state, it).filter(PlannerStatus.Clone::isStrict).isPresent());
  }

  private static String namedBy(State state, String planner) {
    return state.sources().members().get(planner).branch();
  }

  private static Optional<PlannerStatus.Clone> cloneOf(State state, String planner) {
    return Optional.ofNullable(state.planners().byKey().get(planner))
        .flatMap(it -> it.summary().gitClone());
  }

  private static Stream<String> planners(Sources sources, String source) {
    return sources.members().keySet().stream().filter(it -> sources.isMember(it, source));
  }

  /// A planner that has just started is a member before it has a report.
  static Stream<String> reportingPlanners(State state, String source) {
    return planners(state.sources(), source)
        .filter(planner -> {
          PlannerStatus status = state.planners().byKey().get(planner);
          return (status != null && !status.isSilent(state.clock()))
              || state
                  .sources()
                  .members()
                  .get(planner)
                  .joinedAt()
                  .plus(PlannerStatus.SILENT_AFTER)
                  .isAfter(state.clock());
        });
  }

  /// @param sources in which the offer has moved a head
  static Sources afterMove(Sources sources, Offer offer) {
    Source source = sources.byName().get(offer.source());
    boolean isNamedByJob =
        source.branch().isEmpty()
            && !offer.checkout().branch().isEmpty()
            && planners(sources, source.name()).findAny().isEmpty();
    return isNamedByJob ? withBranch(sources, source, offer.checkout().branch()) : sources;
  }

  /// @param next the source's branch with another last commit
  static Sources withLast(Sources sources, String name, Branch next) {
    Source source = sources.byName().get(name);
    boolean isUnproven = source.branch().orElseThrow().last().isEmpty() && next.acceptedAt() > 0;
    return isUnproven && hasLaterHead(sources, source, next.last().orElseThrow())
        ? sources
        : sources.with(source.with(next));
  }

  /// Nothing but the times shows that the first last commit is not a late planner's.
  private static boolean hasLaterHead(Sources sources, Source source, Commit commit) {
    return headsWithFiles(sources, source)
        .flatMap(it -> it.version().checkout().commit().stream())
        .anyMatch(it -> it.time().isAfter(commit.time()));
  }

  private static Sources withBranch(Sources sources, Source source, String name) {
    if (source.branch().filter(it -> it.name().equals(name)).isPresent()) {
      return sources;
    }
    Source switched = source.switchedTo(name);
    Branch named = switched.branch().orElseThrow();
    Sources changed = sources.with(switched);
    if (named.last().isPresent()) {
      return changed;
    }
    List<Head> onBranch =
        headsWithFiles(sources, source)
            .filter(it -> !it.version().isEdited() && it.version().checkout().branch().equals(name))
            .toList();
    return onBranch.stream()
        .max(Comparator.comparingLong(it -> it.by().revision()))
        .map(it -> named.at(it.version().checkout().commit().orElseThrow(), it.by().revision()))
        .map(it -> withLast(changed, source.name(), it))
        .orElse(changed);
  }

  private static Stream<Head> headsWithFiles(Sources sources, Source source) {
    return sources
        .of(source.name())
        .filter(it -> it.extent() != HeadProgress.Extent.NO_FILES)
        .map(SourceZone::head);
  }
}
