package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.Planner.set;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.holdfast.contract.Failure;
import dev.holdfast.plan.PlanDigest;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.Comparison;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.RecordSetKey;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.TransactBranch;
import dev.holdfast.v1.TransactRequest;
import dev.holdfast.v1.TransactResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: a caller can compare live contents and apply one of two changes, in one step.
@Tag("thorough")
class TransactTest {

  @RegisterExtension private static final OneNode one = new OneNode();

  private final Planner planner = one.plannerOfNewZone();
  private final String api = planner.name("api");

  private long first;

  @BeforeEach
  void importAZone() {
    first = planner.importZone(address(api, "192.0.2.1"));
  }

  private TransactResponse transact(TransactRequest.Builder request) {
    return one.node().recordSets().transact(request.build());
  }

  private LiveEndpoint live(String name) {
    return one.node()
        .recordSets()
        .getRecordSets(GetRecordSetsRequest.newBuilder().addNames(name).build())
        .getEndpoints(0);
  }

  private static Comparison.Builder about(String name) {
    return Comparison.newBuilder().setName(name);
  }

  private static TransactBranch putting(String name, String address) {
    return TransactBranch.newBuilder().addPut(set(name, "A", address)).build();
  }

  @Test
  void appliesTheFirstBranchAsOneRevisionIfAllComparisonsHold() {
    long before = live(api).getRevision();
    TransactResponse made =
        transact(
            TransactRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setRequestId("once"))
                .addComparisons(about(api).setGeneration(first))
                .addComparisons(about(api).setRevision(before))
                .addComparisons(about(api).setType("A").setExists(true))
                .addComparisons(about(planner.name("new")).setExists(false))
                .addComparisons(about(api).setDigest(digestOf(api)))
                .setThen(
                    TransactBranch.newBuilder()
                        .addPut(set(planner.name("new"), "A", "192.0.2.2"))
                        .addPut(set(api, "AAAA", "2001:db8::1"))
                        .addDelete(RecordSetKey.newBuilder().setName(api))));

    assertThat(made.getComparisonsHeld()).isTrue();
    assertThat(made.getEnactedCount()).isEqualTo(2);
    assertThat(live(api).getGeneration()).isEqualTo(made.getGeneration());
    assertThat(live(planner.name("new")).getGeneration()).isEqualTo(made.getGeneration());
    assertThat(live(planner.name("new")).getRevision()).isEqualTo(made.getHeader().getRevision());
    assertThat(live(api).getRecordSetsList())
        .singleElement()
        .satisfies(left -> assertThat(left.getType()).isEqualTo("AAAA"));
  }

  private ByteString digestOf(String name) {
    DomainName owner = DomainName.of(name);
    var contents = one.replica().applied().state().zones().contents(owner);
    return ByteString.copyFrom(PlanDigest.extend(PlanDigest.EMPTY, owner, contents).toBytes());
  }

  @Test
  void appliesTheOtherBranchIfOneComparisonFails() {
    TransactResponse made =
        transact(
            TransactRequest.newBuilder()
                .addComparisons(about(api).setExists(true))
                .addComparisons(about(api).setGeneration(first + 1))
                .setThen(putting(api, "192.0.2.9"))
                .setOtherwise(putting(planner.name("lost"), "192.0.2.3")));

    assertThat(made.getComparisonsHeld()).isFalse();
    assertThat(live(planner.name("lost")).getGeneration()).isEqualTo(made.getGeneration());
    assertThat(live(api).getGeneration()).isEqualTo(first);
  }

  @Test
  void guardsRefuseTheWholeBranch() {
    Refused.of(
            one,
            () ->
                transact(
                    TransactRequest.newBuilder()
                        .setThen(
                            TransactBranch.newBuilder()
                                .addPut(set(planner.name("new"), "A", "192.0.2.2"))
                                .addDelete(RecordSetKey.newBuilder().setName(api)))))
        .by("never-empty");
  }

  @Test
  void refusesAnInvalidTransactionAndNamesTheField() {
    assertThat(wrong(TransactRequest.newBuilder())).isEqualTo("then");
    assertThat(
            wrong(
                TransactRequest.newBuilder()
                    .addComparisons(about(api))
                    .setThen(putting(api, "192.0.2.2"))))
        .isEqualTo("comparisons[0]");
    assertThat(
            wrong(
                TransactRequest.newBuilder()
                    .addComparisons(about(api).setType("A").setRevision(3))
                    .setThen(putting(api, "192.0.2.2"))))
        .isEqualTo("comparisons[0].type");
    assertThat(
            wrong(
                TransactRequest.newBuilder()
                    .setOtherwise(
                        TransactBranch.newBuilder()
                            .addPut(set(planner.name("a"), "A", "192.0.2.2"))
                            .addPut(set(planner.name("a"), "A", "192.0.2.3")))))
        .isEqualTo("otherwise.put[1]");
  }

  private String wrong(TransactRequest.Builder request) {
    return Failures.of(Failure.InvalidInput.class, () -> transact(request)).field();
  }
}
