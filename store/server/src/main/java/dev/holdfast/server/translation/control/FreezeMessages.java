package dev.holdfast.server.translation.control;

import dev.holdfast.access.Area;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.endpoint.Change;
import dev.holdfast.freeze.Freeze;
import dev.holdfast.freeze.Freezes;
import dev.holdfast.freeze.ZoneFreeze;
import dev.holdfast.mapping.Field;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.FreezeInForce;
import dev.holdfast.v1.FreezePurpose;
import java.util.Optional;
import java.util.stream.Stream;

/// Freezes as messages.
public final class FreezeMessages {

  private FreezeMessages() {}

  public static FreezeInForce store(Change by) {
    return by(FreezeInForce.newBuilder().setStore(true), by);
  }

  public static FreezeInForce zone(DomainName apex, ZoneFreeze freeze) {
    FreezeInForce.Builder message = FreezeInForce.newBuilder().setZone(apex.toString());
    freeze.purpose().map(FreezeMessages::message).ifPresent(message::setPurpose);
    return by(message, freeze.by());
  }

  private static FreezePurpose message(ZoneFreeze.Purpose purpose) {
    return switch (purpose) {
      case OTHER -> FreezePurpose.FREEZE_PURPOSE_OTHER;
      case FOLLOWING -> FreezePurpose.FREEZE_PURPOSE_FOLLOWING;
      case IMPORT -> FreezePurpose.FREEZE_PURPOSE_IMPORT;
    };
  }

  public static Optional<ZoneFreeze.Purpose> purpose(FreezePurpose message) {
    return switch (message) {
      case FREEZE_PURPOSE_UNSPECIFIED -> Optional.empty();
      case FREEZE_PURPOSE_OTHER -> Optional.of(ZoneFreeze.Purpose.OTHER);
      case FREEZE_PURPOSE_FOLLOWING -> Optional.of(ZoneFreeze.Purpose.FOLLOWING);
      case FREEZE_PURPOSE_IMPORT -> Optional.of(ZoneFreeze.Purpose.IMPORT);
      case UNRECOGNIZED -> throw Field.of("purpose").invalid("is not a value that this node knows");
    };
  }

  public static FreezeInForce endpoint(DomainName owner, Change by) {
    return by(
        FreezeInForce.newBuilder()
            .setEndpoint(owner.toString())
            .setOnlyPlans(new Freeze(new Area.Name(owner), by).isOfRollBack()),
        by);
  }

  private static FreezeInForce by(FreezeInForce.Builder message, Change by) {
    return message
        .setFrozenBy(by.author())
        .setReason(by.reason())
        .setFrozenAt(TimeMessages.message(by.at()))
        .setRevision(by.revision())
        .build();
  }

  /// The freezes that hold `owner`, that of the store first and its own last.
  ///
  /// @param apex of the zone it lies in, if it lies in one
  public static Stream<FreezeInForce> holding(
      Freezes freezes, Optional<DomainName> apex, DomainName owner) {
    Optional<FreezeInForce> zone =
        apex.flatMap(name ->
            Optional.ofNullable(freezes.zones().get(name)).map(freeze -> zone(name, freeze)));
    Optional<FreezeInForce> own =
        Optional.ofNullable(freezes.endpoints().get(owner)).map(by -> endpoint(owner, by));
    return Stream.of(freezes.store().map(FreezeMessages::store), zone, own)
        .flatMap(Optional::stream);
  }
}
