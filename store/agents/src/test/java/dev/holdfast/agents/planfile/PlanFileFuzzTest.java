package dev.holdfast.agents.planfile;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.contents.PlannedViews;
import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/// Goal: for any octets, a plan file is either refused with its problems, or it names endpoints of
/// its zone whose values have the same meaning everywhere.
class PlanFileFuzzTest {

  private static final DomainName ZONE = DomainName.of("eu.example.");

  @TempDir Path directory;

  static Stream<byte[]> files() {
    return Stream.of(
            """
            www:
              type: A
              ttl: 60
              values: [192.0.2.1, 192.0.2.2]
            api:
              - {type: A, ttl: 60, value: 192.0.2.3}
              - {type: AAAA, values: ['2001:db8::3']}
            gone: []
            '': {type: MX, value: {preference: 10, exchange: mail.example.}}
            """,
            """
            # weights, anchors, escapes
            'a\\.b': &w {type: A, values: [{value: 192.0.2.2, weight: 90}, {value: 192.0.2.1, weight: 0}]}
            c: *w
            '*': {type: TXT, values: ["a \\\\; b", 'v=1\\; "x"']}
            """,
            """
            svc: {type: HTTPS, value: {svcpriority: 1, targetname: ., svcparams: {alpn: [h2, h3], port: 8443}}}
            srv: {type: SRV, values: [{priority: 1, weight: 2, port: 3, target: www}]}
            caa: {type: CAA, value: {flags: 0, tag: issue, value: ca.example}}
            """,
            """
            www:
              type: A
              value: 192.0.2.1
              dynamic:
                pools:
                  a: {values: [{value: 192.0.2.2, weight: 2}, {value: 192.0.2.3}], fallback: b}
                  b: {values: [{value: 192.0.2.4, status: up}]}
                rules: [{pool: a}]
              octodns: {healthcheck: {protocol: HTTP, host: a.example, path: /up, port: 80}}
            """,
            """
            www:
              type: A
              values: [192.0.2.1, {value: 192.0.2.2, weight: 2}]
              fallback: [{value: 192.0.2.4, status: up}]
              healthcheck: https://a.example:8443/up?full=1
            """,
            "a: {type: TYPE65280, value: '\\# 3 c0ffee'}\n"
                + "b: {type: CNAME, value: www.eu.example.}\n")
        .map(text -> text.getBytes(StandardCharsets.UTF_8));
  }

  @MethodSource("files")
  @FuzzTest
  void acceptsAFileWithOneMeaningOrReportsItsProblems(byte[] octets) throws IOException {
    PlannedContents contents;
    try {
      contents = read(octets);
    } catch (InvalidPlanException refused) {
      assertThat(refused.problems()).isNotEmpty();
      refused.problems().forEach(problem -> assertThat(problem.toString()).contains("eu.example"));
      return;
    }
    contents
        .endpoints()
        .keySet()
        .forEach(owner -> assertThat(owner.isWithin(ZONE)).as("%s", owner).isTrue());
    PlannedViews.messages(contents).forEach(endpoint -> checkMessage(contents, endpoint));
    assertThat(read(yaml(contents)).endpoints()).isEqualTo(contents.endpoints());
    assertThat(PlannedViews.digest(read(yaml(contents)))).isEqualTo(PlannedViews.digest(contents));
  }

  private PlannedContents read(byte[] octets) throws IOException {
    Path file = directory.resolve("eu.example.yaml");
    Files.write(file, octets);
    return PlanDirectory.read(file);
  }

  /// The message to the store has the same record sets as the file.
  private static void checkMessage(
      PlannedContents contents, dev.holdfast.v1.PlannedEndpoint endpoint) {
    RecordSets sent =
        RecordSets.of(
            endpoint.getRecordSetsList().stream()
                .map(set -> {
                  var type = TypeText.parse(set.getType());
                  return new RecordSet(
                      type,
                      set.getTtlSeconds(),
                      set.getValuesList().stream()
                          .map(value -> RdataText.parse(type, value))
                          .toList(),
                      set.getWeightsList());
                })
                .toList());
    assertThat(sent).isEqualTo(contents.endpoints().get(DomainName.of(endpoint.getName())));
  }

  /// The contents as another plan file, with each value as on a line of a zone file, or as text.
  private static byte[] yaml(PlannedContents contents) {
    StringBuilder text = new StringBuilder();
    for (Map.Entry<DomainName, RecordSets> endpoint : contents.endpoints().entrySet()) {
      text.append(quoted(relative(endpoint.getKey()))).append(":\n");
      if (endpoint.getValue().isEmpty()) {
        text.append("  []\n");
      }
      endpoint.getValue().forEach(set -> text.append("  - ").append(yaml(set)).append('\n'));
    }
    return text.toString().getBytes(StandardCharsets.UTF_8);
  }

  private static String yaml(RecordSet set) {
    String values =
        IntStream.range(0, set.rdata().size())
            .mapToObj(i -> value(set, i))
            .reduce((front, next) -> front + ", " + next)
            .orElseThrow();
    return "{type: %s, ttl: %d, values: [%s]}"
        .formatted(TypeText.print(set.type()), set.ttlSeconds(), values);
  }

  private static String value(RecordSet set, int index) {
    Rdata rdata = set.rdata().get(index);
    String text =
        set.type().equals(RecordType.TXT) || set.type().code() == 99
            ? text(rdata.toBytes())
            : quoted(RdataText.print(set.type(), rdata));
    return set.isWeighted()
        ? "{value: %s, weight: %d}".formatted(text, set.weights().get(index))
        : text;
  }

  /// The strings of a TXT record as one text, in quotes of its own where it begins with one.
  private static String text(byte[] strings) {
    ByteArrayOutputStream octets = new ByteArrayOutputStream();
    for (int i = 0; i < strings.length; i += 1 + (strings[i] & 0xff)) {
      octets.write(strings, i + 1, strings[i] & 0xff);
    }
    String text = octets.toString(StandardCharsets.UTF_8).replace(";", "\\;");
    boolean isQuote =
        !text.isEmpty() && "\"\u201c\u201d\u201e\u201f\u00ab".indexOf(text.charAt(0)) >= 0;
    return (isQuote ? '"' + text + '"' : text)
        .codePoints()
        .mapToObj(character -> "\\U%08X".formatted(character))
        .collect(Collectors.joining("", "\"", "\""));
  }

  private static String relative(DomainName owner) {
    String text = owner.toString();
    return owner.equals(ZONE)
        ? ""
        : text.substring(0, text.length() - ZONE.toString().length() - 1);
  }

  private static String quoted(String text) {
    return "'" + text.replace("'", "''") + "'";
  }
}
