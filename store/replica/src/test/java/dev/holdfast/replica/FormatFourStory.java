package dev.holdfast.replica;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Command.Held;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import java.util.List;

/// The part of [FormatStory] for format 4 and later: both sides of a zone cut, the serial of a
/// deleted zone, and an override without an end. It ends with the store frozen.
final class FormatFourStory {

  private static final DomainName INNER = FormatStory.name("inner");

  private final FormatStory story;

  FormatFourStory(FormatStory story) {
    this.story = story;
  }

  void run() {
    story.submit(new Command.Unfreeze(new Held.WholeStore()));
    DomainName deleted = FormatStory.name("deleted");
    story.submit(Story.createZone(deleted));
    story.submit(new Command.DeleteZone(deleted, List.of()));
    story.submit(Story.createZone(INNER));
    DomainName glue = DomainName.of("ns." + INNER).in(FormatStory.ZONE);
    story.submit(
        new Command.PutRecordSets(
            List.of(new Command.Put(glue, FormatStory.addresses(60, 93))), List.of(), List.of()));
    long plan = ((Outcome.PlanOpened) story.submit(new Command.OpenPlan()).outcome()).generation();
    story.submit(
        new Command.StageRecordSets(
            plan,
            0,
            List.of(
                new Command.Desired(glue, RecordSets.of(FormatStory.addresses(60, 94))),
                new Command.Desired(glue.plain(), RecordSets.of(FormatStory.addresses(60, 95))))));
    story.submit(
        new Command.GrantOverride(
            List.of("never-empty"), List.of(FormatStory.ZONE), Limits.WITHOUT_END, 1));
    story.submit(new Command.Freeze(new Held.WholeStore()));
  }
}
