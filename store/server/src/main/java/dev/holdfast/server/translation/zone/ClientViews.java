package dev.holdfast.server.translation.zone;

import dev.holdfast.dns.subnet.ClientSubnet;
import dev.holdfast.dns.subnet.GeoIpTable;
import dev.holdfast.dns.subnet.VariantSelector;
import dev.holdfast.dns.text.ConditionText;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.RecordSetMessages;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.RecordSet;
import dev.holdfast.v1.ClientAnswer;
import dev.holdfast.v1.ClientView;

/// Collects the answers that one client gets, as the DNS server would choose them.
public final class ClientViews {
  private final Network client;
  private final GeoIpTable places;
  private final ClientView.Builder view = ClientView.newBuilder();

  /// @param text an address or a subnet
  public ClientViews(String text, GeoIpTable places) {
    this.client = Field.of("client").read(() -> ConditionText.subnet(text));
    this.places = places;
    view.setHasPlaces(places.builtAt().isPresent())
        .setPlace(places.describe(ClientSubnet.of(client)));
  }

  public void add(DomainName owner, RecordSet set) {
    ClientAnswer.Builder answer = view.addAnswersBuilder();
    if (set.hasVariants()) {
      VariantSelector selector = new VariantSelector(set);
      VariantSelector.Choice choice = selector.choose(client, places);
      answer
          .setVariant(choice.variant())
          .setMatched(selector.matched(choice, client, places))
          .setScopeBits(choice.scopeBits());
    }
    answer.setRecordSet(
        RecordSetMessages.message(owner.toString(), set.variant(answer.getVariant())));
  }

  public ClientView message() {
    return view.build();
  }
}
