package dev.holdfast.replica;

import dev.holdfast.access.Principal;
import dev.holdfast.access.TsigAlgorithm;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Command.Held;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.Digest;
import dev.holdfast.record.RecordSets;
import java.util.List;
import java.util.Optional;

/// The part of [FormatStory] for format 3 and later: changes without effect, and the floor of a
/// deleted zone. It ends with the store frozen.
final class FormatThreeStory {

  private final FormatStory story;

  FormatThreeStory(FormatStory story) {
    this.story = story;
  }

  void run() {
    story.submit(new Command.DisableAccess());
    story.submit(new Command.Unfreeze(new Held.WholeStore()));
    Command put =
        new Command.PutRecordSets(
            List.of(new Command.Put(FormatStory.name("same"), FormatStory.addresses(60, 91))),
            List.of(),
            List.of());
    story.submit(put);
    story.submit(put);
    story.refused(
        new Command.DeleteRecordSets(
            List.of(new Command.Deletion(FormatStory.name("same"), Optional.empty())),
            List.of(),
            List.of()),
        "never-empty");
    story.submit(Story.createZone(FormatStory.name("left")));
    story.submit(new Command.DeleteZone(FormatStory.name("left"), List.of()));
    plans();
    for (TsigAlgorithm algorithm : TsigAlgorithm.FOR_NEW_KEYS) {
      story.submit(
          new Command.AddToken(
              algorithm.toString(),
              new Principal("a secondary"),
              Digest.ofContent(new byte[] {(byte) algorithm.ordinal()}),
              Optional.of(algorithm),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty()));
    }
    story.submit(
        new Command.ReportBackends(
            "planner-1",
            List.of(
                new Backend("TCP 192.0.2.1 port 443", "", 7, List.of("www main")),
                new Backend("TCP 192.0.2.2 port 443", "timeout", List.of()))));
    story.submit(new Command.ReportBackends("planner-1", List.of(), true));
    story.submit(new Command.Freeze(new Held.WholeStore()));
  }

  /// A plan abandoned after it was sealed, and one to which something was added after a while.
  private void plans() {
    long sealed = open();
    Outcome.RecordSetsStaged staged = (Outcome.RecordSetsStaged) stage(sealed);
    story.submit(
        new Command.SealPlan(sealed, staged.digest(), staged.endpoints(), staged.recordSets()));
    story.submit(new Command.AbandonPlan(sealed));
    stage(open());
  }

  private long open() {
    return ((Outcome.PlanOpened) story.submit(new Command.OpenPlan()).outcome()).generation();
  }

  private Outcome stage(long plan) {
    Command.Desired desired =
        new Command.Desired(
            FormatStory.name("planned"), RecordSets.of(FormatStory.addresses(60, 92)));
    return story.submit(new Command.StageRecordSets(plan, 0, List.of(desired))).outcome();
  }
}
