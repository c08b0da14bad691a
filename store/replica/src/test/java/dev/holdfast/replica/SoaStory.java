package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.FileSoa;
import dev.holdfast.source.FilesSample;
import dev.holdfast.source.HeadProgress.Extent;
import dev.holdfast.source.Offer;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import java.util.List;
import java.util.Optional;

/// The part of [FormatStory] about the SOA of a zone file. It leaves a head with a taken and a
/// former SOA.
final class SoaStory {

  private static final DomainName ZONE = DomainName.of("soa.test.");
  private static final String SOURCE = "soa";

  private final FormatStory story;
  private long revision;

  SoaStory(FormatStory story) {
    this.story = story;
  }

  void run() {
    story.submit(new Command.Unfreeze(new Command.Held.WholeStore()));
    RecordSet server =
        RecordSet.of(RecordType.NS, 60, Rdata.of(DomainName.of("ns.invalid.").toWire()));
    story.submit(new Command.CreateZone(ZONE, soa(60), Serial.FIRST, RecordSets.of(server)));
    revision =
        story
            .submit(new Command.JoinSource("", SOURCE, new FilesSample(SOURCE, "", List.of(), 0)))
            .revision();
    assertThat(offer(3_600)).isEqualTo(new Outcome.VersionsOffered(0, 0, 0));
    assertThat(offer(45)).isEqualTo(new Outcome.VersionsOffered(0, 0, 0));
    assertThat(offer(3_600)).isEqualTo(new Outcome.VersionsOffered(1, 0, 0));
    story.submit(new Command.Freeze(new Command.Held.WholeStore()));
  }

  private Outcome offer(int minimum) {
    Offer.OfZone zone =
        new Offer.OfZone(
            ZONE,
            1,
            false,
            Checkout.Ancestry.UNKNOWN,
            false,
            Optional.of(new Offer.Move(Extent.PLANNED, List.of(ZONE), List.of())),
            Optional.of(new FileSoa(soa(minimum), Serial.of(2_026_120_100))));
    Reply reply =
        story.submit(
            new Command.OfferVersions(
                new Offer(SOURCE, "", revision, Checkout.NONE, List.of(), List.of(zone))));
    revision = reply.revision();
    return reply.outcome();
  }

  private static Soa soa(int minimum) {
    return new Soa(60, ZONE, ZONE, 1, 1, 1, minimum);
  }
}
