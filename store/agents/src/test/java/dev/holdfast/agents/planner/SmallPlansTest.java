package dev.holdfast.agents.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.live.LiveCluster;
import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.StagedPlan;
import dev.holdfast.v1.Plan;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.RollBackRequest;
import dev.holdfast.v1.UnfreezeRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Plans name the endpoints that change, and those where an older plan could bring old contents
/// back. On three real nodes.
class SmallPlansTest {

  private static final String CALLER = "planner-of-differences";
  private static final int ENDPOINTS = 2000;

  private final HoldfastClient client = LiveCluster.shared().client(CALLER);
  private final LiveZone zone = LiveZone.create(client);
  private final List<String> lines = new ArrayList<>();

  @TempDir Path folder;
  private Planner planner;

  @BeforeEach
  void planAll() throws IOException {
    for (int i = 0; i < ENDPOINTS; i++) {
      lines.add("e%d: {type: A, value: 192.0.2.1}".formatted(i));
    }
    planner = new Planner(folder, new StoredProposals(client, CALLER));
    Plan all = propose();
    assertThat(all.getEndpointCount()).isEqualTo(ENDPOINTS);
    zone.enact(all.getGeneration());
  }

  @AfterEach
  void stop() {
    planner.close();
    client.close();
  }

  @Test
  void oneChangedLineCostsOneEndpoint() throws IOException {
    long read = planner.planFiles().entriesRead();
    lines.set(7, "e7: {type: A, value: 192.0.2.2}");
    assertThat(names(propose())).containsExactly(zone.endpoint("e7"));
    assertThat(planner.planFiles().entriesRead() - read).isEqualTo(1);

    lines.add(3, "new: {type: A, value: 192.0.2.3}");
    lines.remove(500);
    assertThat(names(propose())).containsExactly(zone.endpoint("new"));
    assertThat(planner.planFiles().entriesRead() - read).isEqualTo(2);
  }

  @Test
  void oneChangedLineOfASplitZoneLeavesOtherFilesUnread() throws IOException {
    Path parts = Files.createDirectory(folder.resolve(zone.name()));
    for (int part = 0; part < 3; part++) {
      Files.writeString(
          parts.resolve(part + ".yaml"), "s%d: {type: A, value: 192.0.2.1}".formatted(part));
    }
    assertThat(look().getEndpointCount()).isEqualTo(3);

    long whole = planner.planFiles().timesReadWhole();
    Path next = parts.resolve(".1.yaml.new");
    Files.writeString(next, "s1: {type: A, value: 192.0.2.2}");
    planner.look();
    Files.move(next, parts.resolve("1.yaml"), StandardCopyOption.REPLACE_EXISTING);
    assertThat(names(look())).containsExactly(zone.endpoint("s1"));
    assertThat(planner.planFiles().timesReadWhole()).isEqualTo(whole);
  }

  @Test
  void namesWhatASealedPlanWouldBringBack() throws IOException {
    long older = zone.seal(Map.of("e1", List.of("192.0.2.9")));
    lines.set(7, "e7: {type: A, value: 192.0.2.2}");
    Plan plan = propose();
    assertThat(names(plan)).containsExactly(zone.endpoint("e1"), zone.endpoint("e7"));
    zone.enact(older);
    zone.enact(plan.getGeneration());
    assertThat(zone.addresses("e1")).containsExactly("192.0.2.1");
  }

  @Test
  void namesAllOnceWhileAnOlderPlanIsBeingWritten() throws IOException {
    planner.close();
    Duration timeout = Duration.ofSeconds(2);
    planner = new Planner(folder, new StoredProposals(client, CALLER, CALLER, timeout));
    long older = client.plans().open("plan files in slow");
    lines.set(7, "e7: {type: A, value: 192.0.2.2}");
    write();
    planner.look();
    assertThat(planner.look()).isInstanceOf(FolderCheck.Settling.class);
    Plan plan = awaitPlan();
    assertThat(plan.getEndpointCount()).isEqualTo(ENDPOINTS);
    zone.enact(plan.getGeneration());

    StagedPlan staged = client.plans().stage(older, List.of(address("e1", "192.0.2.9")));
    client.plans().seal("a slow planner", staged);
    zone.enact(older);
    assertThat(zone.addresses("e1")).containsExactly("192.0.2.1");

    long other = client.plans().open("health checks in slow");
    lines.set(7, "e7: {type: A, value: 192.0.2.3}");
    write();
    assertThat(awaitPlan().getEndpointCount()).isEqualTo(ENDPOINTS);
    lines.set(7, "e7: {type: A, value: 192.0.2.4}");
    assertThat(names(propose())).containsExactly(zone.endpoint("e7"));
    client.plans().abandon(other, "a test");
  }

  @Test
  void putsBackWhatAnOlderPlanOfSomebodyElseHasBrought() throws IOException {
    long older = client.plans().open("a deployment");
    lines.set(7, "e7: {type: A, value: 192.0.2.2}");
    Plan plan = propose();
    assertThat(names(plan)).containsExactly(zone.endpoint("e7"));
    zone.enact(plan.getGeneration());

    StagedPlan staged = client.plans().stage(older, List.of(address("e1", "192.0.2.9")));
    client.plans().seal("a deployment", staged);
    zone.enact(older);
    assertThat(zone.addresses("e1")).containsExactly("192.0.2.9");
    assertThat(names(awaitPlan())).containsExactly(zone.endpoint("e1"));
  }

  @Test
  void putsBackWhatALargeOlderPlanOfSomebodyElseHasBrought() throws IOException {
    // The first planner has seen its own large plan, and watches with all contents.
    planner.close();
    planner = new Planner(folder, new StoredProposals(client, CALLER));
    long older = client.plans().open("a deployment");
    lines.set(7, "e7: {type: A, value: 192.0.2.2}");
    zone.enact(propose().getGeneration());

    List<PlannedEndpoint> many = new ArrayList<>(List.of(address("e1", "192.0.2.9")));
    for (int i = 0; i < 500; i++) {
      many.add(address("other" + i, "192.0.2.9"));
    }
    client.plans().seal("a deployment", client.plans().stage(older, many));
    zone.enact(older);
    assertThat(names(awaitPlan())).containsExactly(zone.endpoint("e1"));
  }

  @Test
  void namesALineThatReturnsAfterOthersHaveChangedItsEndpoint() throws IOException {
    String line = lines.remove(1);
    lines.set(6, "e7: {type: A, value: 192.0.2.2}");
    zone.enact(propose().getGeneration());
    zone.enact(zone.seal(Map.of("e1", List.of("192.0.2.9"))));
    lines.set(6, "e7: {type: A, value: 192.0.2.3}");
    zone.enact(propose().getGeneration());

    lines.add(1, line);
    lines.set(7, "e7: {type: A, value: 192.0.2.4}");
    assertThat(names(propose())).containsExactly(zone.endpoint("e1"), zone.endpoint("e7"));
  }

  @Test
  void namesAgainWhatAnAbandonedPlanHad() throws IOException {
    lines.set(7, "e7: {type: A, value: 192.0.2.2}");
    client.plans().abandon(propose().getGeneration(), "a test");
    lines.set(8, "e8: {type: A, value: 192.0.2.2}");
    assertThat(names(propose())).containsExactly(zone.endpoint("e7"), zone.endpoint("e8"));
  }

  @Test
  void bringsBackWhatWasRolledBackOnceTheFilesChange() throws IOException {
    lines.set(7, "e7: {type: A, value: 192.0.2.2}");
    zone.enact(propose().getGeneration());
    client.plans().rollBack(RollBackRequest.newBuilder().addEndpoints(zone.endpoint("e7")).build());
    client
        .freezes()
        .unfreeze(UnfreezeRequest.newBuilder().addEndpoints(zone.endpoint("e7")).build());
    planner.look();
    assertThat(planner.look()).isInstanceOf(FolderCheck.Unchanged.class);
    lines.set(8, "e8: {type: A, value: 192.0.2.2}");
    assertThat(names(propose())).containsExactly(zone.endpoint("e7"), zone.endpoint("e8"));
  }

  @Test
  void namesOnlyWhatDiffersAfterARestart() throws IOException {
    planner.close();
    planner = new Planner(folder, new StoredProposals(client, CALLER));
    lines.set(7, "e7: {type: A, value: 192.0.2.2}");
    assertThat(names(propose())).containsExactly(zone.endpoint("e7"));
  }

  private Plan propose() throws IOException {
    write();
    return look();
  }

  private void write() throws IOException {
    Files.write(folder.resolve(zone.name() + "yaml"), lines);
  }

  private Plan look() {
    planner.look();
    FolderCheck look = planner.look();
    assertThat(look).isInstanceOf(FolderCheck.Proposed.class);
    return ((FolderCheck.Proposed) look).plan();
  }

  private Plan awaitPlan() {
    FolderCheck look = await().until(planner::look, FolderCheck.Proposed.class::isInstance);
    return ((FolderCheck.Proposed) look).plan();
  }

  private List<String> names(Plan plan) {
    return client.plans().contents(plan.getGeneration()).map(PlannedEndpoint::getName).toList();
  }

  private PlannedEndpoint address(String label, String address) {
    return PlannedEndpoint.newBuilder()
        .setName(zone.endpoint(label))
        .addRecordSets(RecordSet.newBuilder().setType("A").setTtlSeconds(60).addValues(address))
        .build();
  }
}
