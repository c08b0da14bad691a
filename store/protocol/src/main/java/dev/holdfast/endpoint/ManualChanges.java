package dev.holdfast.endpoint;

import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Wanted;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Merges what plan files want with the manual changes at a name. The store does so in the step
/// that writes, and planners call the same code to see whether a name needs a plan.
public enum ManualChanges {
  /// A manual change ends when the files change its record set.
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

  /// Turns a doubt into a manual change of the record sets that differ from the files, and returns
  /// any other provenance as it is. An answer that the files' pools could give is taken for a
  /// failover, unless a person is known to have written it.
  ///
  /// A planner without a source plans no name that is as its files say. Its first plan may
  /// therefore be a later edit, and is not held back.
  public Provenance settled(RecordSets stated, Intent intent, Provenance provenance, Wanted live) {
    if (this == BY_NAME || !(provenance instanceof Provenance.InDoubt doubt)) {
      return provenance;
    }
    Wanted files = completed(stated, intent, live).orElse(live);
    boolean swapsCname = files.has(RecordType.CNAME) != live.has(RecordType.CNAME);
    List<RecordType> byHand =
        files.differing(live).stream()
            .filter(type ->
                swapsCname
                    || doubt.types().contains(type)
                    || !files.couldAnswer(type, live.contents().find(type)))
            .toList();
    return byHand.isEmpty()
        ? Provenance.UNKNOWN
        : Provenance.of(doubt.files(), files, byHand, live);
  }

  /// The manual change that outlasts the files, because they want what they wanted before it.
  public Optional<Provenance.ByHand> outlasting(
      RecordSets stated, Intent intent, Provenance provenance) {
    if (intent.endsHandEdit() || !(provenance instanceof Provenance.ByHand edit)) {
      return Optional.empty();
    }
    return completed(stated, intent, edit.wanted()).flatMap(files -> outlasting(files, edit));
  }

  private Optional<Provenance.ByHand> outlasting(Wanted files, Provenance.ByHand edit) {
    List<RecordType> changed = new ArrayList<>(files.differing(edit.wanted()));
    changed.removeAll(mayBeAnswers(edit.wanted(), edit.files(), files));
    if (changed.isEmpty()) {
      return Optional.of(edit);
    }
    List<RecordType> left = edit.types().stream().filter(type -> !changed.contains(type)).toList();
    return this == BY_NAME || left.isEmpty() || files.isEmpty()
        ? Optional.empty()
        : Optional.of(new Provenance.ByHand(edit.files(), edit.planned(), left, edit.definition()));
  }

  /// The types at which `planned` may be only an answer of the pools or the ALIAS in `files`,
  /// because a planner of an earlier release has stated it. A planner with a source states
  /// definitions, so its static records are static in its files too.
  ///
  /// @param version of the files from which `planned` comes
  public static List<RecordType> mayBeAnswers(Wanted planned, FilesVersion version, Wanted files) {
    return version.hasSource() || !planned.definition().isEmpty()
        ? List.of()
        : files.differing(planned).stream()
            .filter(type -> files.couldAnswer(type, planned.contents().find(type)))
            .toList();
  }

  /// What the name wants once a planner's plan is live; empty as for [#completed].
  public Optional<Wanted> merged(
      RecordSets stated, Intent intent, Provenance provenance, Wanted live) {
    return completed(stated, intent, live)
        .map(files ->
            outlasting(stated, intent, settled(stated, intent, provenance, live))
                .flatMap(edit -> files.taking(edit.types(), live))
                .orElse(files));
  }
}
