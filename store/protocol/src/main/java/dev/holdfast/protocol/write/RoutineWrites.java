package dev.holdfast.protocol.write;

import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import java.util.Set;
import java.util.stream.Stream;

/// Recognises the direct writes that programs make by design, and that therefore take no budget.
/// These are `IsChallenge` and `IsLease` in `Routine.tla`. A name in plan files is never routine.
final class RoutineWrites {

  /// The first label of the name at which an ACME client proves control (RFC 8555, section 8.4).
  private static final String CHALLENGE_LABEL = "_acme-challenge.";

  /// The types that a DHCP server writes (RFC 4703).
  private static final Set<RecordType> LEASE_TYPES =
      Set.of(RecordType.A, RecordType.AAAA, RecordType.PTR, RecordType.DHCID);

  private RoutineWrites() {}

  static boolean applyTo(State state, Writer writer) {
    return writer instanceof Writer.Direct && state.has(Feature.ROUTINE_WRITES);
  }

  static boolean isChallenge(State state, EndpointUpdate update) {
    return update.owner().beginsWith(CHALLENGE_LABEL)
        && hasOnly(Set.of(RecordType.TXT), state, update);
  }

  /// Whether the update changes or ends a lease that one of `overrides` permits to end.
  static boolean isPermittedLease(State state, EndpointUpdate update, OverrideUse overrides) {
    return overrides.permitsLeasesAt(update.owner())
        && update.before().contents().has(RecordType.DHCID)
        && !update.before().charges().hasLateDhcid()
        && hasOnly(LEASE_TYPES, state, update);
  }

  /// Whether the name is in no files, and has only static records of these types, before and after.
  private static boolean hasOnly(Set<RecordType> types, State state, EndpointUpdate update) {
    NameState name = update.before();
    return Stream.of(name.contents(), update.contents())
            .flatMap(contents -> contents.asList().stream())
            .allMatch(set -> types.contains(set.type()))
        && name.definition().isEmpty()
        && !state.sources().have(name);
  }
}
