package dev.holdfast.agents.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.record.DomainName;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DrainBacklogTest {

  private static final List<DomainName> NAMES =
      IntStream.range(0, 95).mapToObj(i -> DomainName.of("n" + i + ".example.")).toList();

  @Test
  void smallDrainDoesNotWaitBehindALargeOne() {
    DrainBacklog backlog = new DrainBacklog("planner-1", 10);
    backlog.firstPartOf(NAMES);

    assertThat(backlog.firstPartOf(NAMES.subList(0, 10))).isEqualTo(NAMES.subList(0, 10));
  }

  @Test
  void handsOutEveryNameOnceInPartsOfOnePlan() {
    List<List<DomainName>> parts = partsOf("planner-1");

    assertThat(parts).hasSize(10).allMatch(part -> part.size() <= 10);
    assertThat(parts.stream().flatMap(List::stream)).containsExactlyInAnyOrderElementsOf(NAMES);
  }

  @Test
  void plannersTakeThePartsInDifferentOrders() {
    assertThat(List.of(partsOf("planner-1"), partsOf("planner-2"), partsOf("planner-3")))
        .doesNotHaveDuplicates();
  }

  private static List<List<DomainName>> partsOf(String planner) {
    DrainBacklog backlog = new DrainBacklog(planner, 10);
    List<List<DomainName>> parts = new ArrayList<>(List.of(backlog.firstPartOf(NAMES)));
    while (!backlog.isEmpty()) {
      parts.add(backlog.nextPart());
    }
    return parts;
  }
}
