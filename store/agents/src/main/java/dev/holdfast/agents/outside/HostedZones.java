package dev.holdfast.agents.outside;

import dev.holdfast.record.DomainName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.route53.model.HostedZone;
import software.amazon.awssdk.services.route53.model.ListHostedZonesByNameResponse;
import software.amazon.awssdk.services.route53.model.RRType;
import software.amazon.awssdk.services.route53.model.ResourceRecord;

/// Finds the IDs of hosted zones. An account may have several hosted zones with the same name. Only
/// the delegation shows which one is in use, so the operator has to choose.
final class HostedZones {

  private final String target;
  private final Route53Service service;
  private final Map<DomainName, String> chosen;
  private final Map<DomainName, String> found = new HashMap<>();

  /// @param chosen the IDs that the operator has named
  HostedZones(String target, Route53Service service, Map<DomainName, String> chosen) {
    this.target = target;
    this.service = service;
    this.chosen = chosen;
  }

  /// @throws TargetException if the account has no such zone, or several and none is chosen
  String id(DomainName zone) {
    return found.computeIfAbsent(zone, this::find);
  }

  /// Looks the zone up again next time: it may have been deleted and created anew.
  void forget(DomainName zone) {
    found.remove(zone);
  }

  private String find(DomainName zone) {
    List<HostedZone> named = named(zone);
    List<HostedZone> possible =
        Optional.ofNullable(chosen.get(zone))
            .map(id -> named.stream().filter(one -> id(one).equals(id)).toList())
            .orElseGet(() -> named.stream().filter(one -> !isPrivate(one)).toList());
    if (possible.size() == 1) {
      return id(possible.getFirst());
    }
    if (named.isEmpty()) {
      throw refused(zone, "the account has no hosted zone of this name.");
    }
    throw refused(
        zone,
        "choose the hosted zone with --zone-id. The account has %s."
            .formatted(
                named.stream().map(one -> text(zone, one)).collect(Collectors.joining("; "))));
  }

  private List<HostedZone> named(DomainName zone) {
    List<HostedZone> named = new ArrayList<>();
    String name = Route53Text.name(zone);
    ListHostedZonesByNameResponse page =
        service.call(zone, client -> client.listHostedZonesByName(first -> first.dnsName(name)));
    named.addAll(page.hostedZones());
    while (page.isTruncated() && Route53Text.name(page.nextDNSName()).equals(zone)) {
      String next = page.nextHostedZoneId();
      page =
          service.call(
              zone,
              client ->
                  client.listHostedZonesByName(more -> more.dnsName(name).hostedZoneId(next)));
      named.addAll(page.hostedZones());
    }
    named.removeIf(one -> !Route53Text.name(one.name()).equals(zone));
    return named;
  }

  private String text(DomainName zone, HostedZone hosted) {
    String servers =
        service
            .call(
                zone,
                client ->
                    client.listResourceRecordSets(first ->
                        first
                            .hostedZoneId(id(hosted))
                            .startRecordName(Route53Text.name(zone))
                            .startRecordType(RRType.NS)
                            .maxItems("1")))
            .resourceRecordSets()
            .stream()
            .limit(1)
            .filter(set -> set.type() == RRType.NS)
            .flatMap(set -> set.resourceRecords().stream())
            .map(ResourceRecord::value)
            .collect(Collectors.joining(", "));
    return isPrivate(hosted)
        ? "%s (private)".formatted(id(hosted))
        : "%s (name servers: %s)".formatted(id(hosted), servers);
  }

  private static boolean isPrivate(HostedZone hosted) {
    return hosted.config() != null && Boolean.TRUE.equals(hosted.config().privateZone());
  }

  private static String id(HostedZone hosted) {
    return hosted.id().replaceFirst("^/hostedzone/", "");
  }

  private TargetException refused(DomainName zone, String cause) {
    return TargetException.refused(target, zone, cause);
  }
}
