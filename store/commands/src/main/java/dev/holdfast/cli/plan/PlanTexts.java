package dev.holdfast.cli.plan;

import dev.holdfast.cli.source.SourceText;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.VersionMessages;
import dev.holdfast.v1.Plan;
import dev.holdfast.v1.PlanAtomicity;

/// Prints the states and sources of plans.
final class PlanTexts {

  private PlanTexts() {}

  /// What caused the plan: a planner's files, its health checks, or a person or another program.
  static String source(Plan plan) {
    return switch (plan.getSource()) {
      case PLAN_SOURCE_FILES -> "files";
      case PLAN_SOURCE_HEALTH -> "health";
      case PLAN_SOURCE_OTHER ->
          plan.getAtomicity() == PlanAtomicity.PLAN_ATOMICITY_IMPORT ? "import" : "other";
      case PLAN_SOURCE_UNSPECIFIED, UNRECOGNIZED -> "unknown";
    };
  }

  /// The source, with the planner if that is known.
  static String origin(Plan plan) {
    String planner = plan.getPlanner().isEmpty() ? "" : ", planner " + plan.getPlanner();
    return source(plan) + planner;
  }

  /// A line for `plan show`; empty if the plan belongs to no source.
  static String files(Plan plan) {
    return plan.hasFiles()
        ? "\nfiles       source %s, %s"
            .formatted(plan.getFiles().getSource(), SourceText.of(plan.getFiles()))
        : "";
  }

  /// The plan's commit and its reason. A planner gives the commit as its reason, but a person may
  /// give another.
  static String reason(Plan plan) {
    if (!VersionMessages.checkout(Field.FROM_NODE, plan.getFiles().getCheckout()).isOrdered()) {
      return plan.getReason();
    }
    String files = SourceText.of(plan.getFiles());
    return plan.getReason().isEmpty() || plan.getReason().equals(files)
        ? files
        : "%s (%s)".formatted(files, plan.getReason());
  }

  static String waitsAsAWhole(long generation) {
    return "Plan %d is atomic and live nowhere. Enactors make all of it live when nothing holds it. 'holdfast plan diff %d' shows what does, and 'holdfast plan abandon %d' gives it up."
        .formatted(generation, generation, generation);
  }

  static String state(Plan plan) {
    return stage(plan)
        + switch (plan.getAtomicity()) {
          case PLAN_ATOMICITY_PENDING -> ", atomic, not live";
          case PLAN_ATOMICITY_APPLIED -> ", atomic";
          case PLAN_ATOMICITY_OVERTAKEN -> ", atomic, overtaken";
          case PLAN_ATOMICITY_IMPORT, PLAN_ATOMICITY_UNSPECIFIED, UNRECOGNIZED -> "";
        };
  }

  private static String stage(Plan plan) {
    return switch (plan.getState()) {
      case PLAN_STATE_OPEN -> "open";
      case PLAN_STATE_SEALED -> "sealed";
      case PLAN_STATE_CLEANED -> "cleaned";
      case PLAN_STATE_UNSPECIFIED, UNRECOGNIZED -> "unknown";
    };
  }
}
