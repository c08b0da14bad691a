package dev.holdfast.dns.responder;

import dev.holdfast.dns.message.Edns;
import dev.holdfast.dns.message.EdnsOption;
import dev.holdfast.dns.subnet.ClientSubnet;
import dev.holdfast.dns.subnet.GeoIpTable;
import dev.holdfast.dns.subnet.InternalNetworks;
import dev.holdfast.dns.subnet.VariantSelector;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Chooses the variants and the targets of weighted CNAMEs for one query, and remembers the scope
/// of the answer. An answer that follows aliases has the longest scope of all its record sets.
final class ClientChoice implements UnaryOperator<RecordSet> {
  private final Optional<byte[]> option;
  private final Client sender;
  private final InternalNetworks internal;
  private final GeoIpTable geoIp;
  private final WeightedDraw draw;
  private int scopeBits;

  ClientChoice(Edns edns, Client sender, ResponseOptions options, WeightedDraw draw) {
    this.option =
        edns instanceof Edns.Offered offered
            ? offered.option(EdnsOption.CLIENT_SUBNET).map(EdnsOption::data)
            : Optional.empty();
    this.sender = sender;
    this.internal = options.internalNetworks().get();
    this.geoIp = options.geoIp().get();
    this.draw = draw;
  }

  @Override
  public RecordSet apply(RecordSet set) {
    RecordSet chosen = set.hasVariants() ? set.variant(choose(set)) : set;
    return chosen.isWeighted() && chosen.type().equals(RecordType.CNAME)
        ? RecordSet.of(chosen.type(), chosen.ttlSeconds(), draw.one(chosen))
        : chosen;
  }

  private int choose(RecordSet set) {
    VariantSelector selector = new VariantSelector(set);
    byte[] resolver = sender.address().getAddress();
    if (option.isEmpty() || !ClientSubnet.hasAddress(option.get(), 0)) {
      return selector.choose(ClientSubnet.ofSender(resolver), resolver, geoIp).variant();
    }
    VariantSelector.Choice choice =
        selector.choose(ClientSubnet.ofOption(option.get(), 0), resolver, internal, geoIp);
    scopeBits = Math.max(scopeBits, choice.scopeBits());
    return choice.variant();
  }

  /// The query's client subnet option with the scope of the choices so far; empty if the query has
  /// no such option.
  Optional<EdnsOption> echo() {
    return option.map(data -> {
      byte[] echo = data.clone();
      echo[ClientSubnet.SCOPE_AT] = (byte) scopeBits;
      return new EdnsOption(EdnsOption.CLIENT_SUBNET, echo);
    });
  }
}
