package dev.holdfast.cli.plan;

import picocli.CommandLine.Command;

/// The commands on plans.
@Command(
    name = "plan",
    description = {
      "Checks, submits, compares, lists, shows, enacts and abandons plans, and rolls back"
          + " changes.",
      "A plan contains the desired state of some DNS names. Its number is called its generation."
          + " To enact a plan is to make its records live, and a plan never replaces a newer one."
    },
    subcommands = {
      CheckPlanFiles.class,
      SubmitPlan.class,
      DiffPlan.class,
      ComparePlanAnswers.class,
      ListPlans.class,
      ShowPlan.class,
      EnactPlan.class,
      RollBack.class,
      AbandonPlan.class
    },
    footer = {
      "  holdfast plan submit plans/ --enact",
      "  holdfast plan diff 17",
      "  holdfast plan rollback api.eu.example."
    })
public final class PlanCommands {}
