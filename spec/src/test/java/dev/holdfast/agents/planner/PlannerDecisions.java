package dev.holdfast.agents.planner;

import dev.holdfast.agents.directory.DirectoryContents;
import dev.holdfast.agents.directory.FilesHistory;
import dev.holdfast.agents.planner.ReconcileResult.Action;
import dev.holdfast.drift.Drift;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.protocol.reports.EndpointStatus;
import dev.holdfast.protocol.sources.PlannerHeads;
import dev.holdfast.protocol.sources.VersionOrder;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.FilesSample;
import dev.holdfast.source.Membership;
import dev.holdfast.source.Offer;
import dev.holdfast.source.VersionComparison;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The decisions of the planner's [Reconciler] in one state of the store, for the comparison with
/// `Reconcile.tla`. This class is in the planner's package because those decisions are not public.
public final class PlannerDecisions {

  /// @param kind as the module's operator `Decision` names it
  /// @param proposal what a plan is to state at the name
  /// @param withdrawal the generation of the plan to abandon
  public record Decision(
      String kind, Optional<Command.Desired> proposal, Optional<Long> withdrawal) {

    private Decision(String kind) {
      this(kind, Optional.empty(), Optional.empty());
    }
  }

  /// See [Reconciler.Entered].
  public record Entered(long after, long at) {}

  private final State state;
  private final FollowedHeads heads;
  private final Reconciler reconciler;

  /// @param entered see [Reconciler.Known]
  public PlannerDecisions(
      State state,
      String caller,
      String source,
      DirectoryContents directory,
      FilesVersion version,
      Map<DomainName, Entered> entered) {
    FilesInForce files =
        new FilesInForce(
            directory, directory.contents(), version, FilesDigest.of(directory.contents()));
    this.state = state;
    this.heads =
        new FollowedHeads(
            new Planner.Identity("", "plans", source),
            FilesHistory.NONE,
            new Reads(state, caller),
            InstantSource.fixed(state.clock()),
            new WorkQueue());
    heads.takeFiles(files);
    heads.follow();
    Map<DomainName, Reconciler.Entered> known = new HashMap<>();
    entered.forEach((owner, it) -> known.put(owner, new Reconciler.Entered(it.after(), it.at())));
    this.reconciler =
        new Reconciler(files, new Reconciler.Known("", Set.of(), known, Set.of(), heads));
  }

  public Decision at(DomainName owner) {
    ReconcileResult verdict =
        reconciler.decide(EndpointStatus.reader(state, state.clock()).apply(owner));
    return switch (verdict.action()) {
      case Action.Propose(Command.Desired desired, _, _) ->
          new Decision("propose", Optional.of(desired), Optional.empty());
      case Action.Withdraw(long generation) ->
          new Decision("withdraw", Optional.empty(), Optional.of(generation));
      case Action.Await _ -> new Decision("await");
      case Action.None _ ->
          new Decision(verdict.drift().map(PlannerDecisions::text).orElse("none"));
      case Action.Defer _, Action.SeparateZones _ -> new Decision(verdict.toString());
    };
  }

  private static String text(Drift drift) {
    return drift.cause() == Drift.Cause.CHANGED_BY_HAND ? "changed by hand" : drift.toString();
  }

  /// The offer with which the planner seals a plan of these names.
  public Offer offer(List<DomainName> planned) {
    List<Offer> offers = new ArrayList<>();
    heads.seal(
        planned,
        offer -> {
          offers.add(offer);
          return state.revision();
        });
    return offers.getFirst();
  }

  /// The sources in one state, for a caller that has joined its source already.
  private record Reads(State state, String caller) implements SourceStore {

    @Override
    public Membership join(String planner, String source, FilesSample files) {
      return new Membership(source, true);
    }

    @Override
    public PlannerHeads heads(String planner, String source, long after) {
      return PlannerHeads.ofSource(state, caller, source, after);
    }

    @Override
    public List<VersionComparison> judge(Offer offer) {
      return offer.zones().stream()
          .map(zone -> VersionOrder.judge(state, caller, offer, zone))
          .toList();
    }

    @Override
    public long offer(Offer offer) {
      throw new IllegalStateException("a decision writes nothing");
    }

    @Override
    public Set<DomainName> names(String source, DomainName zone) {
      return state.sources().find(source, zone).map(it -> it.names().keySet()).orElse(Set.of());
    }
  }
}
