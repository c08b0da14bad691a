package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.Planner.endpoint;
import static dev.holdfast.server.Planner.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.management.ThreadMXBean;
import dev.holdfast.contract.Failure;
import dev.holdfast.dns.subnet.GeoIpTable;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.config.DnsClients;
import dev.holdfast.server.explain.Explanation;
import dev.holdfast.server.explain.Query;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.AccessRole;
import dev.holdfast.v1.AccessScope;
import dev.holdfast.v1.AccessServiceGrpc;
import dev.holdfast.v1.DrainRequest;
import dev.holdfast.v1.DrainServiceGrpc;
import dev.holdfast.v1.EnableAccessRequest;
import dev.holdfast.v1.ExplainRequest;
import dev.holdfast.v1.ExplainResponse;
import dev.holdfast.v1.ExplainServiceGrpc;
import dev.holdfast.v1.ExplainedFact;
import dev.holdfast.v1.ExplainedValue;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.GrantRoleRequest;
import dev.holdfast.v1.GuardSettings;
import dev.holdfast.v1.LastEdit;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PlannerServiceGrpc;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.RecordSetServiceGrpc;
import dev.holdfast.v1.ReportPlannerRequest;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.RollBackRequest;
import dev.holdfast.v1.WildcardAnswer;
import dev.holdfast.wanted.Alias;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: an explanation has the answer that DNS gives, names all that decides it, and keeps to its
/// caller's roles.
class ExplainTest {

  private static final String WWW = "www.example.";

  @RegisterExtension
  private final OneNode one = new OneNode(file -> file.with("dns.max_age", "1h"));

  private final PooledNames names = new PooledNames(one);

  private static PlannedEndpoint cname(String name, String target) {
    return endpoint(name, set("", "CNAME", target));
  }

  private static ExplainRequest.Builder query(String name) {
    return ExplainRequest.newBuilder().setName(name);
  }

  private ExplainResponse explain(ExplainRequest.Builder request) {
    return ExplainServiceGrpc.newBlockingStub(one.node().channel()).explain(request.build());
  }

  /// A line for each fact and next step, with `T` for all times.
  static String text(ExplainResponse response) {
    return Stream.concat(
            response.getNamesList().stream()
                .flatMap(it -> it.getFactsList().stream())
                .map(it -> (it.getTrouble() ? "!" : "") + it.getKind() + ": " + it.getText()),
            response.getNextStepsList().stream().map("next: "::concat))
        .collect(Collectors.joining("\n"))
        .replaceAll("\\d{4}-[-0-9T:]+Z", "T");
  }

  private String text(String name) {
    return text(explain(query(name)));
  }

  static Dig.Answer answer(ExplainResponse response) {
    return new Dig.Answer(
        response.getRcode(),
        response.getAnswerList().stream()
            .flatMap(it -> it.getValuesList().stream())
            .collect(Collectors.toSet()),
        response.getAnswerList().stream()
            .map(it -> (long) it.getTtlSeconds())
            .collect(Collectors.toSet()));
  }

  @Test
  void hasTheAnswerOfTheDnsServerForEveryKindOfName() {
    new Planner(one.node(), "other.").importZone(address("www.other.", "192.0.2.9"));
    one.planner()
        .importZone(
            address(WWW, "192.0.2.1", "192.0.2.2"),
            address("*.w.example.", "192.0.2.3"),
            address("a.b.w.example.", "192.0.2.4"),
            cname("*.c.example.", "x.w.example."),
            cname("far.example.", "www.other."),
            cname("out.example.", "www.invalid."),
            cname("lost.example.", "none.example."),
            cname("loop.example.", "loop2.example."),
            cname("loop2.example.", "loop.example."),
            endpoint("old.example.", set("", "DNAME", "w.example.")),
            endpoint("cut.example.", set("", "NS", "ns.invalid.")),
            endpoint("mail.example.", set("", "MX", "10 " + WWW)));
    String kindsByName =
        """
        www.example. static
        example. static
        mail.example. static
        x.y.w.example. wildcard static
        b.w.example. no-records
        x.b.w.example. no-such-name
        x.c.example. wildcard cname wildcard static
        far.example. cname static
        out.example. cname outside
        lost.example. cname no-such-name
        loop.example. cname cname loop
        x.old.example. dname wildcard static
        x.cut.example. delegation
        cut.example. delegation
        www.invalid. outside
        """;

    for (String line : kindsByName.lines().toList()) {
      String name = line.split(" ")[0];
      for (String type : List.of("A", "AAAA", "CNAME", "DNAME", "NS", "DS", "MX", "SOA")) {
        assertThat(answer(explain(query(name).setType(type))))
            .as("%s %s", name, type)
            .isEqualTo(one.node().dig().ask(name, type));
      }
      assertThat(
              explain(query(name)).getNamesList().stream()
                  .flatMap(it -> it.getFactsList().stream())
                  .map(ExplainedFact::getKind)
                  .filter(it -> !it.equals("last-edit"))
                  .collect(Collectors.joining(" ", name + " ", "")))
          .isEqualTo(line);
    }
    assertThat(explain(query("FAR.Example")).getSummary())
        .isEqualTo("far.example. A answers with 192.0.2.9 (TTL 60).");
    assertThat(text("lost.example.")).contains("next: If none.example. should exist");
    assertThat(text(WWW)).doesNotContain("next:", "!");
    try (ConsoleClient http = ConsoleClient.of(one.node())) {
      assertThat(http.call("ExplainService/Explain", "{\"name\": \"x.w.example\"}").body())
          .contains("*.w.example.", "192.0.2.3");
    }
  }

  @Test
  void namesTheRuleAndTheWeightsOfTheClient() {
    RecordSet.Builder varied = set("", "A", "192.0.2.1").toBuilder();
    varied.addVariantsBuilder().addSubnets("127.0.0.0/8").addValues("192.0.2.2");
    varied
        .addVariantsBuilder()
        .addSubnets("2001:db8::/32")
        .addPlaces("EU")
        .addValues("192.0.2.3")
        .addValues("192.0.2.4")
        .addWeights(3)
        .addWeights(1);
    one.planner().importZone(endpoint(WWW, varied.build()));

    assertThat(answer(explain(query(WWW).setClient("::ffff:127.0.0.1"))))
        .isEqualTo(one.node().dig().ask(WWW, "A"))
        .isNotEqualTo(answer(explain(query(WWW))));
    assertThat(text(explain(query(WWW).setClient("2001:db8::1"))))
        .contains("Rule 2 answers", "is in 2001:db8::/32", "192.0.2.3=3, 192.0.2.4=1");
    assertThat(text(explain(query(WWW).setClient("198.51.100.1"))))
        .contains("The default rule answers", "no GeoIP database");
  }

  private void startPools() {
    one.planner().importZone();
    names.up("192.0.2.1", "192.0.2.2", "192.0.2.3");
    names.enact(PooledNames.pooled(WWW, "192.0.2.1 192.0.2.2", "192.0.2.3"));
  }

  @Test
  void anAliasShowsTheStepAndTheFailedChecksOfItsTarget() {
    startPools();
    names.enact(PooledNames.alias("shop.example.", WWW));
    names.down("192.0.2.1");
    names.report("planner-1", "timed out", "192.0.2.2");
    names.awaitAnswer("shop.example.", "192.0.2.3");

    ExplainResponse shop = explain(query("shop.example."));

    assertThat(answer(shop)).isEqualTo(one.node().dig().ask("shop.example.", "A"));
    assertThat(text(shop))
        .containsSubsequence(
            "alias: The name copies the addresses of www.example.",
            "is not in use",
            "answers with 192.0.2.3",
            "!step: fallback-pool",
            "!check: 192.0.2.1 is down since T (TCP port 80): refused.",
            "!check: 192.0.2.2 is down since T (TCP port 80): timed out.",
            "fail-over:",
            "last-edit: Plan",
            "next:");
    assertThat(shop.getNames(1).getValuesList())
        .extracting(ExplainedValue::getCause)
        .containsExactly("refused", "timed out", "");
  }

  @Test
  void namesTheDrainAndTheFreezeThatKeepADeadBackendInTheAnswer() {
    startPools();
    DrainServiceGrpc.newBlockingStub(one.node().channel())
        .drain(
            DrainRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setReason("new disks"))
                .addNetworks("192.0.2.1")
                .build());
    names.awaitAnswer(WWW, "192.0.2.2");
    TestRequests.freeze(one.node(), WWW);
    names.down("192.0.2.2");

    assertThat(text(WWW))
        .contains(
            "!drain: 192.0.2.1 is in drain",
            "by tester at T: new disks.",
            "a freeze blocks it",
            "by tester at T: looking into it.",
            "next: Failover continues when the freeze ends");
  }

  @Test
  void aWaitingPlanIsShownWithTheGuardThatHoldsIt() {
    one.planner()
        .importZone(address(WWW, "192.0.2.1", "192.0.2.2"), address("*.example.", "192.0.2.7"));
    long plan = one.planner().seal(address(WWW, "192.0.2.3"), address("new.example.", "192.0.2.4"));
    assertThat(text("new.example."))
        .contains(
            "\nwaits: Plan %d has been waiting since T to give new.example. A 192.0.2.4"
                .formatted(plan),
            "check that an enactor runs");

    TestRequests.setGuards(one.node(), GuardSettings.newBuilder().setMinAddresses(2));

    assertThat(text(WWW))
        .contains("!guard: Plan %d is held".formatted(plan), "(min-addresses)", "an override")
        .doesNotContain("enactor");
  }

  @Test
  void theLastEditIsThatOfTheRecordSetAndItsPlanCanBeRolledBack() {
    one.planner().importZone(address(WWW, "192.0.2.1"));
    TestSource source = new TestSource(one.node().channel(), "shop");
    long wrong =
        source.plan(source.version("p", "a", TestSource.files("example.", 1)), WWW, "192.0.2.66");
    one.planner().enactAll(wrong);
    one.planner().enactAll(one.planner().seal(address(WWW, "192.0.2.66")));
    one.node()
        .recordSets()
        .putRecordSets(
            PutRecordSetsRequest.newBuilder().addRecordSets(set(WWW, "TXT", "\"note\"")).build());

    LastEdit edit = explain(query(WWW)).getNames(0).getLastEdit();

    assertThat(edit)
        .extracting(
            LastEdit::getPlan, LastEdit::getCanRollBack, LastEdit::getCommit, LastEdit::getAuthor)
        .containsExactly(wrong, true, TestSource.id('a'), "Ada");
    assertThat(text(WWW))
        .contains("commit aaaaaaaa by Ada: Move the shop")
        .doesNotContain("by-hand");
    assertThat(text(explain(query(WWW).setType("TXT"))))
        .contains("!by-hand:", "Principal tester wrote", "give-back www.example.")
        .doesNotContain("rollback");

    one.node()
        .plans()
        .rollBack(
            RollBackRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setReason("wrong address"))
                .setAllOfPlan(edit.getPlan())
                .build());

    assertThat(text(WWW))
        .contains(
            "Principal tester restored the records at T: wrong address.",
            "!rejected: Plans may not restore this record set: A 192.0.2.66 (TTL 60). Plan "
                + wrong,
            "stops plans, but not failovers");
  }

  @Test
  void offersNoRollBackOfTheFirstAddressesOfAName() {
    one.planner().importZone(endpoint(WWW, set("", "TXT", "x")));
    long plan =
        one.planner()
            .seal(
                endpoint(WWW, set("", "TXT", "x"), set("", "A", "192.0.2.1")),
                address("new.example.", "192.0.2.2"));
    one.planner().enactAll(plan);

    assertThat(text(WWW) + text("new.example."))
        .contains("Plan " + plan)
        .doesNotContain("rollback");
    assertThat(
            Failures.refusal(() ->
                    one.node()
                        .plans()
                        .rollBack(
                            RollBackRequest.newBuilder()
                                .setHeader(RequestHeader.newBuilder().setReason("a trial"))
                                .setAllOfPlan(plan)
                                .build()))
                .getRule())
        .isEqualTo("never-empty");
  }

  @Test
  void showsThatAPutHasEndedFailOver() {
    startPools();
    one.node().recordSets().putRecordSets(TestRequests.putMessage(WWW, "192.0.2.9"));

    assertThat(text(WWW))
        .contains("!by-hand: The name does not fail over", "its plan file has pools of 192.0.2.1");
  }

  @Test
  void followsTheLikeliestTargetOfAWeightedCname() {
    one.planner()
        .importZone(
            address("a.example.", "192.0.2.1"),
            address("b.example.", "192.0.2.2"),
            endpoint(
                WWW,
                set("", "CNAME", "a.example.", "b.example.").toBuilder()
                    .addWeights(1)
                    .addWeights(9)
                    .build()));

    assertThat(explain(query(WWW)).getSummary())
        .endsWith("192.0.2.2 (TTL 60), if the likeliest CNAME is drawn.");
    assertThat(text(WWW)).contains("a.example.=1, b.example.=9");
  }

  @Test
  void showsThePlannersErrorInTheFileOfTheZone() {
    one.planner().importZone(address(WWW, "192.0.2.1"));
    var report = ReportPlannerRequest.newBuilder().setPlanner("p");
    report.addZonesBuilder().setName("example.").setProblem("example.yaml:3: no type");
    PlannerServiceGrpc.newBlockingStub(one.node().channel()).reportPlanner(report.build());

    assertThat(text(WWW))
        .contains("!files:", "example.yaml:3: no type", "next: Correct the plan file");
  }

  @Test
  void showsWhyTheLookupOfAnOutsideTargetFails() {
    one.planner().importZone();
    reportLookup("", Optional.of(List.of(RdataText.parse(RecordType.A, "192.0.2.1"))));
    names.enact(PooledNames.alias(WWW, "cdn.invalid."));
    reportLookup("timed out", Optional.empty());

    assertThat(text(WWW))
        .contains(
            "!check: The planners' lookup of cdn.invalid. has failed since T: timed out.",
            "outside:");
  }

  private void reportLookup(String problem, Optional<List<Rdata>> found) {
    String check = new Alias(RecordType.A, 0, DomainName.of("cdn.invalid.")).lookup().key();
    List<Backend> results = List.of(new Backend(check, problem, 0, List.of(), found));
    one.replica()
        .submit(
            Request.of("tester", new Command.ReportBackends("p", results, false, true, List.of())))
        .join();
  }

  @Test
  void warnsIfTheNodeHasStoppedAnsweringDns() {
    one.planner().importZone(address(WWW, "192.0.2.1"));
    assertThat(explain(query(WWW)).toString()).doesNotContain("SERVFAIL");
    one.replica().loseTheLeader(Duration.ofHours(2));
    await()
        .atMost(TestTimeouts.WAIT)
        .until(() -> one.node().dig().ask(WWW, "A").rcode().equals("SERVFAIL"));

    assertThat(explain(query(WWW)).getWarningsList().toString())
        .contains("cannot reach a leader", "SERVFAIL");
  }

  @Test
  void doesNoMoreWorkInALargeZoneWithALargeWaitingPlan() {
    startPools();
    TestRequests.setGuards(
        one.node(), GuardSettings.newBuilder().setMaxEndpointsChangedPercent(10));

    long inSmall = bytesAllocatedWith(10);

    assertThat(bytesAllocatedWith(10_000)).isLessThan(2 * inSmall);
  }

  /// Unlike time, allocation does not depend on the load of the machine.
  private long bytesAllocatedWith(int count) {
    names.enact(pools(count, "192.0.2.1"));
    names.seal(pools(count, "192.0.2.2"));
    Explanation explanation =
        new Explanation(
            one.replica().applied().state(),
            "tester",
            Query.of(
                query("n5.of%d.example.".formatted(count)).build(),
                GeoIpTable.none(),
                DnsClients.UNRESTRICTED));
    assertThat(text(explanation.ofPresent().build())).contains("max-endpoints-changed");
    ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    long before = threads.getCurrentThreadAllocatedBytes();
    explanation.ofPresent();
    return threads.getCurrentThreadAllocatedBytes() - before;
  }

  private static Command.Desired[] pools(int count, String address) {
    return IntStream.range(0, count)
        .mapToObj(i -> PooledNames.pooled("n%d.of%d.example.".formatted(i, count), address))
        .toArray(Command.Desired[]::new);
  }

  @Test
  void endsAtTheFirstNameThatTheCallerMayNotRead() {
    one.planner()
        .importZone(
            cname("a.team.example.", WWW),
            cname(WWW, "merger.example."),
            address("*.example.", "192.0.2.77"));
    names.enact(PooledNames.alias("b.team.example.", WWW));
    var access = AccessServiceGrpc.newBlockingStub(one.node().channel());
    access.grantRole(
        GrantRoleRequest.newBuilder()
            .setPrincipal("tester")
            .setRole(AccessRole.ACCESS_ROLE_ADMIN)
            .setScope(AccessScope.newBuilder().setStore(true))
            .build());
    for (String suffix : List.of("team.example.", "new.example.")) {
      access.grantRole(
          GrantRoleRequest.newBuilder()
              .setPrincipal("team")
              .setRole(AccessRole.ACCESS_ROLE_READER)
              .setScope(AccessScope.newBuilder().setSuffix(suffix))
              .build());
    }
    access.enableAccess(EnableAccessRequest.getDefaultInstance());

    try (RunningNode.Connection team = one.node().connectAs("team")) {
      var stub = ExplainServiceGrpc.newBlockingStub(team.channel());
      for (String name : List.of("a.team.example.", "b.team.example.", "new.example.")) {
        assertThat(text(name)).contains("*.example.");
        assertThat(stub.explain(query(name).build()).toString())
            .contains("hidden")
            .doesNotContain("merger", "*.example.");
      }
      assertThat(stub.explain(query("a.team.example.").build()).toString())
          .doesNotContain("192.0.2.77", "NOERROR");
      Failures.of(Failure.NotPermitted.class, () -> stub.explain(query(WWW).build()));
      assertThat(
              RecordSetServiceGrpc.newBlockingStub(team.channel())
                  .getRecordSets(GetRecordSetsRequest.newBuilder().addNames("new.example.").build())
                  .getWildcardsList())
          .extracting(WildcardAnswer::getWildcard)
          .containsExactly("");
    }
  }
}
