package dev.holdfast.server.translation;

import dev.holdfast.access.Area;
import dev.holdfast.access.Scope;
import dev.holdfast.contract.Plural;
import dev.holdfast.freeze.Freeze;
import dev.holdfast.mapping.Advice;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.FreezeInForce;
import java.util.Optional;

/// All that nodes and commands say about a freeze in force: what it stops, and how it ends.
///
/// An operator's freeze stops all changes, failovers included. The freeze of a rollback stops only
/// plans. The texts that the state stores are in [dev.holdfast.protocol.state.FixedTexts].
public final class FreezeText {

  /// The cause in the column of a table.
  public static final String FROZEN = "frozen";

  /// The cause in a sentence that names a guard otherwise.
  public static final String A_FREEZE = "a freeze";

  // What waits for a freeze.
  public static final String CHANGE_WAITS = continues("The change");
  public static final String FAILOVER_WAITS = continues("Failover");
  public static final String DRAIN_WAITS = "The drain continues after 'holdfast unfreeze'.";
  public static final String SOA_WAITS =
      "The zone takes the file's SOA when its freeze ends; 'holdfast status' shows the freeze";
  public static final String SOA_WOULD_WAIT =
      "The SOA would wait for the end of the zone's freeze.";
  public static final String ANSWERS_STAY = "A freeze keeps answers as they are.";
  public static final String NOT_RESTORED =
      "because of a freeze, never-empty or dead earlier backends";
  public static final String END_THAT_OF_ROLLBACK =
      "end the rollback's freeze if 'holdfast freezes' lists one";

  // The next steps of refusals.
  public static final String END_BEFORE_NEXT = "Unfreeze it first to freeze it again";
  public static final String LIST = "'holdfast freezes' lists the freezes";

  /// What a leader of an older release has frozen with a rollback.
  public static final String AFTER_OLD_ROLLBACK =
      "Frozen, also for failover; 'holdfast freezes' lists what to unfreeze.";

  // The notes on an act, in which %s stands for its names.
  public static final String BEGINS =
      "The freeze stops all changes of %s. Frozen names do not fail over, so a backend that fails stays in their answers.";
  public static final String BEGINS_FOR_PLANS =
      "A freeze keeps all plans from %s until 'holdfast unfreeze'. Failover and manual changes continue.";
  public static final String ENDS = "The freeze of %s ends.";
  public static final String STAYS = "A freeze still holds %s. " + LIST + ".";
  public static final String COVERS_ONLY_APEX =
      "The freeze covers only the apex %s, and the other names of the zone can still change. To freeze all of them, run 'holdfast freeze --zone ZONE'.";
  public static final String COVERS_NO_RECORD =
      "No record exists at %s, so the freeze only keeps records from being created there. Check the spelling.";
  public static final String COVERS_NO_ZONE =
      "Zone %s does not exist, so the freeze protects no record. 'holdfast zone list' shows the zones.";
  public static final String REFUSES_ABORT =
      "Not restored, because a freeze or never-empty refuses it: %s. Remove the cause, and abort again.";

  private FreezeText() {}

  private static String continues(String subject) {
    return subject
        + " continues when the freeze ends. 'holdfast freezes NAME' shows the freeze, and 'holdfast unfreeze' ends it.";
  }

  /// What a freeze stops, in a word or two.
  public static String stops(boolean isOfRollBack) {
    return isOfRollBack ? "plans" : "all changes";
  }

  public static String explained(Freeze freeze) {
    return "The freeze of %s stops %s%s. It was set %s"
        .formatted(
            freeze.area(),
            stops(freeze.isOfRollBack()),
            freeze.isOfRollBack() ? ", but not failovers" : " and failovers",
            Phrases.by(freeze.by()));
  }

  /// Empty for an operator's freeze, whose end is that operator's decision.
  public static Optional<String> nextStep(Freeze freeze) {
    return Optional.of("When the plans are right again, run " + unfreeze(freeze))
        .filter(_ -> freeze.isOfRollBack());
  }

  public static String planWaits(long plan) {
    return "Plan %d continues when 'holdfast unfreeze' has ended the freeze".formatted(plan);
  }

  public static String dsWaits(DomainName parent, Freeze freeze) {
    return "the DS in the parent %s cannot change while %s is frozen"
        .formatted(parent, freeze.area());
  }

  /// The heading of a concern.
  ///
  /// @param count of the names that one command has frozen, if `freeze` is that of a name
  public static String title(Freeze freeze, long count) {
    return switch (freeze.area()) {
      case Area.Name _ ->
          Plural.format("%d {name is|names are} frozen", count)
              + (freeze.isOfRollBack() ? " against plans" : "");
      case Area.All(Scope.OneZone(var apex)) -> "Zone %s is frozen".formatted(apex);
      case Area _ -> "The whole store is frozen";
    };
  }

  /// The next step of a concern.
  public static String untilItEnds(Freeze freeze) {
    return (freeze.isOfRollBack()
            ? "Failover continues, and operators can change these names. Even a corrected plan waits for %s."
            : "Nothing changes or fails over there until %s.")
        .formatted(unfreeze(freeze));
  }

  private static String unfreeze(Freeze freeze) {
    return switch (freeze.area()) {
      case Area.Name(var owner) -> Advice.of("'holdfast unfreeze NAME'").with("NAME", owner).text();
      case Area.All(Scope.OneZone(var apex)) ->
          Advice.of("'holdfast unfreeze --zone ZONE'").with("ZONE", apex).text();
      case Area _ -> "'holdfast unfreeze --store'";
    };
  }

  /// The sentence of a refusal at `name`.
  ///
  /// @param by the author, time and reason of the freeze, as the caller may see them
  public static String refuses(Freeze freeze, DomainName name, String by) {
    if (freeze.isOfRollBack()) {
      return "%s was frozen %s".formatted(freeze.area(), by);
    }
    return freeze.area().equals(new Area.Name(name)) || freeze.area().equals(Area.zone(name))
        ? "%s was frozen %s".formatted(name, by)
        : "%s cannot change, because %s was frozen %s".formatted(name, freeze.area(), by);
  }

  public static String afterRefusal(Freeze freeze) {
    return freeze.isOfRollBack()
        ? "Failover and manual changes continue. When the plan is corrected, end the freeze with 'holdfast unfreeze'"
        : "Ask the author of the freeze, then unfreeze it";
  }

  /// @param by as for [#refuses]
  public static String exists(Freeze freeze, String by) {
    return "%s was already frozen %s".formatted(freeze.area(), by);
  }

  public static String missing(Area area) {
    return "there is no freeze of " + area;
  }

  /// The answer to `holdfast freeze`.
  ///
  /// @param subject with its verb, such as `Zone example. is`
  /// @param unfreeze the command that ends the freeze
  public static String begun(String subject, String unfreeze) {
    return "%s frozen. To unfreeze: %s".formatted(subject, unfreeze);
  }

  /// The refusal of a command that finds the freeze before it sends a change.
  public static String refusesZone(String zone, FreezeInForce freeze) {
    return "Zone %s is frozen: %s. ".formatted(zone, freeze.getReason())
        + Advice.command("Unfreeze it first: holdfast unfreeze --zone %s", zone);
  }

  /// The cell in a list of zones.
  public static String cell(FreezeInForce freeze) {
    return "by %s: %s".formatted(freeze.getFrozenBy(), freeze.getReason());
  }

  /// The sentence in the status.
  ///
  /// @param counts such as `1 zone and 2 names`
  public static String summary(String counts) {
    return "Frozen: %s; see 'holdfast freezes'.".formatted(counts);
  }

  /// The line below the history of a name.
  public static String inForce(FreezeInForce freeze, String since) {
    String subject =
        switch (freeze.getSubjectCase()) {
          case STORE -> "The store";
          case ZONE -> "Zone " + freeze.getZone();
          case ENDPOINT, SUBJECT_NOT_SET -> "It";
        };
    return "%s is frozen by %s since %s: %s"
        .formatted(subject, freeze.getFrozenBy(), since, freeze.getReason());
  }

  /// The first lines of the status of a frozen store.
  public static String banner(FreezeInForce freeze, String since) {
    return "THE STORE IS FROZEN by %s since %s: %s%nNothing that is live changes until 'holdfast unfreeze --store'.%n%n"
        .formatted(freeze.getFrozenBy(), since, freeze.getReason());
  }
}
