package dev.holdfast.server.translation.plan;

import dev.holdfast.contract.TimeMessages;
import dev.holdfast.outside.ExternalProvider;
import dev.holdfast.outside.Report;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.Claim;
import dev.holdfast.v1.HeldEndpoint;
import dev.holdfast.v1.HeldGeneration;
import dev.holdfast.v1.Target;
import java.time.Instant;

/// The state of external providers, as messages.
public final class TargetMessages {

  private TargetMessages() {}

  /// @param now the store's clock
  public static Target target(ExternalProvider target, Instant now) {
    Target.Builder message =
        Target.newBuilder().setName(target.name()).setHeldEndpointCount(target.holds().size());
    target
        .claims()
        .forEach((generation, claim) -> message.addClaims(claim(generation, claim, now)));
    target
        .heldAt()
        .forEach((generation, endpoints) ->
            message.addHeldGenerations(
                HeldGeneration.newBuilder().setGeneration(generation).setEndpointCount(endpoints)));
    return message.build();
  }

  private static Claim claim(long generation, dev.holdfast.outside.Claim claim, Instant now) {
    return Claim.newBuilder()
        .setGeneration(generation)
        .setExpiresAt(TimeMessages.message(claim.expiresAt()))
        .setExpired(claim.isExpired(now))
        .setClaimedBy(claim.by().author())
        .setClaimedAt(TimeMessages.message(claim.by().at()))
        .setReason(claim.by().reason())
        .build();
  }

  public static HeldEndpoint held(DomainName owner, Report report) {
    return HeldEndpoint.newBuilder()
        .setName(owner.toString())
        .setGeneration(report.generation())
        .setReportedBy(report.by().author())
        .setReportedAt(TimeMessages.message(report.by().at()))
        .setReason(report.by().reason())
        .build();
  }
}
