package dev.holdfast.dns.namedconf;

import static java.util.Map.entry;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// What takes the place of BIND's other zone types and options in Holdfast.
final class BindCounterparts {

  private static final String PRIVATE_ZONES =
      "a zone is public here unless you list it in dns.private_zones";
  private static final String UPDATES =
      "give each client a TSIG key and the role writer, with 'holdfast access token create --tsig'";
  private static final String NOTIFY = "list the secondaries in dns.notify";
  private static final String SOURCE = "add 'source ADDRESS' to the entries of dns.notify";
  private static final String SIGNING =
      "pass BIND's .private files to 'holdfast zone sign' with --ksk and --zsk; new keys would not match the parent's DS record";

  private static final Map<String, String> OPTIONS =
      Map.ofEntries(
          entry("allow-query", PRIVATE_ZONES),
          entry("allow-query-on", PRIVATE_ZONES),
          entry("match-clients", PRIVATE_ZONES),
          entry("match-destinations", PRIVATE_ZONES),
          entry(
              "allow-transfer",
              "list the addresses in dns.transfer_to, or give a key the role reader"),
          entry("allow-update", UPDATES),
          entry("update-policy", UPDATES),
          entry("also-notify", NOTIFY),
          entry("notify", NOTIFY),
          entry("notify-source", SOURCE),
          entry("notify-source-v6", SOURCE),
          entry("dnssec-policy", SIGNING),
          entry("auto-dnssec", SIGNING),
          entry("inline-signing", SIGNING),
          entry(
              "key",
              "keep each TSIG key with 'holdfast access token create NAME --for PRINCIPAL --tsig --import FILE'"),
          entry("listen-on", "set listen.dns"),
          entry("listen-on-v6", "set listen.dns"),
          entry("tls", "set dns.tls"),
          entry("allow-proxy", "set dns.proxies"),
          entry("rate-limit", "set dns.rate_limit and dns.rate_limit_slip"),
          entry("tcp-clients", "set dns.connections"),
          entry("tcp-idle-timeout", "set dns.idle_timeout"),
          entry("cookie-secret", "set dns.cookie_secret_file"),
          entry("version", "set dns.version"),
          entry("hostname", "set dns.identity"),
          entry("server-id", "set dns.identity"),
          entry("geoip-directory", "set dns.places"),
          entry("dnstap", "set dnstap.file or dnstap.socket"),
          entry("querylog", "set dnstap.file or dnstap.socket"),
          entry("statistics-channels", "scrape /metrics at the node's HTTP address"));

  private BindCounterparts() {}

  /// Empty if the option has no counterpart, or asks for what a node does anyway.
  static Optional<String> ofOption(Statement option) {
    String advice = OPTIONS.get(option.keyword());
    if (advice == null) {
      return Optional.empty();
    }
    boolean isDefault =
        advice.equals(PRIVATE_ZONES)
            ? option.isOneOf("any")
            : option.isOneOf("none", "no", "false", "off");
    return isDefault ? Optional.empty() : Optional.of(advice);
  }

  /// The option that keeps the public from a zone. A list such as `{ !internal; any; }` does not.
  ///
  /// @param statements those of the zone, then those of its view, and then the global options,
  ///   because the first of each keyword applies
  static Optional<Statement> restriction(Stream<Statement> statements) {
    Set<String> seen = new HashSet<>();
    for (Statement option : statements.toList()) {
      if (PRIVATE_ZONES.equals(OPTIONS.get(option.keyword()))
          && seen.add(option.keyword())
          && (option.block().isEmpty() || !option.block().getLast().keyword().equals("any"))) {
        return Optional.of(option);
      }
    }
    return Optional.empty();
  }

  /// Empty if BIND has no such type.
  static Optional<String> ofZoneType(String type) {
    return Optional.ofNullable(
        switch (type) {
          case "secondary", "slave" ->
              "copy each from its primary with 'holdfast zone follow ZONE --from ADDRESS'";
          case "hint", "forward", "stub", "static-stub", "mirror", "redirect", "delegation-only" ->
              "these are for a resolver, and Holdfast is only authoritative";
          default -> null;
        });
  }
}
