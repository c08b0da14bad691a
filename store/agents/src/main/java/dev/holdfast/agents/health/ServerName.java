package dev.holdfast.agents.health;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.StandardConstants;

/// A host for SNI, also one with an underscore: [javax.net.ssl.SNIHostName] refuses those.
final class ServerName extends SNIServerName {

  /// A number may be an IP address, which SNI must not carry (RFC 6066, section 3).
  private static final Pattern ONE_LABEL =
      Pattern.compile("(?![0-9]+$)[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?");

  ServerName(String host) {
    super(StandardConstants.SNI_HOST_NAME, host.getBytes(StandardCharsets.US_ASCII));
  }

  /// Whether `host` is a name without a dot. Java and Netty send no SNI for it by themselves.
  static boolean hasOneLabel(String host) {
    return ONE_LABEL.matcher(host).matches();
  }
}
