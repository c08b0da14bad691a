package dev.holdfast.server.explain;

import dev.holdfast.dns.subnet.GeoIpTable;
import dev.holdfast.dns.subnet.VariantSelector;
import dev.holdfast.dns.text.ConditionText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.config.DnsClients;
import dev.holdfast.v1.ExplainRequest;
import dev.holdfast.zone.Zones;
import java.util.Optional;

/// The DNS query to explain.
///
/// @param type empty if the caller leaves it to the name's records
/// @param client empty for a client that no rule matches, and that sees all zones
/// @param settings the node's private zones and internal networks
public record Query(
    DomainName name,
    Optional<RecordType> type,
    Optional<Network> client,
    GeoIpTable places,
    DnsClients settings) {

  public static Query of(ExplainRequest request, GeoIpTable places, DnsClients settings) {
    return new Query(
        Names.read(Field.of("name"), request.getName()),
        given(request.getType()).map(Query::readType),
        given(request.getClient()).map(Query::readClient),
        places,
        settings);
  }

  private static Optional<String> given(String text) {
    return Optional.of(text).filter(it -> !it.isEmpty());
  }

  /// Logs often show an IPv4 client as `::ffff:192.0.2.1`.
  private static Network readClient(String text) {
    return Field.of("client")
        .read(() -> ConditionText.subnet(text.replaceFirst("(?i)^::ffff:(?=\\d+\\.)", "")));
  }

  private static RecordType readType(String text) {
    Field field = Field.of("type");
    RecordType type = field.read(() -> TypeText.parse(text));
    if (type.isMeta()) {
      throw field.invalid(
          "no record has the type %s; give a type such as A or MX, or leave it out"
              .formatted(TypeText.print(type)));
    }
    return type;
  }

  /// The zones as the client gets them.
  Zones visible(State state) {
    return client
        .map(it ->
            settings
                .privateZones()
                .visibleTo(it.base(), state.zones(), settings.parentRecords(state)))
        .orElse(state.zones());
  }

  boolean isHiddenFromClient(DomainName apex) {
    return client.filter(it -> settings.privateZones().hides(apex, it.base())).isPresent();
  }

  /// The number of the variant of `set` that the client gets; 0 is the default rule.
  int variantOf(RecordSet set) {
    return client
        .filter(_ -> set.hasVariants())
        .map(it -> new VariantSelector(set).choose(it, places).variant())
        .orElse(0);
  }

  /// The client's part of `set`. DNS draws the target of a weighted CNAME, and an explanation
  /// follows the likeliest one.
  RecordSet choose(RecordSet set) {
    RecordSet part = set.variant(variantOf(set));
    return part.needsChoice() ? part.flattened() : part;
  }
}
