package dev.holdfast.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.cluster.ResourceUse;
import dev.holdfast.chaos.report.Check;
import dev.holdfast.chaos.report.ResourceSample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Samples of one node that leaks, and of one whose growth has a reason.
class GrowthJudgeTest {

  private static final long MIB = 1 << 20;
  private static final long AUDIT_LOG_LIMIT = 40 * MIB;
  private static final int SEGMENTS = 12;

  private final List<ResourceSample> samples = new ArrayList<>();

  /// A warm node, with so much more of each resource. Bytes are in MiB.
  private static ResourceUse more(
      long heap, long resident, long threads, long descriptors, long disk, long auditLog) {
    return new ResourceUse(
        (30 + heap) * MIB,
        (400 + resident) * MIB,
        80 + threads,
        200 + descriptors,
        (5 + disk + auditLog) * MIB,
        auditLog * MIB);
  }

  private void add(long pid, long storedMebibytes, ResourceUse use) {
    int segment = samples.size() + 1;
    samples.add(
        new ResourceSample(
            segment, Duration.ofMinutes(10L * segment), "a", pid, storedMebibytes * MIB, use));
  }

  private Check check() {
    return GrowthJudge.check(samples, AUDIT_LOG_LIMIT, true);
  }

  @ParameterizedTest
  @CsvSource({
    "bytes of heap after collection,     1, 0, 0, 0, 0, 0",
    "bytes of resident memory,           0, 8, 0, 0, 0, 0",
    "threads,                            0, 0, 3, 0, 0, 0",
    "file descriptors,                   0, 0, 0, 3, 0, 0",
    "bytes on disk beside the audit log, 0, 0, 0, 0, 2, 0",
    "bytes on disk beside the audit log, 0, 0, 0, 0, 0, 6"
  })
  void findsASlowLeakOfEachResource(
      String name, int heap, int resident, int threads, int descriptors, int disk, int auditLog) {
    for (long i = 0; i < SEGMENTS; i++) {
      add(1, 2, more(i * heap, i * resident, i * threads, i * descriptors, i * disk, i * auditLog));
    }

    assertThat(check().window()).singleElement().asString().startsWith("node a had").contains(name);
  }

  @Test
  void passesGrowthThatTheStoredDataAndTheAuditLogExplain() {
    for (long i = 0; i < SEGMENTS; i++) {
      add(1, 2 * i, more(10 * i, 0, 0, 0, 6 * i, Math.min(40, 8 * i)));
    }

    assertThat(check().window()).isEmpty();
    assertThat(check().counts()).containsEntry("processes compared", 1L);
  }

  @Test
  void storedDataExplainsOnlyAMultipleOfItsGrowthAndNoThreads() {
    for (long i = 0; i < SEGMENTS; i++) {
      add(1, 100 + i, more(8 * i, 0, 3 * i, 0, 0, 0));
    }

    assertThat(check().window())
        .satisfiesExactly(
            it -> assertThat(it).contains("heap"), it -> assertThat(it).contains("threads"));
  }

  @Test
  void passesSinglePeaks() {
    for (long i = 0; i < SEGMENTS; i++) {
      add(1, 2, more(i % 2 * 50, 0, i % 2 * 50, 0, i % 2 * 50, 0));
    }

    assertThat(check().window()).isEmpty();
  }

  @Test
  void aProcessIsNotComparedWithAnEarlierOneThatWasStillCold() {
    add(1, 2, more(-20, -100, -40, -40, 0, 0));
    IntStream.range(0, SEGMENTS).forEach(_ -> add(2, 2, more(0, 0, 0, 0, 0, 0)));

    assertThat(check().window()).isEmpty();
  }

  @Test
  void aRestartDoesNotHideALeakBeforeIt() {
    IntStream.range(0, 3).forEach(i -> add(1, 2, more(10L * i, 0, 0, 0, 0, 0)));
    IntStream.range(0, 3).forEach(_ -> add(2, 2, more(0, 0, 0, 0, 0, 0)));

    assertThat(check().window()).singleElement().asString().contains("heap", "after segment 3");
  }

  @Test
  void findsFilesThatAddUpAcrossRestartsBeforeTheRunHasEnded() {
    IntStream.range(0, SEGMENTS).forEach(i -> add(i, 2, more(0, 0, 0, 0, 2L * i, 0)));

    assertThat(GrowthJudge.check(samples, AUDIT_LOG_LIMIT, false).window())
        .singleElement()
        .asString()
        .contains("on disk");
  }

  @Test
  void failsIfRestartsHaveLeftNothingToCompare() {
    IntStream.range(0, SEGMENTS).forEach(i -> add(i / 2, 2, more(0, 0, 0, 0, 0, 0)));

    assertThat(check().window()).singleElement().asString().startsWith("nothing was checked");
  }
}
