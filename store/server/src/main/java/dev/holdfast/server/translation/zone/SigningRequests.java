package dev.holdfast.server.translation.zone;

import dev.holdfast.dns.signer.Algorithm;
import dev.holdfast.dns.signer.PrivateKey;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Times;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.config.HostPort;
import dev.holdfast.signing.Dnskey;
import dev.holdfast.signing.SigningPolicy;
import dev.holdfast.signing.Stage;
import dev.holdfast.v1.SignZoneRequest;
import dev.holdfast.v1.SigningSettings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Checks what a request to sign a zone asks for.
///
/// @param algorithm absent where the request leaves it open, as is `keyCount`
/// @param shared absent to leave the other signer as it is
public record SigningRequests(
    Optional<Algorithm> algorithm,
    Optional<Integer> keyCount,
    Optional<PrivateKey> ksk,
    Optional<PrivateKey> zsk,
    Optional<Boolean> shared,
    List<Dnskey> otherKeys) {

  private static final int DNS_PORT = 53;

  public static SigningRequests of(SignZoneRequest request) {
    Optional<PrivateKey> ksk = key("ksk", request.hasKsk(), request.getKsk());
    Optional<PrivateKey> zsk = key("zsk", request.hasZsk(), request.getZsk());
    Optional<Algorithm> algorithm =
        Optional.of(request.getAlgorithm())
            .filter(number -> number != 0)
            .map(number -> algorithm(Field.of("algorithm"), number))
            .or(() -> ksk.map(PrivateKey::algorithm));
    if (zsk.isPresent() && (ksk.isEmpty() || request.getKeyCount() == 1)) {
      throw Field.of("zsk").invalid("needs ksk, and a zone with two keys");
    }
    if (Stream.concat(ksk.stream(), zsk.stream())
        .anyMatch(it -> it.algorithm() != algorithm.get())) {
      throw Field.of("algorithm").invalid("must be the same for all keys");
    }
    List<Dnskey> others = otherKeys(request.getOtherKeysList());
    if (!others.isEmpty() && request.hasShared() && !request.getShared()) {
      throw Field.of("other_keys").invalid("are given, and shared is false");
    }
    return new SigningRequests(
        algorithm,
        Optional.of(Field.of("key_count").number(request.getKeyCount(), 0, 2))
            .filter(count -> count > 0)
            .or(() -> ksk.map(_ -> zsk.isPresent() ? 2 : 1)),
        ksk,
        zsk,
        others.isEmpty()
            ? Optional.of(request.getShared()).filter(_ -> request.hasShared())
            : Optional.of(true),
        others);
  }

  public static Algorithm algorithm(Field field, int number) {
    return Algorithm.of(number)
        .orElseThrow(() ->
            field.invalid(
                "is %s; Holdfast signs with 8 (RSA/SHA-256), 13 (ECDSA P-256) and 15 (Ed25519)"
                    .formatted(Integer.toUnsignedString(number))));
  }

  private static Optional<PrivateKey> key(
      String name, boolean given, dev.holdfast.v1.PrivateKey message) {
    if (!given) {
      return Optional.empty();
    }
    Field field = Field.of(name);
    Algorithm algorithm = algorithm(field.child("algorithm"), message.getAlgorithm());
    return Optional.of(
        read(field, () -> new PrivateKey(algorithm, message.getOctets().toByteArray())));
  }

  private static List<Dnskey> otherKeys(List<String> texts) {
    Field field = Field.of("other_keys");
    field.count(texts.size(), 0, Stage.MAX_OTHER_KEYS, "keys");
    List<Dnskey> keys = new ArrayList<>();
    for (String text : texts) {
      keys.add(
          field.at(keys.size()).read(() -> new Dnskey(RdataText.parse(RecordType.DNSKEY, text))));
    }
    return keys;
  }

  /// `before` with the settings that are given.
  public static SigningPolicy policy(SigningSettings given, SigningPolicy before) {
    Field field = Field.of("settings");
    return new SigningPolicy(
        given.hasValidity()
            ? Times.duration(
                    field.child("validity"),
                    given.getValidity(),
                    SigningPolicy.MIN_VALIDITY,
                    SigningPolicy.MAX_VALIDITY)
                .withNanos(0)
            : before.validity(),
        given.hasPropagation()
            ? Times.duration(
                field.child("propagation"),
                given.getPropagation(),
                Duration.ZERO,
                SigningPolicy.MAX_PROPAGATION)
            : before.propagation(),
        given.hasZskLifetime()
            ? lifetime(field.child("zsk_lifetime"), given.getZskLifetime())
            : before.zskLifetime(),
        given.hasKskLifetime()
            ? lifetime(field.child("ksk_lifetime"), given.getKskLifetime())
            : before.kskLifetime(),
        given.hasNsec3() ? given.getNsec3() : before.nsec3(),
        given.hasParentServers()
            ? servers(field.child("parent_servers"), given.getParentServers().getAddressesList())
            : before.parentServers(),
        dsTtl(field.child("ds_ttl"), given.hasDsTtl(), given.getDsTtl()).or(before::dsTtl),
        given.hasIgnoreTargets() ? given.getIgnoreTargets() : before.ignoresTargets(),
        given.hasNxdomain() ? given.getNxdomain() : before.nxdomain(),
        Optional.empty());
  }

  /// The TTL of the DS that a request states.
  public static Optional<Duration> dsTtl(
      Field field, boolean given, com.google.protobuf.Duration message) {
    return Optional.of(message)
        .filter(_ -> given)
        .map(it -> Times.duration(field, it, Duration.ofSeconds(1), SigningPolicy.MAX_CACHED));
  }

  private static Duration lifetime(Field field, com.google.protobuf.Duration message) {
    return Times.duration(field, message, Duration.ZERO, SigningPolicy.MAX_LIFETIME);
  }

  private static List<String> servers(Field field, List<String> given) {
    field.count(given.size(), 0, SigningPolicy.MAX_PARENT_SERVERS, "addresses");
    List<String> servers = new ArrayList<>();
    for (String text : given) {
      servers.add(read(field.at(servers.size()), () -> server(text.strip())));
    }
    return servers.stream().distinct().toList();
  }

  private static String server(String text) {
    try {
      return HostPort.of(new InetSocketAddress(InetAddress.ofLiteral(text), DNS_PORT)).toString();
    } catch (IllegalArgumentException _) {
      return HostPort.parse(text.contains(":") ? text : text + ":" + DNS_PORT).toString();
    }
  }

  private static <T> T read(Field field, Supplier<T> reader) {
    try {
      return reader.get();
    } catch (IllegalArgumentException wrong) {
      throw field.invalid(wrong.getMessage());
    }
  }
}
