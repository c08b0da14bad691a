package dev.holdfast.chaos.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agents.enactor.EnactorOptions;
import dev.holdfast.agents.enactor.EnactorPass;
import dev.holdfast.agents.folder.FolderContents;
import dev.holdfast.agents.planner.OrphanReport;
import dev.holdfast.agents.planner.Planner;
import dev.holdfast.backend.Reporter;
import dev.holdfast.chaos.report.Page;
import dev.holdfast.chaos.simulation.actor.PlanSources;
import dev.holdfast.chaos.simulation.actor.SimulatedHealth;
import dev.holdfast.chaos.simulation.actor.SimulatedNames;
import dev.holdfast.chaos.simulation.actor.SimulatedPlannerStore;
import dev.holdfast.chaos.simulation.actor.SimulatedPlans;
import dev.holdfast.chaos.simulation.actor.StoreCalls;
import dev.holdfast.chaos.simulation.engine.EventLog;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.chaos.simulation.engine.Timeline;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.drift.Orphans;
import dev.holdfast.guard.Retirement;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.reports.LiveNames;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.testing.TestSize;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Simulates the retirement of names with the product's planners, enactor and state machine. Files
/// lose names, are truncated and vanish, and planners get them late or restart. The judge knows
/// only the files that each planner has seen, and which names answer.
@ExtendWith(QuietAgents.class)
class RetiringIT {

  private static final DomainName ZONE = DomainName.of("retiring.test.");
  private static final Retirement.Terms TERMS =
      new Retirement.Terms(Duration.ofSeconds(30), 2, Duration.ofMinutes(2));
  private static final int NAMES = 9;

  /// Name 0 is a CNAME to name 1.
  private static final Set<Integer> ALL =
      IntStream.range(0, NAMES).boxed().collect(Collectors.toSet());

  private final Map<Set<Integer>, FolderContents> parsed = new HashMap<>();
  private int retired;

  @Test
  @Tag("long")
  void namesGoOnlyWithinThePermissionAndThenTheyDo() throws InterruptedException {
    int seeds = TestSize.choose(100, 2_000);
    for (int seed = 1; seed <= seeds; seed++) {
      new Run(seed).play();
    }
    assertThat(retired).isGreaterThan(2 * seeds);
  }

  private static DomainName owner(int name) {
    return DomainName.of("n%d.%s".formatted(name, ZONE));
  }

  private static FolderContents parse(Set<Integer> names) {
    String yaml =
        names.stream()
            .map(it ->
                it == 0
                    ? "n0: {type: CNAME, value: %s}\n".formatted(owner(1))
                    : "n%d: {type: A, value: 192.0.2.1}\n".formatted(it))
            .collect(Collectors.joining());
    return new FolderContents(
        PlanSources.read(ZONE, yaml),
        SortedTable.<DomainName, FolderContents.Zone>empty()
            .plus(ZONE, new FolderContents.Zone(true, Optional.empty())),
        Optional.empty());
  }

  private final class Run {
    private final int seed;
    private final SeededRandom chance;
    private final List<Site> sites = new ArrayList<>();
    private final List<Instant> deletions = new ArrayList<>();
    private State state = State.EMPTY;
    private Instant now = Instant.EPOCH.plusSeconds(1);
    private Set<Integer> files = ALL;
    private Instant permittedSince = Instant.MAX;

    Run(int seed) {
      this.seed = seed;
      this.chance = new SeededRandom(seed);
    }

    void play() throws InterruptedException {
      apply("operator", SimulatedNames.creation(ZONE));
      IntStream.rangeClosed(0, seed % 3).forEach(i -> sites.add(new Site("site-" + i)));
      rest(2);
      for (int step = 0; step < 60; step++) {
        if (step == 10) {
          apply("operator", new Command.SetRetirement(ZONE, Optional.of(TERMS)));
          permittedSince = now;
        }
        act();
        round(0.7);
      }
      files = ALL;
      rest(15);
      assertThat(live()).as("seed %d: the files bring all names back", seed).isEqualTo(ALL);
      keep(it -> it > 1);
      rest(10);
      assertThat(live()).as("seed %d: an alias and its target are retired", seed).isEqualTo(files);
    }

    private void keep(Predicate<Integer> stays) {
      files = files.stream().filter(stays).collect(Collectors.toSet());
    }

    private void act() {
      int name = chance.below(NAMES);
      switch (chance.below(20)) {
        case 0, 1, 2 -> keep(it -> it != name);
        case 3 -> keep(it -> it < name);
        case 4, 5 -> files = ALL;
        case 6 -> chance.pick(sites).start();
        case 7 -> chance.pick(sites).own = Optional.empty();
        default -> {
          // Only time passes.
        }
      }
    }

    private void rest(int rounds) throws InterruptedException {
      for (int i = 0; i < rounds; i++) {
        round(1);
      }
    }

    private void round(double delivery) throws InterruptedException {
      now = now.plusSeconds(11);
      for (Site site : sites) {
        site.own = chance.happens(delivery) ? Optional.of(files) : site.own;
        site.step();
      }
      var _ =
          new EnactorPass(
                  new SimulatedPlans(calls("enactor"), Duration.ofHours(1)),
                  EnactorOptions.DEFAULT,
                  _ -> {})
              .run(0);
    }

    private Set<Integer> live() {
      return ALL.stream()
          .filter(it -> !state.zones().contents(owner(it)).isEmpty())
          .collect(Collectors.toSet());
    }

    private Reply apply(String caller, Command command) {
      Set<Integer> before = live();
      Step step = Protocol.apply(state, Request.of(caller, command), now);
      state = step.state();
      Set<Integer> after = live();
      before.stream()
          .filter(it -> !after.contains(it))
          .forEach(name -> judgeDeletion(name, before, caller));
      return step.reply();
    }

    private void judgeDeletion(int name, Set<Integer> before, String caller) {
      String what = "seed %d: %s deletes name %d at %s".formatted(seed, caller, name, now);
      Instant latest = now.minus(TERMS.delay());
      retired++;
      deletions.add(now);
      assertThat(permittedSince).as(what).isBeforeOrEqualTo(latest);
      assertThat(deletions.stream().filter(now.minus(TERMS.window())::isBefore))
          .as(what)
          .hasSizeLessThanOrEqualTo(TERMS.budget());
      assertThat(name == 1 && live().contains(0)).as(what).isFalse();
      for (Site site : sites) {
        assertThat(site.lastHad.get(name)).as(what).isBefore(latest);
        // A planner notices only at its next scan that a peer has added a name.
        assertThat(site.lost.stream().filter(before::contains))
            .as(what)
            .hasSizeLessThanOrEqualTo(TERMS.budget());
      }
    }

    private StoreCalls calls(String caller) {
      return new StoreCalls() {
        @Override
        public State read() {
          return state.at(now);
        }

        @Override
        public Reply call(Command command, String reason) {
          return apply(caller, command);
        }

        @Override
        public Instant now() {
          return now;
        }
      };
    }

    /// A planner with its copy of the files.
    private final class Site implements OrphanReport.Store {
      private final String name;
      private final Map<Integer, Instant> lastHad = new HashMap<>();

      /// The names that were live when they left this copy, and have been live ever since.
      private final Set<Integer> lost = new HashSet<>();

      private Optional<Set<Integer>> own = Optional.of(ALL);
      private Set<Integer> seen = Set.of();
      private Planner planner;
      private OrphanReport orphans;

      Site(String name) {
        this.name = name;
        start();
      }

      void start() {
        planner =
            new Planner(
                name,
                "plans",
                () ->
                    own.map(it -> parsed.computeIfAbsent(it, RetiringIT::parse))
                        .orElse(FolderContents.NONE),
                new SimulatedHealth(name, calls(name), _ -> List.of()),
                new SimulatedPlannerStore(
                    name, chance, new EventLog(new Timeline(), false), calls(name), () -> {}),
                () -> now);
        orphans = planner.orphans(this);
      }

      void step() throws InterruptedException {
        lost.addAll(seen);
        seen = own.orElse(Set.of());
        lost.removeIf(it -> own.isEmpty() || seen.contains(it) || !live().contains(it));
        seen.forEach(it -> lastHad.put(it, now));
        planner.followHealth();
        planner.followFiles();
        planner.report();
        orphans.step();
      }

      @Override
      public Page plannedNames(DomainName zone, Optional<DomainName> after) {
        LiveNames page = LiveNames.read(state, zone, after, 3, _ -> true);
        return new Page(page.planned(), page.hasOrphans(), page.last());
      }

      @Override
      public Optional<Reply> report(String sender, Orphans.Report list) {
        return apply(name, new Command.ReportOrphans(new Reporter(sender, name).key(), list))
                    .outcome()
                instanceof Outcome.OrphansReported it
            ? Optional.of(
                new Reply(
                    it.retired(), it.settled(), it.nextDue().map(at -> Duration.between(now, at))))
            : Optional.empty();
      }
    }
  }
}
