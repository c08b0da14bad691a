package dev.holdfast.replica.heap;

import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.FilesSample;
import dev.holdfast.source.HeadProgress;
import dev.holdfast.source.Offer;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A state that is filled by plans, each endpoint with one address.
final class Plans {

  static final DomainName ZONE = DomainName.of("much.example.");

  private static final Instant STAMP = Instant.parse("2026-01-01T00:00:00Z");
  private static final int CHUNK = 10_000;
  private static final DomainName SERVER = DomainName.of("ns.much.example.");

  private State state = State.EMPTY;

  State state() {
    return state;
  }

  void continueFrom(State other) {
    state = other;
  }

  Outcome apply(Command command) {
    Step step = Protocol.apply(state, Request.of("test", command), STAMP);
    state = step.state();
    return step.reply().outcome();
  }

  /// Opens and fills a plan of the zone's top and these endpoints.
  long open(int from, int to) {
    long generation = ((Outcome.PlanOpened) apply(new Command.OpenPlan())).generation();
    RecordSets top = RecordSets.of(RecordSet.of(RecordType.NS, 60, Rdata.of(SERVER.toWire())));
    apply(new Command.StageRecordSets(generation, 0, List.of(new Command.Desired(ZONE, top))));
    for (int at = from, chunk = 1; at < to; at += CHUNK, chunk++) {
      apply(chunk(generation, chunk, at, Math.min(at + CHUNK, to)));
    }
    return generation;
  }

  static Command.StageRecordSets chunk(long generation, int chunk, int from, int to) {
    List<Command.Desired> endpoints = new ArrayList<>(to - from);
    for (int endpoint = from; endpoint < to; endpoint++) {
      Rdata address = Rdata.of(ByteBuffer.allocate(4).putInt(0x0a000000 + endpoint).array());
      endpoints.add(
          new Command.Desired(
              DomainName.of("h" + endpoint + "." + ZONE),
              RecordSets.of(RecordSet.of(RecordType.A, 60, address))));
    }
    return new Command.StageRecordSets(generation, chunk, endpoints);
  }

  long seal(int from, int to) {
    long generation = open(from, to);
    var contents =
        ((dev.holdfast.plan.Plan.Open) state.plans().find(generation).orElseThrow()).contents();
    apply(
        new Command.SealPlan(
            generation, contents.digest(), contents.endpoints().size(), contents.recordSets()));
    return generation;
  }

  /// Adds names to a head without a plan, as the first planner of a zone that has its records does.
  void addToHead(int from, int to) {
    apply(new Command.JoinSource("", "team", new FilesSample("", "", List.of(), 0)));
    for (int at = from; at < to; at += Offer.MAX_NAMES) {
      apply(
          new Command.OfferVersions(
              offer(
                  chunk(1, 0, at, Math.min(at + Offer.MAX_NAMES, to)).endpoints().stream()
                      .map(Command.Desired::owner)
                      .toList())));
    }
  }

  Offer offer(List<DomainName> added) {
    Offer.Move move = new Offer.Move(HeadProgress.Extent.PLANNED, added, List.of());
    return new Offer(
        "team",
        "",
        state.revision(),
        Checkout.NONE,
        List.of(),
        List.of(
            new Offer.OfZone(ZONE, 1, false, Checkout.Ancestry.UNKNOWN, false, Optional.of(move))));
  }

  static Command.ImportZone zoneFrom(DomainName zone, long plan) {
    Soa soa = new Soa(60, SERVER, SERVER, 7200, 900, 1_209_600, 300);
    return new Command.ImportZone(zone, soa, new Serial(1), plan, List.of());
  }

  Outcome importInto(DomainName zone, long plan) {
    return apply(zoneFrom(zone, plan));
  }
}
