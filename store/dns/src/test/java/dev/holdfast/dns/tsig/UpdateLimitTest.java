package dev.holdfast.dns.tsig;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.KeyLimit;
import dev.holdfast.dns.zonefile.TestZones;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zones;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;
import org.xbill.DNS.Update;

/// Tests the limit without a node, where the guard `never-empty` refuses the same deletions.
class UpdateLimitTest {

  private final Zones zones =
      TestZones.of(
          """
          $ORIGIN example.
          $TTL 60
          @ SOA ns.test. ops 1 1 1 1 1
          @ NS ns.test.
          text TXT one
          mixed TXT one
          mixed A 192.0.2.1
          """);

  private Optional<String> deleteAll(String name, RecordType... allowed) {
    Update update = new Update(Name.fromConstantString("example."));
    update.delete(Name.fromConstantString(name));
    return UpdateLimit.refusal(new KeyLimit(List.of(allowed), ""), zones, update);
  }

  @Test
  void deletesAWholeNameOnlyIfItHasNoOtherTypes() {
    assertThat(deleteAll("text.example.", RecordType.TXT)).isEmpty();
    assertThat(deleteAll("missing.example.", RecordType.TXT)).isEmpty();
    assertThat(deleteAll("mixed.example.", RecordType.TXT, RecordType.A)).isEmpty();
    assertThat(deleteAll("mixed.example.", RecordType.TXT))
        .contains("the key may change only TXT records, and not the A records of mixed.example.");
  }
}
