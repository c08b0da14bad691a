package dev.holdfast.replica.codec;

import dev.holdfast.access.Token;
import dev.holdfast.format.Feature;
import dev.holdfast.format.NewFields;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.RecordSets;
import dev.holdfast.wanted.ProbeOptions;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntUnaryOperator;

/// Writes a state as an earlier release would, whose `backup save` reads back what it has saved.
///
/// That release compares the stream with the one that it would write for the same state, so no
/// newer field may remain. The marks of [dev.holdfast.format.Since] determine which fields those
/// are.
public final class PreviousFormat {

  /// The oldest format that can be written.
  public static final int OLDEST = 5;

  /// The oldest format gets none of these records, because their old fields can hold values that it
  /// lacks, such as the cause of a refusal. A restore works without them.
  private static final Set<Class<?>> LEFT_OUT =
      Set.of(StateRecord.Override.class, StateRecord.Request.class, StateRecord.Backends.class);

  private final int format;

  private PreviousFormat(int format) {
    this.format = format;
  }

  /// Writes `state` to `out` in `format`, one record at a time, and leaves `out` open.
  public static void write(State state, int format, OutputStream out) throws IOException {
    if (format < OLDEST) {
      throw new IllegalArgumentException(
          "format %d cannot be written; the oldest is %d".formatted(format, OLDEST));
    }
    StateWriter.write(state, out, new PreviousFormat(format)::convert);
  }

  /// Whether a state that is written in `format` has `token`.
  public static boolean holds(int format, Token token) {
    return Formats.ofToken(token) <= format;
  }

  private Optional<StateRecord> convert(StateRecord record) {
    if (format == OLDEST && LEFT_OUT.contains(record.getClass())) {
      return Optional.empty();
    }
    // A reply whose only cause of refusal is newer would be invalid without it.
    if (record instanceof StateRecord.Request && NewFields.formatOf(record, _ -> 0) > format) {
      return Optional.empty();
    }
    // An earlier release would take a placeholder for a head. Planners report their copies again.
    if (record instanceof StateRecord.SourceHead it
        && it.head().isPlaceholder()
        && !Feature.BRANCHES.isIn(format)) {
      return Optional.empty();
    }
    // A key without its limit could write everything, so the whole key is left out.
    if (record instanceof StateRecord.Credential(var token) && !holds(format, token)) {
      return Optional.empty();
    }
    return NewFields.without(record, since -> !since.value().isIn(format), this::withOlderValues)
        .filter(old -> !isEmptySetting(old))
        .map(old -> old instanceof StateRecord.Owner owner ? withUsedContents(owner) : old);
  }

  /// One part of a record, without the kinds of values that the format lacks.
  private Object withOlderValues(Object part) {
    return part instanceof ProbeOptions options && !Feature.HOST_HEADERS.isIn(format)
        ? options.withoutHostHeader()
        : Formats.withLettersOf(format, part);
  }

  private static boolean isEmptySetting(StateRecord record) {
    return record instanceof StateRecord.GuardsAt at && at.settings().equals(GuardSettings.NONE);
  }

  /// Removes the contents to which only a newer field has referred, and numbers the others anew.
  private StateRecord withUsedContents(StateRecord.Owner owner) {
    List<RecordSets> contents =
        Feature.VARIANTS.isIn(format)
            ? owner.contents()
            : owner.contents().stream().map(PreviousFormat::plain).toList();
    List<RecordSets> used = new ArrayList<>();
    IntUnaryOperator newPlace = old -> StateWriter.place(contents.get(old), used);
    List<StateRecord.InZone> endpoints = new ArrayList<>();
    for (StateRecord.InZone in : owner.endpoints()) {
      endpoints.add(renumbered(in, newPlace));
    }
    List<StateRecord.Wanted> wanted = new ArrayList<>();
    for (StateRecord.Wanted in : owner.wanted()) {
      wanted.add(
          new StateRecord.Wanted(
              in.generation(), newPlace.applyAsInt(in.contents()), in.pools(), in.intent()));
    }
    return new StateRecord.Owner(owner.name(), used, endpoints, wanted);
  }

  private static StateRecord.InZone renumbered(StateRecord.InZone in, IntUnaryOperator newPlace) {
    List<StateRecord.LiveAt> lives = new ArrayList<>();
    for (StateRecord.LiveAt at : in.lives()) {
      lives.add(
          new StateRecord.LiveAt(
              at.generation(), newPlace.applyAsInt(at.contents()), at.change(), at.basis()));
    }
    Optional<StateRecord.HandEdit> byHand =
        in.byHand()
            .map(it ->
                new StateRecord.HandEdit(
                    newPlace.applyAsInt(it.planned()), it.types(), it.definition()));
    return new StateRecord.InZone(
        in.zone(), lives, in.removals(), in.files(), byHand, in.pools(), in.doubt(), in.charges());
  }

  /// `contents` with only the default rule of each set, and with one target for a CNAME.
  private static RecordSets plain(RecordSets contents) {
    return RecordSets.of(
        contents.asList().stream()
            .map(set -> set.type().isAddress() ? set.variant(0) : set.flattened())
            .toList());
  }
}
