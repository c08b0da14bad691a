package dev.holdfast.agents.planner;

import dev.holdfast.agents.planfile.AliasTargets;
import dev.holdfast.agents.planfile.Delegation;
import dev.holdfast.agents.planfile.EndpointMessages;
import dev.holdfast.agents.planfile.PlannedContents;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NotPermittedException;
import dev.holdfast.contract.Limits;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.v1.GetHistoryRequest;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.PageRequest;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Completes plans with the live record sets that the plan files leave unchanged.
///
/// They are read after the generation of the plan was drawn. Any later change at the endpoint has a
/// greater generation, so the store refuses the plan there instead of undoing the change. Only an
/// older plan can still become live in between; [#undone] finds what this plan then undid.
public final class KeptRecordSets {

  private KeptRecordSets() {}

  /// The same without resolvers and without warnings.
  public static PlannedContents complete(HoldfastClient client, PlannedContents contents) {
    return complete(client, contents, List.of(), _ -> {});
  }

  /// Adds the live record sets that stay, and replaces each ALIAS with the addresses of its target.
  ///
  /// @param resolvers for targets outside the store
  /// @param warnings receives a line for each lookup that fails
  public static PlannedContents complete(
      HoldfastClient client,
      PlannedContents contents,
      List<InetSocketAddress> resolvers,
      Consumer<String> warnings) {
    PlannedContents named = besideZones(client, contents, Delegation.toOtherZones(contents));
    PlannedContents whole =
        named.kept().isEmpty() ? named : named.completed(live(client, named.kept().keySet()));
    return new AliasTargets(whole)
        .resolved(ClusterStore.resolver(client, resolvers), names -> live(client, names), warnings);
  }

  /// A delegation to a zone of the store must not replace what that zone has at its top.
  ///
  /// @param delegations in the contents, to zones without a file
  private static PlannedContents besideZones(
      HoldfastClient client, PlannedContents contents, Set<DomainName> delegations) {
    return delegations.isEmpty()
        ? contents
        : Delegation.besideZones(contents, zones(client, delegations));
  }

  private static Set<DomainName> zones(HoldfastClient client, Set<DomainName> names) {
    try {
      return endpoints(client, names).stream()
          .filter(endpoint -> endpoint.getZone().equals(endpoint.getName()))
          .map(endpoint -> DomainName.of(endpoint.getName()))
          .collect(Collectors.toSet());
    } catch (NotPermittedException forbidden) {
      // A caller may read all of its own zone, so a name that it may not read is in another one.
      return names.size() == 1
          ? names
          : names.stream()
              .flatMap(name -> zones(client, Set.of(name)).stream())
              .collect(Collectors.toSet());
    }
  }

  /// The contents to restore, by endpoint, where the plan reverted a change of record sets that its
  /// files do not mention. Empty as long as the plan is not live at all of its endpoints.
  ///
  /// @param contents from which the plan was completed
  public static Optional<Map<DomainName, RecordSets>> undone(
      HoldfastClient client, long generation, PlannedContents contents) {
    Map<DomainName, RecordSets> undone = new HashMap<>();
    for (LiveEndpoint endpoint : endpoints(client, contents.kept().keySet())) {
      if (endpoint.getGeneration() < generation) {
        return Optional.empty();
      }
      if (endpoint.getGeneration() == generation) {
        DomainName name = DomainName.ofEndpoint(endpoint.getName());
        RecordSets now = EndpointMessages.contents(endpoint.getRecordSetsList());
        replaced(client, endpoint)
            .filter(before ->
                contents.kept().get(name).stream()
                    .anyMatch(type -> !before.find(type).equals(now.find(type))))
            .ifPresent(before -> undone.put(name, before));
      }
    }
    return Optional.of(undone);
  }

  private static Optional<RecordSets> replaced(HoldfastClient client, LiveEndpoint endpoint) {
    GetHistoryRequest request =
        GetHistoryRequest.newBuilder()
            .setName(endpoint.getName())
            .setPage(PageRequest.newBuilder().setPageSize(Limits.PAGE_SIZE_MAX))
            .build();
    return client.recordSets().history(request).getContentsList().stream()
        .filter(earlier -> earlier.getGeneration() < endpoint.getGeneration())
        .findFirst()
        .map(earlier -> EndpointMessages.contents(earlier.getRecordSetsList()));
  }

  /// The live contents of these endpoints, which are empty where there are none.
  private static Map<DomainName, RecordSets> live(
      HoldfastClient client, Collection<DomainName> names) {
    Map<DomainName, RecordSets> live = new HashMap<>();
    names.forEach(name -> live.put(name, RecordSets.NONE));
    for (LiveEndpoint endpoint : endpoints(client, names)) {
      live.put(
          DomainName.ofEndpoint(endpoint.getName()),
          EndpointMessages.contents(endpoint.getRecordSetsList()));
    }
    return live;
  }

  /// Those of `names` that are live.
  private static List<LiveEndpoint> endpoints(HoldfastClient client, Collection<DomainName> names) {
    return calls(names).stream()
        .map(some -> GetRecordSetsRequest.newBuilder().addAllNames(some).build())
        .flatMap(request -> client.recordSets().read(request).getEndpointsList().stream())
        .toList();
  }

  /// The names in portions of one call.
  private static List<List<String>> calls(Collection<DomainName> names) {
    List<String> all = names.stream().map(DomainName::toString).toList();
    List<List<String>> calls = new ArrayList<>();
    for (int from = 0; from < all.size(); from += Limits.NAMES_PER_CALL) {
      calls.add(all.subList(from, Math.min(all.size(), from + Limits.NAMES_PER_CALL)));
    }
    return calls;
  }
}
