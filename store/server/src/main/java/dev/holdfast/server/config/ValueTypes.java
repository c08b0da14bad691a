package dev.holdfast.server.config;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Network;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The kinds of values there are. Bounds are given as they would be written.
final class ValueTypes {

  static final ValueType<String> WORD =
      new ValueType<>("1 to 63 letters, digits, `-` and `_`", (text, _) -> word(text));

  static final ValueType<Boolean> FLAG =
      new ValueType<>("`true`, `false`", (text, _) -> flag(text));

  static final ValueType<HostPort> ADDRESS =
      new ValueType<>("`127.0.0.1:7101`, `[::1]:7101`", (text, _) -> HostPort.parse(text));

  static final ValueType<KeyedAddress> KEYED_ADDRESS =
      new ValueType<>(
          "`192.0.2.53:53`, `[2001:db8::53]:53 key ns2`, `192.0.2.53:53 source 192.0.2.1`",
          (text, _) -> KeyedAddress.parse(text));

  static final ValueType<Network> NETWORK =
      new ValueType<>("`192.0.2.0/24`, `2001:db8::/32`", (text, _) -> Network.of(text));

  static final ValueType<DnsClients.PrivateZone> PRIVATE_ZONE =
      new ValueType<>("`corp.example.=10.0.0.0/8 fd00::/8`", (text, _) -> privateZone(text));

  static final ValueType<DomainName> NAME =
      new ValueType<>("`catalog.example.`", (text, _) -> zone(text));

  static final ValueType<LogConfig.LoggerLevel> LOGGER_LEVEL =
      new ValueType<>("`dev.holdfast.changes=debug`", (text, _) -> loggerLevel(text));

  static final ValueType<URI> URL =
      new ValueType<>("`http://127.0.0.1:4317`", (text, _) -> url(text));

  static final ValueType<Path> PATH = new ValueType<>("path", ValueTypes::path);

  private ValueTypes() {}

  static ValueType<Integer> count(int least, int most) {
    return new ValueType<>(
        "%d to %d".formatted(least, most),
        (text, _) -> {
          if (!text.matches("[0-9]{1,10}")
              || Long.parseLong(text) < least
              || Long.parseLong(text) > most) {
            throw new IllegalArgumentException(
                "'%s' is not a whole number from %d to %d".formatted(text, least, most));
          }
          return Integer.parseInt(text);
        });
  }

  static ValueType<Duration> duration(String least, String most) {
    Duration from = Quantity.duration(least);
    Duration to = Quantity.duration(most);
    return new ValueType<>(
        least + " to " + most,
        (text, _) -> {
          Duration value = Quantity.duration(text);
          if (value.compareTo(from) < 0 || value.compareTo(to) > 0) {
            throw new IllegalArgumentException(
                "'%s' is outside the range %s to %s".formatted(text, least, most));
          }
          return value;
        });
  }

  static ValueType<Long> octets(String least, String most) {
    long from = Quantity.octets(least);
    long to = Quantity.octets(most);
    return new ValueType<>(
        least + " to " + most,
        (text, _) -> {
          long value = Quantity.octets(text);
          if (value < from || value > to) {
            throw new IllegalArgumentException(
                "'%s' is outside the range %s to %s".formatted(text, least, most));
          }
          return value;
        });
  }

  /// Values of `kind`, or `word` for none.
  static <T> ValueType<Optional<T>> orNone(String word, ValueType<T> kind) {
    return new ValueType<>(
        "%s, or `%s`".formatted(kind.form(), word),
        (text, directory) ->
            text.equals(word) ? Optional.empty() : Optional.of(kind.parse(text, directory)));
  }

  /// One of an enumeration's constants, in lower case.
  static <E extends Enum<E>> ValueType<E> choice(Class<E> type) {
    List<String> words = Arrays.stream(type.getEnumConstants()).map(ValueTypes::lower).toList();
    return new ValueType<>(
        words.stream().map("`%s`"::formatted).collect(Collectors.joining(", ")),
        (text, _) ->
            Arrays.stream(type.getEnumConstants())
                .filter(constant -> lower(constant).equals(text))
                .findFirst()
                .orElseThrow(() ->
                    new IllegalArgumentException(
                        "'%s' is not one of %s".formatted(text, String.join(", ", words)))));
  }

  /// Values of `kind` for all zones, or for the one named before an equals sign.
  static <T> ValueType<ForZone<T>> forZone(ValueType<T> kind) {
    return new ValueType<>(
        kind.form() + ", or for one zone `eu.example.=…`",
        (text, directory) -> {
          int end = text.indexOf('=');
          return new ForZone<>(
              end < 0 ? Optional.empty() : Optional.of(zone(text.substring(0, end).strip())),
              kind.parse(text.substring(end + 1).strip(), directory));
        });
  }

  private static DnsClients.PrivateZone privateZone(String text) {
    int end = text.indexOf('=');
    if (end <= 0 || end == text.length() - 1) {
      throw new IllegalArgumentException(
          "'%s' needs a zone and its networks, with spaces between the networks, as in corp.example.=10.0.0.0/8 fd00::/8"
              .formatted(text));
    }
    return new DnsClients.PrivateZone(
        zone(text.substring(0, end).strip()),
        Stream.of(text.substring(end + 1).strip().split("\\s+")).map(Network::of).toList());
  }

  private static DomainName zone(String text) {
    try {
      return DomainName.of(text);
    } catch (InvalidRecordException wrong) {
      throw new IllegalArgumentException(wrong.getMessage(), wrong);
    }
  }

  /// Values of `kind`, separated by commas; the file may also write them as a list.
  static <T> ValueType<List<T>> list(ValueType<T> kind) {
    return new ValueType<>(
        "list of " + kind.form(),
        true,
        (text, directory) ->
            Stream.of(text.split(","))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .map(part -> kind.parse(part, directory))
                .toList());
  }

  private static String lower(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  private static String word(String text) {
    if (!text.matches("[A-Za-z0-9][A-Za-z0-9_-]{0,62}")) {
      throw new IllegalArgumentException(
          "'%s' is not a valid name; use 1 to 63 letters, digits, - and _".formatted(text));
    }
    return text;
  }

  private static boolean flag(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true", "yes", "on" -> true;
      case "false", "no", "off" -> false;
      default ->
          throw new IllegalArgumentException("'%s' is neither true nor false".formatted(text));
    };
  }

  private static LogConfig.LoggerLevel loggerLevel(String text) {
    int end = text.indexOf('=');
    if (end <= 0) {
      throw new IllegalArgumentException(
          "'%s' does not have the form logger=level, such as dev.holdfast.changes=debug"
              .formatted(text));
    }
    return new LogConfig.LoggerLevel(
        text.substring(0, end).strip(),
        choice(LogConfig.Level.class).parse(text.substring(end + 1).strip(), Path.of("")));
  }

  private static URI url(String text) {
    try {
      URI url = new URI(text);
      if (List.of("http", "https").contains(String.valueOf(url.getScheme()))
          && url.getHost() != null
          && url.getPort() > 0) {
        return url;
      }
    } catch (URISyntaxException _) {
      // Reported below, like every other invalid text.
    }
    throw new IllegalArgumentException(
        "'%s' is not a URL with host and port; write one such as http://127.0.0.1:4317"
            .formatted(text));
  }

  private static Path path(String text, Path directory) {
    if (text.isBlank()) {
      throw new IllegalArgumentException("is empty; name a path");
    }
    return directory.resolve(text).normalize();
  }
}
