package dev.holdfast.server.explain;

import dev.holdfast.dns.lookup.NameMatch;
import dev.holdfast.dns.subnet.InternalNetworks;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.dns.view.ParentRecords;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.server.explain.FactCollector.Kind;
import dev.holdfast.zone.Zone;

/// The facts that follow from the node's private zones and internal networks. They name no network
/// of these settings, which only a reader of the whole store may learn.
record HorizonFacts(State state, Query query, Route.Hop hop, FactCollector findings) {

  void add() {
    if (hop.leg() == Route.Leg.ALIAS) {
      return;
    }
    state
        .zones()
        .enclosing(hop.visit().name())
        .map(Zone::name)
        .filter(query.settings().privateZones().networks()::containsKey)
        .ifPresent(apex -> findings.fact(Kind.PRIVATE, privateZone(apex)));
    if (hop.set().isPresent() && isUnanswered()) {
      findings.trouble(
          Kind.PRIVATE,
          "The %s records are hidden from this client, because they would reveal a private zone"
              .formatted(TypeText.print(hop.type())));
      if (isHiddenParentRecord()) {
        findings.next(
            "To publish all records that parent zones have below private zones, except delegations and glue, set dns.parent_records to publish on all nodes");
      }
    } else if (hop.variant(query) > 0) {
      addVariant(hop.set().orElseThrow(), hop.variant(query));
    }
  }

  private boolean isHiddenParentRecord() {
    return query.settings().parentRecords(state) == ParentRecords.HIDE
        && query.settings().privateZones().apexes().stream()
            .filter(query::isHiddenFromClient)
            .anyMatch(apex -> apex.isWithin(hop.apex()) && hop.visit().name().isWithin(apex));
  }

  private boolean isUnanswered() {
    return hop.visit().answered().isEmpty()
        && !(hop.visit().match() instanceof NameMatch.Delegation)
        && !(hop.visit().match() instanceof NameMatch.Redirection);
  }

  private String privateZone(DomainName apex) {
    if (query.client().isEmpty()) {
      return "Zone %s is private, and this is the answer within its networks. Give a client to see what others get"
          .formatted(apex);
    }
    return query.isHiddenFromClient(apex)
        ? "Zone %s is private, and %s is outside its networks, so zone %s answers"
            .formatted(apex, query.client().get(), hop.apex())
        : "Zone %s is private, and %s is within its networks".formatted(apex, query.client().get());
  }

  private void addVariant(RecordSet set, int variant) {
    InternalNetworks internal = query.settings().internalNetworks();
    query
        .client()
        .filter(internal::covers)
        .ifPresent(client ->
            findings.fact(
                Kind.PRIVATE,
                "%s is within the internal networks, so an outside sender cannot claim it as its subnet"
                    .formatted(client)));
    internal
        .exposing(set, variant)
        .ifPresent(subnet -> {
          findings.trouble(
              Kind.PRIVATE,
              "Any sender can get this private address by claiming the subnet " + subnet);
          findings.next("Add %s to dns.internal_networks on all nodes".formatted(subnet));
        });
  }
}
