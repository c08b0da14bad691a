package dev.holdfast.dns.zonefile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.record.DomainName;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Names of zone files as BIND, Windows, cPanel, providers and `backup export` write them.
class ZoneFileNameTest {

  @ParameterizedTest
  @CsvSource({
    "eu.example.zone, eu.example.",
    "EU.EXAMPLE.ZONE, eu.example.",
    "db.eu.example, eu.example.",
    "eu.example.db, eu.example.",
    "eu.example.dns, eu.example.",
    "Eu.Example.TXT, eu.example.",
    "eu.example, eu.example.",
    "eu.example., eu.example.",
    "db.example.zone, db.example.",
    "local.zone, local.",
    "root.zone, .",
    "db.163.net, 163.net.",
    "2001.de.zone, 2001.de.",
    "corp.old, corp.old.",
    "db-1.zone, db-1.",
    "shop.new, shop.new.",
    "eu.example.zone.txt, eu.example.",
    "eu.example.db.TXT, eu.example.",
    "example.zone.txt, example.zone.",
    "0%2F25.2.0.192.in-addr.arpa.zone, 0/25.2.0.192.in-addr.arpa.",
  })
  void suggestsZone(String file, String zone) {
    assertThat(ZoneFileName.zone(Path.of("zones", file))).contains(DomainName.of(zone));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "export.txt",
        "zones",
        "db.192.0.2",
        "192.0.2.db",
        "a..b.zone",
        "192.0.2.zone",
        "192-0-2.zone",
        "db-192-0-2.zone",
        "192.0.2.rev",
        "rev.192.0.2",
        "db.192.0.2.0_24",
        "db.2001:db8",
        "8.b.d.0.1.0.0.2.zone",
        "reverse.zone",
        "db.eu.example.dpkg-old",
        "eu.example.rpmsave",
        "db.eu.example.bak",
        "eu.example.old.1"
      })
  void suggestsNothingForAmbiguousNames(String file) {
    assertThat(ZoneFileName.zone(Path.of(file))).isEmpty();
  }
}
