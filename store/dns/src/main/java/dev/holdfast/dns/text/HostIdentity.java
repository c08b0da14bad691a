package dev.holdfast.dns.text;

/// HIP (RFC 8005): the algorithm, the host identity tag, the public key, and the names of
/// rendezvous servers. On the wire, the lengths of the tag and the key come first.
record HostIdentity() implements RdataField {

  private static final String TAG = "host identity tag";
  private static final String KEY = "public key";
  private static final NameField SERVER = NameField.asWritten("rendezvous server");

  @Override
  public void parse(ValueWords words, WireWriter out) {
    long algorithm = NumberField.parse("algorithm", words.text("algorithm"), 0xff);
    byte[] tag = BinaryFields.hex(TAG, words.text(TAG));
    byte[] key = BinaryFields.base64(KEY, words.text(KEY));
    StringFields.checkLength(TAG, tag);
    out.number(tag.length, 1);
    out.number(algorithm, 1);
    out.number(key.length, 2);
    out.bytes(tag);
    out.bytes(key);
    while (words.hasNext()) {
      SERVER.parse(words, out);
    }
  }

  @Override
  public void print(WireReader in, StringBuilder text) {
    int tag = (int) in.number(1);
    text.append(' ').append(in.number(1));
    int key = (int) in.number(2);
    text.append(' ').append(BinaryFields.hex(in.bytes(tag)));
    text.append(' ').append(BinaryFields.base64(in.bytes(key)));
    while (in.remaining() > 0) {
      SERVER.print(in, text);
    }
  }
}
