package dev.holdfast.dns.zonefile;

import static dev.holdfast.dns.zonefile.ZoneFiles.HEAD;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Dropped, changed and suspicious records of a valid file get a remark with file and line.
class ZoneFileRemarksTest {

  /// Each text starts at line 3, after a valid SOA and NS; `~` is a line end. It reads as the same
  /// zone as the text in the second column.
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          www 60 A 192.0.2.1~www 60 A 192.0.2.1   | www 60 A 192.0.2.1  | 4 | the same A record a second time; the set starts at test.zone:3
          www 60 A 192.0.2.1~WWW 60 A 192.0.2.1   | www 60 A 192.0.2.1  | 4 | the same A record a second time
          www 60 CNAME a~www 60 CNAME A           | www 60 CNAME a      | 4 | the same CNAME record a second time
          www 60 AAAA 1::2~www 60 AAAA 1:0::2     | www 60 AAAA 1::2    | 4 | the same AAAA record a second time
          $GENERATE 1-2 a A 192.0.2.1             | a 60 A 192.0.2.1    | 3 | the same A record a second time
          www 60 A 192.0.2.1~www 61 A 192.0.2.2   | www 60 A 192.0.2.1~www 60 A 192.0.2.2 | 4 | TTL 61 differs from the TTL 60 of the same record set at test.zone:3; the set gets 60
          a 60 A 192.0.2.1~b 60 A 192.0.2.1~a 61 A 192.0.2.2 | a 61 A 192.0.2.1~a 61 A 192.0.2.2~b 60 A 192.0.2.1 | 5 | the set gets 61
          a 3000000000 A 192.0.2.1                | a 0 A 192.0.2.1     | 3 | a TTL above 2147483647 seconds counts as 0
          $TTL 3000000000~a A 192.0.2.1           | a 0 A 192.0.2.1     | 3 | a TTL above 2147483647 seconds counts as 0
          www.example.org. 60 A 192.0.2.1~a 60 A 192.0.2.1 | a 60 A 192.0.2.1 | 3 | www.example.org. lies outside the zone example.com. and is left out
          _sip._tls.@ 60 SRV 1 2 3 a              | _sip._tls 60 SRV 1 2 3 a | 3 | the '@' at the end of '_sip._tls.@' is taken for the origin
          @ 0 IN WINS LOCAL L2 C900 ( 192.0.2.1 )~a 60 A 192.0.2.1 | a 60 A 192.0.2.1 | 3 | WINS is left out: only Windows has such records
          b 60 AWS ALIAS A www $self false~a 60 A 192.0.2.1 | a 60 A 192.0.2.1 | 3 | 'ALIAS A www $self false' is left out: only Route 53 has such records
          k 60 KEY 0 3 8 AAAA~k 60 CNAME a        | k 60 CNAME a        | 3 | KEY beside a CNAME is left out
          a 60 IN A 192.0.2.1 ; AWS routing="WEIGHTED" weight=1 | a 60 A 192.0.2.1 | 3 | the routing policy of AWS is not kept
          a\u00a060 A 192.0.2.1                   | a 60 A 192.0.2.1    | 3 | a no-break space or a similar character is read as a space
          a 60 A 192.0.2.1\u200b                  | a 60 A 192.0.2.1    | 3 | an invisible character is left out
          a 60 TXT “v=spf1 -all”                  | a 60 TXT "v=spf1 -all" | 3 | typographic quotes are taken for plain ones
          a 60 TXT "v=spf1\u00a0-all"             | a 60 TXT "v=spf1\\194\\160-all" | 3 | there is a no-break space between the quotes
          """)
  void remarksOnRecordsThatAreLeftOutOrChanged(String lines, String same, int line, String remark) {
    ZoneFile zone = ZoneFiles.read(HEAD + lines.replace('~', '\n') + "\n");

    assertThat(zone).isEqualTo(ZoneFiles.read(HEAD + same.replace('~', '\n') + "\n"));
    assertThat(zone.remarks())
        .singleElement()
        .satisfies(problem -> {
          assertThat(problem.position()).isEqualTo(new FilePosition("test.zone", line));
          assertThat(problem.reason()).contains(remark);
        });
  }

  /// These records are kept.
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          @ 60 NS ns1                                        | 1 | the name server ns1.example.com. of example.com. has no address; add its A or AAAA record
          @ 60 NS a~a 60 CNAME b~b 60 A 192.0.2.1            | 1 | the name server a.example.com. of example.com. is a CNAME
          s 60 NS ns.s                                       | 3 | the name server ns.s.example.com. of s.example.com. has no address
          d 60 DNAME e~x.d 60 A 192.0.2.1~d1 60 A 192.0.2.1  | 4 | x.d.example.com. is never answered: it lies below the DNAME at d.example.com.
          s 60 NS ns.example.org.~s 60 DNAME a               | 4 | DNAME of s.example.com. is never answered: the name servers of s.example.com. answer for it
          s 60 NS ns.example.org.~w.s 60 TXT a               | 4 | TXT of w.s.example.com. is never answered: the name servers of s.example.com. answer for it
          s 60 NS ns.example.org.~w.s 60 A 192.0.2.1         | 4 | the address of w.s.example.com. is never answered
          s 60 CNAME www.example.com                         | 3 | CNAME of s.example.com. leads to www.example.com.example.com., which ends in the zone's name twice; is a final dot missing?
          @ 60 MX 10 www.example.com                         | 3 | MX of example.com. leads to www.example.com.example.com., which
          www.example.com 60 A 192.0.2.1                     | 3 | www.example.com.example.com. ends in the zone's name twice; is a final dot missing?
          @ 60 RRSIG SOA 13 2 60 20300101000000 20200101000000 1 @ AAAA | 3 | the zone example.com. is signed: unless the nodes sign it, only an import of the zone with new signatures can change it
          """)
  void remarksOnLikelyMistakes(String lines, int line, String remark) {
    ZoneFile zone = ZoneFiles.read(HEAD + lines.replace('~', '\n') + "\n");

    assertThat(zone.remarks())
        .singleElement()
        .asString()
        .startsWith("test.zone:%d: %s".formatted(line == 1 ? 2 : line, remark));
  }

  /// Addresses below a delegation may belong to its name servers or to those of another delegation.
  @Test
  void doesNotRemarkOnGlue() {
    ZoneFile zone =
        ZoneFiles.read(
            HEAD
                + """
                a 60 NS ns.a
                a 60 NS ns.b
                a 60 DS 60485 5 1 2bb183af5f22588179a53b0a98631fad1a292118
                ns.a 60 A 192.0.2.1
                b 60 NS b
                b 60 NS ns.c
                b 60 A 192.0.2.2
                ns.b 60 A 192.0.2.3
                c 60 NS ns.example.org.
                *.w 60 A 192.0.2.4
                d 60 NS x.w
                """);

    assertThat(zone.remarks()).isEmpty();
  }

  @Test
  void remarksOfOneKindAreCountedBeyondALimit() {
    ZoneFile zone = ZoneFiles.read(HEAD + "www 60 A 192.0.2.1\n".repeat(1_001));

    assertThat(zone.remarks()).hasSize(Remarks.LIMIT + 1);
    assertThat(zone.remarks().getLast())
        .hasToString("test.zone:1003: the last of 900 more such remarks");
  }

  @Test
  void aGoodFileHasNoRemarks() {
    assertThat(ZoneFiles.read(HEAD + "www 60 A 192.0.2.1\n").remarks()).isEmpty();
  }
}
