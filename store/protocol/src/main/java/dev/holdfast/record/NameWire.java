package dev.holdfast.record;

/// The uncompressed wire form of names (RFC 1035, section 3.1).
final class NameWire {

  private NameWire() {}

  static DomainName read(byte[] wire, int offset) {
    NameKey key = new NameKey(wire.length);
    int at = offset;
    while (true) {
      if (at >= wire.length) {
        throw new InvalidRecordException("a name runs past the end of its data");
      }
      int length = wire[at] & 0xff;
      if (length == 0) {
        return key.toName();
      }
      if (length > DomainName.MAX_LABEL_OCTETS) {
        throw new InvalidRecordException("a name is compressed where it may not be");
      }
      if (at + 1 + length > wire.length) {
        throw new InvalidRecordException("a name runs past the end of its data");
      }
      key.label(wire, at + 1, length);
      at += 1 + length;
    }
  }

  static byte[] write(DomainName name) {
    byte[] wire = new byte[length(name)];
    writeLabels(name, 0, wire, 0);
    return wire;
  }

  /// Writes the labels that follow the first `from` octets of the sort key.
  ///
  /// @return their octets
  static int writeLabels(DomainName name, int from, byte[] target, int offset) {
    byte[] key = name.key();
    int octets = labelOctets(key, from);
    int start = offset + octets;
    for (int label = from; label < key.length; ) {
      int length = NameKey.labelLength(key, label);
      start -= length + 1;
      target[start] = (byte) length;
      label = NameKey.copyLabel(key, label, target, start + 1);
    }
    return octets;
  }

  static int length(DomainName name) {
    return labelOctets(name.key(), 0) + 1;
  }

  /// Each escape in the key stands for one octet less in the wire form.
  private static int labelOctets(byte[] key, int from) {
    int octets = 0;
    for (int i = from; i < key.length; i++) {
      octets++;
      if (key[i] == 1) {
        i++;
      }
    }
    return octets;
  }
}
