package dev.holdfast.spec;

/// A run of the model checker with its expected result.
///
/// @param configuration the name of a configuration in `spec/tla`; it begins with the name of its
///   module
public record Check(Set set, String configuration, Expectation expected) {

  /// How long a check takes. This decides how TLC is started, and which runs include the check.
  public enum Set {
    /// It takes a few seconds at most, so optimising compilation would cost more than it saves.
    FAST,
    /// It takes up to about a minute.
    LARGE,
    /// It has larger bounds, and `holdfast check` runs it only by name or with `--all`.
    LONG
  }

  /// The TLA+ module of the configuration.
  public String module() {
    int end = configuration.indexOf('_');
    return end < 0 ? configuration : configuration.substring(0, end);
  }

  /// Whether it starts in all states that satisfy an invariant, and takes one step from each.
  boolean isInduction() {
    return module().endsWith("Induction");
  }
}
