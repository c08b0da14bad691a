package dev.holdfast.chaos.bench;

import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.dns.zonefile.ZoneFileReader;
import dev.holdfast.dns.zonefile.ZoneGenerator;
import dev.holdfast.mapping.EndpointMessages;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.Soa;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A zone of many endpoints, each with addresses of both families, as read from a file.
record LargeZone(ZoneFile file) {

  static final DomainName APEX = DomainName.of("large.example.");
  static final int ADDRESSES_PER_FAMILY = 2;

  /// Writes a zone file and reads it. A version has the same contents in every run, and its own
  /// addresses.
  ///
  /// @param endpoints beside the apex and its name servers
  static LargeZone generate(int endpoints, long version) throws IOException {
    Path file = Files.createTempFile("holdfast-large-", ".zone");
    try {
      try (Writer out = Files.newBufferedWriter(file)) {
        new ZoneGenerator(APEX, endpoints, ADDRESSES_PER_FAMILY, version).write(out);
      }
      return new LargeZone(ZoneFileReader.read(file));
    } finally {
      Files.delete(file);
    }
  }

  String name() {
    return file.apex().toString();
  }

  List<PlannedEndpoint> endpoints() {
    return file.endpoints().entrySet().stream()
        .map(entry -> EndpointMessages.planned(entry.getKey(), entry.getValue()))
        .toList();
  }

  /// The addresses of these types, as text, for each name that has any.
  Map<String, List<String>> addresses(RecordType... types) {
    Map<String, List<String>> byName = new LinkedHashMap<>();
    file.endpoints()
        .forEach((name, sets) -> {
          for (RecordSet set : sets) {
            if (List.of(types).contains(set.type())) {
              List<String> addresses =
                  byName.computeIfAbsent(name.toString(), _ -> new ArrayList<>());
              set.rdata().forEach(address -> addresses.add(Network.addressText(address)));
            }
          }
        });
    return byName;
  }

  Soa soa() {
    dev.holdfast.zone.Soa soa = file.soa();
    return Soa.newBuilder()
        .setPrimaryNameServer(soa.primary().toString())
        .setResponsibleMailbox(soa.mailbox().toString())
        .setRefreshSeconds(soa.refreshSeconds())
        .setRetrySeconds(soa.retrySeconds())
        .setExpireSeconds(soa.expireSeconds())
        .setMinimumSeconds(soa.minimumSeconds())
        .setTtlSeconds(soa.ttlSeconds())
        .build();
  }
}
