package dev.holdfast.chaos.simulation.programs;

import dev.holdfast.chaos.simulation.Scenario;

/// What a series of runs must contain.
public enum Situation implements Scenario.Counted {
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
  SNAPSHOT_COPY("commands that a copy from a snapshot has applied too"),
  CALM_HOUR("hours without a faulty script");

  private final String words;

  Situation(String words) {
    this.words = words;
  }

  @Override
  public String words() {
    return words;
  }
}
