package dev.holdfast.replica;

import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.Clients;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import java.util.List;
import java.util.Optional;

/// The part of [FormatStory] about split-horizon. It leaves a name whose public pool is switched
/// off, and whose default rule has not borrowed the private pool.
final class PrivateAddressesStory {
  private static final DomainName ZONE = DomainName.of("horizon.example.");

  private final FormatStory story;

  PrivateAddressesStory(FormatStory story) {
    this.story = story;
  }

  void run() {
    RecordSet server =
        RecordSet.of(RecordType.NS, 60, Rdata.of(DomainName.of("ns.invalid.").toWire()));
    story.submit(
        new Command.CreateZone(
            ZONE, new Soa(60, ZONE, ZONE, 1, 1, 1, 1), Serial.FIRST, RecordSets.of(server)));
    PooledSet set = splitHorizon();
    Command.Desired entry =
        new Command.Desired(
            DomainName.of("app." + ZONE),
            RecordSets.of(set.whole()),
            Intent.of(new Definition(List.of(set), List.of())));
    PlanOrigin origin =
        new PlanOrigin(PlanOrigin.Source.FILES, "horizon", new FilesVersion(1, 1), false, true);
    long plan =
        ((Outcome.PlanOpened) story.submit(new Command.OpenPlan(Optional.of(origin))).outcome())
            .generation();
    var staged =
        (Outcome.RecordSetsStaged)
            story.submit(new Command.StageRecordSets(plan, 0, List.of(entry))).outcome();
    story.submit(new Command.SealPlan(plan, staged.digest(), 1, 1));
    story.submit(FormatStory.enactment(plan));
  }

  private static PooledSet splitHorizon() {
    RecordSet outside = FormatStory.addresses(60, 1);
    Network office = Network.of("10.0.0.1/32");
    Pool off =
        new Pool("off", List.of(new Pool.Member(outside.rdata().getFirst(), 1, Pool.Status.DOWN)));
    Pool inside = new Pool("office", List.of(new Pool.Member(office.base(), 1, Pool.Status.UP)));
    return new PooledSet(
        outside,
        List.of(off),
        FailurePolicy.STANDARD,
        List.of(new PooledSet.Rule(new Clients(List.of(office), List.of()), List.of(inside))),
        new HealthCheck.Options(HealthCheck.Protocol.TCP, 88, "", ""));
  }
}
