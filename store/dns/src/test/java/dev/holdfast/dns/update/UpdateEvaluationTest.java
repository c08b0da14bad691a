package dev.holdfast.dns.update;

import static dev.holdfast.dns.update.UpdateText.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.dns.zonefile.TestZones;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// The rules of RFC 2136, section 3.
class UpdateEvaluationTest {

  private static final String ZONE =
      """
      $ORIGIN example.
      $TTL 600
      @ 3600 SOA ns1 hostmaster 42 7200 900 1209600 300
      @ NS ns1
      @ NS ns2
      @ TXT "top"
      ns1 A 192.0.2.1
      ns2 A 192.0.2.2
      api A 192.0.2.10
      api A 192.0.2.11
      api TXT "owner"
      www CNAME api
      deep.below A 192.0.2.20
      """;

  private static final Zones ZONES =
      TestZones.of(ZONE, "$ORIGIN sub.example.\n@ 60 SOA a b 1 2 3 4 5\n@ 60 NS ns1.example.\n");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          yxdomain new.example.                | NXDOMAIN
          yxdomain below.example.              | NXDOMAIN
          yxdomain api.example.                | NOERROR
          yxdomain example.                    | NOERROR
          nxdomain api.example.                | YXDOMAIN
          nxdomain new.example.                | NOERROR
          yxrrset api.example. AAAA            | NXRRSET
          yxrrset api.example. A               | NOERROR
          yxrrset example. SOA                 | NOERROR
          nxrrset api.example. A               | YXRRSET
          nxrrset api.example. AAAA            | NOERROR
          yxrrset api.example. A 192.0.2.10    | NXRRSET
          yxrrset api.example. TXT owner       | NOERROR
          yxrrset new.example. TXT owner       | NXRRSET
          yxdomain www.example.org.            | NOTZONE
          yxdomain host.sub.example.           | NXDOMAIN
          """)
  void checksPrerequisites(String prerequisite, Rcode expected) {
    UpdateResult result =
        UpdateEvaluation.evaluate(
            ZONES, UpdateText.message("example.", prerequisite + "\nadd n.example. 60 TXT x"));
    assertThat(result instanceof UpdateResult.Rejected rejected ? rejected.rcode() : Rcode.NOERROR)
        .isEqualTo(expected);
  }

  @Test
  void comparesWholeRecordSetsWithoutTheirTtlAndOrder() {
    assertThat(
            result(
                ZONES,
                """
                yxrrset api.example. A 192.0.2.11
                yxrrset api.example. A 192.0.2.10
                delete api.example. TXT
                """))
        .isEqualTo("api.example. 600 A 192.0.2.10, 600 A 192.0.2.11");
  }

  @Test
  void addsRecordsToSetsAndGivesThemTheNewestTtl() {
    assertThat(
            result(
                ZONES,
                """
                add new.example. 60 A 192.0.2.30
                add api.example. 30 A 192.0.2.12
                """))
        .isEqualTo(
            """
            api.example. 30 A 192.0.2.10, 30 A 192.0.2.11, 30 A 192.0.2.12, 600 TXT "owner"
            new.example. 60 A 192.0.2.30\
            """);
  }

  @Test
  void deletesRecordsSetsAndNames() {
    assertThat(
            result(
                ZONES,
                """
                delete api.example. A 192.0.2.10
                delete api.example. TXT
                delete www.example.
                """))
        .isEqualTo("api.example. 600 A 192.0.2.11\nwww.example. nothing");
  }

  @Test
  void deletingMissingRecordsChangesNothing() {
    assertThat(
            result(
                ZONES,
                """
                delete new.example.
                delete api.example. MX
                delete api.example. A 192.0.2.99
                add ns1.example. 600 A 192.0.2.1
                """))
        .isEmpty();
  }

  @Test
  void appliesChangesInTheirOrder() {
    assertThat(result(ZONES, "delete www.example. CNAME\nadd www.example. 60 A 192.0.2.5"))
        .isEqualTo("www.example. 60 A 192.0.2.5");
    assertThat(result(ZONES, "add www.example. 60 A 192.0.2.5\ndelete www.example. CNAME"))
        .isEqualTo("www.example. nothing");
  }

  @Test
  void keepsTheSoaAndOneNameServerOfTheZone() {
    assertThat(result(ZONES, "delete example."))
        .isEqualTo("example. 600 NS ns1.example., 600 NS ns2.example.");
    assertThat(result(ZONES, "delete example. NS\ndelete example. SOA")).isEmpty();
    assertThat(result(ZONES, "delete example. NS ns1.example.\ndelete example. NS ns2.example."))
        .isEqualTo("example. 600 NS ns2.example., 600 TXT \"top\"");
  }

  @Test
  void ignoresAnOlderSoaAndRefusesANewerOne() {
    assertThat(result(ZONES, "add example. 60 SOA a. b. 42 1 1 1 1")).isEmpty();
    assertThat(result(ZONES, "add example. 60 SOA a. b. 43 1 1 1 1")).startsWith("REFUSED ");
  }

  @Test
  void aCnameReplacesACnameAndIsIgnoredBesideOtherRecords() {
    assertThat(result(ZONES, "add www.example. 60 CNAME ns1.example."))
        .isEqualTo("www.example. 60 CNAME ns1.example.");
    UpdateResult ignored =
        UpdateEvaluation.evaluate(
            ZONES,
            UpdateText.message(
                "example.", "add api.example. 60 CNAME a.example.\nadd www.example. 60 TXT x"));
    assertThat(UpdateText.text(ignored)).isEmpty();
    assertThat(((UpdateResult.Accepted) ignored).ignored())
        .containsExactly(
            "api.example. CNAME: the name has other records",
            "www.example. TXT: the name has a CNAME");
  }

  @Test
  void listsAllNamesThatTheResultDependsOn() {
    UpdateResult result =
        UpdateEvaluation.evaluate(
            ZONES,
            UpdateText.message(
                "example.", "nxdomain a.example.\nadd b.example. 60 TXT x\ndelete c.example."));
    assertThat(((UpdateResult.Accepted) result).read())
        .containsExactly(
            DomainName.of("a.example."), DomainName.of("b.example."), DomainName.of("c.example."));
  }

  @Test
  void keepsWeightsOnDeletionAndRefusesUnweightedAdditions() {
    Zone zone =
        TestZones.weighted(
            TestZones.zone(ZONE),
            "w.example.",
            RecordType.A,
            Map.of("192.0.2.1", 1, "192.0.2.2", 2, "192.0.2.3", 3));
    Zones zones = Zones.NONE.with(zone);
    UpdateResult.Accepted deleted =
        (UpdateResult.Accepted)
            UpdateEvaluation.evaluate(
                zones, UpdateText.message("example.", "delete w.example. A 192.0.2.2"));
    assertThat(deleted.changed().get(DomainName.of("w.example.")).asList().getFirst().weights())
        .containsExactly(1, 3);
    assertThat(result(zones, "add w.example. 60 A 192.0.2.9")).startsWith("REFUSED ");
    assertThat(result(zones, "delete w.example. A\nadd w.example. 60 A 192.0.2.9"))
        .isEqualTo("w.example. 60 A 192.0.2.9");
  }

  @Test
  void rejectsAMessageForTwoZonesOrAnUnknownOne() {
    Message two = UpdateText.message("example.", "add new.example. 60 TXT x");
    two.addRecord(UpdateText.bare("sub.example.", Type.SOA, DClass.IN), Section.ZONE);
    assertThat(UpdateText.text(UpdateEvaluation.evaluate(ZONES, two)))
        .isEqualTo("FORMERR the message names 2 zones; it must name 1");
    assertThat(
            UpdateText.text(
                UpdateEvaluation.evaluate(
                    ZONES, UpdateText.message("example.org.", "add a.example.org. 60 TXT x"))))
        .isEqualTo("NOTAUTH example.org. is not a zone of this store");
  }

  @Test
  void rejectsTheWholeMessageForOneMalformedChange() {
    for (int type : new int[] {0, Type.ANY, Type.AXFR, Type.MAILB, Type.TSIG, Type.OPT}) {
      Message message = UpdateText.message("example.", "add new.example. 60 TXT x");
      message.addRecord(UpdateText.bare("api.example.", type, DClass.NONE), Section.UPDATE);
      assertThat(UpdateText.text(UpdateEvaluation.evaluate(ZONES, message))).startsWith("FORMERR ");
    }
    Message foreign = UpdateText.message("example.", "add new.example. 60 TXT x\ndelete a.org.");
    assertThat(UpdateText.text(UpdateEvaluation.evaluate(ZONES, foreign))).startsWith("NOTZONE ");
  }

  @Test
  void rejectsDataThatIsInvalidForItsType() {
    for (int type : new int[] {Type.A, Type.TXT, Type.MX, Type.CNAME, Type.HTTPS}) {
      Message message = UpdateText.message("example.", "add other.example. 60 TXT x");
      message.addRecord(UpdateText.bare("new.example.", type, DClass.IN), Section.UPDATE);
      assertThat(UpdateText.text(UpdateEvaluation.evaluate(ZONES, message))).startsWith("FORMERR ");
    }
  }

  @Test
  void storesUnknownTypes() {
    assertThat(result(ZONES, "add new.example. 60 TYPE65280 \\# 2 abcd"))
        .isEqualTo("new.example. 60 TYPE65280 \\# 2 abcd");
  }
}
