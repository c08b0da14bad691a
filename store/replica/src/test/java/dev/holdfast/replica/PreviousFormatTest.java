package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Role;
import dev.holdfast.endpoint.Basis;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.RecordSets;
import dev.holdfast.replica.backup.Backup;
import dev.holdfast.replica.backup.BackupManifest;
import dev.holdfast.replica.backup.BackupReader;
import dev.holdfast.replica.backup.BackupWriter;
import dev.holdfast.replica.codec.PreviousFormat;
import dev.holdfast.replica.codec.StateHash;
import dev.holdfast.replica.codec.StateReader;
import dev.holdfast.replica.codec.StateWriter;
import dev.holdfast.replica.heap.StateHeap;
import dev.holdfast.zone.Zone;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Goal: an earlier release can save a backup of a newer state, and that backup lacks nothing.
class PreviousFormatTest {

  /// By format. Several tests read each story, which takes seconds to play.
  private static final Map<Integer, List<State>> STORIES = new HashMap<>();

  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  /// All states that the story of `format` passes through.
  private static List<State> story(int format) {
    return STORIES.computeIfAbsent(format, it -> new FormatLog(it).states());
  }

  private static byte[] previous(State state, int format) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PreviousFormat.write(state, format, out);
    return out.toByteArray();
  }

  private static State read(byte[] stream) {
    return StateReader.read(new ByteArrayInputStream(stream));
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 6, 7, 8, 9})
  void keepsEverythingOfThatFormatThatARestoreNeeds(int format) throws IOException {
    State state = story(format).getLast();

    byte[] stream = previous(state, format);
    State copy = read(stream);

    assertThat(copy.counters()).isEqualTo(state.counters());
    assertThat(copy.zones()).isEqualTo(state.zones());
    assertThat(copy.plans()).isEqualTo(state.plans());
    assertThat(copy.freezes()).isEqualTo(state.freezes());
    assertThat(copy.targets()).isEqualTo(state.targets());
    assertThat(copy.access()).isEqualTo(state.access());
    assertThat(copy.audit()).isEqualTo(state.audit());
    assertThat(copy.drains()).isEqualTo(state.drains());
    ByteArrayOutputStream again = new ByteArrayOutputStream();
    StateWriter.write(copy, again);
    assertThat(again.toByteArray()).isEqualTo(stream);
  }

  @Test
  void keepsTheRecordsOfANewerStateAndLeavesOutTheNewerFields() throws IOException {
    List<State> states = story(Formats.NEWEST);
    assertThat(states)
        .flatMap(PreviousFormatTest::endpoints)
        .anyMatch(it -> it.provenance() instanceof Provenance.ByHand);
    for (State state : states) {
      assertIsConverted(state);
    }
  }

  @Test
  void leavesOutTheRoleBackupAndTheLastBackupForFormatSeven() throws IOException {
    State state = story(Formats.NEWEST).getLast();
    assertThat(state.access().grants().keySet()).anyMatch(it -> it.role() == Role.BACKUP);
    assertThat(state.counters().lastBackup()).isPresent();

    State copy = read(previous(state, 7));

    assertThat(copy.access().grants().keySet())
        .isNotEmpty()
        .noneMatch(it -> it.role() == Role.BACKUP);
    assertThat(copy.counters().lastBackup()).isEmpty();
  }

  @Test
  void leavesOutTheRoleWriterForFormatNineAndKeepsAllOtherGrants() throws IOException {
    State state = story(Formats.NEWEST).getLast();
    var grants = state.access().grants().keySet();
    assertThat(grants).anyMatch(it -> it.role() == Role.WRITER);

    assertThat(read(previous(state, 9)).access().grants().keySet())
        .containsExactlyElementsOf(grants.stream().filter(it -> it.role() != Role.WRITER).toList());
  }

  @Test
  void leavesOutBranchesAndPlaceholdersForFormatEight() throws IOException {
    State state = story(Formats.NEWEST).getLast();
    assertThat(state.sources().byName().values()).anyMatch(it -> it.branch().isPresent());
    assertThat(state.sources().all()).anyMatch(it -> it.head().isPlaceholder());

    State copy = read(previous(state, 8));

    assertThat(copy.sources().byName().values()).allMatch(it -> it.branch().isEmpty());
    assertThat(copy.sources().members().values()).allMatch(it -> it.branch().isEmpty());
    assertThat(copy.planners().byKey().values()).allMatch(it -> it.summary().gitClone().isEmpty());
    assertThat(copy.sources().all().map(it -> it.head().version().checkout()))
        .containsExactlyElementsOf(
            state
                .sources()
                .all()
                .filter(it -> !it.head().isPlaceholder())
                .map(it -> it.head().version().checkout().on(""))
                .toList());
  }

  @Test
  void leavesOutDefinitionsForFormatSix() throws IOException {
    List<State> states = story(Formats.NEWEST);
    assertThat(endpoints(states.getLast())).anyMatch(it -> !it.live().definition().isEmpty());

    for (State state : states) {
      byte[] stream = previous(state, 6);
      State copy = read(stream);
      ByteArrayOutputStream again = new ByteArrayOutputStream();
      StateWriter.write(copy, again);

      assertThat(again.toByteArray()).isEqualTo(stream);
      assertThat(endpoints(copy))
          .allMatch(it -> it.live().basis().equals(Basis.NONE))
          .map(it -> it.live().contents())
          .isEqualTo(endpoints(state).stream().map(it -> it.live().contents()).toList());
    }
  }

  @Test
  void everyStateOfTheNewestFormatIsReadBackAndCountedAlike() throws IOException {
    StateHeap carried = new StateHeap();
    for (State state : story(Formats.NEWEST)) {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      StateWriter.write(state, out);

      assertThat(read(out.toByteArray())).isEqualTo(state);
      assertThat(carried.moveTo(state)).isEqualTo(StateHeap.of(state));
    }
  }

  private static void assertIsConverted(State state) throws IOException {
    byte[] stream = previous(state, 5);

    State copy = read(stream);

    ByteArrayOutputStream again = new ByteArrayOutputStream();
    StateWriter.write(copy, again);
    assertThat(again.toByteArray()).isEqualTo(stream);
    assertThat(endpoints(copy))
        .allMatch(it -> it.provenance() instanceof Provenance.Unknown && it.pools().isEmpty())
        .allMatch(it -> it.live().change().generation() == 0)
        .map(it -> it.live().contents())
        .isEqualTo(
            endpoints(state).stream()
                .map(it ->
                    RecordSets.of(
                        it.live().contents().asList().stream().map(set -> set.variant(0)).toList()))
                .toList());
    assertThat(copy.audit().entries().values()).allMatch(entry -> entry.facts().isEmpty());
  }

  private static List<Endpoint> endpoints(State state) {
    return state.zones().all().stream()
        .map(Zone::endpoints)
        .flatMap(endpoints -> endpoints.values().stream())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {6, 7, 8, 9})
  void readsTheLastSectionWhoseFormatIsKnown(int readable) throws IOException {
    State state = story(Formats.NEWEST).getLast();

    assertThat(savedFor(readable, state, Formats.NEWEST).manifest().formatVersion())
        .isEqualTo(Formats.NEWEST);
    Backup ofLaterRelease = savedFor(readable, state, Formats.NEWEST + 1);
    assertThat(ofLaterRelease.manifest().formatVersion()).isEqualTo(readable);
    assertThat(ofLaterRelease.state().revision()).isEqualTo(state.revision());
  }

  private static Backup savedFor(int readable, State state, int format) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    BackupWriter.write(
        new BackupManifest(format, "demo", 77, state.revision(), START, "n1", "1.2.3"),
        state,
        readable,
        file);
    return BackupReader.read("the file", new ByteArrayInputStream(file.toByteArray()));
  }

  @Test
  void aBackupForAnOlderCommandAlsoHoldsTheCompleteState() throws IOException {
    State state = story(Formats.NEWEST).getLast();
    BackupManifest manifest =
        new BackupManifest(Formats.NEWEST, "demo", 77, state.revision(), START, "n1", "1.2.3");
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    BackupWriter.write(manifest, state, 0, file);

    Backup backup = BackupReader.read("the file", new ByteArrayInputStream(file.toByteArray()));

    assertThat(file.toByteArray()).containsSequence(previous(state, 5));
    assertThat(backup.manifest()).isEqualTo(manifest);
    assertThat(backup.stateHash()).isEqualTo(StateHash.of(state));
  }
}
