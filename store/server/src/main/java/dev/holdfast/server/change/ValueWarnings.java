package dev.holdfast.server.change;

import dev.holdfast.access.Area;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.dns.text.ValueReview;
import dev.holdfast.endpoint.ReachableAddresses;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.selection.AliasResolver;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.Soa;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Warns of values in an accepted request that probably do not mean what the caller wants.
public final class ValueWarnings {

  private static final int MAX_LISTED = 10;

  private ValueWarnings() {}

  public static List<String> of(List<RecordSet> sets) {
    List<String> warnings = new ArrayList<>(0);
    for (RecordSet set : sets) {
      RecordType type = TypeText.parse(set.getType());
      if (set.getTtlSeconds() == 0) {
        warnings.add(at(set, "the TTL is 0 or missing, so no resolver caches these records"));
      }
      Consumer<String> review =
          value -> ValueReview.warning(type, value).ifPresent(it -> warnings.add(at(set, it)));
      set.getValuesList().forEach(review);
      set.getVariantsList().forEach(variant -> variant.getValuesList().forEach(review));
      if (warnings.size() > MAX_LISTED) {
        return warnings.subList(0, MAX_LISTED);
      }
    }
    return warnings;
  }

  private static String at(RecordSet set, String warning) {
    return "Warning: %s: %s.".formatted((set.getName() + " " + set.getType()).strip(), warning);
  }

  public static List<String> of(Soa soa) {
    String given = soa.getResponsibleMailbox();
    String meant = ValueReview.mailbox(given);
    return meant.equals(given)
        ? List.of()
        : List.of(
            "Warning: the mailbox '%s' is stored with its @. In an SOA record, this address is written '%s'."
                .formatted(given, meant));
  }

  /// The name servers of a zone that lie in the store and have no address there, as far as the
  /// caller may read them.
  public static List<String> ofNameServers(DomainName apex, State state, String caller) {
    return state.zones().contents(apex).find(RecordType.NS).stream()
        .flatMap(set -> set.rdata().stream())
        .map(value -> DomainName.fromWire(value.toBytes()))
        .filter(server ->
            Permissions.mayRead(state, caller, new Area.Name(server))
                && hasNoAddress(server, state))
        .limit(MAX_LISTED)
        .map(
            "Warning: the name server %s has no address, so resolvers cannot reach it. Add its A or AAAA record."
                ::formatted)
        .toList();
  }

  private static boolean hasNoAddress(DomainName server, State state) {
    var alias = dev.holdfast.record.RecordSet.of(RecordType.CNAME, 0, Rdata.of(server.toWire()));
    ReachableAddresses reach = AliasResolver.of(state.zones(), RecordSets.of(alias));
    return !reach.outside() && reach.addresses().isEmpty();
  }
}
