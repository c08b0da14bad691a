package dev.holdfast.server.translation;

import dev.holdfast.drift.Orphans;
import dev.holdfast.guard.DurationText;
import dev.holdfast.guard.Retirement;
import dev.holdfast.protocol.sources.OrphanSurvey;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.record.DomainName;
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
            field.child("delay"),
            message.getDelay(),
            Retirement.Terms.SHORTEST,
            Retirement.Terms.LONGEST),
        field.child("budget").number(message.getBudget(), 1, Retirement.Terms.LARGEST_BUDGET),
        Times.duration(
            field.child("window"),
            message.getWindow(),
            Retirement.Terms.SHORTEST,
            Retirement.Terms.LONGEST));
  }

  public static RetirementPermission permission(
      DomainName zone, Retirement permission, Instant now) {
    Retirement.Terms terms = permission.terms();
    return RetirementPermission.newBuilder()
        .setSuffix(permission.suffix().toString())
        .setZone(zone.toString())
        .setTerms(
            RetirementTerms.newBuilder()
                .setDelay(Times.message(terms.delay()))
                .setBudget(terms.budget())
                .setWindow(Times.message(terms.window())))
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
            .number(message.getUnlistedCount(), 0, Integer.MAX_VALUE - Orphans.MOST_LISTED),
        message.getFilesEmpty());
  }

  /// An orphan in a preview, where the delay has not begun.
  public static Orphan previewed(DomainName owner, OrphanSurvey.Fate fate, Instant now) {
    Orphan.Builder message = Orphan.newBuilder().setName(owner.toString()).setDetail(text(fate));
    if (fate instanceof OrphanSurvey.Fate.Due(Instant at)) {
      message
          .setDueAt(Times.message(at))
          .setDetail("it would be deleted after " + DurationText.text(Duration.between(now, at)));
    }
    return message.build();
  }

  public static String text(OrphanSurvey.Fate fate) {
    return switch (fate) {
      case OrphanSurvey.Fate.Due(Instant at) ->
          "it is deleted after " + at.truncatedTo(ChronoUnit.SECONDS);
      // The other name may be in a zone that the caller cannot read.
      case OrphanSurvey.Fate.Refused(Refusal.GuardBroken broken) ->
          "it stays, because its deletion would break %s at another name".formatted(broken.rule());
      case OrphanSurvey.Fate.Refused(Refusal refusal) ->
          "it stays, because " + RefusalText.withoutNextStep(refusal);
      case OrphanSurvey.Fate.Waits(OrphanSurvey.Reason reason) ->
          text(new OrphanSurvey.Fate.Kept(reason));
      case OrphanSurvey.Fate.Kept(OrphanSurvey.Reason reason) ->
          switch (reason) {
            case NO_PERMISSION -> "it stays, because no permission to retire names covers it";
            case TOO_MANY -> "it stays, because the files lack too many names and may be truncated";
            case CHANGED_BY_HAND -> "it stays, because it was changed by hand";
            case DISPUTED ->
                "it stays, because a planner that no longer reports on the zone still had it";
            case FILES_UNKNOWN ->
                "it stays while a planner is silent or has a problem with the zone's files";
            case HEAD_NOT_LIVE -> "it is deleted only once the rest of its files is live";
            case OTHER_SOURCE -> "it stays, because other plan files have it";
            case HIDDEN_WILDCARD ->
                "it is deleted only together with the other missing names that hide a wildcard from it";
            case ROLL_OUT -> "it stays until the zone's roll-out is done or resumed";
          };
    };
  }
}
