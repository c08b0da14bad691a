package dev.holdfast.chaos.signed;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.DNSSEC;
import org.xbill.DNS.Message;
import org.xbill.DNS.RRSIGRecord;
import org.xbill.DNS.RRset;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Verifies the signatures of responses with dnsjava, and keeps what resolvers would reject.
final class Validator {

  private static final int MAX_VIOLATIONS = 20;

  private record Signed(Set<Record> records, RRSIGRecord signature, DNSKEYRecord key) {}

  private final ResolverCaches caches;

  /// Most responses repeat a signature, and verifying it again would take CPU time from the nodes.
  private final Set<Signed> verified = ConcurrentHashMap.newKeySet();

  private final Map<Integer, DNSKEYRecord> keys = new ConcurrentHashMap<>();
  private final Set<Integer> zoneSigners = new HashSet<>();
  private final Set<String> violations = new LinkedHashSet<>();
  private long validated;

  Validator(ResolverCaches caches) {
    this.caches = caches;
  }

  /// @param sent when the query was: the TTL counts from no earlier time
  void validate(String node, Message response, Instant sent) {
    boolean hasKeys = false;
    for (int section : List.of(Section.ANSWER, Section.AUTHORITY)) {
      for (RRset set : response.getSectionRRsets(section)) {
        hasKeys |= set.getType() == Type.DNSKEY;
        cache(node, set, sent);
      }
    }
    if (response.getQuestion().getType() == Type.DNSKEY && !hasKeys) {
      caches.addKeys(new ResolverCaches.Keys(Set.of(), Set.of()), sent.plusSeconds(1));
    }
    Instant now = Instant.now();
    count(caches.haveDs(now));
    caches.bogus(now).forEach(text -> found("resolvers can hold " + text));
  }

  private void cache(String node, RRset set, Instant sent) {
    Instant until = sent.plusSeconds(set.getTTL());
    if (set.getType() == Type.DNSKEY) {
      Map<Integer, DNSKEYRecord> published =
          set.rrs().stream()
              .map(DNSKEYRecord.class::cast)
              .collect(Collectors.toMap(DNSKEYRecord::getFootprint, key -> key, (one, _) -> one));
      keys.putAll(published);
      caches.addKeys(new ResolverCaches.Keys(published.keySet(), signers(node, set, sent)), until);
      return;
    }
    Set<Integer> signers = signers(node, set, sent);
    caches.addRecords(signers, until);
    if (set.getType() != Type.CDS) {
      synchronized (this) {
        zoneSigners.addAll(signers);
      }
    }
  }

  private void verify(RRset set, RRSIGRecord signature, DNSKEYRecord key, Instant sent)
      throws DNSSEC.DNSSECException {
    Signed signed = new Signed(Set.copyOf(set.rrs(false)), signature, key);
    if (!verified.contains(signed)
        || sent.isBefore(signature.getTimeSigned())
        || sent.isAfter(signature.getExpire())) {
      DNSSEC.verify(set, signature, key, sent);
      verified.add(signed);
    }
  }

  /// A key that no node has shown yet counts as it is: the caches decide whether it had to be
  /// there.
  private Set<Integer> signers(String node, RRset set, Instant sent) {
    Set<Integer> signers = new HashSet<>();
    for (RRSIGRecord signature : set.sigs()) {
      signers.add(signature.getFootprint());
      DNSKEYRecord key = keys.get(signature.getFootprint());
      try {
        if (key != null) {
          verify(set, signature, key, sent);
        }
      } catch (DNSSEC.DNSSECException wrong) {
        found(
            "node %s at %s: %s %s: %s"
                .formatted(
                    node,
                    sent.truncatedTo(ChronoUnit.MILLIS),
                    set.getName(),
                    Type.string(set.getType()),
                    wrong));
      }
    }
    return signers;
  }

  private synchronized void count(boolean hasDs) {
    validated += hasDs ? 1 : 0;
  }

  private synchronized void found(String text) {
    if (violations.size() < MAX_VIOLATIONS) {
      violations.add(text);
    }
  }

  /// Responses that were checked under a DS.
  synchronized long validated() {
    return validated;
  }

  synchronized List<String> violations() {
    return List.copyOf(violations);
  }

  synchronized Map<String, Long> counts() {
    Map<String, Long> counts = new LinkedHashMap<>();
    counts.put("answers validated", validated);
    counts.put("keys that signed records", (long) zoneSigners.size());
    return counts;
  }
}
