package dev.holdfast.client;

import dev.holdfast.contract.Failure;
import dev.holdfast.v1.ExportHeader;
import dev.holdfast.v1.ExportZoneRequest;
import dev.holdfast.v1.ExportZoneResponse;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.Zone;
import dev.holdfast.v1.ZoneServiceGrpc;
import io.grpc.StatusException;
import java.util.Collections;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Optional;

/// A zone as of one moment: its header, and then its names in canonical order. It is complete when
/// [#hasNext] returns false. An interrupted export throws and has to be started again, because that
/// moment is over.
public final class ZoneExport implements Iterator<LiveEndpoint>, AutoCloseable {

  private final MomentStream<ExportZoneRequest, ExportZoneResponse> messages;
  private Iterator<LiveEndpoint> chunk = Collections.emptyIterator();
  private long endpointCount;
  private boolean ended;

  private ZoneExport(MomentStream<ExportZoneRequest, ExportZoneResponse> messages) {
    this.messages = messages;
  }

  static ZoneExport open(Calls calls, ExportZoneRequest request) {
    return new ZoneExport(MomentStream.open(calls, ZoneServiceGrpc.getExportZoneMethod(), request));
  }

  private ExportHeader header() {
    return messages.first().getExport();
  }

  /// The zone at the moment of the export, with SOA fields and serial.
  public Zone zone() {
    return header().getZone();
  }

  /// Whether a name that the store lacks was deleted in this zone and then forgotten.
  ///
  /// @param generation of the name in a copy of the zone that was read before this export
  public boolean hasForgotten(long generation) {
    return generation > header().getForgottenAboveGeneration()
        && generation < header().getForgottenBelowGeneration();
  }

  /// The revision of the moment of the export.
  public long revision() {
    return header().getHeader().getRevision();
  }

  @Override
  public boolean hasNext() {
    while (!chunk.hasNext() && !ended) {
      try {
        Optional<ExportZoneResponse> next = messages.next();
        ended = next.isEmpty();
        chunk = next.map(part -> part.getChunk().getEndpointsList().iterator()).orElse(chunk);
      } catch (StatusException thrown) {
        close();
        throw new UnreachableException(
            "The export of %s was interrupted (names read: %d); start it again. %s"
                .formatted(zone().getName(), endpointCount, Failure.of(thrown).message()));
      }
    }
    return chunk.hasNext();
  }

  @Override
  public LiveEndpoint next() {
    if (!hasNext()) {
      throw new NoSuchElementException("the export has ended");
    }
    endpointCount++;
    return chunk.next();
  }

  @Override
  public void close() {
    messages.close();
  }
}
