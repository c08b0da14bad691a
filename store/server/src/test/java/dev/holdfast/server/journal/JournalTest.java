package dev.holdfast.server.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonParser;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.JsonFormat;
import com.google.protobuf.util.Timestamps;
import dev.holdfast.access.Principal;
import dev.holdfast.collection.RecentValues;
import dev.holdfast.contract.JournalOrder;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.dns.subnet.GeoIpTable;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.Restoration;
import dev.holdfast.protocol.state.AuditLog;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.replica.Replica;
import dev.holdfast.rollout.Gate;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.server.config.DnsClients;
import dev.holdfast.server.explain.Explanation;
import dev.holdfast.server.translation.cluster.AuditMessages;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.AuditEntry;
import dev.holdfast.v1.ExplainRequest;
import dev.holdfast.v1.ExplainResponse;
import dev.holdfast.v1.JournalChange;
import dev.holdfast.v1.JournalCopyStatus;
import dev.holdfast.v1.JournalGap;
import dev.holdfast.v1.NameContents;
import dev.holdfast.v1.ReadJournalRequest;
import dev.holdfast.v1.ReadJournalResponse;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: whatever happens to a node and its files, a reader gets each entry once, or a gap for it.
class JournalTest {
  private static final Instant START = Instant.parse("2026-01-31T12:00:00Z");

  @TempDir private Path data;
  private final List<Replica.Step> log = new ArrayList<>();
  private final List<JournalReader.Member> others = new ArrayList<>();
  private State state = State.EMPTY;
  private Instant now = START;
  private long maxBytes = 1 << 30;
  private long queueBytes = 1 << 30;
  private volatile LongSupplier spareBytes = () -> 1L << 40;
  private volatile Duration ahead = Duration.ZERO;
  private Journal journal;

  @BeforeEach
  void createZone() {
    journal = open("journal");
    createZone("example.");
  }

  @AfterEach
  void close() {
    journal.close();
  }

  @Test
  void theFilesAreGzippedLinesOfTheJsonOfTheApi() throws IOException {
    RecordSet weighted =
        new RecordSet(RecordType.A, 60, List.of(address(1), address(2)), List.of(0, 7));
    apply(
        new Request(
            Optional.empty(),
            "ada",
            "a \"quote\", \\, \n and é",
            new Command.PutRecordSets(
                List.of(new Command.Put(name("a"), weighted)), List.of(), List.of())));
    apply(
        new Command.DeleteRecordSets(
            List.of(new Command.Deletion(name("a"), Optional.empty())), List.of(), List.of()));

    List<AuditEntry> entries = page(all()).getEntriesList();

    assertThat(entries.get(1).getReason()).isEqualTo("a \"quote\", \\, \n and é");
    assertThat(entries.get(1).getChanges(0).getAfter().getRecordSets(0).getWeightsList())
        .containsExactly(0, 7);
    assertThat(entries.get(2).getMentions(0).getRefusedBy()).isEqualTo("never-empty");
    assertThat(entries.get(2).getRefusalDetailsList())
        .isNotEmpty()
        .isEqualTo(AuditMessages.entry(state.audit().entries().get(3L)).getRefusalDetailsList());
    assertThat(lines())
        .hasSize(3)
        .zipSatisfy(
            entries,
            (line, entry) ->
                assertThatCode(() ->
                        assertThat(JsonParser.parseString(line))
                            .isEqualTo(JsonParser.parseString(JsonFormat.printer().print(entry))))
                    .doesNotThrowAnyException());
  }

  @Test
  void findsEachNameOfALargeEntryAndGroupsThoseThatChangeAlike() throws IOException {
    putMany(2_500);
    put("n999", 9);

    assertThat(read(about("n999"))).containsExactly("2", "3");
    assertThat(read(about("n0"))).containsExactly("2");
    assertThat(read(about("n2500"))).isEmpty();
    assertThat(read(all())).containsExactly("1", "2", "3");
    AuditEntry large = page(all()).getEntries(1);
    assertThat(large.getChangedNameCount()).isEqualTo(2_500);
    assertThat(large.getNamesLeftOut()).isTrue();
    assertThat(large.getChangesList()).map(JournalChange::getNamesCount).containsExactly(1_000);
    assertThat(page(about("n0").addNames("n999.example.")).getEntries(0).getChangesList())
        .flatMap(JournalChange::getNamesList)
        .containsExactly("n0.example.", "n999.example.");
    assertThat(lines()).hasSize(5);
  }

  @Test
  void aPlainPutHasTheSameLineAsByTheGeneralWay() throws IOException {
    RecordSet two = new RecordSet(RecordType.A, 60, List.of(address(1), address(2)), List.of());
    apply(
        new Request(
            Optional.empty(),
            "ada",
            "\"é\"",
            new Command.PutRecordSets(
                List.of(new Command.Put(name("a"), two)), List.of(), List.of())));
    for (int octet = 0; octet < 256; octet++) {
      Rdata text =
          RdataText.parse(
              RecordType.TXT,
              "\"%s\\%03dbcd\" \"\" \"e\"".formatted("a".repeat(octet % 13), octet));
      apply(
          new Command.PutRecordSets(
              List.of(new Command.Put(name("a"), RecordSet.of(RecordType.TXT, 60, text))),
              List.of(),
              List.of()));
    }

    List<String> quick = lines();
    journal.close();
    JournalWriter general = new JournalWriter(options("general"));
    for (Replica.Step step : log) {
      Entries.write(step, general);
    }
    general.flush();
    journal = open("general");

    assertThat(log).filteredOn(it -> PlainPut.of(it).isPresent()).hasSize(257);
    assertThat(quick).isEqualTo(lines());
  }

  @Test
  void selectsByTimeWordsAndSubtree() {
    put("a", 1);
    put("x.y.a", 2);
    put("ba", 3);
    put("a", 1);

    assertThat(read(all().setSince(time(3)).setUntil(time(4)))).containsExactly("3", "4");
    assertThat(read(all().addWords("ADA").addWords("192.0.2.3"))).containsExactly("4");
    assertThat(read(all().addWords("caller"))).isEmpty();
    assertThat(read(all().setUnder("a.example.").setChangesOnly(true))).containsExactly("2", "3");
    assertThat(read(all().setUnder("y.a.example."))).containsExactly("3");
    assertThat(read(about("a"))).containsExactly("2", "5");
  }

  @Test
  void aDeletedZoneTakesItsNamesAlong() {
    put("a", 1);
    DomainName apex = DomainName.of("example.");
    apply(
        new Command.GrantOverride(
            List.of("zone-not-empty"), List.of(apex), Duration.ofHours(1), 1));
    apply(new Command.DeleteZone(apex, List.of(1L)));

    AuditEntry last = page(about("a").setNewestFirst(true)).getEntries(0);

    assertThat(last.getDeletedZone()).isEqualTo("example.");
    assertThat(last.getChanges(0).getBefore().getRecordSets(0).getValuesList())
        .containsExactly("192.0.2.1");
    assertThat(last.getChanges(0).getAfter()).isEqualTo(NameContents.getDefaultInstance());
  }

  @Test
  void writesNoTokens() throws IOException {
    Digest hash = Digest.ofContent(new byte[] {1});
    apply(
        new Command.AddToken(
            "0123456789abcdef",
            new Principal("bob"),
            hash,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
    Gate gate = new Gate(Gate.Kind.HTTP, "http://127.0.0.1/ok?token=hidden", "");
    apply(
        new Command.SetRollOutPolicy(
            DomainName.of("example."),
            Optional.of(new RollOutPolicy(List.of(10, 100), Duration.ofMinutes(1), gate))));

    assertThat(String.join("\n", lines()))
        .contains("AddToken", "http://127.0.0.1/ok?...")
        .doesNotContain("hidden", hash.toString());
  }

  @Test
  void theReplayOfTheLogMendsFilesThatEndAnywhere() throws IOException {
    put("a", 1);
    putMany(2_100);
    put("a", 2);
    List<String> whole = lines();

    for (int tenths = 0; tenths <= 10; tenths++) {
      for (Function<Segment, Path> which :
          List.<Function<Segment, Path>>of(Segment::data, Segment::index)) {
        journal.close();
        try (RandomAccessFile file =
            new RandomAccessFile(which.apply(segments().getLast()).toFile(), "rw")) {
          file.setLength(file.length() * tenths / 10);
        }
        restart(log);

        assertThat(lines()).isEqualTo(whole);
        assertThat(read(about("a"))).containsExactly("2", "4");
      }
    }
  }

  @Test
  void aSnapshotLeavesAMarkedGapThatOnlyItsSpanOfTimeShows() throws IOException {
    missEntriesThreeAndFour();

    assertThat(read(about("a"))).containsExactly("2", "3-4 CAUSE_SNAPSHOT", "5");
    assertThat(read(about("a").setSince(time(5)))).containsExactly("5");
    assertThat(read(about("a").setUntil(time(2)))).containsExactly("2");
    assertThat(lines().get(2)).contains("\"firstSequence\":\"3\"", "CAUSE_SNAPSHOT");
    assertThat(page(all()).getEntriesList())
        .map(AuditEntry::getChangesUnknown)
        .containsExactly(false, false, true, true, false);
  }

  @Test
  void otherNodesFillAGapAsFarAsTheyCan() {
    missEntriesThreeAndFour();
    others.add(_ -> {
      throw Status.UNAVAILABLE.asRuntimeException();
    });
    try (Journal behind = open("behind");
        Journal late = open("late")) {
      join(behind, log.subList(0, 3));
      assertThat(read(about("a"))).containsExactly("2", "3", "4-4 CAUSE_SNAPSHOT", "5");

      join(late, log.subList(3, 5));
      assertThat(read(about("a"))).containsExactly("2", "3", "4", "5");
    }
  }

  @Test
  void aRestoreIsAGapBetweenTheEntriesOfTheAuditLog() {
    journal.close();
    state = Restoration.of(state, 1_000, "ada", "");
    journal = open("restored");
    journal.begin(state);
    assertThat(read(all())).containsExactly("1", "2-1000 CAUSE_RESTORED", "1001");

    put("a", 1);
    assertThat(read(about("a")))
        .containsExactly("1-1 CAUSE_SNAPSHOT", "2-1001 CAUSE_RESTORED", "1002");
  }

  @Test
  void theGapOfARestoreLastsUntilTheFirstEntryOfTheNewCluster() {
    put("a", 1);
    Instant backup = now;
    restore();
    Instant lost = backup.plusSeconds(3_600);
    ReadJournalRequest.Builder fromLost = all().setSince(TimeMessages.message(lost));

    assertThat(read(fromLost)).containsExactly("3-1001 CAUSE_RESTORED");
    assertThat(explain("a", lost).getUncertain()).isTrue();

    now = backup.plus(Duration.ofDays(1));
    put("b", 1);
    Instant first = now;
    now = now.plusSeconds(60);
    put("b", 2);

    assertThat(read(fromLost)).containsExactly("3-1001 CAUSE_RESTORED", "1003", "1004");
    assertThat(page(fromLost).getGaps(0).getUntil())
        .isEqualTo(TimeMessages.message(first.plusMillis(1)));
    assertThat(explain("a", lost).getSummary()).startsWith("The audit log does not show");
    assertThat(explain("a", lost).getWarnings(0)).contains("restored from a backup");
    assertThat(explain("a", backup.minusMillis(1)).getUncertain()).isTrue();
    assertThat(explain("a", first.plusSeconds(1)).getSummary())
        .contains("A answered with 192.0.2.1");

    state = state.with(new AuditLog(RecentValues.empty(), state.audit().last()));
    assertThat(explain("a", lost).getUncertain()).as("without the audit log").isTrue();
  }

  @Test
  void theGapOfARestoreIsLongerThanTheFilesOfAnEarlierReleaseSay() throws IOException {
    put("a", 1);
    Instant lost = now.plusSeconds(3_600);
    restore();
    journal.close();
    JournalWriter earlier = new JournalWriter(options("earlier"));
    earlier.skipTo(Block.Position.lastOf(state.audit()), JournalGap.Cause.CAUSE_SNAPSHOT);
    journal = open("earlier");
    now = now.plus(Duration.ofDays(1));
    put("b", 1);

    assertThat(explain("a", lost).getUncertain()).isTrue();
    copy(journal);
    state = state.with(new AuditLog(RecentValues.empty(), state.audit().last()));
    assertThat(explain("a", lost).getUncertain()).as("without the audit log").isTrue();
    assertThat(data).isDirectoryNotContaining("glob:**/journal-until-*");
  }

  @Test
  void aLeapOfTheStoresTimeOrOfTheTimesOfFilesDeletesNothing() throws IOException {
    put("a", 1);
    for (int days : List.of(2, 365)) {
      journal.awaitWritten(state.audit().last());
      now = now.plus(Duration.ofDays(days));
      put("a", log.size());
    }
    journal.awaitWritten(4);
    for (Segment segment : segments()) {
      Files.setLastModifiedTime(segment.data(), FileTime.fromMillis(1_000));
    }
    restart(log);
    put("a", 9);
    assertThat(read(about("a"))).containsExactly("2", "3", "4", "5");

    // The leap counts for 11 days, so 80 more days expire the oldest file.
    for (int i = 0; i < 16; i++) {
      now = now.plus(Duration.ofDays(5));
      put("b", i);
      journal.awaitWritten(state.audit().last());
    }
    journal.close();
    assertThat(read(about("a"))).containsExactly("1-2 CAUSE_NOT_KEPT", "3", "4", "5");
  }

  @Test
  void aNewNodeCopiesTheSameLinesFromWhicheverMemberHasThemAndOnlyOnce() throws IOException {
    put("a", 1);
    putMany(2_500);
    now = now.plus(Duration.ofDays(2));
    IntStream.range(2, 6).forEach(i -> put("a", i));
    List<String> whole = lines();
    try (Journal early = open("early");
        Journal late = open("late")) {
      others.add(_ -> {
        throw Status.UNIMPLEMENTED.asRuntimeException();
      });
      join(late, log.subList(4, 7));
      early.add(log.get(1));
      early.add(log.get(2));
      early.add(log.get(3));
      join(early, log.subList(6, 7));
      becomeNewNode();

      assertThat(copy(journal)).isEmpty();
    }
    others.replaceAll(_ -> JournalTest::silent);

    assertThat(lines().subList(1, whole.size())).isEqualTo(whole.subList(1, whole.size()));
    assertThat(read(about("n2499"))).containsExactly("1-1 CAUSE_SNAPSHOT", "3");
    journal.close();
    journal = open("new");
    put("a", 9);
    assertThat(copy(journal)).isEmpty();
    assertThat(read(about("a")))
        .containsExactly("1-1 CAUSE_SNAPSHOT", "2", "4", "5", "6", "7", "8");
  }

  @Test
  void aCopyThatIsStoppedWhileItsSegmentWaitsCausesNoLoss() {
    put("a", 1);
    put("a", 2);
    try (Journal old = open("old")) {
      join(old, log);
      old.awaitWritten(state.audit().last());
      becomeNewNode();
      journal.awaitWritten(state.audit().last());
      JournalReader.Member stopping =
          request -> {
            ReadJournalResponse page = others.getFirst().read(request);
            Thread.currentThread().interrupt();
            return page;
          };
      List<JournalCopy.Peer> peers = List.of(new JournalCopy.Peer("n0", stopping));
      JournalCopy copy = new JournalCopy(journal, () -> Optional.of(peers), () -> state.audit());
      CompletableFuture<Long> space = new CompletableFuture<>();
      spareBytes = space::join;

      try {
        await().atMost(TestTimeouts.WAIT).until(() -> space.getNumberOfDependents() == 2);
        assertThatThrownBy(copy::attempt).isInstanceOf(InterruptedException.class);
      } finally {
        space.complete(1L << 40);
      }
      journal.close();
    }

    assertThat(journal.losses()).isZero();
  }

  @Test
  void anInterruptedCopyIsReportedAndResumesAfterARestart() throws IOException {
    for (int i = 0; i < 6; i++) {
      now = now.plus(Duration.ofDays(2));
      put("a", i);
    }
    List<String> whole = lines();
    try (Journal old = open("old")) {
      join(old, log);
      JournalReader.Member member = others.getFirst();
      others.set(
          0,
          request ->
              request.getBeforeSequence() > 5
                  ? member.read(request.toBuilder().setLimit(1).build())
                  : silent(request));
      journal.close();
      journal = open("new");
      List.of(log.getFirst(), log.getLast()).forEach(journal::add);

      JournalCopyStatus failing = copy(journal).orElseThrow();

      assertThat(failing.getMissingEntries()).isEqualTo(3);
      assertThat(failing.getProblem()).startsWith("n0 does not answer");
      assertThat(read(about("a").setOwnFilesOnly(true)))
          .containsExactly("2-4 CAUSE_SNAPSHOT", "5", "6", "7");
      journal.close();
      journal = open("new");
      journal.add(log.getLast());
      others.set(0, member);
      assertThat(copy(journal)).isEmpty();
    }
    assertThat(lines()).isEqualTo(whole);
  }

  @Test
  void aCrashInTheMiddleOfAnInsertShowsNoEntryTwice() throws IOException {
    IntStream.range(0, 5).forEach(i -> put("a", i));
    List<String> whole = lines();
    try (Journal old = open("old")) {
      join(old, log);
      journal.close();
      journal = open("new");
      List.of(log.get(0), log.get(1), log.get(4), log.get(5)).forEach(journal::add);
      journal.awaitWritten(6);
      Segment split = segments().getFirst();
      byte[] lines = Files.readAllBytes(split.data());
      byte[] index = Files.readAllBytes(split.index());
      copy(journal);
      journal.close();
      Files.write(split.data(), lines);
      Files.write(split.index(), index);
      assertThat(read(all().setOwnFilesOnly(true))).containsExactly("1", "2", "3", "4", "5", "6");

      segments().get(1).delete();
      assertThat(read(all().setOwnFilesOnly(true)))
          .containsExactly("1", "2", "3-4 CAUSE_SNAPSHOT", "5", "6");
      journal = open("new");
      journal.add(log.getLast());
      assertThat(copy(journal)).isEmpty();
    }
    assertThat(lines()).isEqualTo(whole);
  }

  @Test
  void theCopyKeepsTheNewestEntriesThatFitAndThenEnds() throws IOException {
    for (int i = 0; i < 30; i++) {
      now = now.plus(Duration.ofDays(2));
      put("a", i);
    }
    try (Journal old = open("old")) {
      join(old, log);
      maxBytes = 4_000;
      becomeNewNode();

      assertThat(copy(journal)).isEmpty();
    }

    assertThat(segments().stream().mapToLong(Segment::bytes).sum()).isBetween(3_000L, maxBytes);
    assertThat(read(about("a").setOwnFilesOnly(true)))
        .endsWith("29", "30", "31")
        .first()
        .asString()
        .matches("1-\\d+ CAUSE_NOT_KEPT");
  }

  @Test
  void aLargeEntryComesFromAMemberOfAnEarlierReleaseWholeOrNotAtAll() {
    putMany(2_500);
    put(IntStream.range(0, 20_000).mapToObj(i -> "m".repeat(55) + i), 1);
    put("a", 1);
    try (Journal old = open("old")) {
      join(old, log);
      JournalReader.Member upgraded = others.getFirst();
      others.set(0, request -> upgraded.read(request.toBuilder().clearLine().build()));
      becomeNewNode();

      assertThat(copy(journal).orElseThrow().getProblem())
          .startsWith("n0 cannot send all names of entry 3; upgrade n0");
      assertThat(read(about("n999").setOwnFilesOnly(true)))
          .containsExactly("2", "3-3 CAUSE_SNAPSHOT");
      assertThat(page(all().setOwnFilesOnly(true)).getEntries(1).getNamesLeftOut()).isTrue();

      others.set(0, upgraded);
      assertThat(copy(journal)).isEmpty();
      assertThat(read(about("m".repeat(55) + 9_999).setOwnFilesOnly(true))).containsExactly("3");
    }
  }

  @Test
  void aFullQueueDropsStepsInsteadOfWaiting() {
    queueBytes = 5_000;
    journal.close();
    CompletableFuture<Long> disk = new CompletableFuture<>();
    spareBytes = disk::join;
    restart(List.of());

    IntStream.range(0, 10).forEach(i -> put("a", i));
    disk.complete(1L << 40);

    assertThat(read(about("a"))).containsExactly("2", "3", "4-11 CAUSE_OVERLOAD");
    assertThat(journal.warning()).hasValueSatisfying(it -> assertThat(it).contains("faster"));
    put("a", 99);
    assertThat(read(about("a"))).endsWith("12");
    ahead = Duration.ofMinutes(11);
    assertThat(journal.warning()).isEmpty();
  }

  @Test
  void givesItsSpaceToTheStoreAndGoesOnWhenThereIsSomeAgain() throws IOException {
    assertThat(lines()).hasSize(1);
    spareBytes = () -> -1_000_000;
    put("a", 1);
    await().atMost(TestTimeouts.WAIT).until(() -> journal.warning().isPresent());
    assertThat(lines()).isEmpty();

    spareBytes = () -> 1L << 40;
    await().atMost(TestTimeouts.WAIT).until(() -> journal.warning().isEmpty());
    put("a", 2);

    assertThat(read(about("a"))).containsExactly("1-2 CAUSE_NOT_WRITTEN", "3");
    assertThat(journal.losses()).isOne();
  }

  @Test
  void aFailingWriteIsReportedAndBecomesAGap() throws IOException {
    assertThat(lines()).hasSize(1);
    Path away = Files.move(journal.directory(), data.resolve("away"));
    Files.createSymbolicLink(journal.directory(), data.resolve("back"));
    put("a", 1);
    journal.awaitWritten(2);
    assertThat(journal.warning())
        .hasValueSatisfying(it -> assertThat(it).contains("cannot be written"));

    Files.move(away, data.resolve("back"));
    await().atMost(TestTimeouts.WAIT).until(() -> journal.warning().isEmpty());
    put("a", 2);

    assertThat(read(all().setOwnFilesOnly(true)))
        .containsExactly("1", "2-2 CAUSE_NOT_WRITTEN", "3");
  }

  @Test
  void damagedAndDeletedFilesAreGapsButASearchReadsOnlyTheBlocksOfItsName() throws IOException {
    for (String label : List.of("a", "b", "a", "a")) {
      journal.awaitWritten(state.audit().last());
      now = now.plus(Duration.ofDays(2));
      put(label, log.size());
    }
    journal.close();
    List<Segment> segments = segments();
    Files.write(segments.get(2).data(), new byte[1_000]);
    segments.get(3).delete();

    assertThat(read(about("b"))).containsExactly("3-3 CAUSE_DAMAGED", "4-4 CAUSE_DAMAGED");
    assertThat(read(about("a"))).containsExactly("2", "4-4 CAUSE_DAMAGED", "5");
  }

  @Test
  void deletesTheOldestFilesBySizeAndByAge() throws IOException {
    maxBytes = 4_000;
    restart(log);
    for (int i = 0; i < 30; i++) {
      put("a", i);
      journal.awaitWritten(state.audit().last());
    }

    assertThat(segments().stream().mapToLong(Segment::bytes).sum()).isBetween(3_000L, maxBytes);
    assertThat(read(about("a")))
        .endsWith("30", "31")
        .first()
        .asString()
        .matches("1-\\d+ CAUSE_NOT_KEPT");
    ahead = Duration.ofDays(91);
    journal.close();
    assertThat(read(about("a"))).containsExactly("1-31 CAUSE_NOT_KEPT");
  }

  @Test
  void putsAsideTheFilesOfAStoreWhoseDataWasDeleted() {
    put("a", 1);
    restart(List.of());
    state = State.EMPTY;
    createZone("example.");
    put("b", 1);

    assertThat(read(about("b"))).containsExactly("2");
    assertThat(read(about("a"))).isEmpty();
    assertThat(data).isDirectoryContaining("glob:**/journal-until-*");
  }

  private void missEntriesThreeAndFour() {
    IntStream.range(0, 4).forEach(i -> put("a", i));
    journal.close();
    journal = open("follower");
    State snapshot = log.get(3).after();
    List.of(log.get(0), log.get(1), new Replica.Step(snapshot, snapshot, List.of()), log.get(4))
        .forEach(journal::add);
  }

  private void restore() {
    journal.close();
    state = Restoration.of(state, 1_000, "ada", "");
    journal = open("restored");
    journal.add(new Replica.Step(state, state, List.of()));
    journal.begin(state);
  }

  /// Continues with a node that has got all but the last entry in a snapshot.
  private void becomeNewNode() {
    journal.close();
    journal = open("new");
    journal.add(log.getLast());
  }

  /// Makes one attempt to copy from `others`, and returns what is left.
  private Optional<JournalCopyStatus> copy(Journal into) {
    into.awaitWritten(state.audit().last());
    List<JournalCopy.Peer> peers =
        IntStream.range(0, others.size())
            .mapToObj(i -> new JournalCopy.Peer("n" + i, others.get(i)))
            .toList();
    JournalCopy copy = new JournalCopy(into, () -> Optional.of(peers), () -> state.audit());
    assertThatCode(copy::attempt).doesNotThrowAnyException();
    return copy.status();
  }

  private static ReadJournalResponse silent(ReadJournalRequest request) {
    throw Status.UNAVAILABLE.withDescription(request.toString()).asRuntimeException();
  }

  private ExplainResponse explain(String label, Instant time) {
    var query =
        dev.holdfast.server.explain.Query.of(
            ExplainRequest.newBuilder().setName(label + ".example.").setType("A").build(),
            GeoIpTable.none(),
            DnsClients.UNRESTRICTED);
    return new Explanation(state, "ada", query)
        .ofPast(new JournalReader(journal, () -> others), time)
        .build();
  }

  private void join(Journal other, List<Replica.Step> steps) {
    steps.forEach(other::add);
    others.add(
        request -> new JournalReader(other, List::of).page(steps.getLast().after(), request));
  }

  private Journal open(String directory) {
    return new Journal(options(directory));
  }

  private Journal.Options options(String directory) {
    return new Journal.Options(
        data.resolve(directory),
        Duration.ofDays(90),
        maxBytes,
        queueBytes,
        () -> spareBytes.getAsLong(),
        () -> System.nanoTime() + ahead.toNanos());
  }

  private void restart(List<Replica.Step> replayed) {
    journal.close();
    journal = open("journal");
    replayed.forEach(journal::add);
  }

  private void createZone(String apex) {
    DomainName server = DomainName.of("ns.test.");
    apply(
        new Command.CreateZone(
            DomainName.of(apex),
            new Soa(60, server, server, 1, 1, 1, 1),
            Serial.FIRST,
            RecordSets.of(RecordSet.of(RecordType.NS, 60, Rdata.of(server.toWire())))));
  }

  private void put(String label, int host) {
    put(Stream.of(label), host);
  }

  private void putMany(int count) {
    put(IntStream.range(0, count).mapToObj(i -> "n" + i), 1);
  }

  private void put(Stream<String> labels, int host) {
    apply(
        new Command.PutRecordSets(
            labels
                .map(it -> new Command.Put(name(it), RecordSet.of(RecordType.A, 60, address(host))))
                .toList(),
            List.of(),
            List.of()));
  }

  private void apply(Command command) {
    apply(Request.of("ada", command));
  }

  private void apply(Request request) {
    now = now.plusSeconds(1);
    log.add(Replica.Step.of(state, request, Protocol.apply(state, request, now)));
    state = log.getLast().after();
    journal.add(log.getLast());
  }

  private static DomainName name(String label) {
    return DomainName.of(label + ".example.");
  }

  private static Rdata address(int host) {
    return RdataText.parse(RecordType.A, "192.0.2." + host);
  }

  private static Timestamp time(int sequence) {
    return Timestamps.fromMillis(START.plusSeconds(sequence).toEpochMilli());
  }

  private static ReadJournalRequest.Builder all() {
    return ReadJournalRequest.newBuilder();
  }

  private static ReadJournalRequest.Builder about(String label) {
    return all().addNames(name(label).toString());
  }

  private ReadJournalResponse page(ReadJournalRequest.Builder request) {
    return new JournalReader(journal, () -> others).page(state, request.build());
  }

  /// The sequences and gaps, which must be the same in both directions and for any size of pages.
  private List<String> read(ReadJournalRequest.Builder request) {
    List<String> found = pages(request.clone());
    assertThat(pages(request.clone().setLimit(1))).isEqualTo(found);
    assertThat(pages(request.clone().setLimit(2).setNewestFirst(true))).isEqualTo(found.reversed());
    return found;
  }

  private List<String> pages(ReadJournalRequest.Builder request) {
    List<String> found = new ArrayList<>();
    ReadJournalResponse page = page(request);
    JournalOrder.forEach(
        page,
        request.getNewestFirst(),
        entry -> found.add(Long.toString(entry.getSequence())),
        gap ->
            found.add(gap.getFirstSequence() + "-" + gap.getLastSequence() + " " + gap.getCause()));
    long next = page.getContinueFrom();
    if (next != 0) {
      found.addAll(
          pages(
              request.getNewestFirst()
                  ? request.setBeforeSequence(next)
                  : request.setAfterSequence(next)));
    }
    return found;
  }

  private List<Segment> segments() throws IOException {
    return Segment.allIn(journal.directory());
  }

  /// The files as `zcat` reads them.
  private List<String> lines() throws IOException {
    journal.awaitWritten(state.audit().last());
    List<String> lines = new ArrayList<>();
    for (Segment segment : segments()) {
      try (InputStream in = new GZIPInputStream(Files.newInputStream(segment.data()))) {
        new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().forEach(lines::add);
      }
    }
    return lines;
  }
}
