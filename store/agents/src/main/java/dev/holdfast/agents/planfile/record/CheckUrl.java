package dev.holdfast.agents.planfile.record;

import static dev.holdfast.agents.planfile.record.HealthCheckReader.KEY;

import dev.holdfast.agents.planfile.yaml.Fields;
import dev.holdfast.agents.planfile.yaml.YamlPath;
import dev.holdfast.agents.planfile.yaml.YamlTree;
import dev.holdfast.mapping.DefinitionLimits;
import dev.holdfast.wanted.HealthCheck.Protocol;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The health check of the [ShortForm], such as `http://:8080/health`. [java.net.URI] cannot parse
/// it, because the host is optional.
///
/// @param parts the host, port and path under the keys of `octodns.healthcheck`, so that
///   [HealthCheckReader] validates both forms alike
/// @param service the path without its first slash, which names the service of a gRPC check
record CheckUrl(Protocol protocol, Fields parts, String service) {

  private static final Pattern URL =
      Pattern.compile(
          "(?<scheme>[A-Za-z]+)://(?<host>\\[[^/]*]|[^:/?#]*)(?::(?<port>[^/?#]*))?(?<path>/[^#\\s]*)?");

  private static final Pattern WITH_USER = Pattern.compile("^[^/]*//[^/]*@");
  private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|\\[.*]");

  private static final String EXAMPLES =
      "write a URL such as http://:8080/health, https://www.example.com/health or tcp://:5432";

  static CheckUrl read(Fields record) {
    YamlTree tree = record.required(KEY);
    Matcher url = match(record, tree);
    Protocol protocol = protocol(record, url.group("scheme"));
    String host = url.group("host");
    String port = url.group("port") == null ? defaultPort(record, protocol) : url.group("port");
    String path = url.group("path") == null ? "/" : url.group("path");
    if (ADDRESS.matcher(host).matches()) {
      throw record.problem(
          KEY,
          "'%s' is not a host name; each value is checked at its own address, so leave the host out, as in %s://:%s"
              .formatted(host, url.group("scheme"), port + path));
    }
    if (protocol == Protocol.TCP && !(host.isEmpty() && path.equals("/"))) {
      throw record.problem(
          KEY, "a check by TCP has neither a host nor a path; write tcp://:" + port);
    }
    SequencedMap<String, YamlTree> parts = new LinkedHashMap<>();
    if (!host.isEmpty()) {
      parts.put(HealthCheckReader.HOST, new YamlTree.Text(tree.line(), host));
    }
    parts.put(HealthCheckReader.PORT, new YamlTree.Text(tree.line(), port));
    parts.put(HealthCheckReader.PATH, new YamlTree.Text(tree.line(), path));
    return new CheckUrl(
        protocol,
        new Fields(YamlPath.below(record.key(), KEY), new YamlTree.Mapping(tree.line(), parts)),
        PoolReader.line(record, KEY, path.substring(1), DefinitionLimits.MAX_TEXT));
  }

  private static Matcher match(Fields record, YamlTree tree) {
    if (!(tree instanceof YamlTree.Text(_, String text))) {
      throw record.problem(KEY, "it is %s; %s".formatted(tree.kind(), EXAMPLES));
    }
    // This comes first, because the other messages would copy a password into logs.
    if (WITH_USER.matcher(text).find()) {
      throw record.problem(
          KEY,
          "a check cannot send a user or a password from its URL; remove them, and set the header Authorization in 'holdfast.headers'");
    }
    Matcher url = URL.matcher(text);
    if (!url.matches()) {
      throw record.problem(KEY, "'%s' is not the URL of a check; %s".formatted(text, EXAMPLES));
    }
    return url;
  }

  private static Protocol protocol(Fields record, String scheme) {
    return switch (scheme.toLowerCase(Locale.ROOT)) {
      case "http" -> Protocol.HTTP;
      case "https" -> Protocol.HTTPS;
      case "tcp" -> Protocol.TCP;
      case "grpc" -> Protocol.GRPC;
      case "grpcs" -> Protocol.GRPCS;
      default ->
          throw record.problem(
              KEY,
              "'%s' is not supported; write http, https, tcp, grpc or grpcs".formatted(scheme));
    };
  }

  private static String defaultPort(Fields record, Protocol protocol) {
    return switch (protocol) {
      case HTTP -> "80";
      case HTTPS -> "443";
      case TCP, GRPC, GRPCS, DNS ->
          throw record.problem(
              KEY,
              "the URL lacks a port; write it after a colon, as in %s://:5000"
                  .formatted(protocol.name().toLowerCase(Locale.ROOT)));
    };
  }
}
