package dev.holdfast.cli.console;

import dev.holdfast.v1.Effect;
import dev.holdfast.v1.NameEffect;
import dev.holdfast.v1.RecordSetEffect;
import dev.holdfast.v1.ResponseHeader;
import java.util.ArrayList;
import java.util.List;

/// Prints the effect of an act as the store has reported it.
public final class EffectText {
  private EffectText() {}

  /// The command's own `result`, followed by the effect in `header`.
  public static String after(String result, ResponseHeader header) {
    return result
        + "\n"
        + (header.hasEffect()
            ? of(header.getEffect())
            : "The leader runs an older release, which does not report the effect.");
  }

  public static String of(Effect effect) {
    List<String> lines = new ArrayList<>();
    for (NameEffect name : effect.getNamesList()) {
      for (RecordSetEffect set : name.getRecordSetsList()) {
        lines.add("%s %s, %s".formatted(name.getName(), set.getType(), ttl(set)));
        addValues(set, lines);
      }
      if (name.getOmittedCount() > 0) {
        lines.add(
            "%s changes at %s."
                .formatted(
                    name.getName(), Texts.counted(name.getOmittedCount(), "more record set")));
      }
    }
    if (effect.getChangedCount() > effect.getNamesCount()) {
      lines.add(
          "These are the first %d of %d names that change."
              .formatted(effect.getNamesCount(), effect.getChangedCount()));
    }
    effect
        .getNotesList()
        .forEach(note -> lines.add((note.getWarning() ? "Warning: " : "") + note.getText()));
    return String.join("\n", lines);
  }

  private static String ttl(RecordSetEffect set) {
    if (!set.hasTtlSecondsAfter()) {
      return set.hasTtlSecondsBefore() ? "TTL " + set.getTtlSecondsBefore() : "not answered";
    }
    return set.hasTtlSecondsBefore() && set.getTtlSecondsBefore() != set.getTtlSecondsAfter()
        ? "TTL %d -> %d".formatted(set.getTtlSecondsBefore(), set.getTtlSecondsAfter())
        : "TTL " + set.getTtlSecondsAfter();
  }

  private static void addValues(RecordSetEffect set, List<String> lines) {
    if (!set.getDefinitionBefore().isEmpty()) {
      lines.add("  - " + set.getDefinitionBefore());
    }
    set.getRemovedList().forEach(value -> lines.add("  - " + value));
    if (!set.getDefinitionAfter().isEmpty()) {
      lines.add("  + " + set.getDefinitionAfter());
    }
    set.getAddedList().forEach(value -> lines.add("  + " + value));
    if (set.getOmittedCount() > 0) {
      lines.add("  and " + Texts.counted(set.getOmittedCount(), "more value"));
    }
  }
}
