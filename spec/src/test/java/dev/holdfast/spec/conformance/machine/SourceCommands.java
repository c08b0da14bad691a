package dev.holdfast.spec.conformance.machine;

import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Commit;
import dev.holdfast.source.FilesSample;
import dev.holdfast.source.HeadProgress;
import dev.holdfast.source.Offer;
import dev.holdfast.source.SourceFiles;
import dev.holdfast.source.SourceZone;
import java.util.List;
import java.util.Optional;

/// The commands that the counterparts of the modules in `tla/sources` and `tla/undo` share. Version
/// *n* of these modules has the digest *n*.
final class SourceCommands {
  static final String SOURCE = "ours";
  static final Offer.Move SAME_NAMES =
      new Offer.Move(HeadProgress.Extent.PLANNED, List.of(), List.of());

  private SourceCommands() {}

  static Command join(String planner, String source) {
    return new Command.JoinSource(planner, source, new FilesSample("", "", List.of(), 0));
  }

  static Checkout commit(int version) {
    return Checkout.of(
        new Commit(
            "%02d".formatted(version).repeat(20), Numbers.BEGINNING.plusSeconds(version), "", ""));
  }

  /// The offer of a caller that remembers nothing, and whose commits form one line.
  static Offer offer(State state, String source, int version, Offer.Move move) {
    return offer(state, source, Numbers.APEX, version, move);
  }

  static Offer offer(State state, String source, DomainName zone, int version, Offer.Move move) {
    long head =
        state.sources().find(source, zone).map(it -> it.head().version().digest()).orElse(0L);
    Checkout.Ancestry ancestry = version > head ? Checkout.Ancestry.AFTER : Checkout.Ancestry.APART;
    return new Offer(
        source,
        "",
        state.revision(),
        commit(version),
        List.of(),
        List.of(new Offer.OfZone(zone, version, false, ancestry, false, Optional.of(move))));
  }

  static Command open(int version) {
    return open(version, commit(version));
  }

  static Command open(int version, Checkout checkout) {
    return open(SOURCE, version, checkout);
  }

  private static Command open(String source, int version, Checkout checkout) {
    return new Command.OpenPlan(
        Optional.of(
            new PlanOrigin(
                PlanOrigin.Source.FILES,
                "planner",
                new FilesVersion(version, 1),
                false,
                true,
                Optional.of(new SourceFiles(source, checkout, false)))));
  }

  /// Fills an open plan, and tries to seal it.
  static Sender sealing(Sender before, long generation, List<Command.Desired> edits, Offer offer) {
    Sender staged = before.with(new Command.StageRecordSets(generation, 0, edits));
    Plan plan = staged.state().plans().find(generation).orElseThrow();
    return staged.trying(
        Sender.ROOT,
        new Command.SealPlan(
            generation,
            plan.digest(),
            edits.size(),
            edits.stream().mapToInt(it -> it.contents().size()).sum(),
            Optional.of(offer)));
  }

  static Sender withSealedPlan(Sender before, int version, List<Command.Desired> edits) {
    return withSealedPlan(before, SOURCE, version, edits);
  }

  private static Sender withSealedPlan(
      Sender before, String source, int version, List<Command.Desired> edits) {
    Sender opened = before.with(open(source, version, commit(version)));
    return sealing(
        opened,
        opened.state().lastGeneration(),
        edits,
        offer(before.state(), source, version, SAME_NAMES));
  }

  /// Seals the plan of a version, and makes it live.
  static Sender withLivePlan(Sender before, int version, List<Command.Desired> edits) {
    return withLivePlan(before, SOURCE, version, edits);
  }

  static Sender withLivePlan(
      Sender before, String source, int version, List<Command.Desired> edits) {
    Sender sealed = withSealedPlan(before, source, version, edits);
    long generation = sealed.state().lastGeneration();
    return sealed.with(
        new Command.EnactPlan(generation, new Command.Scope.All(), Command.Mode.ATOMIC, List.of()));
  }

  static Command rollBack(DomainName owner) {
    return new Command.RollBack(
        new Command.Selection.Endpoints(List.of(owner)),
        new Command.Destination.Previous(),
        List.of(),
        false);
  }

  static SourceZone stored(State state) {
    return state.sources().find(SOURCE, Numbers.APEX).orElseThrow();
  }

  static int headVersion(State state) {
    return (int) stored(state).head().version().digest();
  }
}
