package dev.holdfast.server.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.transfer.Secondary;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// More than 100 records of a type at one name are reported where the zone has secondaries.
class SecondaryLimitsTest {

  private static final DomainName ZONE = DomainName.of("example.");
  private static final DomainName NAME = DomainName.of("many.example.");
  private static final Secondary SECONDARY =
      new Secondary(
          ZONE,
          new InetSocketAddress("127.0.0.1", 53),
          new Serial(2),
          Optional.of(new Serial(1)),
          Secondary.State.BEHIND,
          Duration.ofSeconds(9),
          "",
          Optional.empty());

  private State state = State.EMPTY;

  SecondaryLimitsTest() {
    DomainName server = DomainName.of("ns.invalid.");
    apply(
        new Command.CreateZone(
            ZONE,
            new Soa(60, server, server, 1, 1, 1, 1),
            Serial.FIRST,
            RecordSets.of(RecordSet.of(RecordType.NS, 60, Rdata.of(server.toWire())))));
  }

  @Test
  void warnsOfARecordSetThatSecondariesMayRefuse() {
    SecondaryLimits limits = new SecondaryLimits(() -> List.of(SECONDARY));

    assertThat(limits.warnings(put(100), state)).isEmpty();
    assertThat(limits.warnings(put(101), state))
        .singleElement()
        .asString()
        .startsWith("many.example. has 101 A records. BIND refuses the whole zone above 100");
  }

  @Test
  void doesNotWarnWhereNobodyCopiesTheZone() {
    assertThat(new SecondaryLimits(List::of).warnings(put(101), state)).isEmpty();
  }

  @Test
  void namesTheRecordSetAsTheCause() {
    assertThat(SecondaryLimits.cause(SECONDARY, state)).isEmpty();
    apply(put(101));
    assertThat(SecondaryLimits.cause(SECONDARY, state)).startsWith("many.example. has 101 A");
  }

  private static Command put(int addresses) {
    List<Rdata> values =
        IntStream.range(0, addresses)
            .mapToObj(i -> Rdata.of(new byte[] {10, 0, 0, (byte) i}))
            .toList();
    return new Command.PutRecordSets(
        List.of(new Command.Put(NAME, new RecordSet(RecordType.A, 60, values))),
        List.of(),
        List.of());
  }

  private void apply(Command command) {
    state = Protocol.apply(state, Request.of("test", command), Instant.EPOCH).state();
  }
}
