package dev.holdfast.spec.story;

/// One row of a state: a variable, or the part of it for one key, such as `active.api`.
///
/// @param key empty for the whole variable
public record Place(String variable, String key) {

  @Override
  public String toString() {
    return key.isEmpty() ? variable : path(variable, key);
  }

  /// The path of a part. After the final dot of a DNS name, a space is easier to read.
  static String path(String whole, String key) {
    return whole + (whole.endsWith(".") ? " " : ".") + key;
  }
}
