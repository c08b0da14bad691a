package dev.holdfast.chaos.simulation.judge;

import dev.holdfast.chaos.simulation.engine.CoverageGoal;
import dev.holdfast.chaos.simulation.engine.Tally;
import dev.holdfast.guard.VelocityLimit;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// With `velocity` set, no window of stamped time removes more addresses of a name than permitted,
/// except where an only address is replaced. A rollback takes back as many removals as it restores,
/// and adds none. Counting begins when guards were last set, so the count is never higher than the
/// guard's own. No override is used here.
final class VelocityHolds implements Promise {

  /// The time of each removed address, by name.
  private final Map<DomainName, List<Instant>> losses = new HashMap<>();

  /// The time of each direct deletion of a record set that has not returned.
  private final Map<DeletedSet, Instant> deletions = new HashMap<>();

  private record DeletedSet(DomainName owner, List<Rdata> values) {}

  private final DomainName guarded;

  private final Tally tally;

  VelocityHolds(DomainName guarded, Tally tally) {
    this.tally = tally;
    this.guarded = guarded;
  }

  @Override
  public void judge(State before, Request request, Step step) {
    if (request.command() instanceof Command.SetGuards) {
      losses.clear();
    } else if (before.zones() != step.state().zones()) {
      for (Zone zone : before.zones().all()) {
        Optional<VelocityLimit> limit = zone.settings().guards().velocity();
        if (limit.isPresent() && zone.name().equals(guarded)) {
          for (DomainName owner : zone.endpoints().keySet()) {
            judge(request.command(), before.zones().at(owner), step.state(), limit.get());
          }
        }
      }
    }
  }

  private void judge(Command command, NameState name, State after, VelocityLimit limit) {
    NameState next = after.zones().at(name.owner());
    if (next.endpoint().isEmpty()) {
      losses.remove(name.owner());
      return;
    }
    Set<Rdata> held = addresses(name.contents());
    Set<Rdata> kept = addresses(next.contents());
    int gone = command instanceof Command.RollBack ? 0 : removed(held, kept);
    tally.count(
        CoverageGoal.REMOVAL_UNCOUNTED,
        held.stream().filter(it -> !kept.contains(it)).count() - gone);
    if (command instanceof Command.RollBack) {
      takeBack(name.owner(), removed(kept, held));
      return;
    }
    followDeletions(command, name, next.contents(), after.clock(), limit);

    if (gone > 0) {
      judge(name.owner(), held.size(), gone, limit, after.clock());
    }
  }

  private void judge(DomainName owner, int held, int gone, VelocityLimit limit, Instant now) {
    List<Instant> known = losses.computeIfAbsent(owner, _ -> new ArrayList<>());
    Instant start = now.minus(limit.window());
    int lately = (int) known.stream().filter(start::isBefore).count();
    known.addAll(Collections.nCopies(gone, now));
    if (100L * (gone + lately) > (long) limit.percent() * (held + lately)) {
      throw new BreachException(
          "velocity holds",
          "%s lost %d of %d addresses within %s, where %d %% may go"
              .formatted(owner, gone + lately, held + lately, limit.window(), limit.percent()));
    }
  }

  /// A put that restores a deleted record set within the window takes its removals back.
  private void followDeletions(
      Command command, NameState name, RecordSets next, Instant now, VelocityLimit limit) {
    if (!(command instanceof Command.DeleteRecordSets
        || command instanceof Command.PutRecordSets
        || command instanceof Command.Transact)) {
      return;
    }
    for (RecordSet set : name.contents()) {
      if (set.type().isAddress() && !next.has(set.type())) {
        deletions.put(new DeletedSet(name.owner(), set.rdata()), now);
      }
    }
    for (RecordSet set : next) {
      Instant deletedAt = deletions.remove(new DeletedSet(name.owner(), set.rdata()));
      if (deletedAt != null
          && !name.contents().has(set.type())
          && deletedAt.plus(limit.window()).isAfter(now)) {
        takeBack(name.owner(), set.rdata().size());
      }
    }
  }

  private void takeBack(DomainName owner, int addresses) {
    List<Instant> known = losses.getOrDefault(owner, new ArrayList<>());
    known.subList(Math.max(0, known.size() - addresses), known.size()).clear();
  }

  /// The lost addresses, except for the only one of a family that the name keeps.
  private static int removed(Set<Rdata> before, Set<Rdata> after) {
    return (int)
        before.stream()
            .filter(
                it -> !after.contains(it) && (ofFamily(it, before) > 1 || ofFamily(it, after) == 0))
            .count();
  }

  private static long ofFamily(Rdata address, Set<Rdata> addresses) {
    return addresses.stream().filter(it -> it.length() == address.length()).count();
  }

  private static Set<Rdata> addresses(RecordSets contents) {
    Set<Rdata> addresses = new HashSet<>();
    for (RecordSet set : contents) {
      if (set.type().isAddress()) {
        addresses.addAll(set.rdata());
      }
    }
    return addresses;
  }
}
