package dev.holdfast.cli.override;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.contract.Limits;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.DiffPlanRequest;
import dev.holdfast.v1.DiffPlanResponse;
import dev.holdfast.v1.EnactMode;
import dev.holdfast.v1.GrantedOverride;
import dev.holdfast.v1.NeededOverride;
import dev.holdfast.v1.PageRequest;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.ResponseHeader;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The refusals of a sealed plan that an override can lift.
final class PlanRefusals {
  private final HoldfastClient client;
  private final DiffPlanRequest request;

  /// Has the override for all refusals, including those that others hide.
  private final DiffPlanResponse search;

  PlanRefusals(HoldfastClient client, long generation) {
    this.client = client;
    this.request =
        DiffPlanRequest.newBuilder()
            .setGeneration(generation)
            .setMode(EnactMode.ENACT_MODE_INDEPENDENT)
            .build();
    this.search =
        client
            .plans()
            .diff(
                request.toBuilder()
                    .setWithOverride(true)
                    .setPage(PageRequest.newBuilder().setPageSize(1))
                    .build());
  }

  ResponseHeader header() {
    return search.getHeader();
  }

  /// The override that lifts all refusals; empty if there is none to lift.
  Optional<NeededOverride> all() {
    return search.hasNeededOverride() ? Optional.of(search.getNeededOverride()) : Optional.empty();
  }

  /// Whether a part of the plan waits even with [#all].
  boolean waitsAnyway() {
    return search.getRefusedDespiteOverride();
  }

  boolean waitsDespite(GrantedOverride granted) {
    NeededOverride needed = search.getNeededOverride();
    return waitsAnyway()
        || !granted.getRulesList().containsAll(needed.getRulesList())
        || !Set.copyOf(granted.getEndpointsList()).containsAll(needed.getEndpointsList());
  }

  /// The override of `rules` at `names`; empty if the plan has no such refusal. An empty list
  /// stands for the rules, or the names, of the refusals that match the other list.
  Optional<NeededOverride> only(List<String> rules, List<String> names) {
    if (rules.isEmpty() && names.isEmpty()) {
      return all();
    }
    Set<String> asked =
        names.stream().map(it -> DomainName.ofEndpoint(it).toString()).collect(Collectors.toSet());
    SortedSet<String> foundRules = new TreeSet<>();
    SortedSet<String> foundNames = new TreeSet<>();
    String token = "";
    do {
      DiffPlanResponse page = page(token);
      for (NeededOverride one : liftable(page)) {
        if ((rules.isEmpty() || rules.containsAll(one.getRulesList()))
            && (asked.isEmpty() || asked.containsAll(one.getEndpointsList()))
            && foundNames.size() < Limits.NAMES_PER_CALL) {
          foundRules.addAll(one.getRulesList());
          foundNames.addAll(one.getEndpointsList());
        }
      }
      token = page.getNextPageToken();
    } while (!token.isEmpty() && foundNames.size() < Limits.NAMES_PER_CALL);
    return foundRules.isEmpty()
        ? Optional.empty()
        : Optional.of(
            NeededOverride.newBuilder()
                .addAllRules(rules.isEmpty() ? foundRules : rules)
                .addAllEndpoints(names.isEmpty() ? foundNames : names)
                .build());
  }

  private DiffPlanResponse page(String token) {
    PageRequest.Builder page =
        PageRequest.newBuilder().setPageSize(Limits.NAMES_PER_CALL).setPageToken(token);
    return client.plans().diff(request.toBuilder().setChangesOnly(true).setPage(page).build());
  }

  private static List<NeededOverride> liftable(DiffPlanResponse page) {
    return Stream.concat(
            page.getChangeRefusalsList().stream(),
            page.getEndpointsList().stream().flatMap(it -> it.getRefusalsList().stream()))
        .filter(Refusal::hasNeededOverride)
        .map(Refusal::getNeededOverride)
        .toList();
  }
}
