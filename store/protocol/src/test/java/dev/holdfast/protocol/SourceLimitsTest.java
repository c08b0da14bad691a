package dev.holdfast.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.protocol.sources.SourceTransitions;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Commit;
import dev.holdfast.source.FilesSample;
import dev.holdfast.source.HeadProgress;
import dev.holdfast.source.Offer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Goal: sources, their planners and their offers are bounded, and a full one leaves the others
/// alone.
class SourceLimitsTest {

  private final StoreFixture store = new StoreFixture();

  @Test
  void eachCallerFoundsALimitedNumberOfSources() {
    for (int i = 0; i < SourceTransitions.MAX_PER_CALLER; i++) {
      assertThat(join("team", "", "s" + i).refusals()).isEmpty();
    }

    assertThat(join("team", "", "more").refusals())
        .singleElement()
        .isInstanceOf(Refusal.TooManySources.class);
    assertThat(join("other", "", "more").refusals()).isEmpty();
  }

  @Test
  void aFullSourceForgetsItsOldestPlannerThatDoesNotReport() {
    join("team", "elsewhere", "mail");
    join("team", "reporting", "web");
    store.apply(
        new Command.ReportPlanner(
            "reporting",
            new PlannerStatus.Summary("", 0, 0),
            false,
            List.of(),
            List.of(),
            List.of(),
            List.of()));
    join("team", "silent", "web");
    for (int i = 2; i <= SourceTransitions.MAX_PLANNERS; i++) {
      join("team", "p" + i, "web");
    }

    assertThat(store.state().sources().members())
        .containsKeys("elsewhere", "reporting", "p2")
        .doesNotContainKey("silent");

    store.apply(new Command.ForgetSource("web", Optional.empty()));
    assertThat(store.state().sources().members()).containsOnlyKeys("elsewhere");
  }

  @Test
  void sourcesOfEqualDirectoriesGetNumbers() {
    List.of("a", "b", "c").forEach(planner -> join("team", planner, ""));

    assertThat(store.state().sources().byName()).containsOnlyKeys("zones", "zones-2", "zones-3");
  }

  @Test
  void aSourceTakesTheNameOfItsDirectoryOnlyIfThatLeavesRoomForANumber() {
    String longest = "z".repeat(56);
    for (String directory : List.of(longest, longest + "z", "my zones")) {
      store.apply(new Command.JoinSource("", "", new FilesSample(directory, "", List.of(), 0)));
    }

    assertThat(store.state().sources().byName()).containsOnlyKeys(longest, "files", "files-2");
  }

  @Test
  void anOfferMayReachEachLimitButNotExceedIt() {
    assertThat(offer(Offer.MAX_ZONES, 0, Offer.MAX_ANCESTORS).zones()).hasSize(Offer.MAX_ZONES);
    assertThat(offer(1, Offer.MAX_NAMES / 2, 0).zones()).hasSize(1);

    assertThatThrownBy(() -> offer(Offer.MAX_ZONES + 1, 0, 0)).hasMessageContaining("zones");
    assertThatThrownBy(() -> offer(1, Offer.MAX_NAMES / 2 + 1, 0)).hasMessageContaining("names");
    assertThatThrownBy(() -> offer(1, 0, Offer.MAX_ANCESTORS + 1))
        .hasMessageContaining("ancestors");
  }

  @Test
  void aSampleDoesNotDependOnTheOrderOfTheNames() {
    FilesSample sample = FilesSample.of("zones", "", names(300), Set.of());

    assertThat(sample.names()).hasSize(FilesSample.SIZE);
    assertThat(sample.total()).isEqualTo(300);
    assertThat(FilesSample.of("zones", "", names(300).reversed(), Set.of())).isEqualTo(sample);
  }

  /// @param moved how many names each zone gains, and how many it loses
  private static Offer offer(int zones, int moved, int ancestors) {
    var move = Optional.of(new Offer.Move(HeadProgress.Extent.PLANNED, names(moved), names(moved)));
    return new Offer(
        "web",
        "",
        0,
        Checkout.NONE,
        Collections.nCopies(ancestors, "a".repeat(Commit.KEY_DIGITS)),
        names(zones).stream()
            .map(it -> new Offer.OfZone(it, 1, false, Checkout.Ancestry.UNKNOWN, false, move))
            .toList());
  }

  private static List<DomainName> names(int count) {
    return IntStream.range(0, count).mapToObj(it -> DomainName.of("n" + it + ".example.")).toList();
  }

  private Outcome join(String caller, String planner, String source) {
    store.pass(Duration.ofSeconds(1));
    return store.apply(
        caller,
        "",
        new Command.JoinSource(planner, source, new FilesSample("zones", "", List.of(), 0)));
  }
}
