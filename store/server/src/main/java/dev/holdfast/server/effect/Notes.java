package dev.holdfast.server.effect;

import dev.holdfast.dns.text.TypeText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.EffectNote;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Collects the notes of one effect. All names with the same consequence share a note, so the size
/// does not grow with the act.
final class Notes {
  private static final int NAMES_LISTED = 100;
  private static final int NAMES_IN_TEXT = 5;

  private static final class Subjects {
    private final List<String> names = new ArrayList<>();
    private final List<String> texts = new ArrayList<>();
    private long count;
  }

  private final Map<Note, Subjects> byNote = new EnumMap<>(Note.class);
  private final Predicate<DomainName> isReadable;

  Notes(Predicate<DomainName> isReadable) {
    this.isReadable = isReadable;
  }

  /// Adds a note on the act as a whole.
  void add(Note note) {
    byNote.putIfAbsent(note, new Subjects());
  }

  void addForStore(Note note) {
    subjects(note).texts.add("the store");
  }

  /// The apex of a zone is a part of each name in it, so it is no secret from a caller who acts
  /// there.
  void addForZone(Note note, DomainName apex, String prefix) {
    count(note, apex, () -> prefix + apex);
  }

  void add(Note note, DomainName owner) {
    if (isReadable.test(owner)) {
      count(note, owner, owner::toString);
    }
  }

  /// @param detail is only computed for the names in the text
  void add(Note note, DomainName owner, Supplier<String> detail) {
    if (isReadable.test(owner)) {
      count(note, owner, () -> "%s (%s)".formatted(owner, detail.get()));
    }
  }

  /// Adds nothing if `types` is empty.
  void add(Note note, DomainName owner, List<RecordType> types) {
    if (!types.isEmpty()) {
      add(note, owner, () -> text(types));
    }
  }

  static String text(List<RecordType> types) {
    return types.stream().map(TypeText::print).collect(Collectors.joining(", "));
  }

  private Subjects subjects(Note note) {
    return byNote.computeIfAbsent(note, _ -> new Subjects());
  }

  private void count(Note note, DomainName name, Supplier<String> text) {
    Subjects subjects = subjects(note);
    subjects.count++;
    if (subjects.count <= NAMES_LISTED) {
      subjects.names.add(name.toString());
    }
    if (subjects.count <= NAMES_IN_TEXT) {
      subjects.texts.add(text.get());
    }
  }

  boolean showAChange() {
    return !byNote.keySet().stream().allMatch(Note::isAboutWhatStays);
  }

  List<EffectNote> messages() {
    List<EffectNote> messages = new ArrayList<>();
    byNote.forEach((note, subjects) -> {
      String more =
          subjects.count > NAMES_IN_TEXT
              ? " and %d more".formatted(subjects.count - NAMES_IN_TEXT)
              : "";
      messages.add(
          note.message(String.join(", ", subjects.texts) + more)
              .addAllNames(subjects.names)
              .setCount(subjects.count)
              .build());
    });
    return messages;
  }
}
