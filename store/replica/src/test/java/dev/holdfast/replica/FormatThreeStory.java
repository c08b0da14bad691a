package dev.holdfast.replica;

import dev.holdfast.access.Principal;
import dev.holdfast.access.TsigAlgorithm;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Command.Held;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.record.Digest;
import dev.holdfast.record.RecordSets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The part of [FormatStory] for format 3 and later: changes without effect, and the floor of a
/// deleted zone. It ends with the store frozen.
final class FormatThreeStory {

  private final Function<Command, Reply> submit;

  /// @param submit applies a command
  FormatThreeStory(Function<Command, Reply> submit) {
    this.submit = submit;
  }

  void run() {
    submit.apply(new Command.DisableAccess());
    submit.apply(new Command.Unfreeze(new Held.WholeStore()));
    Command put =
        new Command.PutRecordSets(
            List.of(new Command.Put(FormatStory.name("same"), FormatStory.addresses(60, 91))),
            List.of(),
            List.of());
    submit.apply(put);
    submit.apply(put);
    submit.apply(
        new Command.DeleteRecordSets(
            List.of(new Command.Deletion(FormatStory.name("same"), Optional.empty())),
            List.of(),
            List.of()));
    submit.apply(Story.createZone(FormatStory.name("left")));
    submit.apply(new Command.DeleteZone(FormatStory.name("left"), List.of()));
    plans();
    for (TsigAlgorithm algorithm : TsigAlgorithm.values()) {
      submit.apply(
          new Command.AddToken(
              algorithm.toString(),
              new Principal("a secondary"),
              Digest.ofContent(new byte[] {(byte) algorithm.ordinal()}),
              Optional.of(algorithm),
              Optional.empty(),
              Optional.empty()));
    }
    submit.apply(
        new Command.ReportBackends(
            "planner-1",
            List.of(
                new Backend("TCP 192.0.2.1 port 443", "", 7, List.of("www main")),
                new Backend("TCP 192.0.2.2 port 443", "timeout", List.of()))));
    submit.apply(new Command.ReportBackends("planner-1", List.of(), true));
    submit.apply(new Command.Freeze(new Held.WholeStore()));
  }

  /// A plan abandoned after it was sealed, and one to which something was added after a while.
  private void plans() {
    long sealed = open();
    Outcome.RecordSetsStaged staged = (Outcome.RecordSetsStaged) stage(sealed);
    submit.apply(
        new Command.SealPlan(sealed, staged.digest(), staged.endpoints(), staged.recordSets()));
    submit.apply(new Command.AbandonPlan(sealed));
    stage(open());
  }

  private long open() {
    return ((Outcome.PlanOpened) submit.apply(new Command.OpenPlan()).outcome()).generation();
  }

  private Outcome stage(long plan) {
    Command.Desired desired =
        new Command.Desired(
            FormatStory.name("planned"), RecordSets.of(FormatStory.addresses(60, 92)));
    return submit.apply(new Command.StageRecordSets(plan, 0, List.of(desired))).outcome();
  }
}
