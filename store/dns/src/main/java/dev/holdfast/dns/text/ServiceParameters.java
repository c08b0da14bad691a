package dev.holdfast.dns.text;

import dev.holdfast.record.Excerpt;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;

/// The parameters at the end of SVCB and HTTPS records (RFC 9460), such as `alpn=h2,h3 port=8443`.
/// The text may have them in any order. On the wire, they are sorted by their numbers.
record ServiceParameters() implements RdataField {

  @Override
  public void parse(ValueWords words, WireWriter out) {
    TreeMap<Integer, byte[]> parameters = new TreeMap<>();
    while (words.hasNext()) {
      String word = words.text("parameter");
      int end = word.indexOf('=');
      String key = end < 0 ? word : word.substring(0, end);
      String value = end < 0 ? "" : word.substring(end + 1);
      if (end == word.length() - 1 && words.hasNext() && words.peek().attached()) {
        value = words.text("value");
      }
      if (parameters.putIfAbsent(ServiceKey.parse(key), octets(key, value)) != null) {
        throw new InvalidRecordException("parameter '%s' is there twice".formatted(key));
      }
    }
    check(parameters);
    parameters.forEach((key, value) -> {
      out.number(key, 2);
      out.number(0, 2);
      int start = out.length();
      out.bytes(value);
      out.setLength(start, 2, "value of " + ServiceKey.print(key));
    });
  }

  private static byte[] octets(String key, String text) {
    int code = ServiceKey.parse(key);
    try {
      byte[] string = StringText.octets(text);
      byte[] octets =
          ServiceKey.named(key)
              .map(named ->
                  ServiceValue.parse(
                      named.value(), new String(string, StandardCharsets.ISO_8859_1)))
              .orElse(string);
      ServiceValue.print(ServiceKey.value(code), new WireReader(Rdata.of(octets)));
      return octets;
    } catch (InvalidRecordException problem) {
      throw new InvalidRecordException("parameter %s: %s".formatted(key, problem.getMessage()));
    }
  }

  @Override
  public void print(WireReader in, StringBuilder text) {
    TreeMap<Integer, byte[]> parameters = new TreeMap<>();
    int last = -1;
    while (in.remaining() > 0) {
      int key = (int) in.number(2);
      byte[] value = in.bytes((int) in.number(2));
      if (key <= last) {
        throw new InvalidRecordException("the parameters are not in the order of their numbers");
      }
      last = key;
      parameters.put(key, value);
      String shown = ServiceValue.print(ServiceKey.value(key), in.nested(value));
      text.append(' ').append(ServiceKey.print(key)).append(shown.isEmpty() ? "" : "=");
      text.append(shown);
    }
    check(parameters);
  }

  /// Checks what parameters demand of each other (RFC 9460, sections 7.1.1 and 8).
  private static void check(Map<Integer, byte[]> parameters) {
    if (parameters.containsKey(ServiceKey.NO_DEFAULT_ALPN.code())
        && !parameters.containsKey(ServiceKey.ALPN.code())) {
      throw new InvalidRecordException("no-default-alpn leaves no protocol; add alpn=... to it");
    }
    byte[] mandatory = parameters.getOrDefault(ServiceKey.MANDATORY.code(), new byte[0]);
    for (int i = 0; i < mandatory.length; i += 2) {
      int key = (mandatory[i] & 0xff) << 8 | mandatory[i + 1] & 0xff;
      if (!parameters.containsKey(key)) {
        throw new InvalidRecordException(
            "mandatory names %s, which is missing".formatted(ServiceKey.print(key)));
      }
    }
  }

  /// The named keys of service parameters (RFC 9460, section 14.3.2), with the form of their
  /// values. All other keys are written like `key123`.
  private enum ServiceKey {
    MANDATORY("mandatory", Value.KEYS),
    ALPN("alpn", Value.ITEMS),
    NO_DEFAULT_ALPN("no-default-alpn", Value.NONE),
    PORT("port", Value.NUMBER),
    IPV4HINT("ipv4hint", Value.IPV4_ADDRESSES),
    ECH("ech", Value.BASE64),
    IPV6HINT("ipv6hint", Value.IPV6_ADDRESSES),
    DOHPATH("dohpath", Value.PATH),
    OHTTP("ohttp", Value.NONE),
    TLS_SUPPORTED_GROUPS("tls-supported-groups", Value.NUMBERS),
    DOCPATH("docpath", Value.SEGMENTS);

    /// The forms of values.
    enum Value {
      KEYS,
      ITEMS,
      /// Items, or none for the root of a path.
      SEGMENTS,
      NONE,
      NUMBER,
      NUMBERS,
      IPV4_ADDRESSES,
      IPV6_ADDRESSES,
      BASE64,
      PATH,
      OCTETS
    }

    private static final String PREFIX = "key";

    /// The name that drafts gave to ECH.
    private static final String OLD_ECH = "echconfig";

    private final String text;
    private final Value value;

    ServiceKey(String text, Value value) {
      this.text = text;
      this.value = value;
    }

    int code() {
      return ordinal();
    }

    Value value() {
      return value;
    }

    static Optional<ServiceKey> named(String text) {
      String lower = text.toLowerCase(Locale.ROOT);
      for (ServiceKey key : values()) {
        if (key.text.equals(lower)) {
          return Optional.of(key);
        }
      }
      return lower.equals(OLD_ECH) ? Optional.of(ECH) : Optional.empty();
    }

    static Value value(int code) {
      return code < values().length ? values()[code].value : Value.OCTETS;
    }

    /// The number of the key that is written in `text` as a name or as `key123`.
    static int parse(String text) {
      Optional<ServiceKey> named = named(text);
      if (named.isPresent()) {
        return named.get().code();
      }
      if (!text.toLowerCase(Locale.ROOT).matches(PREFIX + "[0-9]{1,5}")) {
        throw new InvalidRecordException(
            "parameter '%s' is unknown; write its number as key123".formatted(Excerpt.of(text)));
      }
      return (int) NumberField.parse("parameter", text.substring(PREFIX.length()), 0xffff);
    }

    /// Prints the key's name if all common name servers read it, and otherwise the form `key123`.
    static String print(int code) {
      return code <= IPV6HINT.code() ? values()[code].text : PREFIX + code;
    }
  }

  /// Parses and prints the value of one service parameter. A list of text has two layers of
  /// escapes: those of any string, and inside them a backslash before each comma that is part of an
  /// item (RFC 9460, appendix A.1).
  private static final class ServiceValue {

    /// A path with the variable `dns` in braces (RFC 9461, section 5).
    private static final Pattern PATH =
        Pattern.compile("/.*[{][+#./;?&]?(?:[^{}]*,)?dns(?:[:*,][^{}]*)?[}].*");

    private static final String UNQUOTED_SPECIALS = " \"();\\";

    private ServiceValue() {}

    /// @param text the value with the escapes of strings resolved, each octet a character
    static byte[] parse(ServiceKey.Value value, String text) {
      WireWriter out = new WireWriter();
      if (text.isEmpty() && value == ServiceKey.Value.SEGMENTS) {
        return new byte[0];
      }
      switch (value) {
        case KEYS -> keys(text).forEach(key -> out.number(key, 2));
        case ITEMS, SEGMENTS ->
            items(text).forEach(item -> StringFields.append("item", octets(item), out));
        case NUMBER -> out.number(NumberField.parse("value", text, 0xffff), 2);
        case NUMBERS ->
            list(text).forEach(item -> out.number(NumberField.parse("value", item, 0xffff), 2));
        case IPV4_ADDRESSES -> list(text).forEach(item -> out.bytes(AddressText.octets(item, 4)));
        case IPV6_ADDRESSES -> list(text).forEach(item -> out.bytes(AddressText.octets(item, 16)));
        case BASE64 -> out.bytes(BinaryFields.base64("value", text));
        case NONE, PATH, OCTETS -> out.bytes(octets(text));
      }
      return out.toRdata().toBytes();
    }

    private static byte[] octets(String text) {
      return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static List<String> list(String text) {
      return List.of(text.split(",", -1));
    }

    private static TreeSet<Integer> keys(String text) {
      TreeSet<Integer> keys = new TreeSet<>();
      for (String item : list(text)) {
        if (!keys.add(ServiceKey.parse(item))) {
          throw new InvalidRecordException("'%s' is there twice".formatted(item));
        }
      }
      return keys;
    }

    private static List<String> items(String text) {
      List<String> items = new ArrayList<>();
      StringBuilder item = new StringBuilder();
      for (int i = 0; i < text.length(); i++) {
        char c = text.charAt(i);
        if (c == ',') {
          items.add(item.toString());
          item.setLength(0);
        } else if (c == '\\' && i + 1 < text.length()) {
          item.append(text.charAt(++i));
        } else {
          item.append(c);
        }
      }
      items.add(item.toString());
      return items;
    }

    /// The text of the octets of `in`; empty if the parameter has no value.
    ///
    /// @throws InvalidRecordException if the octets are not a value of this form
    static String print(ServiceKey.Value value, WireReader in) {
      if (in.remaining() == 0) {
        return switch (value) {
          case NONE, OCTETS, SEGMENTS -> "";
          default -> throw new InvalidRecordException("its value is missing");
        };
      }
      return switch (value) {
        case KEYS -> printKeys(in);
        case ITEMS, SEGMENTS -> string(octets(join(in, ServiceValue::printItem)));
        case NONE -> throw new InvalidRecordException("it takes no value");
        case NUMBER -> printNumber(in);
        case NUMBERS -> join(in, item -> Long.toString(item.number(2)));
        case IPV4_ADDRESSES -> join(in, item -> AddressText.print(item.address(4)));
        case IPV6_ADDRESSES -> join(in, item -> AddressText.print(item.address(16)));
        case BASE64 -> BinaryFields.base64(in.rest());
        case PATH -> printPath(in.rest());
        case OCTETS -> string(in.rest());
      };
    }

    private static String join(WireReader in, Function<WireReader, String> item) {
      StringJoiner items = new StringJoiner(",");
      while (in.remaining() > 0) {
        items.add(item.apply(in));
      }
      return items.toString();
    }

    private static String printKeys(WireReader in) {
      int[] last = {ServiceKey.MANDATORY.code()};
      return join(
          in,
          item -> {
            int key = (int) item.number(2);
            if (key <= last[0]) {
              throw new InvalidRecordException(
                  key == ServiceKey.MANDATORY.code()
                      ? "it names itself"
                      : "its keys are not in the order of their numbers");
            }
            last[0] = key;
            return ServiceKey.print(key);
          });
    }

    private static String printItem(WireReader in) {
      byte[] item = in.counted();
      if (item.length == 0) {
        throw new InvalidRecordException("an item of the list is empty");
      }
      String text = new String(item, StandardCharsets.ISO_8859_1);
      return text.replace("\\", "\\\\").replace(",", "\\,");
    }

    private static String printNumber(WireReader in) {
      long number = in.number(2);
      if (in.remaining() > 0) {
        throw new InvalidRecordException("its value has more than two octets");
      }
      return Long.toString(number);
    }

    private static String printPath(byte[] octets) {
      if (!PATH.matcher(new String(octets, StandardCharsets.UTF_8)).matches()) {
        throw new InvalidRecordException("it is not a path with {?dns}, as in /dns-query{?dns}");
      }
      return string(octets);
    }

    /// In quotes only where it needs them.
    private static String string(byte[] octets) {
      StringBuilder text = new StringBuilder();
      for (byte octet : octets) {
        if (octet <= ' ' || octet == 0x7f || UNQUOTED_SPECIALS.indexOf(octet) >= 0) {
          StringText.appendQuoted(text.delete(0, text.length()), octets);
          return text.toString();
        }
        text.append((char) octet);
      }
      return text.toString();
    }
  }
}
