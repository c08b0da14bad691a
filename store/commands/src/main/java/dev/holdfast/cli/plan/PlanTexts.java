package dev.holdfast.cli.plan;

import dev.holdfast.v1.Plan;

/// Prints the states and sources of plans.
final class PlanTexts {

  private PlanTexts() {}

  /// What caused the plan: a planner's files, its health checks, or a person or another program.
  static String source(Plan plan) {
    return switch (plan.getSource()) {
      case PLAN_SOURCE_FILES -> "files";
      case PLAN_SOURCE_HEALTH -> "health";
      case PLAN_SOURCE_OTHER -> "other";
      case PLAN_SOURCE_UNSPECIFIED, UNRECOGNIZED -> "unknown";
    };
  }

  /// The source, with the planner and the version of its files where they are known.
  static String origin(Plan plan) {
    String planner = plan.getPlanner().isEmpty() ? "" : ", planner " + plan.getPlanner();
    String files =
        plan.hasFilesVersion()
            ? ", version %016x of the plan files".formatted(plan.getFilesVersion().getDigest())
            : "";
    return source(plan) + planner + files;
  }

  static String state(Plan plan) {
    return switch (plan.getState()) {
      case PLAN_STATE_OPEN -> "open";
      case PLAN_STATE_SEALED -> "sealed";
      case PLAN_STATE_CLEANED -> "cleaned";
      case PLAN_STATE_UNSPECIFIED, UNRECOGNIZED -> "unknown";
    };
  }
}
