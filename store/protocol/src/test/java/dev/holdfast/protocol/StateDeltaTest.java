package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static dev.holdfast.protocol.StoreFixture.only;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.guard.GuardOverride;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.delta.StateChange;
import dev.holdfast.protocol.delta.StateDelta;
import dev.holdfast.protocol.delta.ZoneChange;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Goal: a delta names what has changed between two states, and nothing else.
class StateDeltaTest {

  private static final DomainName WWW = DomainName.of("www.example.");

  private final StoreFixture store = StoreFixture.withZone();

  @Test
  void aStateHasNoChangesAgainstItself() {
    assertThat(StateDelta.between(store.state(), store.state()).changes()).isEmpty();
  }

  @Test
  void aPutNamesOnlyItsOwnZoneAndName() {
    store.zone("example.net.");
    store.apply(store.put("api.example.", a(1)));

    StateDelta delta = deltaOf(store.put("www.example.", a(2)));

    assertThat(kinds(delta)).containsExactly("SoaChanged", "NamesWritten", "CommandsRecorded");
    List<DomainName> written = new ArrayList<>();
    the(ZoneChange.NamesWritten.class, delta).forEach((owner, _, _) -> written.add(owner));
    assertThat(written).containsExactly(WWW);
  }

  @Test
  void aZoneThatIsCreatedInOneDirectionIsDeletedInTheOther() {
    State before = store.state();
    store.zone("eu.example.");

    assertThat(the(ZoneChange.ZoneCreated.class, StateDelta.between(before, store.state())).apex())
        .isEqualTo(DomainName.of("eu.example."));
    assertThat(the(ZoneChange.ZoneDeleted.class, StateDelta.between(store.state(), before)).apex())
        .isEqualTo(DomainName.of("eu.example."));
  }

  @Test
  void aFreezeNamesOnlyTheNewlyFrozenName() {
    store.apply(freeze(DomainName.of("api.example.")));

    var change = the(StateChange.FreezesChanged.class, deltaOf(freeze(WWW)));

    List<DomainName> places = new ArrayList<>();
    change.forEachName(places::add);
    change.forEachZone(places::add);
    assertThat(places).containsExactly(WWW);
    assertThat(change.changesStore()).isFalse();
  }

  @Test
  void skippedStatesGiveOnlyThePlansThatWereSealedInBetween() {
    store.plan("api.example.", only(a(1)));
    State before = store.state();
    long generation = store.plan("www.example.", only(a(2)));

    var change = the(StateChange.PlansChanged.class, StateDelta.between(before, store.state()));

    assertThat(change.sealed()).extracting(Plan::generation).containsExactly(generation);
    assertThat(change.unsealed()).isEmpty();
  }

  @Test
  void anOverrideEndsWithTheClockAloneAndOnlyOnce() {
    long id = store.grant(1, "never-empty", "www.example.");
    State granted = store.state();
    State early = granted.at(store.now().plus(Duration.ofMinutes(59)));
    State expired = granted.at(store.now().plus(Duration.ofHours(1)));
    State later = granted.at(store.now().plus(Duration.ofHours(2)));

    var change = the(StateChange.OverridesChanged.class, StateDelta.between(early, expired));

    assertThat(change.ended()).extracting(GuardOverride::id).containsExactly(id);
    assertThat(change.began()).isEmpty();
    assertThat(kinds(StateDelta.between(granted, early))).containsExactly("ClockMoved");
    assertThat(kinds(StateDelta.between(expired, later))).containsExactly("ClockMoved");
  }

  @Test
  void aFollowerThatHasMissedAStateGetsItsChangesToo() {
    State seen = store.state();
    store.apply(freeze(DomainName.of("api.example.")));
    StateDelta published = deltaOf(store.put("www.example.", a(1)));

    assertThat(published.since(published.before())).isSameAs(published);
    assertThat(kinds(published)).doesNotContain("FreezesChanged");
    assertThat(kinds(published.since(seen))).contains("FreezesChanged", "NamesWritten");
  }

  private static Command freeze(DomainName owner) {
    return new Command.Freeze(new Command.Held.Endpoints(List.of(owner)));
  }

  private StateDelta deltaOf(Command command) {
    State before = store.state();
    store.apply("someone", "a test", command);
    return StateDelta.between(before, store.state());
  }

  private static List<String> kinds(StateDelta delta) {
    return delta.changes().stream().map(it -> it.getClass().getSimpleName()).toList();
  }

  private static <C extends StateChange> C the(Class<C> kind, StateDelta delta) {
    List<C> found = delta.changes().stream().filter(kind::isInstance).map(kind::cast).toList();
    assertThat(found).hasSize(1);
    return found.getFirst();
  }
}
