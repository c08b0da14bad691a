package dev.holdfast.chaos.simulation.programs;

import dev.holdfast.chaos.simulation.engine.Counted;

/// What a series of runs must contain, and all exemptions of the judges.
public enum Situation implements Counted {
  CHALLENGE("updates of an ACME client"),
  LEASE("updates of a DHCP server"),
  DELETED_FOR_TTL("record sets that Terraform has deleted"),
  RETURNED("record sets that Terraform has added again"),
  NEW_SERVICE("services that ExternalDNS has added"),
  ENDED_SERVICE("services that ExternalDNS has deleted"),
  MOVE("new addresses from ExternalDNS or an operator"),
  DAMAGE("accepted updates of a faulty script"),
  REFUSED_FOR_NOW("refusals with a time at which the update fits"),
  REFUSED_FOR_GOOD("refusals of updates that can never fit"),
  ROUTINE_WITHOUT_BUDGET(
      "challenges, leases, returns and new services while the budget was used up"),
  OVERDRAWN("updates after which the budget was overdrawn"),
  FOLLOWERS_COMPARED("commands after which the followers were compared with new ones"),
  SNAPSHOT_COPY("commands that a copy from a snapshot has applied too"),
  CALM_HOUR("hours without a faulty script"),

  // The exemptions.
  CHALLENGE_LOST(
      "values lost at the names of ACME challenges",
      "A challenge without an address serves no client.");

  private final String words;
  private final String reason;

  Situation(String words) {
    this(words, "");
  }

  Situation(String words, String reason) {
    this.words = words;
    this.reason = reason;
  }

  @Override
  public String words() {
    return words;
  }

  @Override
  public String reason() {
    return reason;
  }
}
