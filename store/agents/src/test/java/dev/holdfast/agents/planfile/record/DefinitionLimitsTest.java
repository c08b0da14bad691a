package dev.holdfast.agents.planfile.record;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// A routing policy that the nodes would refuse is an error of its file, and so stops only its
/// zone.
class DefinitionLimitsTest {

  @TempDir Path directory;

  /// The keys of a record at a limit, what exceeds that limit in place of `#`, and the error.
  static Stream<Arguments> limits() {
    String longest = "x".repeat(8_191);
    String pool =
        "dynamic: {pools: {\"NAME\": {values: [{value: 192.0.2.1}]}}, rules: [{pool: \"NAME\"}]}";
    String spares =
        IntStream.range(0, 1_000)
            .mapToObj(i -> "10.0.%d.%d".formatted(i / 256, i % 256))
            .collect(joining(", "));
    String chain =
        IntStream.range(0, 99)
            .mapToObj(
                i -> "p%d: {values: [{value: 10.0.0.%d}], fallback: p%d}, ".formatted(i, i, i + 1))
            .collect(joining());
    return Stream.of(
        arguments("healthcheck: http:///" + longest + "#", "x", "at most 8192"),
        arguments("healthcheck: grpc://:1/x" + longest + "#", "x", "at most 8192"),
        arguments("healthcheck: http://x" + longest + "#", "x", "at most 8192"),
        arguments(
            "healthcheck: http://, holdfast: {capacity: {pointer: \"/a#b\"}}", "\\n", "line break"),
        arguments(
            pool + ", holdfast: {protocol: GRPC, service: \"a#b\"}", "\\t", "control character"),
        arguments(
            "healthcheck: http://, holdfast: {expect_body: " + "x".repeat(255) + "#}",
            "x",
            "at most 255"),
        arguments(
            IntStream.range(0, 32)
                .mapToObj(i -> "h" + i + ": a")
                .collect(joining(", ", "healthcheck: http://, holdfast: {headers: {", "#}}")),
            ", last: a",
            "at most 32"),
        arguments(pool.replace("NAME", "x".repeat(255) + "#"), "x", "at most 255"),
        arguments(
            "healthcheck: http://, fallback: [" + spares + "#]", ", 10.9.9.9", "at most 1000"),
        arguments(
            "dynamic: {pools: {"
                + chain
                + "p99: {values: [{value: 10.9.9.8}]#}}, rules: [{pool: p0}]}",
            ", fallback: last}, last: {values: [{value: 10.9.9.9}]",
            "at most 100 pools"));
  }

  @ParameterizedTest(name = "{index}: {2}")
  @MethodSource("limits")
  void acceptsTheLimitAndRefusesMoreWithItsLine(String keys, String excess, String error)
      throws IOException {
    assertThat(read(keys.replace("#", "")).definition(DomainName.of("www.eu.example.")).pooled())
        .hasSize(1);
    assertThatThrownBy(() -> read(keys.replace("#", excess)))
        .hasMessageContainingAll("eu.example.yaml:1", error);
  }

  private PlannedContents read(String keys) throws IOException {
    String entry = "www: {type: A, ttl: 30, value: 192.0.2.1, " + keys + "}";
    return PlanDirectory.read(Files.writeString(directory.resolve("eu.example.yaml"), entry));
  }
}
