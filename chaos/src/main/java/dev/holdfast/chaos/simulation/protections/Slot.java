package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Identifies one record set by its name and type. An empty value stands for the absence of that
/// record set.
record Slot(DomainName owner, RecordType type) {
  private static final List<RecordType> TYPES =
      List.of(RecordType.A, RecordType.AAAA, RecordType.CNAME, RecordType.TXT);

  /// The record sets that plan files can state at a name.
  static List<Slot> at(DomainName owner) {
    Stream<RecordType> own =
        owner.isBelow(WideCatalogue.REVERSE)
            ? Stream.of(RecordType.PTR)
            : Stream.ofNullable(WideCatalogue.REFERRERS.get(owner))
                .filter(type -> !TYPES.contains(type));
    return Stream.concat(TYPES.stream(), own).map(type -> new Slot(owner, type)).toList();
  }

  Optional<Stated> in(View view) {
    return Optional.ofNullable(view.at(owner).wanted().get(type));
  }

  /// Files that lack the name keep all its record sets.
  Optional<Stated> in(PlanFiles files) {
    return files.entries().containsKey(owner)
        ? Optional.ofNullable(files.entries().get(owner).get(type))
        : Optional.of(new Stated.Kept());
  }

  boolean isKeptBy(PlanFiles files) {
    return in(files).filter(Stated.Kept.class::isInstance).isPresent();
  }

  @Override
  public String toString() {
    return owner + " " + type;
  }
}
