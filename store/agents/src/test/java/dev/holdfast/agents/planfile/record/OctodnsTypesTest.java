package dev.holdfast.agents.planfile.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.dns.text.TypeText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every record type of octoDNS comes out as the octets that octoDNS 1.22 makes of it.
class OctodnsTypesTest {

  @TempDir Path directory;

  @Test
  void readsEveryTypeAsOctodnsDoes() throws IOException {
    Path file =
        Files.write(directory.resolve("types.example.yaml"), resource("types.example.yaml"));
    PlannedContents contents = PlanDirectory.read(file);
    List<String> values =
        contents.endpoints().entrySet().stream()
            .flatMap(endpoint ->
                endpoint.getValue().asList().stream()
                    .flatMap(set ->
                        set.rdata().stream()
                            .map(value ->
                                "%s %d %s %s"
                                    .formatted(
                                        endpoint.getKey(),
                                        set.ttlSeconds(),
                                        TypeText.print(set.type()),
                                        value))))
            .toList();
    assertThat(values)
        .containsExactlyInAnyOrderElementsOf(
            new String(resource("types.example.txt"), java.nio.charset.StandardCharsets.US_ASCII)
                .lines()
                .toList());
  }

  private static byte[] resource(String name) throws IOException {
    try (var in = OctodnsTypesTest.class.getResourceAsStream("/octodns/" + name)) {
      return in.readAllBytes();
    }
  }
}
