package dev.holdfast.replica;

import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import java.util.List;
import java.util.Optional;

/// The part of [FormatStory] about atomic plans and the order of new names. It leaves a plan of
/// each `Atomicity`.
final class AtomicPlansStory {

  private static final DomainName ZONE = DomainName.of("atomic.example.");
  private static final DomainName WILDCARD = DomainName.of("*." + ZONE);
  private static final DomainName PARENT = DomainName.of("shop." + ZONE);
  private static final DomainName CHILD = DomainName.of("www." + PARENT);

  private final FormatStory story;

  AtomicPlansStory(FormatStory story) {
    this.story = story;
  }

  void run() {
    RecordSet server =
        RecordSet.of(RecordType.NS, 60, Rdata.of(DomainName.of("ns.invalid.").toWire()));
    story.submit(
        new Command.CreateZone(
            ZONE, new Soa(60, ZONE, ZONE, 1, 1, 1, 1), Serial.FIRST, RecordSets.of(server)));
    put(WILDCARD);
    nameOrder();

    long applied = plan(true, false, 2);
    story.refused(enactment(applied, Command.Mode.INDEPENDENT, PARENT), Rule.ATOMIC_PLAN);
    story.submit(enactment(applied, Command.Mode.INDEPENDENT, PARENT, CHILD));

    long overtaken = plan(true, false, 3);
    put(CHILD);
    story.refused(FormatStory.enactment(overtaken), Rule.PLAN_CLEANED);

    story.refused(FormatStory.enactment(plan(false, true, 4)), Rule.ATOMIC_PLAN);
    plan(true, false, 5);
  }

  private void nameOrder() {
    long plan = plan(false, false, 1);
    story.refused(enactment(plan, Command.Mode.ATOMIC, CHILD), Rule.NAME_ORDER);
    Command.Held child = new Command.Held.Endpoints(List.of(CHILD));
    story.submit(new Command.Freeze(child));
    story.refused(
        enactment(plan, Command.Mode.INDEPENDENT, PARENT, CHILD), Rule.NAME_ORDER, Rule.FROZEN);
    story.submit(new Command.Unfreeze(child));
    story.submit(FormatStory.enactment(plan));
  }

  private void put(DomainName owner) {
    story.submit(
        new Command.PutRecordSets(
            List.of(new Command.Put(owner, FormatStory.addresses(60, 9))), List.of(), List.of()));
  }

  private long plan(boolean isAtomic, boolean forImport, int address) {
    Command open = new Command.OpenPlan(Optional.of(PlanOrigin.OTHER.atomicIf(isAtomic)));
    long generation = ((Outcome.PlanOpened) story.submit(open).outcome()).generation();
    RecordSets contents = RecordSets.of(FormatStory.addresses(60, address));
    List<Command.Desired> names =
        List.of(new Command.Desired(PARENT, contents), new Command.Desired(CHILD, contents));
    var staged =
        (Outcome.RecordSetsStaged)
            story.submit(new Command.StageRecordSets(generation, 0, names)).outcome();
    story.submit(
        new Command.SealPlan(generation, staged.digest(), 2, 2, Optional.empty(), forImport));
    return generation;
  }

  private static Command enactment(long plan, Command.Mode mode, DomainName... names) {
    return new Command.EnactPlan(plan, new Command.Scope.Named(List.of(names)), mode, List.of());
  }
}
