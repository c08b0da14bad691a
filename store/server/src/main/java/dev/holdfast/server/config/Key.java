package dev.holdfast.server.config;

import java.util.Locale;
import java.util.Optional;

/// One key of the configuration.
///
/// @param name its full path, such as `dns.threads`; in a list's entry with `[]` for the index
/// @param kind the type of its values
/// @param required whether there must be a value
/// @param standard the default, as one would write it; empty where the key is required or has no
///   default
/// @param meaning in one line, for people
/// @param reloadable whether a running node takes a new value at a reload
record Key<T>(
    String name,
    ValueType<T> kind,
    boolean required,
    Optional<String> standard,
    String meaning,
    boolean reloadable) {

  static final String PREFIX = "HOLDFAST_";

  /// The name of `path` with every place in a list left open: `members[].id` for `members[2].id`.
  static String template(String path) {
    return path.replaceAll("\\[[0-9]+]", "[]");
  }

  /// The path of the value in the list's entry at `place`.
  String at(int place) {
    return name.replace("[]", "[%d]".formatted(place));
  }

  /// The environment variable for the value at `path`: upper case, with `_` between words.
  static String variable(String path) {
    return PREFIX + path.replace("]", "").replaceAll("[.\\[]", "_").toUpperCase(Locale.ROOT);
  }

  /// The default, for people.
  String standardText() {
    return required ? "required" : standard.orElse("none");
  }
}
