package dev.holdfast.replica.codec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.endpoint.Basis;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import dev.holdfast.replica.Story;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Definition;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The running sum equals a full count after each change, covers every component, and is the same
/// for equal states.
@Tag("thorough")
class StateSumTest {

  private final State state = Story.withSomeOfEverything();

  @Test
  void theRunningSumEqualsAFullCount() {
    List<State> states = new ArrayList<>();
    states.add(State.EMPTY);
    Story.withSomeOfEverything(states::add);
    assertThat(states).hasSizeGreaterThan(30);

    assertRunningSumIsRight(states);
  }

  @Test
  void theRunningSumEqualsAFullCountAfterRandomCommands() {
    Random random = new Random(11);
    Story story = new Story();
    List<State> states = new ArrayList<>();
    states.add(State.EMPTY);
    states.add(story.apply(Story.createZone(Story.ZONE)).state());
    List<Supplier<Command>> commands =
        List.of(
            () -> Story.put(Story.endpoint(random.nextInt(40)), random.nextInt()),
            () -> Story.put(Story.endpoint(random.nextInt(40)), random.nextInt()),
            () -> new Command.OpenPlan(),
            () ->
                Story.stage(1 + random.nextInt(300), random.nextInt(2), random.nextInt(40), 50, 1),
            () -> new Command.CleanUp(1, Duration.ofSeconds(random.nextInt(100)), Optional.empty()),
            () -> new Command.SetHistoryLimit(Story.ZONE, random.nextInt(4)),
            () ->
                new Command.Freeze(
                    new Command.Held.Endpoints(List.of(Story.endpoint(random.nextInt(40))))),
            () ->
                new Command.Unfreeze(
                    new Command.Held.Endpoints(List.of(Story.endpoint(random.nextInt(40))))));
    for (int i = 0; i < 300; i++) {
      states.add(story.apply(commands.get(random.nextInt(commands.size())).get()).state());
    }

    assertRunningSumIsRight(states);
  }

  @Test
  void coversDefinitionsRetirementsAndTheTrialOfAGate() {
    State last = Story.ofNewestFormat().getLast();
    Zone retiring = last.zones().find(DomainName.of("retiring.example.")).orElseThrow();
    Zone wanted = last.zones().find(DomainName.of("wanted.example.")).orElseThrow();
    NameState name = wanted.at(DomainName.of("www.wanted.example."));
    Endpoint endpoint = name.endpoint().orElseThrow();
    Basis basis = endpoint.live().basis();
    Definition other =
        new Definition(List.of(), List.of(new Alias(RecordType.A, 1, retiring.name())));
    Stream<Zones> withOtherBasis =
        Stream.of(
                new Basis(other, basis.fence(), basis.drained()),
                basis.withFence(1),
                new Basis(basis.definition(), basis.fence(), List.of(Rdata.of(new byte[4]))))
            .map(it -> last.zones().with(List.of(new EndpointUpdate(name, endpoint.with(it)))));
    Stream<Zones> withOtherSettings =
        Stream.of(
                retiring.settings().withRetirements(List.of()),
                retiring.settings().withGateTrial(Optional.empty()),
                retiring.settings().withFormerKeyTtl(Optional.of(Duration.ofHours(1))))
            .map(it -> last.zones().with(retiring.with(it)));

    assertThat(
            Stream.concat(withOtherBasis, withOtherSettings)
                .map(it -> StateSum.difference(last, last.with(it))))
        .doesNotContain(StateSum.ZERO);
  }

  private static void assertRunningSumIsRight(List<State> states) {
    StateSum sum = StateSum.ZERO;
    for (int i = 1; i < states.size(); i++) {
      sum = sum.plus(StateSum.difference(states.get(i - 1), states.get(i)));
      assertThat(sum).as("after change %d", i).isEqualTo(StateSum.of(states.get(i)));
    }
    State first = states.getFirst();
    State last = states.getLast();
    assertThat(StateSum.of(first).plus(StateSum.difference(first, last)))
        .isEqualTo(StateSum.of(last));
  }

  @Test
  void theSumCoversEveryComponent() {
    StateSum before = StateSum.of(state);
    Map<StateSum, String> seen = new HashMap<>();
    for (Mutations.Mutant mutant : Mutations.of("State", state)) {
      if (StateStreamTest.isDerived(mutant.path()) || mutant.value().equals(state)) {
        continue;
      }
      State mutated = (State) mutant.value();
      StateSum after = StateSum.of(mutated);
      assertThat(after).as(mutant.path()).isNotEqualTo(before);
      seen.put(after, mutant.path());
    }
    assertThat(seen).hasSizeGreaterThan(300);
  }

  @Test
  void equalStatesHaveEqualSums() throws IOException {
    State unshared = reread(state);

    assertThat(StateSum.of(unshared)).isEqualTo(StateSum.of(state));
    assertThat(StateSum.difference(state, unshared)).isEqualTo(StateSum.ZERO);
  }

  private static State reread(State state) throws IOException {
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    StateWriter.write(state, written);
    return StateReader.read(new ByteArrayInputStream(written.toByteArray()));
  }

  @Test
  void theEmptyStateHasSumZero() {
    assertThat(StateSum.of(State.EMPTY)).isEqualTo(StateSum.ZERO);
  }

  @Test
  void anEmptyStateFromASnapshotHasSumZero() throws IOException {
    assertThat(StateSum.of(reread(State.EMPTY))).isEqualTo(StateSum.ZERO);
  }

  @Test
  void theSumCountsItemsAndOctets() {
    StateSum few = StateSum.of(Story.withEndpoints(100));
    StateSum many = StateSum.of(Story.withEndpoints(1_100));

    assertThat(many.items() - few.items()).isBetween(2_000L, 2_010L);
    assertThat(many.octets() - few.octets()).isBetween(200_000L, 300_000L);
  }
}
