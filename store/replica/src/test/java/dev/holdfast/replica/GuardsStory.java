package dev.holdfast.replica;

import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.MaxEndpointsChanged;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// The part of format 9 about guards. It leaves a zone whose share has a floor, the refusals of
/// that guard, and an override for one plan.
final class GuardsStory {

  private static final DomainName ZONE = DomainName.of("floor.example.");
  private static final Duration HOUR = Duration.ofHours(1);
  private static final String RULE = MaxEndpointsChanged.RULE;

  private final FormatStory story;

  GuardsStory(FormatStory story) {
    this.story = story;
  }

  void run() {
    story.submit(new Command.Unfreeze(new Command.Held.WholeStore()));
    DomainName server = DomainName.of("ns.invalid.");
    story.submit(
        new Command.CreateZone(
            ZONE,
            new Soa(60, server, server, 1, 1, 1, 1),
            Serial.FIRST,
            RecordSets.of(RecordSet.of(RecordType.NS, 60, Rdata.of(server.toWire())))));
    story.submit(put(1, "a", "b", "c"));
    story.submit(new Command.SetGuards(ZONE, Optional.empty(), withFloorOfTwo()));
    story.refused(put(2, "a", "b", "c"), RULE);
    story.submit(put(2, "a", "b"));
    story.refused(put(2, "c"), RULE);

    long plan = plan("c", 3);
    story.submit(new Command.GrantOverride(List.of(RULE), List.of(ZONE), HOUR, 1, true, plan));
    story.refused(FormatStory.enactment(plan("b", 3)), RULE);
    story.submit(FormatStory.enactment(plan));
    story.submit(new Command.Freeze(new Command.Held.WholeStore()));
  }

  private static GuardSettings withFloorOfTwo() {
    return new GuardSettings(
        OptionalInt.empty(),
        OptionalInt.empty(),
        Optional.empty(),
        OptionalInt.of(20),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.of(HOUR),
        OptionalInt.of(2));
  }

  private static Command put(int address, String... labels) {
    return new Command.PutRecordSets(
        Stream.of(labels)
            .map(label -> new Command.Put(name(label), FormatStory.addresses(60, address)))
            .toList(),
        List.of(),
        List.of());
  }

  private long plan(String label, int address) {
    long plan = ((Outcome.PlanOpened) story.submit(new Command.OpenPlan()).outcome()).generation();
    Command.Desired desired =
        new Command.Desired(name(label), RecordSets.of(FormatStory.addresses(60, address)));
    var staged =
        (Outcome.RecordSetsStaged)
            story.submit(new Command.StageRecordSets(plan, 0, List.of(desired))).outcome();
    story.submit(
        new Command.SealPlan(plan, staged.digest(), staged.endpoints(), staged.recordSets()));
    return plan;
  }

  private static DomainName name(String label) {
    return DomainName.of(label + "." + ZONE);
  }
}
