package dev.holdfast.chaos.simulation.engine;

/// Something that a series of runs must contain.
///
/// Some of these are **exemptions**: cases in which a judge accepts what its property forbids. The
/// tests demand that each exemption is used too, so one that the product has made needless is
/// noticed and deleted.
public interface Counted {

  /// A description in the plural.
  String words();

  /// One sentence that says why the judges accept this; empty if it is no exemption.
  default String reason() {
    return "";
  }

  default boolean isExemption() {
    return !reason().isEmpty();
  }
}
