package dev.holdfast.record;

/// The A-label form (RFC 5890) of a name that is not ASCII.
public sealed interface ALabelForm {

  /// @param text the name with A-labels in place of the labels that were not ASCII
  record Written(String text) implements ALabelForm {}

  /// There is none.
  ///
  /// @param reason a clause that says why
  record None(String reason) implements ALabelForm {}

  /// The form of `name`, which is text with RFC 1035 escapes.
  static ALabelForm of(String name) {
    return ALabels.of(name);
  }

  /// The A-label form of `name` for a query. Text that is ASCII, or has no such form, stays as it
  /// is.
  static String orUnchanged(String name) {
    return !NameText.isAscii(name) && of(name) instanceof Written(String text) ? text : name;
  }
}
