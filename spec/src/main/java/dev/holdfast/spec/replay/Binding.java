package dev.holdfast.spec.replay;

import java.util.Optional;

/// The value of a parameter or of a quantified variable.
///
/// @param name empty for a value that only takes part, such as a member of two sets that must be
///   disjoint
/// @param value as TLC prints it, in one line
public record Binding(String name, String value, Optional<Role> role) {

  public boolean has(Role other) {
    return role.equals(Optional.of(other));
  }
}
