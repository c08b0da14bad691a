package dev.holdfast.dns.zonefile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Reads the exports of DNS providers and the dumps of servers.
class ZoneFileExportsTest {

  private static final DomainName APEX = DomainName.of("example.com.");

  @TempDir Path directory;

  /// The SOA's owner has no final dot; all other names show which zone is meant.
  @Test
  void cloudflare() throws IOException {
    ZoneFile zone =
        read(
            """
            ;;
            ;; Domain:     example.com.
            ;;
            ;; SOA Record
            example.com\t3600\tIN\tSOA\tada.ns.example.net. dns.example.net. 204 10000 2400 604800 3600

            example.com.\t86400\tIN\tNS\tada.ns.example.net.
            api.example.com.\t1\tIN\tA\t192.0.2.11 ; cf_tags=cf-proxied:false
            """);

    assertThat(zone)
        .isEqualTo(
            zone(
                "ada.ns.example.net. dns.example.net. 204 10000 2400 604800 3600",
                "@ 86400 NS ada.ns.example.net.",
                "api 1 A 192.0.2.11"));
    assertThat(zone.remarks())
        .hasToString(
            "[%s:5: 'example.com' has no final dot and is taken for 'example.com.']"
                .formatted(file()));
  }

  /// No `$ORIGIN`: the zone's name is that of the file.
  @Test
  void windows() throws IOException {
    String text =
        """
        ;
        ;  Database file example.com.dns for example.com zone.
        ;

        @                       IN  SOA dc1.example.com.  hostmaster.example.com. (
                                \t12           ; serial number
                                \t900          ; refresh
                                \t600          ; retry
                                \t86400        ; expire
                                \t7200       ) ; default TTL

        @                       0\tWINS\tL2 C900 ( 192.0.2.9 )
        @                       NS\tdc1.example.com.
        @                       [AGE:3634093]\t600\tA\t192.0.2.10
                                [AGE:3634094]\t600\tA\t192.0.2.11
        dc1                     A\t192.0.2.10
        """
            .replace("\n", "\r\n");

    ZoneFile zone = ZoneFileReader.readWithFallback(write(text), APEX);

    assertThat(zone)
        .isEqualTo(
            ZoneFiles.read(
                """
                @ 7200 SOA dc1 hostmaster 12 900 600 86400 7200
                @ 7200 NS dc1
                @ 600 A 192.0.2.10
                @ 600 A 192.0.2.11
                dc1 7200 A 192.0.2.10
                """));
    assertThat(zone.remarks()).singleElement().asString().contains(":12: WINS is left out");
  }

  @Test
  void goDaddy() throws IOException {
    ZoneFile zone =
        read(
            """
            $ORIGIN example.com.

            ; SOA Record
            @\t3600\t IN \tSOA\tns01.example.net.\tdns.example.net. (
            \t\t\t\t2022110100
            \t\t\t\t28800
            \t\t\t\t7200
            \t\t\t\t604800
            \t\t\t\t3600
            \t\t\t\t)
            ; NS Record
            @\t3600\t IN \tNS\tns01.example.net.
            ftp\t3600\t IN \tCNAME\t@
            _sip._tls.@\t3600\t IN \tSRV\t100 1 443 sipdir.example.org.
            """);

    assertThat(zone)
        .isEqualTo(
            zone(
                "ns01.example.net. dns.example.net. 2022110100 28800 7200 604800 3600",
                "@ 3600 NS ns01.example.net.",
                "ftp 3600 CNAME @",
                "_sip._tls 3600 SRV 100 1 443 sipdir.example.org."));
  }

  /// `cli53` writes the features that only Route 53 has in a class of their own and in comments.
  @Test
  void cli53() throws IOException {
    ZoneFile zone =
        read(
            """
            $ORIGIN example.com.
            @\t900\tIN\tSOA\tns-1.awsdns-00.example. awsdns-hostmaster.example.net. 1 7200 900 1209600 86400
            @\t3600\tIN\tNS\tns-1.awsdns-00.example.
            @\t86400\tAWS\tALIAS\tA dualstack.lb.example.net. Z35SXD true
            failover\t300\tIN\tA\t192.0.2.1 ; AWS routing="FAILOVER" failover="PRIMARY" identifier="one"
            failover\t300\tIN\tA\t192.0.2.2 ; AWS routing="FAILOVER" failover="SECONDARY" identifier="two"
            """);

    assertThat(zone.endpoints().get(APEX)).hasSize(1);
    assertThat(zone.remarks()).extracting(remark -> remark.position().line()).containsExactly(4, 5);
  }

  /// The SOA comes first and last.
  @Test
  void digAxfr() throws IOException {
    ZoneFile zone =
        read(
            """

            ; <<>> DiG 9.18.49 <<>> @192.0.2.53 example.com AXFR
            ; (1 server found)
            ;; global options: +cmd
            example.com.\t\t3600\tIN\tSOA\tns1.example.com. hostmaster.example.com. 7 7200 900 1209600 300
            example.com.\t\t3600\tIN\tNS\tns1.example.com.
            ns1.example.com.\t3600\tIN\tA\t192.0.2.1
            example.com.\t\t3600\tIN\tSOA\tns1.example.com. hostmaster.example.com. 7 7200 900 1209600 300
            ;; Query time: 16 msec
            """);

    assertThat(zone).isEqualTo(served());
    assertThat(zone.remarks()).isEmpty();
  }

  /// `named-compilezone -s relative`, as secondaries keep their zones.
  @Test
  void bindSecondary() throws IOException {
    assertThat(
            read(
                """
                $ORIGIN .
                $TTL 3600\t; 1 hour
                example.com\t\tIN SOA\tns1.example.com. hostmaster.example.com. (
                \t\t\t\t7          ; serial
                \t\t\t\t7200       ; refresh (2 hours)
                \t\t\t\t900        ; retry (15 minutes)
                \t\t\t\t1209600    ; expire (2 weeks)
                \t\t\t\t300        ; minimum (5 minutes)
                \t\t\t\t)
                \t\t\tNS\tns1.example.com.
                $ORIGIN example.com.
                ns1\t\t\tA\t192.0.2.1
                """))
        .isEqualTo(served());
  }

  /// `knotc zone-read` writes the zone's name before each record, and the SOA somewhere.
  @Test
  void knotZoneRead() throws IOException {
    assertThat(
            read(
                """
                [example.com.] example.com. 3600 NS ns1.example.com.
                [example.com.] example.com. 3600 SOA ns1.example.com. hostmaster.example.com. 7 7200 900 1209600 300
                [example.com.] ns1.example.com. 3600 A 192.0.2.1
                """))
        .isEqualTo(served());
  }

  /// `nsd-control write` and `knotc zone-flush` leave out the class.
  @Test
  void knotZoneFlush() throws IOException {
    assertThat(
            read(
                """
                ;; Zone dump (Knot DNS 3.2.6)
                example.com.        \t3600\tSOA\tns1.example.com. hostmaster.example.com. 7 7200 900 1209600 300
                example.com.        \t3600\tNS\tns1.example.com.
                ns1.example.com.    \t3600\tA\t192.0.2.1
                ;; Written 3 records
                """))
        .isEqualTo(served());
  }

  /// `rndc dumpdb -zones` writes all zones of a server into one file.
  @Test
  void rndcDumpdb() throws IOException {
    String text =
        """
        ;
        ; Start view _default
        ;
        ; Zone dump of 'example.com/IN'
        ;
        example.com.\t\t\t\t      3600 IN SOA\tns1.example.com. hostmaster.example.com. 7 7200 900 1209600 300
        example.com.\t\t\t\t      3600 IN NS\tns1.example.com.
        ns1.example.com.\t\t\t      3600 IN A\t\t192.0.2.1
        ;
        ; Zone dump of 'example.org/IN'
        ;
        example.org.\t\t\t\t      3600 IN SOA\tns1.example.org. hostmaster.example.org. 7 7200 900 1209600 300
        example.org.\t\t\t\t      3600 IN NS\tns1.example.org.
        ns1.example.org.\t\t\t      3600 IN A\t\t192.0.2.1
        ; Dump complete
        """;

    assertThat(ZoneFileReader.read(write(text), APEX)).isEqualTo(served());
    assertThat(ZoneFileReader.read(write(text), DomainName.of("example.org.")).endpoints())
        .containsOnlyKeys(DomainName.of("example.org."), DomainName.of("ns1.example.org."));
    assertThatThrownBy(() -> read(text))
        .hasMessageContaining(":12: a second zone, example.org., starts here, after example.com.");
  }

  /// Spreadsheets and scripts write whole names without their final dots.
  @Test
  void namesWithoutAnyFinalDot() throws IOException {
    ZoneFile zone =
        read(
            """
            example.com 3600 IN SOA ns1.example.com hostmaster.example.com 7 7200 900 1209600 300
            example.com 3600 IN NS ns1.example.com
            ns1.example.com 3600 IN A 192.0.2.1
            """);

    assertThat(zone).isEqualTo(served());
  }

  private static ZoneFile served() {
    return zone("ns1 hostmaster 7 7200 900 1209600 300", "@ 3600 NS ns1", "ns1 3600 A 192.0.2.1");
  }

  private static ZoneFile zone(String soa, String... records) {
    return ZoneFiles.read("@ 3600 SOA " + soa + "\n" + String.join("\n", records));
  }

  private ZoneFile read(String text) throws IOException {
    return ZoneFileReader.read(write(text));
  }

  private Path write(String text) throws IOException {
    return Files.writeString(file(), text);
  }

  private Path file() {
    return directory.resolve("export");
  }
}
