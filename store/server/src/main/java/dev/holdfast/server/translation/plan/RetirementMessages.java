package dev.holdfast.server.translation.plan;

import dev.holdfast.contract.TimeMessages;
import dev.holdfast.drift.Orphans;
import dev.holdfast.guard.DurationText;
import dev.holdfast.guard.Retirement;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.mapping.Times;
import dev.holdfast.protocol.sources.OrphanScan;
import dev.holdfast.protocol.sources.OrphanScan.Fate;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.translation.refusal.RefusalText;
import dev.holdfast.v1.Orphan;
import dev.holdfast.v1.OrphanList;
import dev.holdfast.v1.RetirementPermission;
import dev.holdfast.v1.RetirementTerms;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/// Requests and responses of the retirement service.
public final class RetirementMessages {

  private RetirementMessages() {}

  public static Retirement.Terms terms(RetirementTerms message) {
    Field field = Field.of("terms");
    return new Retirement.Terms(
        Times.duration(
            field.child("delay"), message.getDelay(), Retirement.Terms.MIN, Retirement.Terms.MAX),
        field.child("budget").number(message.getBudget(), 1, Retirement.Terms.MAX_BUDGET),
        Times.duration(
            field.child("window"),
            message.getWindow(),
            Retirement.Terms.MIN,
            Retirement.Terms.MAX));
  }

  public static RetirementPermission permission(
      DomainName zone, Retirement permission, Instant now) {
    Retirement.Terms terms = permission.terms();
    return RetirementPermission.newBuilder()
        .setSuffix(permission.suffix().toString())
        .setZone(zone.toString())
        .setTerms(
            RetirementTerms.newBuilder()
                .setDelay(TimeMessages.message(terms.delay()))
                .setBudget(terms.budget())
                .setWindow(TimeMessages.message(terms.window())))
        .setBudgetLeft(permission.left(now))
        .setAuthor(permission.by().author())
        .setReason(permission.by().reason())
        .build();
  }

  public static Orphans.Report report(OrphanList message) {
    Field field = Field.of("orphans");
    return new Orphans.Report(
        Names.read(field.child("zone"), message.getZone()),
        Names.readDistinct(field.child("names"), message.getNamesList(), 0),
        field
            .child("unlisted_count")
            .number(message.getUnlistedCount(), 0, Integer.MAX_VALUE - Orphans.MAX_LISTED),
        message.getFilesEmpty());
  }

  /// An orphan in a preview. One that waits has a time too, because callers count the names with a
  /// time as deleted.
  public static Orphan previewed(DomainName owner, Fate fate, State state) {
    Orphan.Builder message = Orphan.newBuilder().setName(owner.toString());
    if (!fate.endsInRetirement()) {
      return message.setDetail(text(fate, state)).build();
    }
    if (fate instanceof Fate.Due(Instant at)) {
      Duration left = Duration.between(state.clock(), at).truncatedTo(ChronoUnit.SECONDS);
      return message
          .setDueAt(TimeMessages.message(at))
          .setDetail(
              "it would be deleted "
                  + (left.isPositive() ? "after " + DurationText.text(left) : "at once"))
          .build();
    }
    // The delay of a name that has left the files before may be over already.
    return message
        .setDueAt(TimeMessages.message(state.clock()))
        .setWaits(true)
        .setDetail("it would be deleted " + circumstance(fate, state))
        .build();
  }

  public static String text(Fate fate, State state) {
    return (fate.endsInRetirement() ? "it is deleted " : "it stays, ") + circumstance(fate, state);
  }

  private static String circumstance(Fate fate, State state) {
    return switch (fate) {
      case Fate.Due(Instant at) -> "after " + at.truncatedTo(ChronoUnit.SECONDS);
      // The other name may be in a zone that the caller cannot read.
      case Fate.Refused(Refusal.GuardBroken broken) ->
          "because its deletion would break %s at another name".formatted(broken.rule());
      case Fate.Refused(Refusal refusal) ->
          (fate.endsInRetirement() ? "later, because " : "because ")
              + RefusalText.withoutNextStep(refusal, state);
      case Fate.Waits(OrphanScan.Reason reason) -> circumstance(reason);
      case Fate.Kept(OrphanScan.Reason reason) -> circumstance(reason);
    };
  }

  private static String circumstance(OrphanScan.Reason reason) {
    return switch (reason) {
      case NO_PERMISSION -> "because no permission to retire names covers it";
      case TOO_MANY -> "because the files lack too many names and may be truncated";
      case CHANGED_BY_HAND -> "because it was changed manually";
      case DISPUTED ->
          "because a planner of an earlier release still had it when it stopped reporting on the zone";
      case OTHER_SOURCE -> "because other plan files have it";
      case NO_SOURCE -> "because it belongs to no source";
      case FILES_UNKNOWN ->
          "once the store has the files of all planners of the zone; one of them has a problem, or runs an earlier release";
      case HEAD_NOT_LIVE -> "once the rest of its files has been live for the delay";
      case HIDDEN_WILDCARD ->
          "only together with the other missing names that hide a wildcard from it";
      case ADDRESS_LIVE ->
          "once the edit that removes its address from the host is live, and its zone is not behind the host's";
      case ROLL_OUT -> "once the zone's rollout is done";
    };
  }
}
