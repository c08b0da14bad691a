package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.importing.ZoneImport;
import dev.holdfast.v1.ImportZoneResponse;
import dev.holdfast.v1.Zone;
import org.junit.jupiter.api.Test;

/// The summary that an import prints.
class ZoneImportTest {

  private static String summary(int serial, long enacted) {
    return ZoneImport.summary(
        ImportZoneResponse.newBuilder()
            .setZone(Zone.newBuilder().setName("eu.example.").setSerial(serial))
            .setEnactedCount(enacted)
            .build());
  }

  @Test
  void reportsAnImportThatChangedNothing() {
    assertThat(summary(7, 0)).contains("nothing changed").doesNotContain("0 names");
    assertThat(summary(7, 3)).endsWith("serial 7: 3 names made live.");
  }

  @Test
  void aSerialIsNeverNegative() {
    assertThat(summary(-1, 3)).contains("serial 4294967295");
  }
}
