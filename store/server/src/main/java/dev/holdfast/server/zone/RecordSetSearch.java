package dev.holdfast.server.zone;

import dev.holdfast.dns.text.ValueFilter;
import dev.holdfast.endpoint.Live;
import dev.holdfast.mapping.EndpointMessages;
import dev.holdfast.mapping.Field;
import dev.holdfast.protocol.refresh.Conditions;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.read.Pagination;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.read.ScanLimit;
import dev.holdfast.server.translation.health.ConditionMessages;
import dev.holdfast.server.translation.zone.RecordSetRequests;
import dev.holdfast.v1.ListRecordSetsRequest;
import dev.holdfast.v1.ListRecordSetsResponse;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.NameDetails;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// One validated request of `ListRecordSets`, which fills its page from a state.
///
/// The store has no index by value, which every write and every failover would have to update. A
/// filter scans the names in their order instead, until the page is full or its [ScanLimit] is
/// reached. Messages and details are built only for the names on the page.
public final class RecordSetSearch {

  private final EndpointSelection selected;
  private final Predicate<RecordType> types;
  private final Optional<ValueFilter> values;
  private final boolean hasDetails;
  private final Pagination page;
  private final Optional<EndpointListing.Place> after;

  public RecordSetSearch(ListRecordSetsRequest request) {
    selected = EndpointSelection.of(request.getSelection());
    types = RecordSetRequests.types(request.getTypesList());
    values =
        Stream.concat(
                filter("value", request.getValue(), ValueFilter::pointingTo),
                filter("value_part", request.getValuePart(), ValueFilter::containing))
            .reduce(ValueFilter::and);
    hasDetails = request.getWithDetails() || values.isPresent();
    page = Pagination.of(request);
    after = page.afterAs(EndpointListing.Place::parse);
  }

  private static Stream<ValueFilter> filter(
      String field, String text, Function<String, ValueFilter> parser) {
    return text.isEmpty()
        ? Stream.empty()
        : Stream.of(Field.of(field).read(() -> parser.apply(text)));
  }

  /// The response, without its header.
  public ListRecordSetsResponse.Builder page(ReadState moment, ScanLimit limit) {
    State state = moment.state();
    var conditions = Conditions.reader(state, moment.now());
    Function<EndpointListing.Entry, NameDetails.Builder> details =
        entry -> {
          DomainName name = state.zones().nameIn(entry.zone(), entry.owner());
          NameDetails.Builder found = NameOwners.of(state, state.zones().at(name));
          conditions
              .apply(name)
              .ifPresent(it -> found.setCondition(ConditionMessages.condition(name, it)));
          return found;
        };
    var listing = EndpointListing.of(state, selected.checkedAgainst(state), after);
    var filled =
        page.fill(
            listing,
            entry -> entry.place().toString(),
            entry -> row(entry, details),
            skipped -> limit.isReachedAfter(skipped + listing.passed()));
    ListRecordSetsResponse.Builder response = ListRecordSetsResponse.newBuilder();
    filled.messages().forEach(response::mergeFrom);
    return response
        .setNextPageToken(filled.nextToken())
        .setPartial(filled.isPartial())
        .setExaminedCount(filled.examined() + listing.passed());
  }

  /// The part of the response for one name, or empty if the name does not match.
  private Optional<ListRecordSetsResponse> row(
      EndpointListing.Entry entry, Function<EndpointListing.Entry, NameDetails.Builder> details) {
    if (!selected.matches(entry.zone(), entry.owner())) {
      return Optional.empty();
    }
    Live live = entry.endpoint().live();
    Optional<ValueMatches> matches =
        values.map(it -> new ValueMatches(entry.endpoint(), types, it));
    if (matches.isPresent() ? matches.get().isEmpty() : !hasSelectedType(live)) {
      return Optional.empty();
    }
    Predicate<RecordType> shown = matches.isPresent() ? matches.get()::hasType : types;
    LiveEndpoint endpoint = EndpointMessages.live(entry.zone(), entry.owner(), live, shown);
    ListRecordSetsResponse.Builder row = ListRecordSetsResponse.newBuilder();
    if (!hasDetails) {
      return Optional.of(row.addEndpoints(endpoint).build());
    }
    NameDetails.Builder found = details.apply(entry);
    matches.ifPresent(it -> found.addAllMatches(it.messages()));
    return Optional.of(
        row.addEndpoints(EndpointMessages.with(endpoint, live.definition().only(shown)))
            .addDetails(found)
            .build());
  }

  /// A pool that has failed closed, or an ALIAS whose target has no addresses, has no record set.
  /// Only a list with details can show it.
  private boolean hasSelectedType(Live live) {
    for (RecordSet set : live.contents()) {
      if (types.test(set.type())) {
        return true;
      }
    }
    return hasDetails && live.definition().types().stream().anyMatch(types);
  }
}
