package dev.holdfast.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.server.TestNodeFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: a reload takes the reloadable keys, names the other changes, and takes nothing from a file
/// with an error.
class ConfigLoaderTest {
  private final TestNodeFile file =
      TestNodeFile.cluster(2).getFirst().with("dns.proxies", "127.0.0.9/32");

  @TempDir private Path directory;
  private ConfigLoader loader;

  @BeforeEach
  void load() {
    loader = new ConfigLoader(ConfigSources.of(file.write(directory)));
  }

  private Reload reload(TestNodeFile changed) {
    changed.write(directory);
    return loader.reload();
  }

  @Test
  void takesTheReloadableKeysAndNamesTheOthersUntilTheyAreUndone() {
    TestNodeFile routine =
        TestNodeFile.of("n1", file.members())
            .withSecondary(5353)
            .with("dns.private_zones", "corp.example.=127.0.0.0/8");
    NodeConfig expected = routine.load(directory);
    List<String> changed =
        List.of("dns.private_zones", "dns.proxies", "dns.transfer_to", "dns.notify");

    assertThat(reload(routine.with("dns.threads", 2)))
        .isEqualTo(new Reload.Accepted(expected, changed, List.of("dns.threads")));
    assertThat(loader.reload())
        .isEqualTo(new Reload.Accepted(expected, List.of(), List.of("dns.threads")));
    assertThat(reload(routine)).isEqualTo(new Reload.Accepted(expected, List.of(), List.of()));
  }

  @Test
  void anEditWithoutEffectNeedsNoRestart() {
    TestNodeFile edited =
        new TestNodeFile(file.members().subList(0, 1), file.settings())
            .with("initialise", false)
            .with("dns.idle_timeout", "10000ms");

    assertThat(reload(edited))
        .isEqualTo(new Reload.Accepted(loader.config(), List.of(), List.of()));
  }

  @Test
  void anotherAddressOfTheNodeNeedsARestart() {
    NodeConfig before = loader.config();

    assertThat(reload(new TestNodeFile(TestNodeFile.single().members(), file.settings())))
        .isEqualTo(new Reload.Accepted(before, List.of(), List.of("members")));
  }

  @Test
  void anErrorInOneKeyRefusesAll() {
    NodeConfig before = loader.config();

    assertThat(reload(file.withTransfers().with("dns.identity", "x".repeat(256))))
        .isEqualTo(
            new Reload.Refused(
                directory.resolve("n1.yaml")
                    + ":4: dns.identity: must have 1 to 255 printable ASCII characters"));
    assertThat(loader.config()).isEqualTo(before);
  }

  @Test
  void aFlagStillOverridesTheFile() {
    loader =
        new ConfigLoader(
            new ConfigSources(
                file.write(directory), Map.of(), List.of("dns.proxies=127.0.0.7/32")));
    NodeConfig before = loader.config();

    assertThat(reload(file.with("dns.proxies", "127.0.0.8/32")))
        .isEqualTo(new Reload.Accepted(before, List.of(), List.of()));
  }
}
