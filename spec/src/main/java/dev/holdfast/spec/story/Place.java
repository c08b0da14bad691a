package dev.holdfast.spec.story;

/// One row of a state: a variable, or the part of it for one key, such as `active.api`.
///
/// @param key empty for the whole variable
public record Place(String variable, String key) {

  @Override
  public String toString() {
    return key.isEmpty() ? variable : variable + "." + key;
  }
}
