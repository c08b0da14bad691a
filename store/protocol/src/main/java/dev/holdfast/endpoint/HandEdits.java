package dev.holdfast.endpoint;

import dev.holdfast.record.RecordSets;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Wanted;
import java.util.Optional;

/// Merges what plan files want with the changes by hand at a name. The store does so in the step
/// that writes, and planners call the same code to see whether a name needs a plan.
public final class HandEdits {
  private HandEdits() {}

  /// What the files want, with the kept types as they are in `live`; empty if a CNAME would not
  /// stand alone.
  public static Optional<Wanted> completed(RecordSets stated, Intent intent, Wanted live) {
    Wanted files = new Wanted(stated, intent.definition());
    return intent.keptTypes().isEmpty()
        ? Optional.of(files)
        : files.taking(intent.keptTypes().stream().filter(type -> !files.has(type)).toList(), live);
  }

  /// The change by hand that outlasts the files, because they want what they wanted before it.
  public static Optional<Provenance.ByHand> outlasting(
      RecordSets stated, Intent intent, Provenance provenance) {
    if (intent.endsHandEdit() || !(provenance instanceof Provenance.ByHand edit)) {
      return Optional.empty();
    }
    return completed(stated, intent, edit.wanted())
        .filter(files ->
            edit.definition().isEmpty()
                ? files.couldAnswer(edit.planned())
                : files.isSameAs(edit.wanted()))
        .map(_ -> edit);
  }

  /// What the name wants once a planner's plan is live; empty as for [#completed].
  public static Optional<Wanted> merged(
      RecordSets stated, Intent intent, Provenance provenance, Wanted live) {
    return completed(stated, intent, live)
        .map(files ->
            outlasting(stated, intent, provenance)
                .flatMap(edit -> files.taking(edit.types(), live))
                .orElse(files));
  }
}
