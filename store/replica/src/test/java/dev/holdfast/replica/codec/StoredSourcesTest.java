package dev.holdfast.replica.codec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.format.NewFields;
import dev.holdfast.protocol.Restoration;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.Story;
import dev.holdfast.replica.backup.BackupManifest;
import dev.holdfast.replica.backup.BackupReader;
import dev.holdfast.replica.backup.BackupWriter;
import dev.holdfast.source.HeadProgress;
import dev.holdfast.source.Source;
import dev.holdfast.source.SourceZone;
import dev.holdfast.source.Sources;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goal: sources and their heads are wholly in checksums and backups, except for the part of a
/// backup that an earlier release reads.
@Tag("thorough")
class StoredSourcesTest {

  private static final List<State> STATES = Story.ofNewestFormat();
  private static final State LAST = STATES.getLast();

  @Test
  void theStoryFillsEveryPartOfASource() {
    Source source = LAST.sources().byName().get("web");
    SourceZone stored = LAST.sources().of("web").findFirst().orElseThrow();

    assertThat(
            List.of(
                source.retired(),
                source.lineages(),
                source.rejected(),
                stored.head().copies(),
                stored.head().formerDigests()))
        .noneMatch(List::isEmpty);
    assertThat(List.of(stored.names(), stored.marks(), stored.rolledBack()))
        .noneMatch(Map::isEmpty);
    assertThat(stored.head().accepted()).isPresent();
    assertThat(LAST.sources().all()).anyMatch(it -> it.head().progress().liveSince().isPresent());
  }

  @Test
  void theSumCoversEveryComponentOfTheSources() {
    // A head repeats the two keys under which it is stored.
    List<Mutations.Mutant> mutants =
        Mutations.of("sources", LAST.sources()).stream()
            .filter(it -> !it.path().endsWith("].source") && !it.path().endsWith("].zone"))
            .toList();

    assertThat(mutants)
        .hasSizeGreaterThan(100)
        .filteredOn(
            it -> StateSum.difference(LAST, LAST.with((Sources) it.value())).equals(StateSum.ZERO))
        .map(Mutations.Mutant::path)
        .isEmpty();
  }

  @Test
  void aNodeThatLoadsASnapshotHasTheSumOfOneThatAppliedTheLog() throws IOException {
    StateSum running = StateSum.ZERO;
    for (int i = 1; i < STATES.size(); i++) {
      State state = STATES.get(i);
      running = running.plus(StateSum.difference(STATES.get(i - 1), state));
      if (!state.sources().byName().isEmpty()) {
        assertThat(StateSum.of(read(written(state)))).as("after entry %d", i).isEqualTo(running);
      }
    }
  }

  @Test
  void aRestoredBackupHasTheHeadsAndLetsPlannersCompareAgain() throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    BackupWriter.write(
        new BackupManifest(
            Formats.NEWEST, "demo", 77, LAST.revision(), LAST.clock(), "n1", "1.2.3"),
        LAST,
        7,
        file);
    State saved =
        BackupReader.read("the file", new ByteArrayInputStream(file.toByteArray())).state();

    State restored =
        read(written(Restoration.of(saved, Restoration.USUAL_LEAP, "operator", "a test")));

    assertThat(saved.sources()).isEqualTo(LAST.sources());
    assertThat(restored.sources().byName())
        .hasSameSizeAs(LAST.sources().byName())
        .allSatisfy((name, source) ->
            assertThat(source)
                .isEqualTo(LAST.sources().byName().get(name).losingHeadsAt(restored.revision())));
    assertThat(restored.sources().all())
        .zipSatisfy(
            LAST.sources().all().toList(),
            (is, was) -> {
              assertThat(is.head().version()).isEqualTo(was.head().version());
              assertThat(is.names()).isEqualTo(was.names());
              assertThat(is.marks()).isEqualTo(was.marks());
              assertThat(is.head().movedAt()).isEqualTo(restored.revision());
              assertThat(is.extent())
                  .isEqualTo(
                      was.head().isPlaceholder()
                          ? HeadProgress.Extent.NO_FILES
                          : HeadProgress.Extent.PARTLY_PLANNED);
            });
  }

  @Test
  void formatSevenHasTheRecordsButNothingOfSources() throws IOException {
    ByteArrayOutputStream stream = new ByteArrayOutputStream();
    PreviousFormat.write(LAST, 7, stream);

    State copy = read(stream.toByteArray());

    assertThat(written(copy)).isEqualTo(stream.toByteArray());
    assertThat(copy.sources()).isEqualTo(Sources.NONE);
    assertThat(endpoints(LAST)).anyMatch(it -> it.provenance().files().hasSource());
    assertThat(endpoints(copy))
        .noneMatch(it -> it.provenance().files().hasSource())
        .map(Endpoint::live)
        .isEqualTo(endpoints(LAST).map(Endpoint::live).toList());
    assertThat(copy.plans().all())
        .hasSameSizeAs(LAST.plans().all())
        .allMatch(it -> it.origin().sourceFiles().isEmpty());
    assertThat(copy.audit().entries().values())
        .hasSize(LAST.audit().entries().size())
        .allMatch(it -> NewFields.formatOf(it, _ -> 0) <= 7);
  }

  private static Stream<Endpoint> endpoints(State state) {
    return state.zones().all().stream().flatMap(zone -> zone.endpoints().values().stream());
  }

  private static byte[] written(State state) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    StateWriter.write(state, out);
    return out.toByteArray();
  }

  private static State read(byte[] stream) {
    return StateReader.read(new ByteArrayInputStream(stream));
  }
}
