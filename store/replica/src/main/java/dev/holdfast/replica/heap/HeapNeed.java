package dev.holdfast.replica.heap;

import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.traits.Traits;
import dev.holdfast.protocol.traits.Work;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import java.util.List;

/// Bytes of heap that a command needs at every node beside the state, at most.
///
/// @param now until it has been applied, and for what it leaves in the state
/// @param later for making live what it stages: a plan that could not go live must not be staged
/// @param endpoints that the command writes, each of which may be refused with a message
record HeapNeed(long now, long later, int endpoints) {

  /// An endpoint that becomes live, without the record sets it shares with its plan, and its place
  /// among the last changes.
  private static final long LIVE = HeapSizes.NEW_ENDPOINT + 12;

  /// What checking and writing an endpoint takes until the whole command is applied.
  private static final int WRITING = 90;

  /// An endpoint of a deleted zone, as the change kept for watches has it.
  private static final int GONE = 40;

  /// An endpoint that a drain or a refresh changes, with new contents of a few addresses.
  private static final long DRAINED = HeapSizes.LIVE + WRITING + 100;

  /// A name that enters a head, with its places in the lists by which it is sorted into its zone.
  private static final long IN_HEAD = HeapSizes.SLOT + 24;

  /// For each byte of a request that brings its record sets along.
  private static final int PER_OCTET = 8;

  private static final int PER_REQUEST = 2 * HeapSizes.ITEM;

  /// @param bytes of the request in the log
  static HeapNeed of(Command command, int bytes, State state) {
    return switch (Traits.of(command, state).work()) {
      case Work.Little _, Work.Direct _ -> new HeapNeed(simple(bytes), 0, 0);
      case Work.Staging(var chunk) -> staging(chunk, bytes, state);
      case Work.Sealing(var seal) ->
          new HeapNeed(simple(bytes) + IN_HEAD * namesForHeads(seal, state), 0, 0);
      case Work.Enacting plan ->
          switch (plan.scope()) {
            case Command.Scope.All() -> writing(planned(plan.generation(), state), bytes);
            case Command.Scope.Named(var endpoints) -> writing(endpoints.size(), bytes);
          };
      case Work.RollingBack(var back) ->
          switch (back.selection()) {
            case Command.Selection.LiveFrom(long generation) ->
                writing(planned(generation, state), bytes);
            case Command.Selection.Endpoints(var endpoints) -> writing(endpoints.size(), bytes);
          };
      case Work.Aborting(var zone) -> writing(restorable(zone, state), bytes);
      case Work.Rewriting(var names) ->
          new HeapNeed(simple(bytes) + DRAINED * names.getAsLong(), 0, 0);
      case Work.Signing(var zone) -> writing(signedElsewhere(zone, state), bytes);
      case Work.DeletingZone(var zone) ->
          new HeapNeed(simple(bytes) + GONE * endpoints(zone, state), 0, 0);
    };
  }

  /// This need with a larger failover reservation, which a sealed plan takes only when it goes
  /// live.
  HeapNeed plus(Command command, long reservation) {
    return command instanceof Command.SealPlan
        ? new HeapNeed(now, later + reservation, endpoints)
        : new HeapNeed(now + reservation, later, endpoints);
  }

  private static long simple(int bytes) {
    return PER_REQUEST + (long) PER_OCTET * bytes;
  }

  private static long endpoints(DomainName apex, State state) {
    return state.zones().find(apex).map(Zone::endpoints).map(it -> it.size()).orElse(0);
  }

  /// The endpoints that an abort of the zone's rollout restores.
  private static int restorable(DomainName apex, State state) {
    return state.zones().find(apex).flatMap(Zone::rollOut).map(it -> it.copies().size()).orElse(0);
  }

  /// The endpoints that lose the signatures of another signer when the nodes begin to sign.
  private static int signedElsewhere(DomainName apex, State state) {
    return state.zones().find(apex).filter(Signatures::areIn).map(Zone::answering).orElse(0);
  }

  private static int namesForHeads(Command.SealPlan seal, State state) {
    return seal.offer().isPresent()
            && state.plans().find(seal.generation()).orElse(null) instanceof Plan.Open plan
        ? plan.contents().endpoints().size()
        : 0;
  }

  private static int planned(long generation, State state) {
    return state.plans().find(generation).orElse(null) instanceof Plan.Sealed plan
        ? plan.contents().endpoints().size()
        : 0;
  }

  private static HeapNeed writing(int endpoints, int bytes) {
    return new HeapNeed(simple(bytes) + endpoints * (LIVE + WRITING), 0, endpoints);
  }

  /// All open plans may go live, one after the other.
  private static HeapNeed staging(Command.StageRecordSets chunk, int bytes, State state) {
    long now = PER_REQUEST + bytes;
    for (Command.Desired desired : chunk.endpoints()) {
      now += StateHeap.planned(desired.owner(), desired.contents());
      now += desired.pools().map(HeapSizes::of).orElse(0L);
    }
    now +=
        chunk.endpoints().stream()
            .flatMap(it -> it.intent().stream())
            .distinct()
            .mapToLong(it -> HeapSizes.of(it.definition()))
            .sum();
    List<Plan.Open> open = state.plans().open();
    long all = chunk.endpoints().size();
    long largest = 0;
    for (Plan.Open plan : open) {
      int staged = plan.contents().endpoints().size();
      all += staged;
      largest = Math.max(largest, staged);
    }
    return new HeapNeed(now, all * LIVE + (largest + chunk.endpoints().size()) * WRITING, 0);
  }
}
