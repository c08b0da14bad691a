package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.Planner.endpoint;
import static dev.holdfast.server.Planner.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.holdfast.contract.Failure;
import dev.holdfast.protocol.state.State;
import dev.holdfast.server.call.CallDeadline;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.read.ScanLimit;
import dev.holdfast.server.zone.RecordSetSearch;
import dev.holdfast.v1.ConditionKind;
import dev.holdfast.v1.JoinSourceRequest;
import dev.holdfast.v1.ListRecordSetsRequest;
import dev.holdfast.v1.ListRecordSetsResponse;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.NameDetails;
import dev.holdfast.v1.NameOwner;
import dev.holdfast.v1.OpenPlanRequest;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PoolMember;
import dev.holdfast.v1.PooledRecordSet;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.Selection;
import dev.holdfast.v1.ValueMatch.Kind;
import dev.holdfast.v1.Variant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: a search by value finds every place that could answer with the value, a list tells who
/// owns each name, and a scan that runs out of time loses no name.
class SearchTest {

  @RegisterExtension private static final OneNode ONE = new OneNode();

  private final Planner planner = ONE.plannerOfNewZone();

  private ListRecordSetsRequest.Builder inZone() {
    return ListRecordSetsRequest.newBuilder()
        .setSelection(Selection.newBuilder().setZone(planner.zone()));
  }

  private static ListRecordSetsResponse list(ListRecordSetsRequest.Builder request) {
    return ONE.node().recordSets().listRecordSets(request.build());
  }

  private static List<Tuple> matches(ListRecordSetsRequest.Builder request) {
    return list(request).getDetailsList().stream()
        .flatMap(name -> name.getMatchesList().stream())
        .map(it -> tuple(it.getValue(), it.getKind(), it.getVariant(), it.getPool()))
        .toList();
  }

  private static void put(RecordSet set) {
    ONE.node()
        .recordSets()
        .putRecordSets(PutRecordSetsRequest.newBuilder().addRecordSets(set).build());
  }

  private void enactWithPolicy(PlannedEndpoint.Builder name) {
    long generation =
        ONE.node()
            .plans()
            .openPlan(OpenPlanRequest.newBuilder().setStatesDefinitions(true).build())
            .getGeneration();
    planner.seal(generation, name.build());
    planner.enactAll(generation);
  }

  @Test
  void returnsOnlyTheMatchingRecordSetsButEachOfThemWhole() {
    RecordSet varied =
        set("", "A", "192.0.2.1", "192.0.2.2").toBuilder()
            .addVariants(Variant.newBuilder().addPlaces("EU").addValues("192.0.2.3"))
            .build();
    planner.importZone(
        endpoint(planner.name("a"), varied, set("", "TXT", "\"text\"")),
        address(planner.name("b"), "192.0.2.9"));

    ListRecordSetsRequest.Builder request = inZone().setValue("192.0.2.2/31");

    assertThat(list(request).getEndpointsList())
        .flatExtracting(LiveEndpoint::getRecordSetsList)
        .containsExactly(varied.toBuilder().setName(planner.name("a")).build());
    assertThat(matches(request))
        .containsExactly(
            tuple("192.0.2.2", Kind.KIND_RECORD, 0, ""),
            tuple("192.0.2.3", Kind.KIND_RECORD, 1, ""));
    assertThat(matches(request.setValuePart("2.3"))).hasSize(1);
    assertThat(matches(request.addTypes("TXT"))).isEmpty();
  }

  @Test
  void findsBackendsThatNoClientGets() {
    planner.importZone();
    PlannedEndpoint.Builder web = Planner.pooled(planner.name("web"), "192.0.2.1").toBuilder();
    PooledRecordSet.Builder set = web.getDefinitionBuilder().getPooledBuilder(0);
    set.setValues(0, "192.0.2.6");
    set.getPoolsBuilder(0).getMembersBuilder(0).setStatus(PoolMember.Status.STATUS_UP);
    set.getPoolsBuilder(0).addMembers(member("192.0.2.4", PoolMember.Status.STATUS_DOWN));
    set.addPoolsBuilder()
        .setName("backup")
        .addMembers(member("192.0.2.5", PoolMember.Status.STATUS_UP));
    enactWithPolicy(web);

    ListRecordSetsRequest.Builder request = inZone().setValue("192.0.2.4/30");

    assertThat(matches(request))
        .containsExactly(
            tuple("192.0.2.4", Kind.KIND_POOL, 0, "main"),
            tuple("192.0.2.5", Kind.KIND_POOL, 0, "backup"),
            tuple("192.0.2.6", Kind.KIND_DEFAULT_ANSWER, 0, ""));
    assertThat(list(request).getEndpoints(0).hasDefinition()).isTrue();
    assertThat(list(request).getDetails(0).getCondition().getKind())
        .isEqualTo(ConditionKind.CONDITION_KIND_NORMAL);
  }

  private static PoolMember member(String value, PoolMember.Status status) {
    return PoolMember.newBuilder().setValue(value).setWeight(1).setStatus(status).build();
  }

  @Test
  void findsTheTargetOfAnAliasAcrossAllZones() {
    String target = planner.name("target");
    planner.importZone(address(target, "192.0.2.1"));
    PlannedEndpoint.Builder alias = address(planner.name("alias"), "192.0.2.1").toBuilder();
    alias
        .getDefinitionBuilder()
        .addAliasesBuilder()
        .setType("A")
        .setTtlSeconds(60)
        .setTarget(target);
    enactWithPolicy(alias);

    var everywhere = ListRecordSetsRequest.newBuilder().setValue(target);

    assertThat(pages(everywhere, ScanLimit.NONE))
        .flatExtracting(ListRecordSetsResponse::getDetailsList)
        .flatExtracting(NameDetails::getMatchesList)
        .extracting(it -> tuple(it.getValue(), it.getKind()))
        .containsExactly(tuple(target, Kind.KIND_ALIAS));
  }

  @Test
  void tellsWhoOwnsEachName() {
    String zone = planner.zone();
    planner.importZone();
    TestSource source = new TestSource(ONE.node().channel(), "dns");
    var join = JoinSourceRequest.newBuilder().setSource("dns");
    join.getFilesBuilder().setLocation("git.example/dns//zones");
    source.stub().joinSource(join.build());
    var files = TestSource.files(zone, 1).addAdded(planner.name("planned"));
    planner.enactAll(
        source.plan(source.version("", "a", files), planner.name("planned"), "192.0.2.1"));
    put(set(planner.name("planned"), "TXT", "\"by hand\""));

    assertThat(list(inZone().setWithDetails(true)).getDetailsList())
        .containsExactly(
            NameDetails.newBuilder().setName(zone).setOwner(NameOwner.NAME_OWNER_DIRECT).build(),
            NameDetails.newBuilder()
                .setName(planner.name("planned"))
                .setOwner(NameOwner.NAME_OWNER_PLAN_FILES)
                .setSource("dns")
                .setFilesZone(zone)
                .setFilesLocation("git.example/dns//zones")
                .addManualTypes("TXT")
                .build());
    assertThat(list(inZone()).getDetailsList()).isEmpty();

    source.offer("", "ab", TestSource.files(zone, 2).addLeft(planner.name("planned")));

    assertThat(list(inZone().setWithDetails(true)).getDetails(1).getOwner())
        .isEqualTo(NameOwner.NAME_OWNER_LEFT_FILES);
  }

  @Test
  void aDelegationHasTheNameOfItsOuterZone() {
    Planner child = new Planner(ONE.node(), planner.name("child"));
    planner.importZone(endpoint(child.zone(), set("", "NS", "ns1.example.")));
    child.importZone();
    var request = ListRecordSetsRequest.newBuilder().setValue("ns1.example.");
    request.getSelectionBuilder().setUnder(child.zone());

    assertThat(list(request).getDetailsList())
        .extracting(NameDetails::getName)
        .containsExactly(child.zone() + "@" + planner.zone(), child.zone());
  }

  @Test
  void aScanWithoutTimeReturnsPartialPagesThatLoseNoName() throws Exception {
    int count = 3 * ScanLimit.CHECK_INTERVAL;
    planner.importZone(
        IntStream.range(0, count)
            .mapToObj(i ->
                address(
                    planner.name("n%03d".formatted(i)), i % 700 == 0 ? "192.0.2.7" : "192.0.2.1"))
            .toArray(PlannedEndpoint[]::new));
    ScanLimit expired = CallDeadline.within(-1).call(ScanLimit::ofThisCall);
    var byName = inZone();
    byName.getSelectionBuilder().setNamePart("n700");

    List<ListRecordSetsResponse> pages = pages(inZone().setValue("192.0.2.7"), expired);

    assertThat(pages)
        .extracting(ListRecordSetsResponse::getPartial, ListRecordSetsResponse::getEndpointsCount)
        .containsExactly(tuple(true, 1), tuple(true, 0), tuple(false, 1));
    assertThat(pages.stream().mapToLong(ListRecordSetsResponse::getExaminedCount).sum())
        .isEqualTo(count + 1);
    assertThat(pages(byName, expired).getFirst().getPartial()).isTrue();
    assertThat(pages(inZone(), expired)).noneMatch(ListRecordSetsResponse::getPartial);
  }

  @Test
  void aSearchByNameFindsEachNameOnceWhereZonesInterleave() throws Exception {
    Planner child = new Planner(ONE.node(), planner.name("n200"));
    for (Planner zone : List.of(planner, child)) {
      zone.importZone(
          IntStream.range(0, 400)
              .filter(i -> i != 200)
              .mapToObj(i -> address(zone.name("n%03d".formatted(i)), "192.0.2.1"))
              .toArray(PlannedEndpoint[]::new));
    }
    ScanLimit expired = CallDeadline.within(-1).call(ScanLimit::ofThisCall);
    var all = ListRecordSetsRequest.newBuilder();
    all.getSelectionBuilder().setUnder(planner.zone());
    List<String> everyName = names(pages(all.clone(), expired));

    for (String part : List.of("n199", "n201", "n399", "77")) {
      var search = all.clone();
      search.getSelectionBuilder().setNamePart(part);
      search.getPageBuilder().setPageSize(1);
      List<ListRecordSetsResponse> pages = pages(search, expired);

      assertThat(names(pages))
          .isNotEmpty()
          .isEqualTo(everyName.stream().filter(it -> it.contains(part)).toList());
      assertThat(pages.stream().mapToLong(ListRecordSetsResponse::getExaminedCount).sum())
          .isEqualTo(everyName.size());
    }
  }

  private static List<String> names(List<ListRecordSetsResponse> pages) {
    return pages.stream()
        .flatMap(page -> page.getEndpointsList().stream())
        .map(LiveEndpoint::getName)
        .toList();
  }

  private static List<ListRecordSetsResponse> pages(
      ListRecordSetsRequest.Builder request, ScanLimit limit) {
    State state = ONE.replica().applied().state();
    ReadState moment = new ReadState(0, state, state.clock(), Optional.empty());
    List<ListRecordSetsResponse> pages = new ArrayList<>();
    do {
      pages.add(new RecordSetSearch(request.build()).page(moment, limit).build());
      request.getPageBuilder().setPageToken(pages.getLast().getNextPageToken());
    } while (!request.getPage().getPageToken().isEmpty());
    return pages;
  }

  @Test
  void aBadValueIsRefusedAtItsField() {
    assertThat(Failures.of(Failure.InvalidInput.class, () -> list(inZone().setValue("192.0.2"))))
        .extracting(Failure.InvalidInput::field)
        .isEqualTo("value");
  }
}
