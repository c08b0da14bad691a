package dev.holdfast.server.update;

import dev.holdfast.access.Area;
import dev.holdfast.dns.review.ShadowedName;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.call.Identity;
import dev.holdfast.v1.LostAddress;
import dev.holdfast.v1.RefusedUpdates;
import dev.holdfast.v1.UpdateReport;
import java.time.InstantSource;
import java.util.function.Predicate;

/// The problems with updates that this node reports in its status.
public record UpdateReports(UpdateRefusals refusals, LostAddresses lostAddresses) {

  public UpdateReports(InstantSource clock) {
    this(new UpdateRefusals(clock), new LostAddresses(clock));
  }

  /// The report for the caller of the current call. Another node gets all of it, and applies the
  /// roles of its own caller.
  public UpdateReport forCaller(State state) {
    UpdateReport all =
        UpdateReport.newBuilder()
            .addAllRefused(refusals.recent())
            .addAllLostAddresses(lostAddresses.lasting(state))
            .build();
    return CallerInterceptor.identity() instanceof Identity.Node
        ? all
        : readable(all, state, CallerInterceptor.name());
  }

  /// The part of `report` that `reader` may see. A reason was written for the update's caller, and
  /// can show its roles or names of its other zones, so readers of only the name do not get it.
  public static UpdateReport readable(UpdateReport report, State state, String reader) {
    if (Permissions.mayRead(state, reader, Area.store())) {
      return report;
    }
    Predicate<DomainName> isReadable =
        name -> Permissions.mayRead(state, reader, new Area.Name(name));
    UpdateReport.Builder part = UpdateReport.newBuilder();
    for (RefusedUpdates refused : report.getRefusedList()) {
      if (refused.getCaller().equals(reader)) {
        part.addRefused(refused);
      } else if (isReadable.test(DomainName.of(refused.getName()))) {
        part.addRefused(refused.toBuilder().clearReason());
      }
    }
    report.getLostAddressesList().stream()
        .filter(lost -> isReadable.test(DomainName.of(lost.getName())))
        .map(lost -> lost.getWildcard().isEmpty() ? lost : disclosed(lost, isReadable))
        .forEach(part::addLostAddresses);
    return part.build();
  }

  private static LostAddress disclosed(LostAddress lost, Predicate<DomainName> isReadable) {
    ShadowedName shadowed =
        new ShadowedName(
            DomainName.of(lost.getName()),
            DomainName.of(lost.getWildcard()),
            DomainName.of(lost.getCause()));
    return isReadable.test(shadowed.wildcard()) && isReadable.test(shadowed.cause())
        ? lost
        : lost.toBuilder()
            .clearWildcard()
            .clearCause()
            .setDescription(shadowed.text(isReadable))
            .build();
  }
}
