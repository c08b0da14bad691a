package dev.holdfast.wanted;

import dev.holdfast.record.RecordType;
import java.util.List;
import java.util.TreeSet;

/// What a plan states about a name beside its record sets.
///
/// @param keptTypes the types that stay as they are when the plan goes live, unless it has them
/// @param endsHandEdit whether the plan replaces a manual change even if the files want what they
///   wanted before it, as for a name that has returned to the files
public record Intent(Definition definition, List<RecordType> keptTypes, boolean endsHandEdit) {
  public static final Intent NONE = new Intent(Definition.NONE, List.of(), false);

  public Intent {
    definition = definition.shared();
    keptTypes = keptTypes.isEmpty() ? List.of() : List.copyOf(new TreeSet<>(keptTypes));
  }

  public static Intent of(Definition definition) {
    return new Intent(definition, List.of(), false);
  }

  /// What it adds to the size of a plan.
  public long octets() {
    return definition.octets() + (long) Short.BYTES * keptTypes.size();
  }
}
