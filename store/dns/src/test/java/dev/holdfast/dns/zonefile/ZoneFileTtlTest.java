package dev.holdfast.dns.zonefile;

import static dev.holdfast.dns.zonefile.ZoneFiles.APEX;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A record without a TTL gets the one that BIND gives it.
class ZoneFileTtlTest {

  @TempDir Path directory;

  /// The TTL of `v` at the end of each file; `~` is a line end.
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          @ SOA a b 1 2 3 4 500~@ NS c.~w 60 A 192.0.2.1              | 500
          @ 700 SOA a b 1 2 3 4 500~@ NS c.                           | 700
          @ 700 SOA a b 1 2 3 4 500~@ NS c.~w 60 A 192.0.2.1          | 60
          $TTL 90~@ 700 SOA a b 1 2 3 4 500~@ NS c.~w 60 A 192.0.2.1  | 90
          @ 700 SOA a b 1 2 3 4 500~@ NS c.~$TTL 90~w 60 A 192.0.2.1  | 90
          @ 50 NS c.~@ SOA a b 1 2 3 4 500                            | 50
          @ 700 SOA a b 1 2 3 4 500~@ NS c.~$GENERATE 1-2 g$ 33 A 192.0.2.$ | 33
          @ SOA a b 1 2 3 4 500~@ NS c.~$GENERATE 1-2 g$ 33 A 192.0.2.$     | 500
          @ 700 SOA a b 1 2 3 4 500~@ NS c.~w 60 A 192.0.2.1~w 61 A 192.0.2.2 | 60
          """)
  void aRecordWithoutTtlGetsThatOfTheFile(String lines, int ttlSeconds) {
    ZoneFile zone = ZoneFiles.read(lines.replace('~', '\n') + "\nv A 192.0.2.9\n");

    assertThat(ttlOf("v", zone)).isEqualTo(ttlSeconds);
  }

  @Test
  void theTtlOfAnIncludedFileAppliesAfterIt() throws IOException {
    Files.writeString(directory.resolve("ttl"), "$TTL 77\n");
    Files.writeString(
        directory.resolve("zone"), "$INCLUDE ttl\n@ SOA a b 1 2 3 4 500\n@ NS c.\nv A 192.0.2.9\n");

    ZoneFile zone = ZoneFileReader.read(directory.resolve("zone"), APEX);

    assertThat(zone.soa().ttlSeconds()).isEqualTo(77);
    assertThat(ttlOf("v", zone)).isEqualTo(77);
  }

  private static int ttlOf(String owner, ZoneFile zone) {
    return zone.endpoints()
        .get(DomainName.of(owner + ".example.com."))
        .find(RecordType.A)
        .orElseThrow()
        .ttlSeconds();
  }
}
