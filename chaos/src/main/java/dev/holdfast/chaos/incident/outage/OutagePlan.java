package dev.holdfast.chaos.incident.outage;

import java.util.List;

/// A plan, which gives all its endpoints the same addresses.
///
/// @param endpoints in the order in which enactors write them
/// @param addresses of both families
public record OutagePlan(long generation, List<String> endpoints, List<String> addresses) {
  public OutagePlan {
    endpoints = List.copyOf(endpoints);
    addresses = List.copyOf(addresses);
  }
}
