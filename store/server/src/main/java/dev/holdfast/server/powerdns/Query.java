package dev.holdfast.server.powerdns;

import dev.holdfast.mapping.Field;
import dev.holdfast.record.Excerpt;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The parameters in the URL of a request.
record Query(Map<String, List<String>> values) {

  /// Refuses all parameters but the `known` ones.
  static Query of(URI uri, String... known) {
    Map<String, List<String>> values =
        QueryStringDecoder.builder().semicolonIsNormalChar(true).build(uri).parameters();
    for (String name : values.keySet()) {
      if (!List.of(known).contains(name)) {
        throw ApiError.refused(
            "The parameter %s is not supported; leave it out".formatted(Excerpt.of(name)));
      }
    }
    return new Query(values);
  }

  Optional<String> text(String name) {
    return Optional.ofNullable(values.get(name)).map(List::getLast).filter(it -> !it.isEmpty());
  }

  Optional<Boolean> flag(String name) {
    return text(name)
        .map(text -> {
          if (!text.matches("true|false")) {
            throw Field.of(name).invalid("is neither true nor false");
          }
          return Boolean.valueOf(text);
        });
  }

  Optional<Integer> count(String name) {
    return text(name)
        .map(text -> {
          if (!text.matches("[1-9][0-9]{0,8}")) {
            throw Field.of(name).invalid("is not a whole number from 1 to 999999999");
          }
          return Integer.valueOf(text);
        });
  }
}
