package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import java.util.List;
import java.util.Optional;

/// The part of [FormatEightStory] about rollbacks and puts at pools. It leaves rejections of a
/// static value and of a pool, the freezes of a rollback, and a pinned name.
final class UndoStory {

  private static final DomainName ZONE = DomainName.of("undo.example.");
  private static final DomainName FIRST = name("first");
  private static final DomainName POOLED = name("pooled");
  private static final DomainName UNREACHED = name("unreached");

  private final FormatStory story;
  private int version;

  UndoStory(FormatStory story) {
    this.story = story;
  }

  void run() {
    RecordSet server =
        RecordSet.of(RecordType.NS, 60, Rdata.of(DomainName.of("ns.invalid.").toWire()));
    story.submit(
        new Command.CreateZone(
            ZONE, new Soa(60, FIRST, FIRST, 1, 1, 1, 1), Serial.FIRST, RecordSets.of(server)));
    enact(plan(PlanOrigin.Source.OTHER, fixed(FIRST, 1), pooled(1, 3), fixed(UNREACHED, 1)));
    putsAtAPool();
    givingAPlanBack();
    rollBackOfAHalfLivePlan();
    writesDuringTheFreeze();
    if (story.has(Feature.COMPLETE_ROLL_BACKS)) {
      rollBackOfAnOutrunRepeat();
      rollBackAfterAGiveBack();
    }
    if (story.has(Feature.ADDED_NAMES)) {
      rollBackOfACarriedName();
    }
  }

  private void putsAtAPool() {
    put(new Command.Put(POOLED, FormatStory.addresses(30, 1, 3)));
    put(new Command.Put(POOLED, FormatStory.addresses(30, 1, 3), true));
  }

  private void givingAPlanBack() {
    long plan = plan(PlanOrigin.Source.FILES, fixed(FIRST, 2));
    enact(plan);
    rollBack(new Command.Selection.LiveFrom(plan), Optional.empty());
    long again = plan(PlanOrigin.Source.FILES, fixed(FIRST, 2));
    story.refused(FormatStory.enactment(again), Rule.FROZEN);
    assertThat(story.submit(new Command.GiveBack(List.of(), plan)).outcome())
        .isEqualTo(new Outcome.GivenBack(List.of(FIRST)));
    enact(again);
  }

  private void rollBackOfAHalfLivePlan() {
    long wrong = plan(PlanOrigin.Source.FILES, fixed(FIRST, 9), pooled(1), fixed(UNREACHED, 9));
    enactAt(wrong, FIRST);
    rollBack(new Command.Selection.LiveFrom(wrong), Optional.empty());
    story.refused(
        FormatStory.enactment(plan(PlanOrigin.Source.OTHER, fixed(UNREACHED, 9))),
        Rule.ROLLED_BACK);
  }

  private void writesDuringTheFreeze() {
    Command.Selection first = new Command.Selection.Endpoints(List.of(FIRST));
    put(new Command.Put(FIRST, FormatStory.addresses(60, 4)));
    var restored = (Outcome.RolledBack) rollBack(first, Optional.of(RecordType.A));
    put(new Command.Put(FIRST, FormatStory.addresses(60, 5)));
    put(new Command.Put(FIRST, FormatStory.addresses(60, 2)));
    Command same =
        new Command.RollBack(
            first, new Command.Destination.Generation(restored.generation()), List.of(), true);
    assertThat(story.submit(same).outcome()).isEqualTo(new Outcome.RolledBack(0, 0, false));
  }

  /// The first plan reaches one name before a put there, and the other after its repeat is sealed.
  private void rollBackOfAnOutrunRepeat() {
    DomainName early = name("early");
    DomainName late = name("late");
    enact(plan(PlanOrigin.Source.OTHER, fixed(early, 1), fixed(late, 1)));
    long first = plan(PlanOrigin.Source.OTHER, fixed(early, 9), fixed(late, 9));
    enactAt(first, early);
    put(new Command.Put(early, FormatStory.addresses(60, 1)));
    // The repeat has the same files.
    version--;
    long repeat = plan(PlanOrigin.Source.OTHER, fixed(early, 9), fixed(late, 9));
    enactAt(first, late);
    enact(repeat);
    assertThat(rollBack(new Command.Selection.LiveFrom(repeat), Optional.empty()))
        .isEqualTo(new Outcome.RolledBack(repeat + 1, 2, true));
  }

  private void rollBackAfterAGiveBack() {
    DomainName given = name("given");
    enact(plan(PlanOrigin.Source.FILES, fixed(given, 1)));
    long wrong = plan(PlanOrigin.Source.FILES, fixed(given, 9));
    put(new Command.Put(given, FormatStory.addresses(60, 2)));
    story.submit(new Command.GiveBack(List.of(given)));
    rollBack(new Command.Selection.LiveFrom(wrong), Optional.empty());
    story.refused(
        FormatStory.enactment(plan(PlanOrigin.Source.OTHER, fixed(given, 9))), Rule.ROLLED_BACK);
  }

  private void rollBackOfACarriedName() {
    DomainName added = name("added.apps");
    enact(plan(PlanOrigin.Source.OTHER, fixed(name("*.apps"), 1)));
    long wrong = plan(PlanOrigin.Source.OTHER, fixed(added, 9));
    long later = plan(PlanOrigin.Source.OTHER, fixed(added, 9), fixed(name("other"), 1));
    enact(later);
    assertThat(rollBack(new Command.Selection.LiveFrom(wrong), Optional.empty()))
        .isEqualTo(new Outcome.RolledBack(later + 1, 1, true));
  }

  private void enactAt(long plan, DomainName owner) {
    story.submit(
        new Command.EnactPlan(
            plan, new Command.Scope.Named(List.of(owner)), Command.Mode.INDEPENDENT, List.of()));
  }

  private Outcome rollBack(Command.Selection selection, Optional<RecordType> type) {
    return story
        .submit(
            new Command.RollBack(
                selection, new Command.Destination.Previous(), List.of(), true, type))
        .outcome();
  }

  private void put(Command.Put put) {
    story.submit(new Command.PutRecordSets(List.of(put), List.of(), List.of()));
  }

  private long plan(PlanOrigin.Source source, Command.Desired... endpoints) {
    PlanOrigin origin =
        new PlanOrigin(source, "", new FilesVersion(++version, version), false, true);
    long plan =
        ((Outcome.PlanOpened) story.submit(new Command.OpenPlan(Optional.of(origin))).outcome())
            .generation();
    var staged =
        (Outcome.RecordSetsStaged)
            story.submit(new Command.StageRecordSets(plan, 0, List.of(endpoints))).outcome();
    story.submit(
        new Command.SealPlan(plan, staged.digest(), staged.endpoints(), staged.recordSets()));
    return plan;
  }

  private void enact(long plan) {
    story.submit(FormatStory.enactment(plan));
  }

  private static Command.Desired fixed(DomainName owner, int last) {
    return new Command.Desired(owner, RecordSets.of(FormatStory.addresses(60, last)));
  }

  private static Command.Desired pooled(int... last) {
    return VerdictsStory.pooled(POOLED, FailurePolicy.STANDARD, last);
  }

  private static DomainName name(String label) {
    return DomainName.of(label + "." + ZONE);
  }
}
