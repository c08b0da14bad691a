package dev.holdfast.agents.planfile.record;

import dev.holdfast.agents.planfile.problem.PlanRemarks;
import dev.holdfast.agents.planfile.yaml.Fields;
import dev.holdfast.agents.planfile.yaml.YamlPath;
import dev.holdfast.agents.planfile.yaml.YamlProblem;
import dev.holdfast.agents.planfile.yaml.YamlTree;
import dev.holdfast.mapping.DefinitionLimits;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.wanted.HealthCheck.Protocol;
import dev.holdfast.wanted.ProbeOptions;
import dev.holdfast.wanted.ProbeOptions.Header;
import dev.holdfast.wanted.ProbeOptions.StatusRange;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the keys below `holdfast` that say what a check sends and expects. It refuses a key that
/// would have no effect with the check's protocol.
record ProbeOptionsReader(Fields fields, PlanRemarks.OnFile remarks) {

  private static final String TIMEOUT = "timeout";
  private static final String STATUS = "expect_status";
  private static final String BODY = "expect_body";
  private static final String HEADERS = "headers";
  private static final String SKIP_VERIFY = "tls_skip_verify";
  private static final String ENV = "env";

  static final List<String> KEYS = List.of(STATUS, BODY, HEADERS, TIMEOUT, SKIP_VERIFY);

  private static final Pattern RANGE = Pattern.compile("([0-9]{3})(?:-([0-9]{3}))?");

  /// The names of headers that usually carry a secret.
  private static final Pattern CREDENTIAL =
      Pattern.compile("auth|cookie|token|secret|password|key$");

  /// The names that gRPC keeps for itself, or for binary values.
  private static final Pattern OF_GRPC = Pattern.compile("grpc-.*|.*-bin|content-type|user-agent");

  /// @param hasCapacity whether the weight is read by HTTP, whatever the protocol of the check
  ProbeOptions read(Protocol protocol, boolean hasCapacity) {
    if (KEYS.stream().noneMatch(fields::has)) {
      return ProbeOptions.NONE;
    }
    boolean isHttp = protocol == Protocol.HTTP || protocol == Protocol.HTTPS;
    boolean isGrpc = protocol == Protocol.GRPC || protocol == Protocol.GRPCS;
    refuseUnless(isHttp, STATUS, protocol, "HTTP status");
    refuseUnless(isHttp, BODY, protocol, "body");
    refuseUnless(isHttp || isGrpc || hasCapacity, HEADERS, protocol, "headers");
    refuseUnless(
        protocol == Protocol.HTTPS || protocol == Protocol.GRPCS, SKIP_VERIFY, protocol, "TLS");
    return at(
        HEADERS,
        () ->
            new ProbeOptions(
                statuses(),
                body(),
                headers(isGrpc, isHttp || hasCapacity),
                fields.duration(
                    TIMEOUT, DefinitionLimits.MIN_TIMEOUT, DefinitionLimits.MAX_TIMEOUT),
                fields.flag(SKIP_VERIFY),
                List.of()));
  }

  private void refuseUnless(boolean hasEffect, String key, Protocol protocol, String lacking) {
    if (fields.has(key) && !hasEffect) {
      throw fields.problem(
          key,
          "a check by %s has no %s; remove the key, or change the protocol"
              .formatted(protocol, lacking));
    }
  }

  private List<StatusRange> statuses() {
    if (!fields.has(STATUS)) {
      return List.of();
    }
    String path = YamlPath.below(fields.key(), STATUS);
    List<YamlTree> items = fields.required(STATUS).asList(path);
    if (items.isEmpty() || items.size() > DefinitionLimits.MAX_STATUS_RANGES) {
      throw fields.problem(
          STATUS,
          "the list has %d entries; write 1 to %d"
              .formatted(items.size(), DefinitionLimits.MAX_STATUS_RANGES));
    }
    return items.stream().map(item -> range(item, path)).toList();
  }

  private StatusRange range(YamlTree item, String path) {
    String text = item.asText(path);
    Matcher range = RANGE.matcher(text);
    if (!range.matches()) {
      throw new YamlProblem(
          item.line(),
          path,
          "'%s' is not a status; write it as 204, 200-399 or [200, 401]".formatted(text));
    }
    int first = Integer.parseInt(range.group(1));
    int last = range.group(2) == null ? first : Integer.parseInt(range.group(2));
    try {
      return new StatusRange(first, last);
    } catch (InvalidRecordException invalid) {
      throw new YamlProblem(
          item.line(), path, "'%s' is invalid: %s".formatted(text, invalid.getMessage()));
    }
  }

  private String body() {
    String text = fields.text(BODY, "");
    if (fields.has(BODY) && text.isEmpty()) {
      throw fields.problem(BODY, "it is empty, so every body would pass; write a text");
    }
    return PoolReader.line(fields, BODY, text, DefinitionLimits.MAX_EXPECTED_BODY);
  }

  private List<Header> headers(boolean isGrpc, boolean sendsHttp) {
    Fields headers = fields.child(HEADERS);
    int count = headers.mapping().entries().size();
    if (count > DefinitionLimits.MAX_HEADERS) {
      throw fields.problem(
          HEADERS,
          "it has %d headers; write at most %d".formatted(count, DefinitionLimits.MAX_HEADERS));
    }
    ProbeOptionsReader inner = new ProbeOptionsReader(headers, remarks);
    return headers.mapping().entries().keySet().stream()
        .map(name -> inner.header(name, isGrpc, sendsHttp))
        .toList();
  }

  private Header header(String name, boolean isGrpc, boolean sendsHttp) {
    boolean isVariable = fields.required(name) instanceof YamlTree.Mapping;
    if (isVariable) {
      fields.child(name).allowOnly(List.of(ENV), "the value of a header");
    }
    String value = isVariable ? fields.child(name).text(List.of(ENV)) : fields.text(List.of(name));
    Header header =
        at(
            name,
            () ->
                new Header(
                    PoolReader.line(fields, name, name, DefinitionLimits.MAX_TEXT),
                    PoolReader.line(fields, name, value, DefinitionLimits.MAX_TEXT),
                    isVariable));
    if (isGrpc && OF_GRPC.matcher(header.lowerCaseName()).matches()) {
      throw fields.problem(name, "gRPC reserves this name, so a check cannot set it");
    }
    if (header.isHost() && !sendsHttp) {
      throw fields.problem(
          name, "gRPC sends the host of the check as its authority; write the name there");
    }
    if (!isVariable && CREDENTIAL.matcher(header.lowerCaseName()).find()) {
      remarks.add(
          fields.required(name).line(),
          YamlPath.below(fields.key(), name),
          "everyone who may read the zone can read this value, also in diffs and histories; if it is a secret, write {env: %sTOKEN} and set that variable for the planners"
              .formatted(Header.VARIABLE_PREFIX));
    }
    return header;
  }

  /// Reports a record that cannot be created as a problem of `key`.
  private <T> T at(String key, Supplier<T> constructor) {
    try {
      return constructor.get();
    } catch (InvalidRecordException invalid) {
      throw fields.problem(key, invalid.getMessage());
    }
  }
}
