package dev.holdfast.replica.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.record.DomainName;
import dev.holdfast.replica.Applied;
import dev.holdfast.replica.Cluster;
import dev.holdfast.replica.Committed;
import dev.holdfast.replica.Story;
import dev.holdfast.replica.codec.EncodedRequest;
import dev.holdfast.replica.codec.LogEntry;
import dev.holdfast.zone.Zone;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: the node that proposes an entry applies the same requests as the others, without decoding
/// them from the log.
class ProposalTest {

  private static final Instant STAMP = Instant.parse("2026-01-02T03:04:05.678901234Z");

  @TempDir private Path directory;

  private static void assertReadAs(Proposal proposal) {
    assertThat(LogEntry.decode(proposal.getContent().asReadOnlyByteBuffer()))
        .isEqualTo(proposal.entry());
  }

  @Test
  void theEntryEqualsTheOneDecodedFromTheLog() {
    Request old = Story.keyed("one", Story.put(Story.endpoint(1), 1));
    Request young = Story.request(new Command.EnableAccess());

    assertReadAs(Proposal.of(STAMP, List.of()));
    assertReadAs(Proposal.of(STAMP, List.of(EncodedRequest.of(old))));
    assertReadAs(Proposal.of(STAMP, List.of(EncodedRequest.of(young), EncodedRequest.of(old))));
    assertReadAs(Proposal.raising(Formats.NEWEST, STAMP));
  }

  @Test
  void theLeaderAppliesTheRequestWithoutDecodingIt() {
    Command.PutRecordSets put = (Command.PutRecordSets) Story.put(Story.endpoint(1), 42);
    try (Cluster cluster = Cluster.start(directory, Cluster.LARGE)) {
      cluster.submit(Story.createZone(Story.ZONE));
      Committed committed = cluster.submit(put);

      assertThat(owner(Cluster.awaitApplied(cluster.node("n1"), committed.index())))
          .isSameAs(put.puts().getFirst().owner());
    }
  }

  /// The object under which the zone keeps the endpoint.
  private static DomainName owner(Applied applied) {
    Zone zone = applied.state().zones().find(Story.ZONE).orElseThrow();
    return zone.endpoints().tailMap(Story.endpoint(1), true).keySet().iterator().next();
  }
}
