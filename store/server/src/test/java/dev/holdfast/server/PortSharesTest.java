package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.server.config.NodeConfig;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: connections never take the files that a node needs for its own data.
class PortSharesTest {

  @TempDir private Path directory;

  @Test
  void givesEachPortWhatIsConfiguredWhereFilesSuffice() {
    NodeConfig config = TestNodeFile.single().load(directory);

    PortShares shares = PortShares.of(config, 65_536);

    assertThat(shares.grpc()).isEqualTo(config.limits().connections());
    assertThat(shares.dns()).isEqualTo(config.dns().limits().connections());
  }

  @Test
  void leavesFilesForTheNodeWhereThereAreFew() {
    PortShares shares = PortShares.of(TestNodeFile.single().load(directory), 1_500);

    assertThat(shares.grpc() + shares.http() + shares.dns().total()).isBetween(400, 900);
    assertThat(shares.dns().perClient()).isLessThan(shares.dns().total());
  }
}
