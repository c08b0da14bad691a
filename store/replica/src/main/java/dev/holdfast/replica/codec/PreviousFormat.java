package dev.holdfast.replica.codec;

import static java.util.Map.entry;

import dev.holdfast.access.Token;
import dev.holdfast.endpoint.Change;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.protocol.state.AuditEntry;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.RecordSets;
import dev.holdfast.signing.KeyRole;
import dev.holdfast.signing.ParentView;
import dev.holdfast.signing.Signing;
import dev.holdfast.signing.SigningPolicy;
import dev.holdfast.signing.Stage;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/// Writes a state as the last release would, whose `backup save` reads back what it has saved.
///
/// The result leaves out whatever that format cannot hold. It also leaves out overrides, reports of
/// backends and remembered requests, which can contain newer values. That release compares the
/// stream with the one that it would write for the same state, so no newer field may remain.
public final class PreviousFormat {

  /// The format of the last release.
  public static final int VERSION = 5;

  /// The number of components that records have in that format. Newer components stand behind them.
  /// A [StateRecord] that is not listed is left out, and any other record is copied as it is.
  private static final Map<Class<?>, Integer> COMPONENTS =
      Map.ofEntries(
          entry(StateRecord.Totals.class, 8),
          entry(StateRecord.ZoneHead.class, 8),
          entry(StateRecord.Floor.class, 3),
          entry(StateRecord.GuardsAt.class, 3),
          entry(StateRecord.PlanHead.class, 6),
          entry(StateRecord.Stage.Open.class, 2),
          entry(StateRecord.Stage.Sealed.class, 1),
          entry(StateRecord.Stage.Cleaned.class, 1),
          entry(StateRecord.Owner.class, 4),
          entry(StateRecord.InZone.class, 3),
          entry(StateRecord.LiveAt.class, 3),
          entry(StateRecord.Freeze.class, 3),
          entry(StateRecord.Target.class, 2),
          entry(StateRecord.Claimed.class, 3),
          entry(StateRecord.Report.class, 4),
          entry(StateRecord.Granted.class, 2),
          entry(StateRecord.Credential.class, 1),
          entry(StateRecord.SpentIds.class, 2),
          entry(StateRecord.Audit.class, 1),
          entry(StateRecord.End.class, 1),
          entry(AuditEntry.class, 10),
          entry(Change.class, 4),
          entry(GuardSettings.class, 7),
          entry(Token.class, 7),
          entry(Signing.class, 9),
          entry(SigningPolicy.class, 6),
          entry(Stage.class, 4),
          entry(KeyRole.class, 3),
          entry(KeyRole.Rollover.class, 3),
          entry(ParentView.class, 3));

  /// The values that are read for absent fields.
  private static final Map<Class<?>, Object> ABSENT =
      Map.of(
          int.class,
          0,
          long.class,
          0L,
          boolean.class,
          false,
          String.class,
          "",
          List.class,
          List.of(),
          Optional.class,
          Optional.empty(),
          OptionalInt.class,
          OptionalInt.empty());

  private final Map<Class<?>, Shape> shapes = new HashMap<>();

  private record Shape(RecordParts parts, RecordComponent[] components) {}

  private PreviousFormat() {}

  /// Writes `state` to `out`, one record at a time, and leaves `out` open.
  public static void write(State state, OutputStream out) throws IOException {
    StateWriter.write(state, out, new PreviousFormat()::convert);
  }

  private Optional<StateRecord> convert(StateRecord record) {
    if (!COMPONENTS.containsKey(record.getClass())) {
      return Optional.empty();
    }
    StateRecord old = (StateRecord) trim(record);
    if (old instanceof StateRecord.GuardsAt at && at.settings().equals(GuardSettings.NONE)) {
      return Optional.empty();
    }
    return Optional.of(old instanceof StateRecord.Owner owner ? withUsedContents(owner) : old);
  }

  private Object trim(Object value) {
    return switch (value) {
      case List<?> list -> list.stream().map(this::trim).toList();
      case Optional<?> optional -> optional.map(this::trim);
      case Object other -> COMPONENTS.containsKey(other.getClass()) ? trimRecord(other) : other;
    };
  }

  private Object trimRecord(Object record) {
    Shape shape =
        shapes.computeIfAbsent(
            record.getClass(),
            type -> new Shape(new RecordParts(type), type.getRecordComponents()));
    int kept = COMPONENTS.get(record.getClass());
    Object[] values = new Object[shape.components().length];
    for (int i = 0; i < values.length; i++) {
      values[i] =
          i < kept
              ? trim(shape.parts().part(record, i))
              : ABSENT.get(shape.components()[i].getType());
    }
    return shape.parts().whole(values);
  }

  /// Removes the contents to which only a newer field has referred, and numbers the others anew.
  private static StateRecord withUsedContents(StateRecord.Owner owner) {
    List<RecordSets> contents = owner.contents().stream().map(PreviousFormat::plain).toList();
    List<RecordSets> used = new ArrayList<>();
    List<StateRecord.InZone> endpoints = new ArrayList<>();
    for (StateRecord.InZone in : owner.endpoints()) {
      List<StateRecord.LiveAt> lives = new ArrayList<>();
      for (StateRecord.LiveAt at : in.lives()) {
        lives.add(
            new StateRecord.LiveAt(
                at.generation(), place(contents.get(at.contents()), used), at.change()));
      }
      endpoints.add(
          new StateRecord.InZone(
              in.zone(),
              lives,
              in.removals(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty()));
    }
    List<StateRecord.Wanted> wanted = new ArrayList<>();
    for (StateRecord.Wanted in : owner.wanted()) {
      wanted.add(
          new StateRecord.Wanted(
              in.generation(), place(contents.get(in.contents()), used), Optional.empty()));
    }
    return new StateRecord.Owner(owner.name(), used, endpoints, wanted);
  }

  /// `contents` with only the catch-all of each set, and with one target for a CNAME.
  private static RecordSets plain(RecordSets contents) {
    return RecordSets.of(
        contents.asList().stream()
            .map(set -> set.type().isAddress() ? set.variant(0) : set.flattened())
            .toList());
  }

  private static int place(RecordSets before, List<RecordSets> used) {
    if (!used.contains(before)) {
      used.add(before);
    }
    return used.indexOf(before);
  }
}
