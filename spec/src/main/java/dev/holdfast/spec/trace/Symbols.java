package dev.holdfast.spec.trace;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Short names for the values, types and digests of one run, in the order of their first use. Names
/// that change alike then have equal runs, of which TLC checks only one.
final class Symbols {

  private static final Pattern SYMBOL = Pattern.compile("\"([vt][0-9]+)\"");

  private final Map<String, String> values = new HashMap<>();
  private final Map<String, String> types = new HashMap<>();
  private final Map<String, Integer> digests = new HashMap<>(Map.of("", 0));

  String value(String address) {
    return values.computeIfAbsent(address, _ -> "v" + (values.size() + 1));
  }

  String values(Collection<String> addresses) {
    return Tla.set(addresses.stream().map(this::value).map(Tla::string).toList());
  }

  int valueCount() {
    return values.size();
  }

  String type(String mnemonic) {
    return types.computeIfAbsent(mnemonic, _ -> "t" + (types.size() + 1));
  }

  String types(Collection<String> mnemonics) {
    return Tla.set(mnemonics.stream().map(this::type).map(Tla::string).toList());
  }

  /// The empty digest of a deletion has the number 0.
  int digest(String digest) {
    return digests.computeIfAbsent(digest, _ -> digests.size());
  }

  /// A function from values to their weights.
  String weights(Map<String, Long> weights) {
    Map<String, String> fields = new LinkedHashMap<>();
    weights.forEach((address, weight) -> fields.put(value(address), weight.toString()));
    return Tla.record(fields);
  }

  /// `text` from TLC, with the values and types of the trace.
  String spell(String text) {
    Map<String, String> originals = new HashMap<>();
    values.forEach((original, symbol) -> originals.put(symbol, original));
    types.forEach((original, symbol) -> originals.put(symbol, original));
    return SYMBOL
        .matcher(text)
        .replaceAll(
            it -> Matcher.quoteReplacement(originals.getOrDefault(it.group(1), it.group())));
  }
}
