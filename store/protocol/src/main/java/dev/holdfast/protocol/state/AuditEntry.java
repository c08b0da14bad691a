package dev.holdfast.protocol.state;

import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// One applied command.
///
/// @param sequence its place among all commands ever applied, from 1
/// @param at the leader's stamp
/// @param revision the store's revision after it
/// @param caller as the receiving node identified it
/// @param reason the caller's words; may be empty
/// @param command the command's name, e.g. `EnactPlan`
/// @param subjects what it was about: the first few, then how many more
/// @param accepted whether it was carried out, at least in part
/// @param result the outcome in words
/// @param refusals before format 6, the refusals as text: the first few, then how many more
/// @param facts present from format 6 on
public record AuditEntry(
    long sequence,
    Instant at,
    long revision,
    String caller,
    String reason,
    String command,
    List<String> subjects,
    boolean accepted,
    String result,
    List<String> refusals,
    @Since(Feature.REFUSAL_CAUSES) Optional<Facts> facts) {

  /// How many subjects and refusals an entry spells out.
  public static final int SPELLED_OUT = 10;

  public AuditEntry {
    subjects = List.copyOf(subjects);
    refusals = List.copyOf(refusals);
  }

  /// Lists the first few of `all` as text, followed by the number of the others.
  public static <T> List<String> few(List<T> all, Function<T, String> words) {
    int spelledOut = Math.min(all.size(), SPELLED_OUT);
    List<String> few = new ArrayList<>(spelledOut + 1);
    for (T one : all.subList(0, spelledOut)) {
      few.add(words.apply(one));
    }
    if (all.size() > spelledOut) {
      few.add("and %d more".formatted(all.size() - spelledOut));
    }
    return few;
  }

  /// Whether this entry has the result of `outcome`, in the wording of any format.
  public boolean hasResultOf(Outcome outcome) {
    return result.equals(outcome.summary()) || result.equals(OldAuditTexts.result(outcome));
  }

  /// Whether `refusal`, as a reply stores it, is among the refusals that this entry lists.
  public boolean lists(Refusal refusal) {
    return facts
        .map(known -> known.refusals().contains(refusal))
        .orElseGet(() -> refusals.contains(refusal.message()));
  }

  /// The parts of an entry that programs decide by.
  ///
  /// @param refusals the first few refusals of the command or of its endpoints
  /// @param refusalCount the number of all refusals
  /// @param changed whether the command changed the store
  /// @param enactedPlan the plan that an enactment or an import was to make live; otherwise 0
  /// @param causes of the changes that a refresh has made
  public record Facts(
      List<Refusal> refusals,
      int refusalCount,
      boolean changed,
      long enactedPlan,
      @Since(Feature.DEFINITIONS) List<Change.Cause> causes) {

    public Facts {
      refusals = List.copyOf(refusals);
    }

    public static Facts of(Command command, Outcome outcome, boolean changed) {
      List<Refusal> all = outcome.refusals();
      return new Facts(
          all.subList(0, Math.min(all.size(), SPELLED_OUT)),
          all.size(),
          changed,
          command.enactedPlan(),
          outcome instanceof Outcome.Refreshed refreshed ? refreshed.causes() : List.of());
    }
  }
}
