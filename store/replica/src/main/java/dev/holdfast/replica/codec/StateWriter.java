package dev.holdfast.replica.codec;

import dev.holdfast.endpoint.Basis;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.endpoint.Live;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.protocol.state.ForgottenRequestIds;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.RecordSets;
import dev.holdfast.replica.codec.FieldCodecs.Fixed32;
import dev.holdfast.replica.codec.FieldCodecs.Fixed64;
import dev.holdfast.zone.DeletedZones;
import dev.holdfast.zone.Zone;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Writes a state as a stream of records, each after its length. Equal states give equal streams;
/// see [StateRecord] for the order. [StateReader] is the way back.
public final class StateWriter {

  private static final FieldCodec RECORD = FieldCodecs.message(StateRecord.class);

  private final OutputStream out;
  private final Function<StateRecord, Optional<StateRecord>> conversion;
  private final WireOutput bytes = new WireOutput(new ChangeTable());
  private long records;

  private StateWriter(OutputStream out, Function<StateRecord, Optional<StateRecord>> conversion) {
    this.conversion = conversion;
    this.out = out;
  }

  /// Writes `state` to `out`, one record at a time, and leaves `out` open.
  public static void write(State state, OutputStream out) throws IOException {
    write(state, out, Optional::of);
  }

  /// Writes what `conversion` returns for each record of `state`.
  static void write(
      State state, OutputStream out, Function<StateRecord, Optional<StateRecord>> conversion)
      throws IOException {
    try {
      new StateWriter(out, conversion).writeAll(state);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private void writeAll(State state) {
    emit(StateRecord.Totals.of(state));
    state.zones().all().forEach(zone -> emit(StateRecord.ZoneHead.of(zone)));
    deletedZones(state.zones().deleted());
    state.zones().all().forEach(this::guardsAt);
    state.plans().all().forEach(plan -> emit(StateRecord.PlanHead.of(plan)));
    OwnerMerge.walk(state, owner -> emit(owner(owner)));
    StateParts.all(state, (_, _, entry) -> emit(entry.orElseThrow()));
    state.requests().bySequence().values().forEach(it -> emit(new StateRecord.Request(it)));
    spentIds(state.requests().spent());
    state.audit().entries().values().forEach(it -> emit(new StateRecord.Audit(it)));
    emit(new StateRecord.End(records));
  }

  private void emit(StateRecord record) {
    conversion.apply(record).ifPresent(this::put);
  }

  private void put(StateRecord record) {
    try {
      RECORD.write(record, bytes);
      bytes.moveTo(out);
      records++;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void deletedZones(DeletedZones deleted) {
    deleted
        .byApex()
        .forEach((apex, floor) -> {
          Optional<Fixed32> serial = deleted.serialAt(apex).map(it -> new Fixed32(it.bits()));
          emit(new StateRecord.Floor(apex, floor, serial));
        });
  }

  private void guardsAt(Zone zone) {
    zone.settings()
        .guardsAt()
        .forEach((owner, settings) -> emit(new StateRecord.GuardsAt(zone.name(), owner, settings)));
  }

  private static StateRecord owner(OwnerMerge.Owner owner) {
    List<RecordSets> contents = new ArrayList<>(1);
    List<StateRecord.InZone> endpoints = new ArrayList<>(1);
    for (OwnerMerge.InZone in : owner.endpoints()) {
      Endpoint endpoint = in.endpoint();
      List<StateRecord.LiveAt> lives = new ArrayList<>(1 + endpoint.history().size());
      lives.add(live(endpoint.live(), contents));
      endpoint.history().forEach(past -> lives.add(live(past, contents)));
      Optional<Provenance.InDoubt> doubt =
          endpoint.provenance() instanceof Provenance.InDoubt it
              ? Optional.of(it)
              : Optional.empty();
      Optional<FilesVersion> version =
          endpoint.provenance() instanceof Provenance.Unknown || doubt.isPresent()
              ? Optional.empty()
              : Optional.of(endpoint.provenance().files());
      Optional<StateRecord.HandEdit> edit =
          endpoint.provenance()
                  instanceof Provenance.ByHand(_, var planned, var types, var definition)
              ? Optional.of(
                  new StateRecord.HandEdit(
                      place(planned, contents),
                      types,
                      Optional.of(definition).filter(it -> !it.isEmpty())))
              : Optional.empty();
      endpoints.add(
          new StateRecord.InZone(
              in.zone(),
              lives,
              endpoint.removals().oldestFirst(),
              version,
              edit,
              Optional.of(endpoint.pools()).filter(it -> !it.isEmpty()),
              doubt,
              Optional.of(endpoint.charges()).filter(it -> !it.isEmpty())));
    }
    List<StateRecord.Wanted> wanted =
        owner.wanted().stream()
            .map(in ->
                new StateRecord.Wanted(
                    in.generation(), place(in.contents(), contents), in.pools(), in.intent()))
            .toList();
    return new StateRecord.Owner(owner.name(), contents, endpoints, wanted);
  }

  private static StateRecord.LiveAt live(Live live, List<RecordSets> contents) {
    return new StateRecord.LiveAt(
        live.generation(),
        place(live.contents(), contents),
        live.change(),
        Optional.of(live.basis()).filter(it -> !it.equals(Basis.NONE)));
  }

  /// The position of `contents` among those written for an owner; adds them if they are new.
  static int place(RecordSets contents, List<RecordSets> written) {
    for (int i = 0; i < written.size(); i++) {
      if (written.get(i) == contents || written.get(i).isIdenticalTo(contents)) {
        return i;
      }
    }
    written.add(contents);
    return written.size() - 1;
  }

  private void spentIds(ForgottenRequestIds ids) {
    if (ids.next() > 0) {
      List<Fixed64> hashes = ids.inOrder().values().stream().map(Fixed64::new).toList();
      emit(new StateRecord.SpentIds(hashes, ids.next()));
    }
  }
}
