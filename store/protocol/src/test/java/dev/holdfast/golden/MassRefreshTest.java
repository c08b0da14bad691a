package dev.holdfast.golden;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.refresh.AnswerIndex;
import dev.holdfast.protocol.refresh.Conditions;
import dev.holdfast.protocol.refresh.Refreshes;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.AnswerWriter;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.NameState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Goal: a name gets the same answer among many as it would get alone, and no step has to change
/// them all.
@Tag("thorough")
final class MassRefreshTest {

  private final ScriptStore store = new ScriptStore();
  private final ScriptAgents agents = new ScriptAgents(store);

  @BeforeEach
  void createZone() {
    run("create-zone example.");
  }

  private void run(String line) {
    store.apply(Request.of("ada", ScriptCommand.parse(store.state(), line)));
  }

  static IntStream seeds() {
    return IntStream.range(0, 150);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void namesOfOneShapeChangeAsEachWouldAlone(int seed) {
    RandomPools random = new RandomPools(seed);
    agents.submit(random.files());
    List<DomainName> names = store.definedNames().stream().map(NameState::owner).toList();
    assertThat(names).hasSize(RandomPools.NAMES);
    for (int turn = 0; turn < 12; turn++) {
      store.pass(Duration.ofSeconds(10));
      agents.report(random.results());
      run(random.command());
      State before = store.state();
      var conditions = Conditions.reader(before, store.now());
      State together = store.accept(AnswerWriter.AUTHOR, new Command.Refresh(names)).state();
      for (DomainName name : names) {
        State alone = Refreshes.refresh(before, new Command.Refresh(List.of(name))).state();
        assertThat(together.zones().at(name).endpoint())
            .isEqualTo(alone.zones().at(name).endpoint());
        assertThat(conditions.apply(name)).isEqualTo(Conditions.of(before, name, store.now()));
      }
    }
  }

  @Test
  void aliasesFollowInSlicesAndShareTheirAnswer() {
    agents.deploy("lb.example. A 60 10.0.0.1 pool 10.0.0.1 10.0.0.2");
    agents.deploy(
        IntStream.range(0, 1_500)
                .mapToObj("n%d.example."::formatted)
                .collect(Collectors.joining(","))
            + " ALIAS 60 lb.example.");
    agents.report("10.0.0.2=down");

    AnswerIndex index = new AnswerIndex();
    index.moveTo(store.state(), store.now());
    List<Integer> slices = new ArrayList<>();
    for (var due = index.nextRefresh(); due.isPresent(); due = index.nextRefresh()) {
      slices.add(store.accept(AnswerWriter.AUTHOR, due.get()).events().size());
      index.moveTo(store.state(), store.now());
    }

    assertThat(slices).containsExactly(101, 1_000, 400);
    Set<RecordSets> objects = Collections.newSetFromMap(new IdentityHashMap<>());
    store.definedNames().forEach(name -> objects.add(name.contents()));
    assertThat(objects).hasSize(4).extracting(StepText::contents).containsOnly("A 60 10.0.0.1");
  }
}
