package dev.holdfast.cli.drain;

import dev.holdfast.cli.connect.DryRun;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.Table;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.cli.console.Times;
import dev.holdfast.server.translation.FreezeText;
import dev.holdfast.v1.AccessScope;
import dev.holdfast.v1.DrainCause;
import dev.holdfast.v1.DrainInForce;
import dev.holdfast.v1.DrainSummary;
import dev.holdfast.v1.SurveyDrainResponse;
import dev.holdfast.v1.UndrainedName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Drains and their surveys as text.
public final class DrainText {

  private DrainText() {}

  public static String table(List<DrainInForce> drains) {
    Table table = Table.of("DRAIN", "NETWORKS", "IN", "SINCE", "UNTIL", "BY", "REASON");
    for (DrainInForce drain : drains) {
      table.row(
          drain.getId() + (drain.getForced() ? " (forced)" : ""),
          networks(drain),
          scopes(drain),
          Times.print(drain.getDrainedAt()),
          Times.print(drain.getUntil()),
          drain.getDrainedBy(),
          drain.getReason());
    }
    return table.toString();
  }

  static String started(DrainInForce drain) {
    return "Drain %d takes %s out of the pools in %s%s."
        .formatted(
            drain.getId(),
            networks(drain),
            scopes(drain),
            drain.hasUntil() ? " until " + Times.print(drain.getUntil()) : "");
  }

  static String ended(DrainInForce drain) {
    return "Drain %d of %s in %s has ended."
        .formatted(drain.getId(), networks(drain), scopes(drain));
  }

  static String networks(DrainInForce drain) {
    return Texts.listed(drain.getNetworksList(), false);
  }

  private static String scopes(DrainInForce drain) {
    String visible =
        Texts.listed(drain.getScopesList().stream().map(DrainText::scope).toList(), false);
    return drain.getHiddenScopeCount() == 0
        ? visible
        : visible + " and " + Texts.counted(drain.getHiddenScopeCount(), "other scope");
  }

  private static String scope(AccessScope scope) {
    return switch (scope.getScopeCase()) {
      case ZONE -> "zone " + scope.getZone();
      case SUFFIX -> "suffix " + scope.getSuffix();
      case STORE, SCOPE_NOT_SET -> "the whole store";
    };
  }

  static String progress(DrainSummary summary) {
    return "%d of %s to go"
        .formatted(summary.getRemainingCount(), Texts.counted(summary.getConcernedCount(), "name"));
  }

  static String preview(SurveyDrainResponse survey) {
    DrainSummary summary = survey.getSummary();
    long kept = summary.getRemainingCount() - summary.getPendingCount();
    List<String> lines = names(survey, true);
    lines.add(
        summary.getConcernedCount() == 0
            ? nothing(survey)
            : "A drain of %s in %s would change %s, and %s would keep a drained address."
                .formatted(
                    networks(survey.getDrain()),
                    scopes(survey.getDrain()),
                    Texts.counted(summary.getPendingCount(), "name"),
                    kept == 0 ? "none" : kept));
    lines.addAll(causes(summary, true));
    lines.add(DryRun.NOTHING_CHANGED);
    return String.join("\n", lines);
  }

  static String result(SurveyDrainResponse survey) {
    DrainSummary summary = survey.getSummary();
    List<String> lines = names(survey, false);
    long remaining = summary.getRemainingCount();
    lines.add(
        summary.getConcernedCount() == 0
            ? nothing(survey)
            : "The drain concerns %s. %s with a drained address."
                .formatted(
                    Texts.counted(summary.getConcernedCount(), "name"),
                    remaining == 0
                        ? "None answers"
                        : remaining + (remaining == 1 ? " still answers" : " still answer")));
    lines.addAll(causes(summary, false));
    return String.join("\n", lines);
  }

  /// A further line, if some names have lost the addresses.
  ///
  /// @param isServedByAll whether all nodes are known to answer with the change
  static String caches(DrainSummary summary, boolean isServedByAll, Instant now) {
    if (summary.getConcernedCount() == summary.getRemainingCount()) {
      return "";
    }
    Duration ttl = Duration.ofSeconds(summary.getLongestTtlSeconds());
    String kept =
        "Caches may keep the removed addresses for " + (ttl.isZero() ? "0s" : Durations.print(ttl));
    return isServedByAll
        ? "\nAll nodes serve the change. %s, until %s."
            .formatted(kept, Instant.ofEpochSecond(now.plus(ttl).getEpochSecond() + 1))
        : "\n%s after the last node has stopped answering with them.".formatted(kept);
  }

  private static String nothing(SurveyDrainResponse survey) {
    return "No name in %s has an address of %s, in its answers or in a pool."
        .formatted(scopes(survey.getDrain()), networks(survey.getDrain()));
  }

  private static List<String> names(SurveyDrainResponse survey, boolean isPreview) {
    Table table = Table.of("NAME", "DRAINED ADDRESSES", isPreview ? "EFFECT" : "CAUSE");
    for (UndrainedName name : survey.getNamesList()) {
      String detail = name.getDetail().isEmpty() ? "" : " (" + name.getDetail() + ")";
      String cause =
          words(name.getCause()) + (name.getRule().isEmpty() ? "" : " " + name.getRule()) + detail;
      String becomes = "becomes " + String.join(", ", name.getExpectedList());
      String kept = (name.getExpectedCount() == 0 ? "stays" : becomes) + ": " + cause;
      String effect =
          name.getCause() == DrainCause.DRAIN_CAUSE_WAITING_FOR_PLANNER ? becomes + detail : kept;
      table.row(
          name.getName(), String.join(", ", name.getAddressesList()), isPreview ? effect : cause);
    }
    return new ArrayList<>(table.isEmpty() ? List.of() : List.of(table.toString(), ""));
  }

  private static List<String> causes(DrainSummary summary, boolean isPreview) {
    return summary.getCausesList().stream()
        .filter(it -> !isPreview || it.getCause() != DrainCause.DRAIN_CAUSE_WAITING_FOR_PLANNER)
        .map(it ->
            "  %s, %s: %s"
                .formatted(
                    words(it.getCause()),
                    Texts.counted(it.getCount(), "name"),
                    nextStep(it.getCause())))
        .toList();
  }

  private static String words(DrainCause cause) {
    return switch (cause) {
      case DRAIN_CAUSE_WAITING_FOR_PLANNER -> "waiting for a planner";
      case DRAIN_CAUSE_WAITING_FOR_ENACTOR -> "waiting for an enactor";
      case DRAIN_CAUSE_NOT_IN_POOL -> "not in a pool";
      case DRAIN_CAUSE_LAST_ADDRESS -> "last address";
      case DRAIN_CAUSE_LAST_HEALTHY_ADDRESS -> "last healthy address";
      case DRAIN_CAUSE_WAITING_FOR_REFRESH -> "waiting for the store";
      case DRAIN_CAUSE_GUARD -> "guard";
      case DRAIN_CAUSE_FROZEN -> FreezeText.FROZEN;
      case DRAIN_CAUSE_CHANGED_BY_HAND -> "changed manually";
      case DRAIN_CAUSE_NO_PLANNER -> "no planner";
      case DRAIN_CAUSE_NOT_PLANNED -> "not planned";
      case DRAIN_CAUSE_UNSPECIFIED, UNRECOGNIZED -> "another cause";
    };
  }

  private static String nextStep(DrainCause cause) {
    return switch (cause) {
      case DRAIN_CAUSE_WAITING_FOR_PLANNER ->
          "If this lasts, check the planners with 'holdfast drift' and the other addresses with 'holdfast health'.";
      case DRAIN_CAUSE_WAITING_FOR_ENACTOR ->
          "If this lasts, check that an enactor runs. 'holdfast plan enact PLAN' enacts a plan"
              + " manually.";
      case DRAIN_CAUSE_NOT_IN_POOL ->
          "Change the record in its plan file, or with 'holdfast records put'.";
      case DRAIN_CAUSE_LAST_ADDRESS -> "Add another address or a fallback pool in the plan file.";
      case DRAIN_CAUSE_LAST_HEALTHY_ADDRESS ->
          "Repair the backends that 'holdfast conditions NAME' shows as down, or drain with --force.";
      case DRAIN_CAUSE_WAITING_FOR_REFRESH -> "If this lasts, read the log of the leader.";
      case DRAIN_CAUSE_GUARD ->
          "'holdfast guards show NAME' shows the limit. The drain continues when the guard allows it.";
      case DRAIN_CAUSE_FROZEN -> FreezeText.DRAIN_WAITS;
      case DRAIN_CAUSE_CHANGED_BY_HAND ->
          "Remove the address with 'holdfast records put', or run 'holdfast records give-back NAME'.";
      case DRAIN_CAUSE_NO_PLANNER ->
          "Start a planner with the zone's plan files. 'holdfast drift' lists the planners.";
      case DRAIN_CAUSE_NOT_PLANNED ->
          "'holdfast drift' shows why the planner has not planned the" + " change.";
      case DRAIN_CAUSE_UNSPECIFIED, UNRECOGNIZED -> "A newer release of this command can show it.";
    };
  }
}
