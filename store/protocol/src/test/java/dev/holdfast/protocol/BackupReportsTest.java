package dev.holdfast.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.SavedBackup;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Goal: the store keeps the newest backup, and members of earlier releases get nothing that they
/// cannot read.
class BackupReportsTest {
  private final StoreFixture store = new StoreFixture();

  @BeforeEach
  void write() {
    store.zone("one.");
    store.zone("two.");
  }

  private SavedBackup lastAfter(SavedBackup backup) {
    store.apply(new Command.ReportBackup(backup));
    return store.state().counters().lastBackup().orElseThrow();
  }

  @Test
  void aLateReportOfAnOlderBackupChangesNothing() {
    SavedBackup newer = lastAfter(new SavedBackup(2, Instant.EPOCH));
    assertThat(lastAfter(new SavedBackup(1, store.state().clock()))).isEqualTo(newer);
  }

  @Test
  void aReportFromTheFutureHidesNoLaterBackup() {
    assertThat(lastAfter(new SavedBackup(Long.MAX_VALUE, Instant.MAX)))
        .isEqualTo(new SavedBackup(2, store.state().clock()));
    SavedBackup next = new SavedBackup(3, Instant.EPOCH);
    assertThat(lastAfter(next)).isEqualTo(next);
  }

  @Test
  void aRestoredClusterHasNoBackup() {
    lastAfter(new SavedBackup(2, Instant.EPOCH));
    assertThat(Restoration.of(store.state(), 10, "ada", "").counters().lastBackup()).isEmpty();
  }

  @Test
  void theRoleAndTheReportNeedFormatEight() {
    Grant grant = new Grant(new Principal("timer"), Role.BACKUP, Scope.STORE);
    assertThat(
            List.<Command>of(
                new Command.GrantRole(grant),
                new Command.RevokeRole(grant),
                new Command.ReportBackup(new SavedBackup(1, Instant.EPOCH))))
        .map(Formats::of)
        .containsOnly(8);
  }
}
