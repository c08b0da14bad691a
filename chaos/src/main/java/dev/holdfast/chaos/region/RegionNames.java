package dev.holdfast.chaos.region;

import dev.holdfast.chaos.answer.PlanAddresses;
import dev.holdfast.chaos.answer.Question;
import dev.holdfast.chaos.answer.Question.Family;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.RecordSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The endpoints of a region, by who changes them: health checks, plan files, deployments, or
/// single puts.
///
/// @param pools endpoints with a pool of backends, in plan files
/// @param fixed endpoints with fixed addresses, in plan files
/// @param deployed endpoints that deployments change
/// @param steady further endpoints in plan files, with pools whose backends never fail
record RegionNames(int pools, int fixed, int deployed, int steady) {

  static final String ZONE = "region.example.";
  static final int TTL_SECONDS = 5;

  /// Endpoints whose line in a plan file changes.
  private static final int CHANGED_LINES = 20;

  /// Endpoints that puts change.
  private static final int WRITTEN = 10;

  /// Endpoints of a kind that DNS clients query, if there are more.
  private static final int SAMPLE = 200;

  static RegionNames of(RegionOptions options) {
    int pools = options.backends() / PoolStates.BACKENDS;
    return new RegionNames(
        pools,
        options.endpoints() - options.changed() - pools,
        options.changed(),
        (options.checks() - options.backends()) / PoolStates.BACKENDS);
  }

  /// Relative to the zone.
  static String pool(int index) {
    return "pool-%06d".formatted(index);
  }

  /// Relative to the zone.
  static String fixed(int index) {
    return "fixed-%06d".formatted(index);
  }

  /// Relative to the zone.
  static String steady(int index) {
    return "steady-%06d".formatted(index);
  }

  private static String deployed(int index) {
    return "deployed-%06d".formatted(index);
  }

  static Question question(String owner) {
    return new Question(owner + "." + ZONE, Family.A);
  }

  /// The fixed endpoint that the change with this number is about.
  int changedLine(long number) {
    int lines = Math.min(CHANGED_LINES, fixed);
    return (int) ((long) fixed * (number % lines) / lines);
  }

  static Question written(long number) {
    return question("written-%02d".formatted(number % WRITTEN));
  }

  /// Evenly spread over the slices of an enactor, with the first and the last one.
  List<Question> deployedSample() {
    return spread(deployed).mapToObj(index -> question(deployed(index))).toList();
  }

  private static IntStream spread(int count) {
    int chosen = Math.min(SAMPLE, count);
    return IntStream.rangeClosed(1, chosen)
        .map(i -> i == 1 ? 0 : (int) ((long) count * i / chosen) - 1);
  }

  /// The endpoints whose addresses tell their version.
  List<Question> numbered() {
    return Stream.of(
            deployedSample().stream(),
            spread(fixed).mapToObj(index -> question(fixed(index))),
            IntStream.range(0, Math.min(CHANGED_LINES, fixed))
                .mapToObj(number -> question(fixed(changedLine(number)))),
            IntStream.range(0, WRITTEN).mapToObj(RegionNames::written))
        .flatMap(questions -> questions)
        .distinct()
        .toList();
  }

  /// What a deployment changes.
  Iterable<PlannedEndpoint> deployment(long version) {
    PlannedEndpoint any = endpoint(question(deployed(0)), version);
    return () ->
        IntStream.range(0, deployed)
            .mapToObj(index -> any.toBuilder().setName(question(deployed(index)).name()).build())
            .iterator();
  }

  /// The contents that a region begins with.
  Iterable<PlannedEndpoint> first() {
    return () ->
        Stream.of(
                IntStream.range(0, pools)
                    .mapToObj(index -> pooled(pool(index), RegionBackends.addresses(index))),
                IntStream.range(0, steady)
                    .mapToObj(
                        index -> pooled(steady(index), RegionBackends.steadyAddresses(index))),
                IntStream.range(0, fixed).mapToObj(index -> endpoint(question(fixed(index)), 1)),
                IntStream.range(0, deployed)
                    .mapToObj(index -> endpoint(question(deployed(index)), 1)),
                IntStream.range(0, WRITTEN).mapToObj(index -> endpoint(written(index), 1)))
            .flatMap(endpoints -> endpoints)
            .iterator();
  }

  private static PlannedEndpoint pooled(String owner, List<String> addresses) {
    return PlannedEndpoint.newBuilder()
        .setName(question(owner).name())
        .addRecordSets(addresses(addresses))
        .build();
  }

  private static PlannedEndpoint endpoint(Question question, long version) {
    return PlannedEndpoint.newBuilder()
        .setName(question.name())
        .addRecordSets(addresses(PlanAddresses.of(version, Family.A)))
        .build();
  }

  static RecordSet.Builder addresses(List<String> values) {
    return RecordSet.newBuilder()
        .setType(Family.A.name())
        .setTtlSeconds(TTL_SECONDS)
        .addAllValues(values);
  }
}
