package dev.holdfast.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.endpoint.Change;
import dev.holdfast.protocol.plans.ReviewDigest;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Clients;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.GeoLocation;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pools;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Clients and members of other releases compute the digest and the size of a plan too.
class PlanContentsTest {
  private static final DomainName OWNER = DomainName.of("a.");
  private static final RecordSet WEIGHTED =
      new RecordSet(RecordType.A, 60, List.of(Rdata.of(new byte[] {10, 0, 0, 1})), List.of(7));
  private static final RecordSets VARIED =
      RecordSets.of(
          RecordSet.joined(
              List.of(WEIGHTED, WEIGHTED.flattened()),
              List.of(
                  new Clients(List.of(Network.of("10.0.0.0/8")), List.of(new GeoLocation("EU"))))));

  private final PlanContents contents =
      PlanContents.NONE.withAll(new TreeMap<>(Map.of(OWNER, VARIED)));

  @Test
  void theDigestFollowsItsDescription() {
    String nameAndSets = "016100 00000001";
    String catchAll = "0001 0000003c c0000001 00000004 0a000001 00000007";
    String variants =
        "00000001 00000001 04 0a000000 08 00000001 02 4555 00000001 00000004 0a000001";

    assertThat(contents.digest())
        .isEqualTo(digestOf("00".repeat(32) + nameAndSets + catchAll + variants));
  }

  @Test
  void theDigestOfAReviewHasThePlanAndTheFenceOfEachName() {
    Change change = new Change("ada", "", Instant.EPOCH, 1);
    Plan.Sealed plan = new Plan.Sealed(5, change, change, contents, Optional.empty());

    assertThat(ReviewDigest.digest(State.EMPTY, plan, new Command.Scope.All()))
        .isEqualTo(
            digestOf(
                "0000000000000005"
                    + HexFormat.of().formatHex(contents.digest().toBytes())
                    + "016100 0000000000000000"));
  }

  @Test
  void variantsPoolsAndIntentsAddToTheSize() {
    int size = 3 + 2 * (10 + 8 + 4) + 2 * 24;
    Pools pools = new Pools(List.of(new Pools.Pool(RecordType.A, 60, WEIGHTED.rdata(), 0)));
    Intent intent = new Intent(Definition.NONE, List.of(RecordType.TXT), false);

    assertThat(contents.octets()).isEqualTo(size);
    assertThat(contents.withPools(new TreeMap<>(Map.of(OWNER, pools))).octets())
        .isEqualTo(size + 20);
    assertThat(contents.withIntents(new TreeMap<>(Map.of(OWNER, intent))).octets())
        .isEqualTo(size + 2);
  }

  private static Digest digestOf(String hex) {
    return Digest.ofContent(HexFormat.of().parseHex(hex.replace(" ", "")));
  }
}
