package dev.holdfast.agents.planner;

import dev.holdfast.agents.planfile.contents.AliasTargets;
import dev.holdfast.agents.planfile.contents.Delegation;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NotPermittedException;
import dev.holdfast.contract.Limits;
import dev.holdfast.mapping.EndpointMessages;
import dev.holdfast.mapping.RecordSetMessages;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.OpenPlanRequest;
import dev.holdfast.v1.Plan;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pools;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Turns plan files into the endpoints of a plan that is submitted once, without a planner.
///
/// @param resolvers for the targets of ALIAS records outside the store
/// @param warnings receives a line for each lookup that fails
public record SubmittedFiles(
    HoldfastClient client, List<InetSocketAddress> resolvers, Consumer<String> warnings) {
  /// Opens and seals a plan.
  ///
  /// @param files is called after the plan got its generation
  public Plan submit(String reason, Supplier<PlannedContents> files) {
    return submit(reason, false, files);
  }

  /// @param isAtomic whether the plan may go live only as a whole
  public Plan submit(String reason, boolean isAtomic, Supplier<PlannedContents> files) {
    OpenPlanRequest request =
        OpenPlanRequest.newBuilder()
            .setHeader(RequestHeader.newBuilder().setReason(reason))
            .setStatesDefinitions(true)
            .setAtomic(isAtomic)
            .build();
    return client
        .plans()
        .submit(
            request,
            opened ->
                messages(
                    opened.getStatesDefinitions()
                        ? withDefinitions(files.get())
                        : withoutDefinitions(files.get())));
  }

  private static Iterable<PlannedEndpoint> messages(List<Command.Desired> endpoints) {
    return () -> endpoints.stream().map(EndpointMessages::planned).iterator();
  }

  /// The endpoints in canonical order. Each ALIAS comes with the present addresses of its target,
  /// because there may be no planner that looks them up.
  public List<Command.Desired> withDefinitions(PlannedContents files) {
    PlannedContents named = besideZones(files, Delegation.toOtherZones(files));
    return resolved(named).endpoints().entrySet().stream()
        .map(it ->
            new Command.Desired(
                it.getKey(),
                it.getValue(),
                named.desired(it.getKey()).intent().orElse(Intent.NONE)))
        .toList();
  }

  /// The files with addresses in place of each ALIAS.
  public PlannedContents resolved(PlannedContents files) {
    return new AliasTargets(files)
        .resolved(ClusterStore.resolver(client, resolvers), this::live, false, warnings);
  }

  /// Before format 7, a plan needs a copy of the live record sets that stay.
  private List<Command.Desired> withoutDefinitions(PlannedContents files) {
    PlannedContents named = besideZones(files, Delegation.toOtherZones(files));
    return new AliasTargets(named.completed(live(named.kept().keySet())))
            .resolved(ClusterStore.resolver(client, resolvers), this::live, true, warnings)
            .endpoints()
            .entrySet()
            .stream()
            .map(it ->
                new Command.Desired(
                    it.getKey(), it.getValue(), Pools.of(named.definition(it.getKey()))))
            .toList();
  }

  /// A delegation to a zone of the store must not replace what that zone has at its top.
  ///
  /// @param delegations in the contents, to zones without a file
  private PlannedContents besideZones(PlannedContents contents, Set<DomainName> delegations) {
    return delegations.isEmpty() ? contents : Delegation.besideZones(contents, zones(delegations));
  }

  private Set<DomainName> zones(Set<DomainName> names) {
    try {
      return endpoints(names).stream()
          .filter(endpoint -> endpoint.getZone().equals(endpoint.getName()))
          .map(endpoint -> DomainName.of(endpoint.getName()))
          .collect(Collectors.toSet());
    } catch (NotPermittedException forbidden) {
      // A caller may read all of its own zone, so a name that it may not read is in another one.
      return names.size() == 1
          ? names
          : names.stream()
              .flatMap(name -> zones(Set.of(name)).stream())
              .collect(Collectors.toSet());
    }
  }

  /// The live contents of these endpoints, which are empty where there are none.
  private Map<DomainName, RecordSets> live(Collection<DomainName> names) {
    Map<DomainName, RecordSets> live = new HashMap<>();
    names.forEach(name -> live.put(name, RecordSets.NONE));
    for (LiveEndpoint endpoint : endpoints(names)) {
      live.put(
          DomainName.ofEndpoint(endpoint.getName()),
          RecordSetMessages.contents(endpoint.getRecordSetsList()));
    }
    return live;
  }

  /// Those of `names` that are live.
  private List<LiveEndpoint> endpoints(Collection<DomainName> names) {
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
