package dev.holdfast.agents.planfile.record;

import dev.holdfast.agents.planfile.problem.PlanRemarks;
import dev.holdfast.agents.planfile.yaml.Fields;
import dev.holdfast.agents.planfile.yaml.Idn;
import dev.holdfast.agents.planfile.yaml.YamlPath;
import dev.holdfast.mapping.DefinitionLimits;
import dev.holdfast.record.DomainName;
import dev.holdfast.wanted.HealthCheck.Options;
import dev.holdfast.wanted.HealthCheck.Protocol;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// Reads the check of a record with pools, together with the additional options under `holdfast`.
/// The check is a [CheckUrl], or `octodns.healthcheck` with the defaults of octoDNS.
final class HealthCheckReader {

  static final String KEY = "healthcheck";
  static final String HOST = "host";
  static final String PATH = "path";
  static final String PORT = "port";

  private static final int DEFAULT_PORT = 443;
  private static final String DEFAULT_PATH = "/_dns";

  private static final String PROTOCOL = "protocol";

  /// The protocols that octoDNS supports with some providers, and Holdfast does not.
  private static final Set<String> OTHER_PROTOCOLS = Set.of("ICMP", "UDP");

  private HealthCheckReader() {}

  /// Whether the record's check uses a protocol that Holdfast lacks. Such a record is left out with
  /// a remark, so that the other records of the file can still be used.
  static boolean isOfOtherKind(Fields record, PlanRemarks.OnFile remarks) {
    Fields options = record.child(OctodnsOptions.KEY).child(KEY);
    String protocol = options.text(PROTOCOL, "").toUpperCase(Locale.ROOT);
    boolean isOther =
        OTHER_PROTOCOLS.contains(protocol) && !record.child(HoldfastOptions.KEY).has(PROTOCOL);
    if (isOther) {
      remarks.add(
          options.mapping().line(),
          YamlPath.below(options.key(), PROTOCOL),
          "health checks over %s are not supported, so the record is left out and the live record stays; write HTTPS, HTTP or TCP"
              .formatted(protocol));
    }
    return isOther;
  }

  static Options read(
      DomainName owner, Fields record, HoldfastOptions own, PlanRemarks.OnFile remarks) {
    Fields options = record.child(OctodnsOptions.KEY).child(KEY);
    options.remarkOthers(List.of(PROTOCOL, HOST, PATH, PORT), "a health check", remarks);
    Protocol protocol = own.protocol().orElseGet(() -> protocol(options));
    return read(owner, protocol, options, own.service(), own, remarks);
  }

  static Options read(
      DomainName owner, CheckUrl url, HoldfastOptions own, PlanRemarks.OnFile remarks) {
    return read(owner, url.protocol(), url.parts(), url.service(), own, remarks);
  }

  private static Options read(
      DomainName owner,
      Protocol protocol,
      Fields options,
      String service,
      HoldfastOptions own,
      PlanRemarks.OnFile remarks) {
    boolean hasHost = protocol != Protocol.TCP || own.hasCapacity();
    String host = hasHost ? host(owner, options) : "";
    int port = options.number(PORT, 1, DefinitionLimits.HIGHEST_PORT).orElse(DEFAULT_PORT);
    String path =
        switch (protocol) {
          case HTTP, HTTPS -> path(options);
          case TCP, DNS -> "";
          case GRPC, GRPCS -> service;
        };
    return new Options(
        protocol,
        port,
        host,
        path,
        own.schedule(),
        own.capacity(protocol, host, port),
        Optional.of(
            new ProbeOptionsReader(own.fields(), remarks).read(protocol, own.hasCapacity())));
  }

  private static Protocol protocol(Fields options) {
    String text = options.text(PROTOCOL, Protocol.HTTPS.name());
    return switch (text.toUpperCase(Locale.ROOT)) {
      case "HTTPS" -> Protocol.HTTPS;
      case "HTTP" -> Protocol.HTTP;
      case "TCP" -> Protocol.TCP;
      default ->
          throw options.problem(
              PROTOCOL,
              "'%s' is not supported; write HTTPS, HTTP or TCP, or GRPC below 'holdfast'"
                  .formatted(text));
    };
  }

  /// As in octoDNS, a `host` without a value means the backend itself, and differs from no `host`.
  private static String host(DomainName owner, Fields options) {
    if (options.has(HOST) && options.text(HOST, "").isEmpty()) {
      return Options.HOST_OF_BACKEND;
    }
    String host = Idn.toAscii(options.text(HOST, owner.toString()));
    host = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
    if (!DefinitionLimits.HOST.matcher(host).matches()) {
      throw options.problem(
          HOST,
          "'%s' cannot be the host of a health check; write the name of one host".formatted(host));
    }
    return PoolReader.line(options, HOST, host, DefinitionLimits.MAX_TEXT);
  }

  /// The path goes into the request as it is.
  private static String path(Fields options) {
    return path(options, DEFAULT_PATH);
  }

  static String path(Fields options, String otherwise) {
    String path = options.text(PATH, otherwise);
    if (!DefinitionLimits.PATH.matcher(path).matches()) {
      throw options.problem(
          PATH,
          "'%s' is not a path; begin it with / and use only ASCII characters without spaces"
              .formatted(path));
    }
    return PoolReader.line(options, PATH, path, DefinitionLimits.MAX_TEXT);
  }
}
