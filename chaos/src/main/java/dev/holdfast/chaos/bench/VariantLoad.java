package dev.holdfast.chaos.bench;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.dns.zonefile.ZoneGenerator;
import dev.holdfast.record.Clients;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A zone in which every name has the same rules and addresses of its own, for Holdfast and for
/// gdnsd's plugin `geoip`. The rules cover half of 10.0.0.0/8.
record VariantLoad(int endpoints) {
  private static final int RULES = 4;
  private static final int SUBNETS_PER_RULE = 4;
  private static final int TTL_SECONDS = 60;

  private static final List<Clients> CONDITIONS =
      IntStream.range(0, RULES).mapToObj(VariantLoad::clients).toList();

  private static Clients clients(int rule) {
    return new Clients(
        IntStream.range(0, SUBNETS_PER_RULE)
            .mapToObj(i -> Network.of("10.%d.0.0/13".formatted(16 * (RULES * i + rule))))
            .toList(),
        List.of());
  }

  private static RecordSet addresses(int endpoint, int variant) {
    List<Rdata> addresses = new ArrayList<>();
    for (int i = 0; i < LargeZone.ADDRESSES_PER_FAMILY; i++) {
      addresses.add(
          Rdata.of(
              new byte[] {10, (byte) (16 * variant + i), (byte) (endpoint >> 8), (byte) endpoint}));
    }
    return new RecordSet(RecordType.A, TTL_SECONDS, addresses);
  }

  /// `plain` with variants in place of the addresses of its names.
  LargeZone zone(LargeZone plain) {
    ZoneFile file = plain.file();
    SortedMap<DomainName, RecordSets> all = new TreeMap<>(file.endpoints());
    for (int i = 0; i < endpoints; i++) {
      List<RecordSet> parts = new ArrayList<>();
      for (int variant = 0; variant <= RULES; variant++) {
        parts.add(addresses(i, variant));
      }
      all.put(
          DomainName.of(ZoneGenerator.owner(i) + "." + LargeZone.APEX),
          RecordSets.of(RecordSet.joined(parts, CONDITIONS)));
    }
    return new LargeZone(new ZoneFile(file.apex(), file.soa(), file.serial(), all));
  }

  String gdnsdZone() {
    StringBuilder text =
        new StringBuilder(
            "$TTL 60\n@ SOA ns.example. hostmaster 1 7200 900 1209600 60\n@ NS ns.example.\n");
    for (int i = 0; i < endpoints; i++) {
      text.append("%s %d DYNA geoip!r%d\n".formatted(ZoneGenerator.owner(i), TTL_SECONDS, i));
    }
    return text.toString();
  }

  String gdnsdPlugins() {
    StringBuilder text =
        new StringBuilder("plugins => { geoip => { maps => { rules => {\ndatacenters => [");
    IntStream.rangeClosed(0, RULES).forEach(variant -> text.append("v%d, ".formatted(variant)));
    text.append("]\nnets => {\n");
    for (int rule = 0; rule < RULES; rule++) {
      for (Network subnet : CONDITIONS.get(rule).subnets()) {
        text.append("\"%s\" => [v%d]\n".formatted(subnet, rule + 1));
      }
    }
    text.append("} } }\nresources => {\n");
    for (int i = 0; i < endpoints; i++) {
      text.append("r%d => { map => rules, service_types => up, dcmap => { ".formatted(i));
      for (int variant = 0; variant <= RULES; variant++) {
        String values =
            addresses(i, variant).rdata().stream()
                .map(it -> RdataText.print(RecordType.A, it))
                .collect(Collectors.joining(", "));
        text.append("v%d => [%s], ".formatted(variant, values));
      }
      text.append("} }\n");
    }
    return text.append("} } }\n").toString();
  }
}
