package dev.holdfast.server;

import static dev.holdfast.server.BareState.plain;
import static dev.holdfast.server.PooledNames.alias;
import static dev.holdfast.server.PooledNames.pooled;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.mapping.DefinitionMessages;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.planner.DefinitionFeed;
import dev.holdfast.testing.TestSize;
import dev.holdfast.v1.FollowDefinitionsRequest;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.ProbeOptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Goal: a planner that reads only changes has the same definitions as one that reads all, and a
/// change costs only what it concerns.
class DefinitionFeedTest {

  private static final List<String> ZONES =
      List.of("example.", "a.example.", "b.a.example.", "other.");
  private static final List<String> NAMES =
      ZONES.stream()
          .flatMap(zone -> Stream.of("", "*.", "x.", "y.x.", "z.x.").map(label -> label + zone))
          .toList();

  private final BareState store = new BareState();

  private final class Reader {
    final DefinitionFeed feed = new DefinitionFeed();
    final Map<DomainName, DefinitionFeed.Defined> known = new TreeMap<>();
    String position = "";

    DefinitionFeed.Page readPage() {
      DefinitionFeed.Page page = feed.read(store.state(), "pat", "one", position);
      position = page.position();
      if (page.isFromStart()) {
        known.clear();
      }
      page.names()
          .forEach(name ->
              known.compute(name.owner(), (_, _) -> name.definitions().isEmpty() ? null : name));
      return page;
    }

    Map<DomainName, DefinitionFeed.Defined> readAll() {
      while (readPage().hasMore()) {}
      return known;
    }
  }

  private static Grant grant(String caller, Role role, Scope scope) {
    return new Grant(new Principal(caller), role, scope);
  }

  private static Scope zone(String apex) {
    return new Scope.OneZone(DomainName.of(apex));
  }

  @BeforeEach
  void enableAccess() {
    store.createZone("example.");
    store.apply(new Command.GrantRole(grant("root", Role.ADMIN, Scope.STORE)));
    store.apply(new Command.GrantRole(grant("pat", Role.PLANNER, zone("example."))));
    store.apply(new Command.EnableAccess());
  }

  private void sealAliases(int count) {
    store.seal(
        IntStream.range(0, count)
            .mapToObj(i -> alias("n" + i + ".example.", "n" + i + ".invalid."))
            .toList());
  }

  @Test
  void otherWritesZonesAndRolesCostNoWorkForEachDefinition() {
    int names = 3_000;
    sealAliases(names);
    Reader reader = new Reader();
    assertThat(reader.readAll()).hasSize(names);

    long bytes =
        BareState.cost(
            turn -> {
              store.enact(List.of(plain("new" + turn + ".example.", RecordType.A, "192.0.2.1")));
              store.createZone("zone" + turn + ".");
              store.apply(
                  new Command.GrantRole(grant("bob", Role.PLANNER, zone("zone" + turn + "."))));
            },
            () -> assertThat(reader.readPage().names()).isEmpty());

    assertThat(bytes).isLessThan(10L * names);
  }

  @Test
  void aDefinitionIsNotSentAgainWhenItsPlanGoesLive() {
    store.enact(List.of(PooledNames.pooled("edited.example.", "192.0.2.1")));
    long plan =
        store.seal(
            List.of(
                PooledNames.pooled("edited.example.", "192.0.2.1", "192.0.2.2"),
                PooledNames.pooled("new.example.", "192.0.2.1")));
    Reader reader = new Reader();
    reader.readAll();

    store.apply(
        new Command.EnactPlan(plan, new Command.Scope.All(), Command.Mode.INDEPENDENT, List.of()));

    assertThat(reader.readPage().names())
        .extracting(DefinitionFeed.Defined::owner)
        .containsExactly(DomainName.of("edited.example."));
    assertThat(reader.known).isEqualTo(new Reader().readAll());
  }

  @Test
  void aListStartsAgainIfTheRoleWasMissingInItsMiddle() {
    sealAliases(8_000);
    Reader reader = new Reader();
    assertThat(reader.readPage().hasMore()).isTrue();
    store.apply(new Command.RevokeRole(grant("pat", Role.PLANNER, zone("example."))));
    assertThat(reader.readPage().names()).isEmpty();

    store.apply(new Command.GrantRole(grant("pat", Role.PLANNER, zone("example."))));
    assertThat(reader.readAll().size()).isEqualTo(8_000);
  }

  @Test
  void aPlannerThatWouldIgnoreProbeOptionsGetsNoCheckThatHasThem() {
    Command.Desired plain = PooledNames.pooled("a.example.", "192.0.2.1");
    PooledSet set = plain.intent().orElseThrow().definition().pooled().getFirst();
    ProbeOptions timeout =
        new ProbeOptions(
            List.of(), "", List.of(), Optional.of(Duration.ofSeconds(5)), false, List.of());
    PooledSet patient =
        new PooledSet(
            set.lastResort(), set.pools(), set.policy(), set.rules(), set.check().with(timeout));
    ProbeOptions host =
        new ProbeOptions(
            List.of(),
            "",
            List.of(new ProbeOptions.Header("Host", "www.example", false)),
            Optional.empty(),
            false,
            List.of());
    PooledSet hosted =
        new PooledSet(
            set.lastResort(), set.pools(), set.policy(), set.rules(), set.check().with(host));
    store.seal(
        List.of(
            plain,
            new Command.Desired(
                DomainName.of("b.example."),
                plain.contents(),
                Intent.of(new Definition(List.of(patient), List.of()))),
            new Command.Desired(
                DomainName.of("c.example."),
                plain.contents(),
                Intent.of(new Definition(List.of(hosted), List.of())))));

    DefinitionFeed.Page page = new Reader().readPage();

    var request = FollowDefinitionsRequest.newBuilder();
    assertThat(sent(page, request)).containsExactly(set);
    assertThat(sent(page, request.setKnowsProbeOptions(true))).containsExactly(set, patient);
    assertThat(sent(page, request.setKnowsHostHeader(true))).containsExactly(set, patient, hosted);
    assertThat(page.message(request.build()).getDefinitions(2).getPooled(0).getCheck().getProbe())
        .as("release 0.5.0 cannot read Host among the headers")
        .isEqualTo(dev.holdfast.v1.ProbeOptions.newBuilder().setHostHeader("www.example").build());
  }

  private static List<PooledSet> sent(
      DefinitionFeed.Page page, FollowDefinitionsRequest.Builder request) {
    return page.message(request.build()).getDefinitionsList().stream()
        .flatMap(it -> DefinitionMessages.definition(it).pooled().stream())
        .toList();
  }

  static IntStream seeds() {
    return IntStream.range(0, TestSize.choose(30, 100));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("long")
  void theChangesAddUpToAllDefinitions(int seed) {
    Random random = new Random(seed);
    if (seed % 3 > 0) {
      store.apply(new Command.GrantRole(grant("pat", Role.PLANNER, Scope.STORE)));
    }
    store.apply(
        new Command.GrantOverride(
            List.of(NeverEmpty.RULE),
            NAMES.stream().map(DomainName::of).toList(),
            Duration.ofHours(1),
            1_000,
            true));
    Reader reader = new Reader();
    for (int turn = 0; turn < 100; turn++) {
      do {
        change(random);
      } while (random.nextInt(3) == 0);
      assertThat(reader.readAll()).as("turn %d", turn).isEqualTo(new Reader().readAll());
    }
  }

  private void change(Random random) {
    String zone = ZONES.get(random.nextInt(ZONES.size()));
    switch (random.nextInt(25)) {
      case 0, 1 -> store.createZone(zone);
      case 2 ->
          store.apply(
              new Command.DeleteZone(DomainName.of(zone), List.of(store.state().lastOverride())));
      case 3 -> {
        Grant grant = grant("pat", Role.PLANNER, zone(zone));
        store.apply(
            random.nextBoolean() ? new Command.GrantRole(grant) : new Command.RevokeRole(grant));
      }
      case 4, 5, 6 -> store.seal(List.of(entry(random)));
      case 7, 8, 9 ->
          store.apply(
              new Command.EnactPlan(
                  recentPlan(random),
                  new Command.Scope.All(),
                  Command.Mode.INDEPENDENT,
                  List.of()));
      case 10 -> store.apply(new Command.AbandonPlan(recentPlan(random)));
      case 11 -> store.apply(new Command.CleanUp(1, Duration.ofHours(1), Optional.empty()));
      default -> store.enact(List.of(entry(random)));
    }
  }

  private long recentPlan(Random random) {
    return Math.max(1, store.state().lastGeneration() - random.nextInt(6));
  }

  /// While its ALIAS stays within the store, this name looks like one without targets.
  private static Command.Desired pooledWithAlias(String name, String target) {
    Command.Desired pooled = pooled(name, "192.0.2.1");
    List<PooledSet> sets = pooled.intent().orElseThrow().definition().pooled();
    Alias alias = new Alias(RecordType.AAAA, 3600, DomainName.of(target));
    return new Command.Desired(
        pooled.owner(), pooled.contents(), Intent.of(new Definition(sets, List.of(alias))));
  }

  private static Command.Desired entry(Random random) {
    String name = NAMES.get(random.nextInt(NAMES.size()));
    String target = NAMES.get(random.nextInt(NAMES.size())).replace("*", "any");
    return switch (random.nextInt(14)) {
      case 0, 7, 8 -> pooled(name, "192.0.2." + random.nextInt(3));
      case 9, 10 -> pooledWithAlias(name, target);
      case 1 -> plain(name, RecordType.CNAME, target);
      case 2, 3 -> plain(name, RecordType.CNAME, "far.invalid.");
      case 4 ->
          plain(name, random.nextBoolean() ? RecordType.NS : RecordType.DNAME, "far.invalid.");
      case 5, 6 -> new Command.Desired(DomainName.of(name), RecordSets.NONE);
      default -> alias(name, target);
    };
  }
}
