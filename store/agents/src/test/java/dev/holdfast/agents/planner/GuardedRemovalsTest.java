package dev.holdfast.agents.planner;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Duration;
import dev.holdfast.agents.health.HealthCheck;
import dev.holdfast.agents.live.LiveCluster;
import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.agents.planfile.PlanFolder;
import dev.holdfast.agents.planfile.PlannedContents;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.GuardSettings;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.SetGuardsRequest;
import dev.holdfast.v1.VelocityLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A pool of four addresses, three of which are down, on three real nodes.
class GuardedRemovalsTest {

  private final HoldfastClient client = LiveCluster.shared().client("guarded-planner");
  private final LiveZone zone = LiveZone.create(client);

  @TempDir Path folder;
  private PlannedContents contents;
  private PlannedContents healthy;

  @BeforeEach
  void publishWholePool() throws IOException {
    Path file = folder.resolve(zone.name() + "yaml");
    Files.writeString(
        file,
        """
        www:
          type: A
          value: 192.0.2.9
          dynamic:
            pools:
              main: {values: [{value: 192.0.2.1}, {value: 192.0.2.2}, {value: 192.0.2.3}, {value: 192.0.2.4}]}
            rules: [{pool: main}]
          holdfast: {min_healthy: 0%}
        """);
    contents = PlanFolder.read(file);
    healthy = contents.withoutDown(down(contents));
    enact(contents);
    assertThat(zone.addresses("www")).hasSize(4);
  }

  private static Set<HealthCheck> down(PlannedContents contents) {
    return contents.checks().stream()
        .filter(check -> !check.address().getHostAddress().equals("192.0.2.4"))
        .collect(Collectors.toSet());
  }

  @AfterEach
  void close() {
    client.close();
  }

  @Test
  void removesAllUnhealthyAddressesWithoutGuard() {
    GuardedRemovals.Limited limited =
        GuardedRemovals.limit(client, ReadOptions.getDefaultInstance(), healthy);
    assertThat(limited.warnings()).isEmpty();
    assertThat(limited.contents()).isEqualTo(healthy);
  }

  @Test
  void removesInStepsThatMaxRemovalAllows() {
    set(GuardSettings.newBuilder().setMaxRemovalPercent(50).build());
    GuardedRemovals.Limited first =
        GuardedRemovals.limit(client, ReadOptions.getDefaultInstance(), healthy);
    assertThat(first.warnings()).singleElement().asString().contains("www." + zone.name());
    enact(first.contents());
    assertThat(zone.addresses("www")).containsExactlyInAnyOrder("192.0.2.1", "192.0.2.4");
    GuardedRemovals.Limited second =
        GuardedRemovals.limit(client, ReadOptions.getDefaultInstance(), healthy);
    assertThat(second.warnings()).isEmpty();
    enact(second.contents());
    assertThat(zone.addresses("www")).containsExactly("192.0.2.4");
  }

  @Test
  void readsGuardsOfManyEndpoints() throws IOException {
    Path file = folder.resolve(zone.name() + "yaml");
    String record = Files.readString(file);
    for (int i = 1; i < 8; i++) {
      Files.writeString(file, record.replace("www:", "w%d:".formatted(i)), APPEND);
    }
    PlannedContents many = PlanFolder.read(file);
    enact(many);
    set(GuardSettings.newBuilder().setMaxRemovalPercent(50).build());
    client
        .guards()
        .set(
            SetGuardsRequest.newBuilder()
                .setZone(zone.name())
                .setEndpoint(zone.endpoint("w3"))
                .setSettings(GuardSettings.newBuilder().setMaxRemovalPercent(100))
                .build());
    GuardedRemovals.Limited limited =
        GuardedRemovals.limit(
            client, ReadOptions.getDefaultInstance(), many.withoutDown(down(many)));
    assertThat(limited.warnings()).hasSize(7).noneMatch(line -> line.startsWith("w3."));
  }

  @Test
  void waitsForWindowOfVelocity() {
    VelocityLimit half =
        VelocityLimit.newBuilder()
            .setPercent(50)
            .setWindow(Duration.newBuilder().setSeconds(3600))
            .build();
    set(GuardSettings.newBuilder().setVelocity(half).build());
    PlannedContents first =
        GuardedRemovals.limit(client, ReadOptions.getDefaultInstance(), healthy).contents();
    enact(first);
    assertThat(zone.addresses("www")).containsExactlyInAnyOrder("192.0.2.1", "192.0.2.4");
    GuardedRemovals.Limited second =
        GuardedRemovals.limit(client, ReadOptions.getDefaultInstance(), healthy);
    assertThat(second.warnings()).hasSize(1);
    assertThat(second.contents()).isEqualTo(first);
  }

  private void set(GuardSettings settings) {
    client
        .guards()
        .set(SetGuardsRequest.newBuilder().setZone(zone.name()).setSettings(settings).build());
  }

  private void enact(PlannedContents planned) {
    zone.enact(client.plans().submit("a test", planned::messages).getGeneration());
  }
}
