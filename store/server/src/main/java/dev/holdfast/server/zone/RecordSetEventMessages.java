package dev.holdfast.server.zone;

import dev.holdfast.contract.Limits;
import dev.holdfast.mapping.EndpointMessages;
import dev.holdfast.protocol.state.State;
import dev.holdfast.server.read.WatchStarter;
import dev.holdfast.server.watch.Change;
import dev.holdfast.server.watch.WatchTarget;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.WatchRecordSetsResponse;
import java.util.Collections;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The messages of a watch of record sets. A change that does not fit into one message is split;
/// all parts but the last are marked as incomplete.
///
/// @param namesOnlyFrom a change of at least this many endpoints is sent without contents; 0 to
///   always send contents
/// @param editsOnly whether refreshes are left out
record RecordSetEventMessages(EndpointSelection selected, long namesOnlyFrom, boolean editsOnly)
    implements WatchStarter.EventMessages<WatchRecordSetsResponse> {

  @Override
  public void check(State state) {
    selected.checkedAgainst(state);
  }

  @Override
  public Set<WatchTarget> interests() {
    return selected.interests();
  }

  @Override
  public Iterator<WatchRecordSetsResponse> current(State state) {
    EndpointListing listing = EndpointListing.of(state, selected, Optional.empty());
    Stream<LiveEndpoint> endpoints =
        Stream.generate(() -> listing)
            .takeWhile(EndpointListing::hasNext)
            .map(EndpointListing::next)
            .filter(entry -> !entry.endpoint().isRetired())
            .filter(entry -> selected.matches(entry.zone(), entry.owner()))
            .map(entry ->
                EndpointMessages.live(entry.zone(), entry.owner(), entry.endpoint().live()));
    return new Split(
        endpoints.iterator(),
        WatchRecordSetsResponse.newBuilder()
            .setRevision(state.revision())
            .setCurrent(true)
            .build());
  }

  @Override
  public Iterator<WatchRecordSetsResponse> change(Change change) {
    boolean namesOnly =
        namesOnlyFrom > 0 && names(change).limit(namesOnlyFrom).count() == namesOnlyFrom;
    Iterator<LiveEndpoint> endpoints =
        (namesOnly ? names(change) : Stream.concat(changed(change), gone(change))).iterator();
    return endpoints.hasNext()
        ? new Split(
            endpoints,
            WatchRecordSetsResponse.newBuilder()
                .setRevision(change.revision())
                .setNamesOnly(namesOnly)
                .build())
        : Collections.emptyIterator();
  }

  private Stream<Change.Enacted> endpoints(Change change) {
    return change.endpoints().stream().filter(it -> !editsOnly || !it.live().change().isRefresh());
  }

  private Stream<LiveEndpoint> names(Change change) {
    Stream<LiveEndpoint> changed =
        endpoints(change)
            .filter(it -> selected.matches(it.zone(), it.owner()))
            .map(it -> EndpointMessages.name(it.zone(), it.owner()));
    return Stream.concat(
        changed,
        change.gone().stream()
            .filter(it -> selected.matches(it.zone(), it.owner()))
            .map(it -> EndpointMessages.name(it.zone(), it.owner())));
  }

  private Stream<LiveEndpoint> changed(Change change) {
    return endpoints(change)
        .filter(changed -> selected.matches(changed.zone(), changed.owner()))
        .map(changed -> EndpointMessages.live(changed.zone(), changed.owner(), changed.live()));
  }

  private Stream<LiveEndpoint> gone(Change change) {
    return change.gone().stream()
        .filter(gone -> selected.matches(gone.zone(), gone.owner()))
        .map(gone ->
            EndpointMessages.gone(gone.zone(), gone.owner(), gone.generation(), change.revision()));
  }

  @Override
  public WatchRecordSetsResponse bookmark(long revision) {
    return WatchRecordSetsResponse.newBuilder().setRevision(revision).build();
  }

  /// Endpoints in messages of bounded size, made one by one as they are sent.
  private static final class Split implements Iterator<WatchRecordSetsResponse> {

    private static final int MESSAGE_BYTES = Limits.RESPONSE_OCTETS / 4;

    private final Iterator<LiveEndpoint> endpoints;
    private final WatchRecordSetsResponse frame;

    Split(Iterator<LiveEndpoint> endpoints, WatchRecordSetsResponse frame) {
      this.endpoints = endpoints;
      this.frame = frame;
    }

    @Override
    public boolean hasNext() {
      return endpoints.hasNext();
    }

    @Override
    public WatchRecordSetsResponse next() {
      if (!endpoints.hasNext()) {
        throw new NoSuchElementException("no more messages");
      }
      WatchRecordSetsResponse.Builder message = frame.toBuilder();
      int octets = 0;
      while (endpoints.hasNext() && octets < MESSAGE_BYTES) {
        LiveEndpoint endpoint = endpoints.next();
        message.addEndpoints(endpoint);
        octets += endpoint.getSerializedSize();
      }
      return message.setMore(!frame.getCurrent() && endpoints.hasNext()).build();
    }
  }
}
