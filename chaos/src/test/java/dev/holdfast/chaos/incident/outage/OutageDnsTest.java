package dev.holdfast.chaos.incident.outage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.incident.outage.OutageDns.BatchResult;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The stand-in's store accepts and answers what hosted DNS services do, and nothing else.
class OutageDnsTest {

  private static final String ZONE = "region.db.example.";
  private static final OutageEntry.Addresses ADDRESSES =
      new OutageEntry.Addresses(List.of("198.18.0.1"));

  private final OutageDns dns = new OutageDns(Optional.empty());

  private BatchResult apply(OutageChange... batch) {
    return dns.apply(ZONE, List.of(batch));
  }

  private static OutageChange alias(String target) {
    return new OutageChange.Upsert(ZONE, new OutageEntry.Alias(target));
  }

  @Test
  void aBatchIsAppliedWholeOrNotAtAll() {
    apply(new OutageChange.Create("x." + ZONE, ADDRESSES));

    BatchResult result =
        apply(
            new OutageChange.Create("y." + ZONE, ADDRESSES),
            new OutageChange.Create("x." + ZONE, ADDRESSES));

    assertThat(result).isInstanceOf(BatchResult.Rejected.class);
    assertThat(dns.read(ZONE, "y." + ZONE)).isEmpty();
  }

  @Test
  void deletesOnlyAnExactMatch() {
    apply(new OutageChange.Create("x." + ZONE, ADDRESSES));

    assertThat(apply(new OutageChange.Delete("x." + ZONE, new OutageEntry.Alias("other"))))
        .isInstanceOf(BatchResult.Rejected.class);
    assertThat(apply(new OutageChange.Delete("x." + ZONE, ADDRESSES)))
        .isEqualTo(new BatchResult.Accepted());
  }

  @Test
  void refusesAnAliasToAMissingName() {
    assertThat(apply(alias("plan-1." + ZONE)))
        .isEqualTo(
            new BatchResult.Rejected(
                "region.db.example. cannot point at plan-1.region.db.example., which does not"
                    + " exist"));
    assertThat(apply(new OutageChange.Upsert("plan-1." + ZONE, ADDRESSES), alias("plan-1." + ZONE)))
        .isEqualTo(new BatchResult.Accepted());
    assertThat(dns.resolve(ZONE)).hasValue(List.of("198.18.0.1"));
  }

  @Test
  void anAliasOutlivesItsTargetAndAnswersEmpty() {
    apply(new OutageChange.Upsert("plan-1." + ZONE, ADDRESSES), alias("plan-1." + ZONE));

    assertThat(apply(new OutageChange.Delete("plan-1." + ZONE, ADDRESSES)))
        .isEqualTo(new BatchResult.Accepted());
    assertThat(dns.resolve(ZONE)).hasValue(List.of());
  }

  @Test
  void aNameThatNeverExistedIsUnknown() {
    assertThat(dns.resolve(ZONE)).isEmpty();
  }
}
