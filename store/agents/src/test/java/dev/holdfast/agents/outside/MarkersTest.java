package dev.holdfast.agents.outside;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MarkersTest {

  private final Markers markers = Markers.none(Samples.ZONE);

  private static DomainName name(int number) {
    return DomainName.of("e%d.example.".formatted(number));
  }

  private void write(int number, long generation) {
    markers.apply(markers.changes(List.of(change(markers, number, generation))));
  }

  private static TargetChange change(Markers read, int number, long generation) {
    return Samples.write(name(number), read.generation(name(number)), generation, RecordSets.NONE);
  }

  /// Whether a target that holds `markers` carries out what was decided on another copy.
  private boolean accepts(List<MarkerChange> changes) {
    return changes.stream()
        .allMatch(change -> markers.held(change.marker()).equals(change.before()));
  }

  @Test
  void keepGenerationsInFewRecords() {
    IntStream.range(0, 2_000).forEach(i -> write(i, 1_000 + i % 7));

    assertThat(IntStream.range(0, 2_000).mapToObj(i -> markers.generation(name(i))))
        .containsExactlyElementsOf(
            IntStream.range(0, 2_000).mapToObj(i -> 1_000L + i % 7).toList());
    assertThat(markers.names()).hasSizeLessThan(100).allMatch(one -> one.isWithin(root()));
    assertThat(markers.groups().values())
        .allMatch(group -> group.held().rdata().getFirst().length() <= 1_000);
  }

  private static DomainName root() {
    return Markers.root(Samples.ZONE);
  }

  @Test
  void readTheirOwnText() {
    Markers odd = Markers.none(DomainName.ROOT);
    DomainName name = DomainName.of("a\\;b\\032c\\\"\\200.17.");

    odd.apply(odd.changes(List.of(Samples.write(name, 0, 17, RecordSets.NONE))));
    odd.apply(odd.changes(List.of(Samples.write(DomainName.ROOT, 0, 18, RecordSets.NONE))));

    assertThat(odd.generation(name)).isEqualTo(17);
    assertThat(odd.generation(DomainName.ROOT)).isEqualTo(18);
  }

  /// At every size of a zone, also while a marker is divided.
  @Test
  void refuseALateWriteOfTheSameEndpoint() {
    for (int i = 0; i < 300; i++) {
      Markers late = markers.copy();
      write(i, 17);
      assertThat(accepts(late.changes(List.of(change(late, i, 16)))))
          .as("endpoint %d", i)
          .isFalse();
    }
  }

  /// The old copy has the endpoint in a marker that was divided since.
  @Test
  void refuseAWriteThatWasDecidedBeforeTheTargetWasRestored() {
    write(0, 5);
    Markers old = markers.copy();
    for (int i = 1; i < 300; i++) {
      List<MarkerChange> decided = markers.changes(List.of(change(markers, i, 16)));
      write(i, 15);
      boolean accepted =
          decided.stream().allMatch(change -> old.held(change.marker()).equals(change.before()));
      assertThat(accepted).as("endpoint %d", i).isEqualTo(i == 1);
    }
  }

  @Test
  void haveNoGenerationsAfterAManualChange() {
    write(0, 5);
    String text = MarkerText.text(markers.held(root()).orElseThrow());

    markers.put(root(), Optional.of(MarkerText.recordSet(text.replace("5 e0", "6 e0"))));

    assertThat(text).contains("5 e0");
    assertThat(markers.generation(name(0))).isZero();
    assertThat(accepts(markers.changes(List.of(change(markers, 0, 7))))).isTrue();
  }
}
