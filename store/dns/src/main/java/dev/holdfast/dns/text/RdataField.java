package dev.holdfast.dns.text;

/// One field of a record's data, with its conversions between text and octets.
interface RdataField {

  /// Takes the field's words and appends its octets.
  ///
  /// @throws dev.holdfast.record.InvalidRecordException if the words are not such a field
  void parse(ValueWords words, WireWriter out);

  /// Takes the field's octets and appends its text, each word with a blank in front.
  ///
  /// @throws dev.holdfast.record.InvalidRecordException if the octets are not such a field
  void print(WireReader in, StringBuilder text);
}
