package dev.holdfast.protocol.state;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.plan.Plan;
import dev.holdfast.record.DomainName;

/// One change by an accepted command, for watchers. All events of one command have its revision and
/// are delivered together.
public sealed interface Event {

  /// @param endpoint as it is after the command
  record EndpointChanged(DomainName zone, DomainName owner, Endpoint endpoint) implements Event {}

  /// @param plan as it is after the command
  record PlanChanged(Plan plan) implements Event {}

  record ZoneChanged(DomainName zone) implements Event {}

  record ZoneRemoved(DomainName zone) implements Event {}
}
