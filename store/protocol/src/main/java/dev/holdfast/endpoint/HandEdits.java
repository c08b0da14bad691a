package dev.holdfast.endpoint;

import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Wanted;
import java.util.List;
import java.util.Optional;

/// Merges what plan files want with the changes by hand at a name. The store does so in the step
/// that writes, and planners call the same code to see whether a name needs a plan.
public enum HandEdits {
  /// A change by hand ends when the files change its record set.
  BY_RECORD_SET,
  /// It ends with any change of the name's entry, as planners without a source expect.
  BY_NAME;

  /// What the files want, with the kept types as they are in `live`; empty if a CNAME would not
  /// stand alone.
  public static Optional<Wanted> completed(RecordSets stated, Intent intent, Wanted live) {
    Wanted files = new Wanted(stated, intent.definition());
    return intent.keptTypes().isEmpty()
        ? Optional.of(files)
        : files.taking(intent.keptTypes().stream().filter(type -> !files.has(type)).toList(), live);
  }

  /// The change by hand that outlasts the files, because they want what they wanted before it.
  public Optional<Provenance.ByHand> outlasting(
      RecordSets stated, Intent intent, Provenance provenance) {
    if (intent.endsHandEdit() || !(provenance instanceof Provenance.ByHand edit)) {
      return Optional.empty();
    }
    return completed(stated, intent, edit.wanted()).flatMap(files -> outlasting(files, edit));
  }

  private Optional<Provenance.ByHand> outlasting(Wanted files, Provenance.ByHand edit) {
    // An earlier release has stored only an answer of the files' pools.
    List<RecordType> changed =
        files.differing(edit.wanted()).stream()
            .filter(type ->
                !edit.definition().isEmpty() || !files.couldAnswer(type, edit.planned().find(type)))
            .toList();
    if (changed.isEmpty()) {
      return Optional.of(edit);
    }
    List<RecordType> left = edit.types().stream().filter(type -> !changed.contains(type)).toList();
    return this == BY_NAME || left.isEmpty() || files.isEmpty()
        ? Optional.empty()
        : Optional.of(new Provenance.ByHand(edit.files(), edit.planned(), left, edit.definition()));
  }

  /// What the name wants once a planner's plan is live; empty as for [#completed].
  public Optional<Wanted> merged(
      RecordSets stated, Intent intent, Provenance provenance, Wanted live) {
    return completed(stated, intent, live)
        .map(files ->
            outlasting(stated, intent, provenance)
                .flatMap(edit -> files.taking(edit.types(), live))
                .orElse(files));
  }
}
