package dev.holdfast.server.effect;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.Effect;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.EndpointUpdate;
import java.util.List;
import java.util.function.Predicate;

/// Computes the effect of an act.
public final class Effects {
  private static final int NAMES_LISTED = 20;

  /// The effect of a request whose states this node does not have.
  public static final Effect UNKNOWN =
      Effect.newBuilder().addNotes(Note.UNKNOWN.message("")).build();

  /// @param listed the endpoints of the names that the effect lists
  public record Result(Effect effect, List<EndpointUpdate> listed) {}

  private Effects() {}

  /// @param act one that was not refused
  public static Result of(AppliedCommand act) {
    Predicate<DomainName> isReadable = act.readable();
    LaterAnswers later = LaterAnswers.of(act);
    List<EndpointUpdate> changed =
        act.writtenUntil(later.state()).stream()
            .filter(it ->
                differ(it.before().wanted(), it.after().live().wanted())
                    && isReadable.test(name(act, it)))
            .toList();
    long count = changed.size() + later.onlyCounted().stream().filter(isReadable).count();

    Notes notes = new Notes(isReadable);
    later.onlyCounted().forEach(owner -> notes.add(Note.ONLY_COUNTED, owner));
    new AnswerNotes(act, notes).add(changed, later);
    new HoldNotes(act, notes).add();
    if (act.hasFailedComparison()) {
      notes.add(Note.COMPARISON_FAILS);
    }
    if (count == 0 && !notes.showAChange()) {
      notes.add(nothingChanges(act));
    }

    List<EndpointUpdate> listed = changed.stream().limit(NAMES_LISTED).toList();
    Effect.Builder effect =
        Effect.newBuilder().setChangedCount(count).addAllNotes(notes.messages());
    listed.forEach(it ->
        effect.addNames(
            ValueChanges.of(name(act, it), it.before().wanted(), it.after().live().wanted())));
    return new Result(effect.build(), listed);
  }

  /// A record of the outer zone at or below a zone cut is named `NAME@ZONE`.
  private static DomainName name(AppliedCommand act, EndpointUpdate update) {
    DomainName owner = update.before().owner();
    return update
        .before()
        .zone()
        .map(it -> act.after().zones().nameIn(it.name(), owner))
        .orElse(owner);
  }

  private static boolean differ(Wanted before, Wanted after) {
    return !before.definition().equals(after.definition())
        || !before.contents().isIdenticalTo(after.contents());
  }

  private static Note nothingChanges(AppliedCommand act) {
    if (act.drain().isPresent()) {
      return Note.DRAIN_CHANGES_NO_ANSWER;
    }
    return act.command() instanceof Command.RollBack && !act.named().isEmpty()
        ? Note.NOTHING_TO_UNDO
        : Note.NOTHING_CHANGES;
  }
}
