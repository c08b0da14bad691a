package dev.holdfast.agents.outside;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.record.DomainName;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BacklogTest {

  private static final DomainName A = DomainName.of("a.example.");
  private static final DomainName B = DomainName.of("b.example.");

  private final Backlog backlog = new Backlog();
  private final Map<DomainName, Collection<TargetChange>> waiting = new TreeMap<>();

  private static List<TargetChange> plan(DomainName zone, long generation, int names) {
    return IntStream.range(0, names)
        .mapToObj(i -> DomainName.of("g%d-%d.%s".formatted(generation, i, zone)))
        .map(name -> Samples.write(name, 0, generation, Samples.address("192.0.2.1")))
        .toList();
  }

  private List<List<TargetChange>> twoTurns() {
    return List.of(backlog.next(waiting).changes(), backlog.next(waiting).changes());
  }

  @Test
  void aFailOverOvertakesANewerLargePlanOfAnotherZone() {
    List<TargetChange> failOver = plan(B, 5, 20);
    waiting.put(A, plan(A, 6, 500));
    waiting.put(B, failOver);

    assertThat(twoTurns())
        .anySatisfy(turn -> assertThat(turn).containsExactlyInAnyOrderElementsOf(failOver));
  }

  @Test
  void aFailOverOvertakesManyOlderSingleChanges() {
    List<TargetChange> failOver = plan(A, 500, 20);
    Stream<TargetChange> singles =
        IntStream.range(1, 500).mapToObj(generation -> plan(A, generation, 1).getFirst());
    waiting.put(A, Stream.concat(singles, failOver.stream()).toList());

    List<List<TargetChange>> turns = twoTurns();

    assertThat(turns.getFirst()).containsExactlyInAnyOrderElementsOf(failOver);
    assertThat(turns.getLast()).as("single changes share a request").hasSize(10);
  }
}
