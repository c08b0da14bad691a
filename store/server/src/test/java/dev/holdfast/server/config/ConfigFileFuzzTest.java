package dev.holdfast.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/// Goal: any octets are a configuration with its node among the members, or a list of problems.
class ConfigFileFuzzTest {

  @TempDir Path directory;

  static Stream<byte[]> files() {
    return Stream.of(
            """
            cluster: demo
            node: n1
            data: data
            members:
              - {id: n1, raft: 127.0.0.1:7101, grpc: 127.0.0.1:7201, dns: 127.0.0.1:5301, http: 127.0.0.1:7301}
            dns: {threads: 2}
            """,
            "cluster: &a [*a]\nnode: !x y\n",
            "members: " + "[".repeat(10_000),
            "dns: " + "{a: ".repeat(10_000))
        .map(text -> text.getBytes(StandardCharsets.UTF_8));
  }

  @MethodSource("files")
  @FuzzTest
  void readsConfigurationOrListsProblems(byte[] octets) throws IOException {
    Path file = Files.write(directory.resolve("node.yaml"), octets);
    try {
      NodeConfig config = NodeConfig.load(file);
      assertThat(config.self().id()).isEqualTo(config.node());
    } catch (InvalidConfigException invalid) {
      assertThat(invalid).message().isNotEmpty();
    }
  }
}
