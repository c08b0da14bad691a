package dev.holdfast.server.gateway;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import dev.holdfast.contract.Failure;
import dev.holdfast.record.Excerpt;
import java.io.EOFException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;

/// Checks the body of a request against RFC 8259 before a tree is built from it.
///
/// Gson and Protobuf would ignore text after the value, keep only the last of two equal keys, and
/// replace bytes that are not UTF-8. Each of these would store something that the client has not
/// sent. A tree also takes about 100 bytes of heap for each value, so the values are counted.
public final class StrictJson {

  private static final int MAX_DEPTH = 32;

  /// More than the largest request of the API has.
  private static final int MAX_VALUES = 200_000;

  private final String document;
  private final JsonReader reader;
  private int values;

  private StrictJson(String document, Strictness strictness) {
    this.document = document;
    this.reader = new JsonReader(new StringReader(document));
    reader.setStrictness(strictness);
  }

  /// @throws io.grpc.StatusRuntimeException if `json` is malformed or has too many values
  public static JsonElement parse(byte[] json) {
    return JsonParser.parseString(check(json));
  }

  /// Returns `json` as text.
  ///
  /// @throws io.grpc.StatusRuntimeException if it is malformed or has too many values
  static String check(byte[] json) {
    ByteBuffer octets = ByteBuffer.wrap(json);
    String text;
    try {
      text = StandardCharsets.UTF_8.newDecoder().decode(octets).toString();
    } catch (CharacterCodingException _) {
      throw invalid("is not UTF-8 at byte " + (octets.position() + 1));
    }
    new StrictJson(text, Strictness.STRICT).document();
    return text;
  }

  private void document() {
    try {
      value(1);
      if (reader.peek() != JsonToken.END_DOCUMENT) {
        throw invalid("has text after its JSON value");
      }
    } catch (EOFException _) {
      throw invalid("is not valid JSON: it ends too early," + place());
    } catch (IOException _) {
      if (reader.getStrictness() == Strictness.STRICT) {
        // A less strict reader returns half of a surrogate pair, so that the error can name it.
        new StrictJson(document, Strictness.LEGACY_STRICT).document();
      }
      throw invalid("is not valid JSON" + place());
    }
  }

  private void value(int depth) throws IOException {
    if (depth > MAX_DEPTH) {
      throw invalid("is nested more than %d levels deep%s".formatted(MAX_DEPTH, place()));
    }
    if (++values > MAX_VALUES) {
      throw new Failure.OverLimit("request", MAX_VALUES + " JSON values", "more").toException();
    }
    switch (reader.peek()) {
      case BEGIN_OBJECT -> object(depth);
      case BEGIN_ARRAY -> {
        reader.beginArray();
        while (reader.hasNext()) {
          value(depth + 1);
        }
        reader.endArray();
      }
      case STRING -> requireUnicode(reader.nextString());
      default -> reader.skipValue();
    }
  }

  private void object(int depth) throws IOException {
    Set<String> keys = new HashSet<>();
    reader.beginObject();
    while (reader.hasNext()) {
      String key = reader.nextName();
      if (!keys.add(key)) {
        throw invalid("has the key \"%s\" twice%s".formatted(Excerpt.of(key), place()));
      }
      value(depth + 1);
    }
    reader.endObject();
  }

  private void requireUnicode(String text) {
    if (text.codePoints().anyMatch(it -> Character.getType(it) == Character.SURROGATE)) {
      throw invalid("has an escape that is half of a surrogate pair" + place());
    }
  }

  /// Such as " at line 1 column 9". Gson tells the place only in the text of its reader.
  private String place() {
    return reader.toString().replaceFirst("(?s)^JsonReader(.*?) path .*", "$1");
  }

  private static RuntimeException invalid(String problem) {
    return new Failure.InvalidInput("request", problem).toException();
  }
}
