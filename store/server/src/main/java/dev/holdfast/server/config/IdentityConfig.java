package dev.holdfast.server.config;

import dev.holdfast.dns.responder.ServerIdentity;
import java.util.Optional;

/// The texts for the queries `CH TXT id.server` and `version.bind`, as the configuration has them.
/// An absent text is not revealed.
public record IdentityConfig(Optional<String> id, Optional<String> version) {
  static final IdentityConfig HIDDEN = new IdentityConfig(Optional.empty(), Optional.empty());

  private static final String AUTO = "auto";

  static final ValueType<Optional<String>> TEXT =
      ValueTypes.orNone(
          "off",
          new ValueType<>("1 to 255 ASCII characters, `auto`", (text, _) -> printable(text)));

  private static String printable(String text) {
    if (!text.matches("[ -~]{1,255}")) {
      throw new IllegalArgumentException("must have 1 to 255 printable ASCII characters");
    }
    return text;
  }

  static IdentityConfig of(Values values) {
    return new IdentityConfig(values.get(Keys.DNS_IDENTITY), values.get(Keys.DNS_VERSION));
  }

  /// @param node the id for `auto`
  /// @param software the version for `auto`
  public ServerIdentity resolved(String node, String software) {
    return new ServerIdentity(
        id.map(text -> text.equals(AUTO) ? node : text),
        version.map(text -> text.equals(AUTO) ? software : text));
  }
}
