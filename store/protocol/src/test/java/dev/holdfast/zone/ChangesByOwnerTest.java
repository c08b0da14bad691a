package dev.holdfast.zone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Goal: the changes behave like a map in the order of insertion, whether or not they are sorted.
class ChangesByOwnerTest {

  private static final DomainName APEX = DomainName.of("example.");

  @ParameterizedTest
  @ValueSource(strings = {"abdfgdbfag", "bdacfbdacf", "dbfgbdfg"})
  void eachOwnerHasItsLastChangeAtThePlaceOfItsFirst(String letters) {
    Zones zones = zones();
    Endpoint any = zones.at(APEX).endpoint().orElseThrow();
    ChangesByOwner changes = new ChangesByOwner();
    Map<DomainName, EndpointUpdate> expected = new LinkedHashMap<>();

    for (char letter : letters.toCharArray()) {
      EndpointUpdate change = new EndpointUpdate(zones.at(name(letter)), any);
      changes.put(change);
      expected.put(name(letter), change);

      assertThat(changes.all())
          .usingElementComparator((one, other) -> one == other ? 0 : 1)
          .containsExactlyElementsOf(expected.values());
      for (char asked = 'a'; asked <= 'h'; asked++) {
        assertThat(changes.contains(name(asked))).isEqualTo(expected.containsKey(name(asked)));
      }
    }
  }

  private static DomainName name(char letter) {
    return DomainName.of(letter + ".example.");
  }

  private static Zones zones() {
    DomainName server = DomainName.of("ns.invalid.");
    Command create =
        new Command.CreateZone(
            APEX,
            new Soa(60, server, server, 1, 1, 1, 1),
            Serial.FIRST,
            RecordSets.of(RecordSet.of(RecordType.NS, 60, Rdata.of(server.toWire()))));
    return Protocol.apply(State.EMPTY, Request.of("ada", create), Instant.EPOCH).state().zones();
  }
}
