package dev.holdfast.dns.text;

import dev.holdfast.record.Excerpt;
import dev.holdfast.record.InvalidRecordException;

/// The gateway of IPSECKEY (RFC 4025) and the relay of AMTRELAY (RFC 8777). The second octet of the
/// rdata determines whether it is absent, an address or a name.
final class GatewayFields {

  private static final int TYPE_AT = 1;
  private static final int TYPE_MASK = 0x7f;
  private static final int MAX_TYPE = 3;

  private GatewayFields() {}

  /// The type of the gateway in an octet of its own.
  record Type() implements RdataField {

    @Override
    public void parse(ValueWords words, WireWriter out) {
      out.number(NumberField.parse("gateway type", words.text("gateway type"), MAX_TYPE), 1);
    }

    @Override
    public void print(WireReader in, StringBuilder text) {
      text.append(' ').append(in.number(1));
    }
  }

  /// The discovery bit and the type of the relay, in one octet.
  record RelayType() implements RdataField {

    @Override
    public void parse(ValueWords words, WireWriter out) {
      long discovery = NumberField.parse("discovery bit", words.text("discovery bit"), 1);
      long type = NumberField.parse("relay type", words.text("relay type"), MAX_TYPE);
      out.number(discovery << 7 | type, 1);
    }

    @Override
    public void print(WireReader in, StringBuilder text) {
      long octet = in.number(1);
      text.append(' ').append(octet >> 7).append(' ').append(octet & TYPE_MASK);
    }
  }

  /// The gateway itself.
  ///
  /// @param host its form if it is a name
  record Gateway(NameField host) implements RdataField {

    @Override
    public void parse(ValueWords words, WireWriter out) {
      int type = out.octetAt(TYPE_AT) & TYPE_MASK;
      switch (type) {
        case 0 -> {
          String word = words.text(host.name());
          if (!word.equals(".")) {
            throw new InvalidRecordException(
                "%s '%s' has type 0, which is none; write '.'"
                    .formatted(host.name(), Excerpt.of(word)));
          }
        }
        case 1 -> out.bytes(AddressText.octets(words.text(host.name()), 4));
        case 2 -> out.bytes(AddressText.octets(words.text(host.name()), 16));
        default -> host.parse(words, out);
      }
    }

    @Override
    public void print(WireReader in, StringBuilder text) {
      int type = in.octetAt(TYPE_AT) & TYPE_MASK;
      switch (type) {
        case 0 -> text.append(" .");
        case 1 -> text.append(' ').append(AddressText.print(in.address(4)));
        case 2 -> text.append(' ').append(AddressText.print(in.address(16)));
        case MAX_TYPE -> host.print(in, text);
        default -> throw new InvalidRecordException("gateway type %d is unknown".formatted(type));
      }
    }
  }
}
