package dev.holdfast.agents.outside;

import dev.holdfast.agents.outside.TargetZone.Endpoint;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.testing.dns.HostedZoneServer;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;

/// Zones and records for tests.
final class Samples {

  static final DomainName ZONE = DomainName.of("example.");
  static final DomainName API = DomainName.of("api.example.");

  private Samples() {}

  static RecordSets address(String address) {
    return RecordSets.of(RecordSet.of(RecordType.A, 60, RdataText.parse(RecordType.A, address)));
  }

  static TargetZone zone(Map<DomainName, Endpoint> endpoints) {
    return new TargetZone(ZONE, new TreeMap<>(endpoints), 0);
  }

  /// A change of an endpoint that held nothing but a marker, or not even that.
  static TargetChange write(DomainName owner, long expected, long generation, RecordSets contents) {
    return new TargetChange(
        owner, new Endpoint(expected, RecordSets.NONE), generation, Optional.of(contents));
  }

  static TargetZone api(long generation, String address) {
    return zone(Map.of(API, new Endpoint(generation, address(address))));
  }

  static Route53Target route53(
      HostedZoneServer server, Map<DomainName, String> ids, RequestRate.Clock clock) {
    server.useClock(clock::nanos);
    return new Route53Target(
        "edge-1",
        Route53Connection.open(
            StaticCredentialsProvider.create(AwsBasicCredentials.create("test", "test")),
            Optional.of(server.endpoint()),
            Region.AWS_GLOBAL,
            UrlConnectionHttpClient.builder()),
        ids,
        clock);
  }
}
