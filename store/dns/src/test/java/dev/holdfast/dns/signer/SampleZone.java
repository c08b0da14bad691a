package dev.holdfast.dns.signer;

import dev.holdfast.dns.zonefile.TestZones;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Live;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zone;
import java.time.Instant;
import java.util.List;

/// A zone with every kind of answer, and the questions that get them.
final class SampleZone {

  static final String APEX = "example.";

  /// Has no room for a label below it, nor for a longer first one.
  static final String LONGEST_NAME = ("z".repeat(63) + ".").repeat(3) + "y".repeat(53) + "." + APEX;

  static final List<String> QUESTIONS =
      List.of(
          "example. SOA",
          "example. DNSKEY",
          "example. CDS",
          "example. CDNSKEY",
          "example. NS",
          "example. MX",
          "example. SRV",
          "example. NSEC",
          "www.example. A",
          "WWW.eXample. AAAA",
          "www.example. TXT",
          "www.example. HTTPS",
          "long.example. A",
          "weighted.example. A",
          "to-weighted.example. A",
          "to-weighted.example. NSEC",
          "x.wild.example. A",
          "y.x.wild.example. TXT",
          "x.wild.example. MX",
          "*.wild.example. A",
          "*.x.wild.example. A",
          "x.alias.example. A",
          "to-wild.example. A",
          "to-nothing.example. A",
          "nothing.example. A",
          "y.x.nothing.example. A",
          "between.example. A",
          "a.b.between.example. A",
          "secure.example. DS",
          "insecure.example. DS",
          "moved.example. DNAME",
          "moved.example. A",
          "x.wild.moved.example. A",
          LONGEST_NAME + " A");

  /// Names that do not exist, and whose neighbours are hard to compute.
  static final List<String> MISSING =
      List.of(
          "nothing.example.",
          "y.x.nothing.example.",
          "x.www.example.",
          "x.b.between.example.",
          "*.example.",
          "*\\000.example.",
          "\\000.example.",
          "\\000.www.example.",
          "\\000.between.example.",
          "www\\000.example.",
          "between\\000.example.",
          "insecure\\000.example.",
          "moved\\000.example.",
          "wv[.example.",
          "\\255".repeat(63) + ".example.",
          LONGEST_NAME);

  private SampleZone() {}

  static Zone zone() {
    Zone zone =
        TestZones.of(
                """
                $ORIGIN example.
                $TTL 600
                @ SOA ns HostMaster 42 7200 900 1209600 300
                @ NS ns
                @ MX 10 WWW.Example.
                @ MX 10 ns
                ns A 127.0.0.1
                www A 192.0.2.1
                www A 192.0.2.2
                www AAAA 2001:db8::1
                www HTTPS 1 Weighted.Example. alpn=h2
                www CAA 0 issue "ca.example"
                long 30d A 192.0.2.3
                to-weighted CNAME weighted
                *.wild A 192.0.2.4
                *.wild TXT "a wildcard"
                *.alias CNAME www
                to-wild CNAME X.Wild
                to-nothing CNAME nothing
                a.b.between A 192.0.2.5
                secure NS ns.secure
                secure DS 1 13 2 0000000000000000000000000000000000000000000000000000000000000000
                ns.secure A 127.0.0.1
                insecure NS ns
                moved DNAME example.
                """)
            .find(DomainName.of(APEX))
            .orElseThrow();
    RecordSet weighted =
        new RecordSet(
            RecordType.A, 60, List.of(address(1), address(2), address(3)), List.of(1, 0, 3));
    return with(zone, "weighted.example.", RecordSets.of(weighted));
  }

  static Rdata address(int last) {
    return Rdata.of(new byte[] {(byte) 192, 0, 2, (byte) last});
  }

  /// The next version of `zone`.
  static Zone with(Zone zone, String owner, RecordSets contents) {
    DomainName name = DomainName.of(owner);
    Change change = new Change("test", "", Instant.EPOCH, 1);
    return zone.enact(name, new Live(zone.generationAt(name) + 1, contents, change)).nextVersion();
  }
}
