package dev.holdfast.server.translation.cluster;

import dev.holdfast.contract.TimeMessages;
import dev.holdfast.dns.traffic.TrafficSummary;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.v1.NodeTraffic;
import dev.holdfast.v1.ReadTrafficResponse;
import dev.holdfast.v1.TrafficCount;
import dev.holdfast.v1.TrafficState;
import io.grpc.Status;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// Turns the traffic of one node into a message, and adds up the messages of several nodes.
public final class TrafficMessages {
  private TrafficMessages() {}

  public static ReadTrafficResponse of(String node, TrafficSummary summary, int limit) {
    double seconds = Math.max(1, summary.covered().toMillis() / 1e3);
    long queries = summary.responseCodes().values().stream().mapToLong(Long::longValue).sum();
    return ReadTrafficResponse.newBuilder()
        .addNodes(
            NodeTraffic.newBuilder()
                .setNodeId(node)
                .setState(TrafficState.TRAFFIC_STATE_COUNTED)
                .setCovered(TimeMessages.message(summary.covered()))
                .setQueries(queries)
                .setPerSecond(queries / seconds))
        .addAllResponseCodes(top(summary.responseCodes(), code -> code, seconds, limit))
        .addAllZones(
            top(summary.zones(), zone -> zone.map(DomainName::toString).orElse(""), seconds, limit))
        .addAllNames(top(summary.names(), DomainName::toString, seconds, limit))
        .addAllClientNetworks(top(summary.clientNetworks(), Network::toString, seconds, limit))
        .setEstimated(
            summary.estimated()
                || Stream.of(summary.zones(), summary.names(), summary.clientNetworks())
                    .anyMatch(list -> list.size() > limit))
        .build();
  }

  /// @param summary lists only the names that count for the requested name
  public static ReadTrafficResponse ofName(String node, TrafficSummary summary, int limit) {
    return of(node, summary, limit).toBuilder()
        .setNameQueries(summary.names().values().stream().mapToLong(Long::longValue).sum())
        .build();
  }

  private static <K> List<TrafficCount> top(
      Map<K, Long> counts, Function<K, String> text, double seconds, int limit) {
    return counts.entrySet().stream()
        .sorted(Map.Entry.<K, Long>comparingByValue().reversed())
        .limit(limit)
        .map(entry ->
            TrafficCount.newBuilder()
                .setKey(text.apply(entry.getKey()))
                .setQueries(entry.getValue())
                .setPerSecond(entry.getValue() / seconds)
                .build())
        .toList();
  }

  public static ReadTrafficResponse switchedOff(String node) {
    return missing(
        node, TrafficState.TRAFFIC_STATE_SWITCHED_OFF, "its setting traffic.lists is false.");
  }

  /// The share of a node at which the call has failed with `status`.
  public static ReadTrafficResponse failed(String node, Status status) {
    return status.getCode() == Status.Code.UNIMPLEMENTED
        ? olderRelease(node)
        : missing(
            node,
            TrafficState.TRAFFIC_STATE_NO_ANSWER,
            "it did not answer (%s). Check it with 'holdfast status'.".formatted(status.getCode()));
  }

  private static ReadTrafficResponse olderRelease(String node) {
    return missing(
        node,
        TrafficState.TRAFFIC_STATE_OLDER_RELEASE,
        "it runs an older release. Upgrade that node.");
  }

  private static ReadTrafficResponse missing(String node, TrafficState state, String cause) {
    return ReadTrafficResponse.newBuilder()
        .addNodes(
            NodeTraffic.newBuilder()
                .setNodeId(node)
                .setState(state)
                .setProblem("The queries of %s are missing, because %s".formatted(node, cause)))
        .build();
  }

  public static ReadTrafficResponse.Builder sum(Collection<ReadTrafficResponse> shares, int limit) {
    ReadTrafficResponse.Builder all = ReadTrafficResponse.newBuilder();
    shares.forEach(all::mergeFrom);
    return ReadTrafficResponse.newBuilder()
        .addAllNodes(all.getNodesList())
        .addAllResponseCodes(sumByKey(all.getResponseCodesList(), Integer.MAX_VALUE))
        .addAllZones(sumByKey(all.getZonesList(), limit))
        .addAllNames(sumByKey(all.getNamesList(), limit))
        .addAllClientNetworks(sumByKey(all.getClientNetworksList(), limit))
        .setEstimated(all.getEstimated());
  }

  /// A member of release 0.5.0 ignores the name and returns all its traffic, which must not count.
  public static ReadTrafficResponse sumOfName(Collection<ReadTrafficResponse> shares, int limit) {
    List<ReadTrafficResponse> ofName =
        shares.stream()
            .map(share ->
                share.hasNameQueries()
                        || share.getNodes(0).getState() != TrafficState.TRAFFIC_STATE_COUNTED
                    ? share
                    : olderRelease(share.getNodes(0).getNodeId()))
            .toList();
    return sum(ofName, limit)
        .setNameQueries(ofName.stream().mapToLong(ReadTrafficResponse::getNameQueries).sum())
        .build();
  }

  private static List<TrafficCount> sumByKey(List<TrafficCount> counts, int limit) {
    Map<String, TrafficCount> byKey = new TreeMap<>();
    for (TrafficCount count : counts) {
      byKey.merge(
          count.getKey(),
          count,
          (sum, more) ->
              sum.toBuilder()
                  .setQueries(sum.getQueries() + more.getQueries())
                  .setPerSecond(sum.getPerSecond() + more.getPerSecond())
                  .build());
    }
    return byKey.values().stream()
        .sorted(Comparator.comparingLong(TrafficCount::getQueries).reversed())
        .limit(limit)
        .toList();
  }
}
