package dev.holdfast.cli.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.running.DataDirectory;
import dev.holdfast.dns.zonefile.ZoneFileReader;
import dev.holdfast.server.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Data directories are created and reused, and foreign directories are left alone.
class DataDirectorySetupTest {

  @TempDir Path temporary;
  private DataDirectory directory;
  private DataDirectorySetup setup;

  @BeforeEach
  void createSetup() {
    directory = DataDirectory.of(temporary.resolve("data"));
    setup = new DataDirectorySetup(directory);
  }

  @Test
  void theFirstStartWritesTheConfigurationOfEachNode() throws IOException {
    Marker marker = setup.prepare(new Ports(8200));
    assertThat(marker).isEqualTo(new Marker(8200, false));
    NodeConfig config = NodeConfig.load(directory.config("node-2"));
    assertThat(config.mayInitialise()).isTrue();
    assertThat(config.self().dns()).hasToString("127.0.0.1:8212");
    assertThat(config.members()).hasSize(3);
  }

  @Test
  void onlyThePortsForClientsListenEverywhereAndOnlyForOneStart() throws IOException {
    new DataDirectorySetup(directory, false, true, true).prepare(new Ports(8200));
    NodeConfig config = NodeConfig.load(directory.config("node-2"));
    assertThat(config.listen().grpc()).singleElement().hasToString("0.0.0.0:8202");
    assertThat(config.listen().dns()).singleElement().hasToString("0.0.0.0:8212");
    assertThat(config.listen().http()).singleElement().hasToString("0.0.0.0:8222");
    assertThat(config.listen().raft()).isEmpty();
    assertThat(config.self().grpc()).hasToString("127.0.0.1:8202");
    assertThat(setup.wasListeningEverywhere()).isTrue();

    setup.prepare(new Ports(8200));
    assertThat(NodeConfig.load(directory.config("node-2")).listen().grpc()).isEmpty();
    assertThat(setup.wasListeningEverywhere()).isFalse();
  }

  @Test
  void theExamplePlanFitsTheExampleZone() throws IOException {
    setup.prepare(new Ports(7200));
    var zone = ZoneFileReader.read(setup.exampleZone());
    var plan = PlanDirectory.read(directory.plans());
    assertThat(plan.endpoints().keySet()).allMatch(owner -> owner.isWithin(zone.apex()));
    assertThat(plan.isEmpty()).isFalse();
  }

  @Test
  void nodesMayInitialiseOnlyOnTheFirstStart() throws IOException {
    setup.prepare(new Ports(7200));
    new Marker(7200, true).write(directory);
    setup.prepare(new Ports(7200));
    assertThat(NodeConfig.load(directory.config("node-1")).mayInitialise()).isFalse();
  }

  @Test
  void keepsFilesThatTheUserEdited() throws IOException {
    setup.prepare(new Ports(7200));
    Path plan = directory.plans().resolve("eu.example.yaml");
    Files.writeString(plan, "www: {type: A, value: 192.0.2.1}");
    setup.prepare(new Ports(7200));
    assertThat(plan).hasContent("www: {type: A, value: 192.0.2.1}");
  }

  @Test
  void refusesAnotherBasePortForAnExistingCluster() throws IOException {
    setup.prepare(new Ports(8200));
    assertThat(setup.basePort(Optional.empty(), false)).isEqualTo(8200);
    assertThat(setup.basePort(Optional.of(9200), true)).isEqualTo(9200);
    assertThatThrownBy(() -> setup.basePort(Optional.of(9200), false))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("8200")
        .hasMessageContaining("--fresh");
  }

  @Test
  void neitherUsesNorDeletesAForeignDirectory() throws IOException {
    Path precious = directory.path().resolve("precious.txt");
    Files.createDirectories(directory.path());
    Files.writeString(precious, "years of work");
    assertThatThrownBy(setup::refuseForeign)
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("did not create");
    setup.deleteAll();
    assertThat(precious).exists();
  }

  @Test
  void deletesAllDataWithoutFollowingLinks() throws IOException {
    setup.prepare(new Ports(7200));
    Path outside = Files.writeString(temporary.resolve("outside.txt"), "kept");
    Files.createSymbolicLink(directory.plans().resolve("link"), outside);
    Files.writeString(directory.lock(), "");
    setup.deleteAll();
    assertThat(directory.path()).isDirectoryNotContaining("glob:**/[!l]*");
    assertThat(directory.lock()).exists();
    assertThat(outside).exists();
  }
}
