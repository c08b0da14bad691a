package dev.holdfast.upgrade;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.DNSSEC;
import org.xbill.DNS.Message;
import org.xbill.DNS.RRSIGRecord;
import org.xbill.DNS.RRset;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// DNS messages as text, without what differs between two runs of one release: the order of
/// records, the times and bytes of signatures, and some serials. A signature is verified instead.
final class DnsText {

  /// The serials of these zones count failovers, renewed signatures or starts of the node. That of
  /// `lab.example.` counts a deletion that only some releases make.
  private static final Set<String> VARYING_SERIAL =
      Set.of("example.", "shop.example.", "catalog.example.", "lab.example.");

  private final List<DNSKEYRecord> keys = new ArrayList<>();
  private final Map<List<Record>, Boolean> verified = new HashMap<>();

  void trustKeysIn(List<Record> records) {
    for (Record record : records) {
      if (record instanceof DNSKEYRecord key) {
        keys.add(key);
      }
    }
  }

  String of(Message response) {
    return "%s, flags %s, options %s, answer %s, authority %s, additional %s"
        .formatted(
            Rcode.string(response.getRcode()),
            response.getHeader().printFlags().strip(),
            Optional.ofNullable(response.getOPT())
                .map(opt -> opt.getOptions().toString())
                .orElse(""),
            bySet(response.getSection(Section.ANSWER)),
            bySet(response.getSection(Section.AUTHORITY)),
            bySet(response.getSection(Section.ADDITIONAL)));
  }

  /// The TTL, values and signatures of each record set, by its name and type.
  Map<String, String> bySet(List<Record> records) {
    Map<String, String> sets = new TreeMap<>();
    records.stream()
        .filter(record -> record.getType() != Type.OPT)
        .distinct()
        .collect(Collectors.groupingBy(it -> it.getName() + " " + Type.string(it.getRRsetType())))
        .forEach((name, set) ->
            sets.put(
                name,
                set.stream()
                    .map(record -> record.getTTL() + " " + value(record, set))
                    .sorted()
                    .collect(Collectors.joining(" + "))));
    return sets;
  }

  private String value(Record record, List<Record> set) {
    return switch (record) {
      case RRSIGRecord signature ->
          "%s signature of key %d"
              .formatted(isValid(signature, set) ? "valid" : "BOGUS", signature.getFootprint());
      case SOARecord soa when VARYING_SERIAL.contains(soa.getName().toString()) ->
          soa.rdataToString().replaceFirst(" \\d+ ", " SERIAL ");
      default -> record.rdataToString();
    };
  }

  private boolean isValid(RRSIGRecord signature, List<Record> set) {
    List<Record> signed =
        new ArrayList<>(set.stream().filter(it -> it.getType() != Type.RRSIG).toList());
    RRset records = new RRset(signed.toArray(Record[]::new));
    signed.add(signature);
    return verified.computeIfAbsent(
        signed, _ -> keys.stream().anyMatch(key -> verifies(records, signature, key)));
  }

  private static boolean verifies(RRset records, RRSIGRecord signature, DNSKEYRecord key) {
    try {
      DNSSEC.verify(records, signature, key);
      return true;
    } catch (DNSSEC.DNSSECException _) {
      return false;
    }
  }
}
