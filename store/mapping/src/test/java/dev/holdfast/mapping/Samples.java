package dev.holdfast.mapping;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.drift.Drift;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.TtlRange;
import dev.holdfast.guard.VelocityLimit;
import dev.holdfast.plan.Atomicity;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.reports.EndpointStatus;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.Clients;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.GeoLocation;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.record.Variant;
import dev.holdfast.source.Branch;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Commit;
import dev.holdfast.source.FileSoa;
import dev.holdfast.source.FilesSample;
import dev.holdfast.source.Head;
import dev.holdfast.source.HeadProgress;
import dev.holdfast.source.HeadStatus;
import dev.holdfast.source.Offer;
import dev.holdfast.source.SourceFiles;
import dev.holdfast.source.Version;
import dev.holdfast.source.VersionComparison;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Capacity;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.HealthCheck.Protocol;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.Pools;
import dev.holdfast.wanted.ProbeOptions;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/// Records that together use every component. Components of one type have different values, so that
/// a mapping cannot exchange them unnoticed. Each number `n` gives other flags and constants.
record Samples(int n) {

  /// Enough for all combinations of four flags, and for the constants of each enum.
  static final int COUNT = 16;

  static final DomainName ZONE = DomainName.of("example.");
  static final DomainName WWW = DomainName.of("www.example.");
  private static final DomainName API = DomainName.of("api.example.");
  private static final Instant TIME = Instant.parse("2026-01-31T12:00:00.123456789Z");
  private static final Clients CLIENTS =
      new Clients(List.of(Network.of("198.51.100.0/24")), List.of(new GeoLocation("EU-DE")));

  private boolean flag(int bit) {
    return (n >> bit & 1) == 1;
  }

  private <T> T oneOf(List<T> all) {
    return all.get(n % all.size());
  }

  private <T> T oneOf(T[] all) {
    return oneOf(List.of(all));
  }

  private static List<Rdata> addresses(int first) {
    return List.of(address(first), address(first + 1));
  }

  private static Rdata address(int last) {
    return RdataText.parse(RecordType.A, "192.0.2." + last);
  }

  static RecordSets contents(int ttl) {
    Variant variant = new Variant(CLIENTS, addresses(3), List.of(3, 4));
    return RecordSets.of(
        new RecordSet(RecordType.A, ttl, addresses(1), List.of(1, 2), List.of(variant)));
  }

  private static Pools pools(int ttl) {
    return new Pools(List.of(new Pools.Pool(RecordType.A, ttl, addresses(5), 1)));
  }

  Definition definition(int ttl) {
    PooledSet pooled =
        new PooledSet(
            new RecordSet(RecordType.A, ttl, addresses(7), List.of(7, 8)),
            List.of(pool("main", 9)),
            new FailurePolicy(40, oneOf(FailurePolicy.Action.values())),
            List.of(new PooledSet.Rule(CLIENTS, List.of(pool("near", 10)))),
            check());
    return new Definition(List.of(pooled), List.of(new Alias(RecordType.AAAA, 45, API)));
  }

  private Pool pool(String name, int weight) {
    return new Pool(
        name, List.of(new Pool.Member(address(weight), weight, oneOf(Pool.Status.values()))));
  }

  private HealthCheck.Options check() {
    Protocol protocol =
        oneOf(Stream.of(Protocol.values()).filter(it -> it != Protocol.DNS).toList());
    boolean isSecure = protocol == Protocol.HTTPS || protocol == Protocol.GRPCS;
    String host = flag(0) ? "www.example" : HealthCheck.Options.HOST_OF_BACKEND;
    return new HealthCheck.Options(
        protocol,
        8080,
        host,
        "/health",
        new HealthCheck.Schedule(Optional.of(Duration.ofMillis(1500)).filter(_ -> flag(1)), 2, 4),
        Optional.of(new Capacity(isSecure, host, 9090, "/load", "/free")).filter(_ -> flag(2)),
        Optional.of(probe()).filter(_ -> flag(0)));
  }

  private ProbeOptions probe() {
    return new ProbeOptions(
        List.of(new ProbeOptions.StatusRange(301, 302)),
        "ready",
        List.of(
            new ProbeOptions.Header("X-Token", "HEALTHCHECK_TOKEN", flag(1)),
            new ProbeOptions.Header(flag(2) ? "host" : "X-Host", "www.example", false)),
        Optional.of(Duration.ofMillis(700)).filter(_ -> flag(2)),
        flag(1),
        List.of(new ProbeOptions.CheckAddress(address(9), address(19))));
  }

  Command.Desired desired() {
    return new Command.Desired(
        WWW, contents(60), Optional.of(pools(20)), Optional.of(intent(definition(30))));
  }

  private Intent intent(Definition definition) {
    return new Intent(definition, List.of(RecordType.DS), flag(0));
  }

  /// A message has either definitions or the pools that stand for them.
  EndpointStatus status(boolean withDefinitions) {
    IntFunction<Definition> definition = ttl -> withDefinitions ? definition(ttl) : Definition.NONE;
    IntFunction<Pools> pools = ttl -> withDefinitions ? Pools.NONE : pools(ttl);
    FilesVersion files = new FilesVersion(-11, 12, flag(3));
    Provenance provenance =
        oneOf(
            List.of(
                Provenance.UNKNOWN,
                new Provenance.InDoubt(List.of()),
                new Provenance.Planned(files),
                new Provenance.ByHand(
                    files, contents(61), List.of(RecordType.A), definition.apply(31))));
    var waiting =
        new EndpointStatus.Waiting(
            13,
            14,
            origin().with(oneOf(Atomicity.values())),
            contents(62),
            pools.apply(21),
            flag(3),
            flag(2),
            List.of(11L, 12L),
            intent(definition.apply(32)));
    return new EndpointStatus(
        WWW,
        15,
        16,
        contents(63),
        provenance,
        Optional.of(waiting).filter(_ -> n > 0),
        17,
        List.of(RecordType.CDS),
        flag(0),
        pools.apply(22),
        18,
        Optional.of(ZONE).filter(_ -> n > 0),
        flag(1),
        pools(23),
        definition.apply(33),
        flag(2),
        "shop",
        TIME);
  }

  PlanOrigin origin() {
    return new PlanOrigin(
            oneOf(PlanOrigin.Source.values()),
            "planner-1",
            new FilesVersion(-1, 2),
            flag(1),
            flag(2),
            Optional.of(new SourceFiles("dns", checkout(), flag(3))).filter(_ -> n > 2))
        .atomicIf(flag(1));
  }

  private Checkout checkout() {
    return flag(0) ? Checkout.of(7) : Checkout.of(commit()).on("main");
  }

  private static Commit commit() {
    return new Commit("ab".repeat(20), TIME, "ada", "Add www");
  }

  Branch branch() {
    return flag(0) ? Branch.named("main") : Branch.named("main").at(commit(), 8);
  }

  Version version(long digest) {
    return new Version(digest, checkout(), flag(1), fileSoa());
  }

  private Optional<FileSoa> fileSoa() {
    return Optional.of(new FileSoa(soa(), new Serial(-2))).filter(_ -> n > 0);
  }

  FilesSample files() {
    return new FilesSample("plans", "/srv/plans", List.of(WWW), 3);
  }

  Offer offer() {
    var move = new Offer.Move(oneOf(HeadProgress.Extent.values()), List.of(WWW), List.of(API));
    var zone =
        new Offer.OfZone(
            ZONE,
            -3,
            flag(0),
            oneOf(Checkout.Ancestry.values()),
            flag(1),
            Optional.of(move).filter(_ -> flag(3)),
            fileSoa());
    var check =
        new Offer.BranchCheck("ef".repeat(8), oneOf(Checkout.Ancestry.values()), flag(1), flag(2));
    return new Offer(
        "dns",
        "planner-1",
        4,
        checkout(),
        List.of("cd".repeat(8)),
        List.of(zone),
        Optional.of(check).filter(_ -> n > 0));
  }

  HeadStatus head() {
    var copy =
        new Head.Copy("planner-1", version(-5), oneOf(VersionComparison.values()), flag(0), TIME);
    return new HeadStatus(
        ZONE,
        version(-6),
        1,
        2,
        3,
        4,
        oneOf(HeadProgress.Extent.values()),
        5,
        flag(2),
        Optional.of(copy).filter(_ -> n < COUNT - 1),
        flag(3));
  }

  Command.ReportPlanner report() {
    Drift drift = new Drift(oneOf(Drift.Cause.values()), "detail");
    var clone =
        new PlannerStatus.Clone(
            "main",
            flag(1),
            Optional.of(commit()).filter(_ -> flag(2)),
            Optional.of(TIME).filter(_ -> flag(2)));
    return new Command.ReportPlanner(
        "planner-1",
        new PlannerStatus.Summary("trouble", 1, 2, flag(0), Optional.of(clone).filter(_ -> n > 0)),
        flag(1),
        List.of(new Command.ReportedZone(ZONE, "problem")),
        List.of(DomainName.of("test.")),
        List.of(new Command.ReportedDrift(WWW, drift)),
        List.of(API));
  }

  GuardSettings guards() {
    return flag(0)
        ? GuardSettings.NONE
        : new GuardSettings(
            OptionalInt.of(2),
            OptionalInt.of(30),
            Optional.of(new VelocityLimit(40, Duration.ofMillis(90_500))),
            OptionalInt.of(50),
            Optional.of(new TtlRange(5, 600)),
            Optional.of(flag(1)),
            Optional.of(CLIENTS.subnets()),
            Optional.of(Duration.ofHours(1)),
            OptionalInt.of(5));
  }

  Soa soa() {
    return new Soa(1, WWW, API, 2, 3, 4, 5);
  }
}
