package dev.holdfast.server.config;

import java.nio.file.Path;

/// The type of a key's values.
///
/// @param form a description of the allowed texts, for people
/// @param several whether it is a list, which the file may also write as one
record ValueType<T>(String form, boolean several, Parser<T> parser) {

  ValueType(String form, Parser<T> parser) {
    this(form, false, parser);
  }

  /// Reads texts of one kind.
  interface Parser<T> {

    /// @param directory to resolve relative paths in
    /// @throws IllegalArgumentException if `text` is not of this type; the message has the reason
    T parse(String text, Path directory);
  }

  T parse(String text, Path directory) {
    return parser.parse(text, directory);
  }
}
