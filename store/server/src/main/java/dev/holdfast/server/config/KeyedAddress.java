package dev.holdfast.server.config;

import dev.holdfast.access.Token;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A DNS server's address, as `192.0.2.53:53`, or as `192.0.2.53:53 key ns2` with the id of the
/// TSIG key that signs messages to it.
public record KeyedAddress(HostPort address, Optional<String> key) {

  private static final Pattern WITH_KEY =
      Pattern.compile("(\\S+)\\s+key\\b\\s*(.*)", Pattern.CASE_INSENSITIVE);

  /// @throws IllegalArgumentException if `text` is no such address; the message has the reason
  static KeyedAddress parse(String text) {
    Matcher form = WITH_KEY.matcher(text.strip());
    if (!form.matches()) {
      return new KeyedAddress(HostPort.parse(text), Optional.empty());
    }

    return new KeyedAddress(
        HostPort.parse(form.group(1)), Optional.of(Token.idOfKey(form.group(2))));
  }
}
