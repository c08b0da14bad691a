package dev.holdfast.dns.text;

import dev.holdfast.record.ALabelForm;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Excerpt;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Parses and prints the data of one record, as a zone file has it after the name, TTL, class and
/// type. Every type also has the generic form `\# 4 c0000201` (RFC 3597, section 5).
///
/// Names keep their letters. Where the type's canonical form has a name in lower case, values that
/// differ only in the case of that name are equal.
public final class RdataText {

  /// APL, the one type that may hold nothing.
  private static final int MAY_BE_EMPTY = 42;

  /// The types whose octets are not checked. Earlier releases stored any octets for them, and their
  /// exports must still be accepted.
  private static final Set<Integer> ANY_OCTETS =
      Set.of(
          31, 32, 34, 40, 56, 57, 58, 62, 66, 67, 68, 104, 105, 106, 107, 108, 109, 258, 259, 260,
          261, 262, 263, 264, 32768);

  private RdataText() {}

  /// The rdata written in `text`, whose names are absolute with or without their final dot.
  ///
  /// @throws InvalidRecordException if it is not the text of one rdata of this type
  public static Rdata parse(RecordType type, String text) {
    return parse(type, text, DomainName.ROOT);
  }

  /// The rdata written in `text`, whose names without final dot end in `origin`.
  ///
  /// @throws InvalidRecordException if it is not the text of one rdata of this type
  public static Rdata parse(RecordType type, String text, DomainName origin) {
    return PlainRdata.read(type, text, origin).orElseGet(() -> parseAny(type, text, origin));
  }

  /// Like [#parse], but always with the full grammar.
  static Rdata parseAny(RecordType type, String text, DomainName origin) {
    try {
      if (text.isBlank() && type.code() != MAY_BE_EMPTY) {
        throw new InvalidRecordException("the value is missing");
      }
      return read(type, ascii(text), origin);
    } catch (InvalidRecordException problem) {
      throw invalid(type, text, problem);
    }
  }

  /// `text` as the fields of a grammar read it.
  ///
  /// @throws InvalidRecordException if it is not a single value
  static String ascii(String text) {
    String ascii = PlainText.of(text);
    SingleValue.check(ascii);
    return ascii.strip();
  }

  /// The names without a final dot in `text`, which is a valid value.
  static List<String> relativeNames(RecordType type, String text) {
    String ascii = PlainText.of(text).strip();
    return GenericRdata.isGeneric(ascii)
        ? List.of()
        : RdataGrammar.of(type.code()).orElseThrow().relativeNames(ascii);
  }

  /// Checks `octets`, and returns them as a value. This gives the same result as [#parse] of their
  /// generic form, but is much faster.
  ///
  /// @throws InvalidRecordException if they are not valid data of this type
  public static Rdata ofWire(RecordType type, byte[] octets) {
    Rdata rdata = Rdata.of(octets);
    try {
      return checked(type, rdata);
    } catch (InvalidRecordException problem) {
      throw invalid(type, GenericRdata.print(rdata), problem);
    }
  }

  private static InvalidRecordException invalid(
      RecordType type, String text, InvalidRecordException problem) {
    return new InvalidRecordException(
        "%s value '%s': %s"
            .formatted(TypeText.print(type), Excerpt.of(text), problem.getMessage()));
  }

  private static Rdata checked(RecordType type, Rdata rdata) {
    refuseMeta(type);
    return RdataGrammar.of(type.code())
        .filter(_ -> !ANY_OCTETS.contains(type.code()))
        .map(grammar -> canonical(grammar, rdata))
        .orElse(rdata);
  }

  private static void refuseMeta(RecordType type) {
    if (type.isMeta()) {
      throw new InvalidRecordException(
          "type %s is for queries; no record has it".formatted(TypeText.print(type)));
    }
  }

  private static Rdata read(RecordType type, String ascii, DomainName origin) {
    refuseMeta(type);
    if (GenericRdata.isGeneric(ascii)) {
      return checked(type, GenericRdata.parse(ascii));
    }
    return RdataGrammar.of(type.code())
        .orElseThrow(() ->
            new InvalidRecordException(
                "the type has no text form of its own; write \\# <octets> <hex>"))
        .parse(ascii, origin);
  }

  /// The value that is written as `rdata`.
  private static Rdata canonical(RdataGrammar grammar, Rdata rdata) {
    WireReader in = new WireReader(rdata);
    try {
      grammar.print(in);
      Rdata canonical = in.canonical();
      return canonical.equals(rdata) ? rdata : canonical.writtenAs(rdata.toBytes());
    } catch (InvalidRecordException problem) {
      throw new InvalidRecordException(
          "these octets are not valid for the type: " + problem.getMessage());
    }
  }

  /// The text of `rdata`, which [#parse] reads back as the same octets. Data that does not follow
  /// its type's grammar is written in the generic form.
  public static String print(RecordType type, Rdata rdata) {
    if (type.equals(RecordType.A) && rdata.length() == 4) {
      return AddressText.print(rdata.toBytes());
    }
    return RdataGrammar.of(type.code())
        .filter(_ -> TypeText.hasMnemonic(type))
        .flatMap(grammar -> print(grammar, rdata))
        .filter(text -> !text.isEmpty())
        .filter(text -> hasOneText(type) || readsBackAs(type, text, rdata))
        .orElseGet(() -> GenericRdata.print(rdata));
  }

  private static Optional<String> print(RdataGrammar grammar, Rdata rdata) {
    try {
      return Optional.of(grammar.print(new WireReader(rdata)));
    } catch (InvalidRecordException notOfThisType) {
      return Optional.empty();
    }
  }

  /// Whether the printed text of this type always reads back as the same octets, so that it needs
  /// no check.
  private static boolean hasOneText(RecordType type) {
    return type.isAddress() || type.equals(RecordType.TXT);
  }

  private static boolean readsBackAs(RecordType type, String text, Rdata rdata) {
    try {
      return parse(type, text).equals(rdata);
    } catch (InvalidRecordException notItsOwnText) {
      return false;
    }
  }

  /// Converts a value to ASCII, so that the fields can treat each character as one octet.
  ///
  /// Inside quotes, other characters become the `\DDD` escapes of their UTF-8 octets. Outside
  /// quotes they could be part of a name. They are refused there, so that no name is converted
  /// without its author seeing the result.
  private static final class PlainText {

    private PlainText() {}

    static String of(String text) {
      return isAscii(text) ? text : escape(text);
    }

    private static String escape(String text) {
      StringBuilder ascii = new StringBuilder(text.length() + 16);
      boolean quoted = false;
      boolean escaped = false;
      for (int i = 0; i < text.length(); ) {
        int c = text.codePointAt(i);
        if (c < 0x80) {
          quoted ^= c == '"' && !escaped;
          escaped = c == '\\' && !escaped;
          ascii.append((char) c);
        } else if (quoted && !escaped) {
          appendOctets(ascii, Character.toString(c));
        } else {
          throw new InvalidRecordException(refusal(wordAt(text, i)));
        }
        i += Character.charCount(c);
      }
      return ascii.toString();
    }

    private static void appendOctets(StringBuilder ascii, String character) {
      for (byte octet : character.getBytes(StandardCharsets.UTF_8)) {
        ascii.append('\\').append(octet & 0xff);
      }
    }

    private static String wordAt(String text, int index) {
      int start = index;
      while (start > 0 && !Character.isWhitespace(text.charAt(start - 1))) {
        start--;
      }
      int end = index;
      while (end < text.length() && !Character.isWhitespace(text.charAt(end))) {
        end++;
      }
      return text.substring(start, end);
    }

    private static String refusal(String word) {
      String shown = Excerpt.of(word);
      return switch (ALabelForm.of(word)) {
        case ALabelForm.Written(String written) ->
            "'%s' is not ASCII; if it is a name, write '%s'; if it is text, put it in quotes"
                .formatted(shown, written);
        case ALabelForm.None(String reason) ->
            "'%s' is not ASCII; if it is text, put it in quotes; as a name it has no A-label form: %s"
                .formatted(shown, reason);
      };
    }

    static boolean isAscii(String text) {
      for (int i = 0; i < text.length(); i++) {
        if (text.charAt(i) >= 0x80) {
          return false;
        }
      }
      return true;
    }
  }

  /// Checks that text is exactly one value. In a zone file, a semicolon starts a comment and a line
  /// break ends the record. In a single value, the text after them would be lost silently, as in
  /// `v=DKIM1; k=rsa`.
  private static final class SingleValue {

    private SingleValue() {}

    static void check(String text) {
      boolean quoted = false;
      int open = 0;
      for (int i = 0; i < text.length(); i++) {
        switch (text.charAt(i)) {
          case '\\' -> i++;
          case '"' -> quoted = !quoted;
          case '(' -> open += quoted ? 0 : 1;
          case ')' -> open -= quoted ? 0 : 1;
          case ';' -> {
            if (!quoted) {
              throw new InvalidRecordException(
                  "what follows ';' would be taken for a comment; put the text in double quotes,"
                      + " in a shell as '\"text\"'");
            }
          }
          case '\n', '\r' -> {
            if (!quoted && open <= 0) {
              throw new InvalidRecordException("it has more than one line; give one value");
            }
          }
          default -> {
            // Part of the value.
          }
        }
      }
      if (quoted) {
        throw new InvalidRecordException("a quote is opened and not closed");
      }
      if (open != 0) {
        throw new InvalidRecordException("its parentheses do not match");
      }
    }
  }
}
