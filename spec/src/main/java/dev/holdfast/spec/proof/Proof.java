package dev.holdfast.spec.proof;

import java.util.List;
import java.util.Optional;

/// The result of an attempt to prove a model.
///
/// @param actions the names of the actions, with [#INIT] first
/// @param properties the safety properties, with the induction invariant first
/// @param liveness the properties that only TLC checks
public record Proof(
    Extent extent,
    List<String> actions,
    List<Property> properties,
    List<String> liveness,
    List<Gap> gaps) {

  /// Stands for the initial predicate, whatever its name in the module.
  static final String INIT = "Init";

  /// The values of the constants that the proof covers.
  ///
  /// @param bounds the replacements that the proof leaves out, because they only limit TLC's search
  /// @param fixed the settings that the proof takes as they are, such as `Without = {}`
  public record Extent(
      List<String> anySets,
      List<String> anyNumbers,
      List<String> bounds,
      List<String> fixed,
      List<Excerpt> assumptions) {}

  /// @param comment stands above its definition
  public record Property(String name, String comment) {}

  /// A step of the proof that has not succeeded.
  ///
  /// @param isRefuted whether Z3 has shown that the step is false. Otherwise Z3 has given up
  public record Gap(
      Kind kind,
      Optional<String> action,
      Optional<String> property,
      Excerpt excerpt,
      boolean isRefuted) {}

  public enum Kind {
    /// The action has to keep a line of the property.
    BROKEN,
    /// A function has to be applied inside its domain.
    OUTSIDE_DOMAIN,
    /// The action has to be possible, because anything can be proved of one that is not.
    VACUOUS
  }

  public boolean isComplete() {
    return gaps.isEmpty();
  }

  /// A property rests on the induction invariant and on the actions, but on no other property.
  public boolean proves(String property) {
    return properties.stream().anyMatch(it -> it.name().equals(property))
        && gaps.stream()
            .map(gap -> gap.property().orElse(Theorem.INVARIANT))
            .noneMatch(it -> it.equals(property) || it.equals(Theorem.INVARIANT));
  }
}
