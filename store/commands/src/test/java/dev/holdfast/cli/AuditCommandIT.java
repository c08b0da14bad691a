package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import dev.holdfast.v1.AuditEntry;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The audit log by the command, against a real node.
@Tag("thorough")
class AuditCommandIT {

  @BeforeAll
  static void createZone() {
    SharedNode.done("zone", "create", "audit.test.", "--name-server", "ns1.test.");
  }

  private static AuditEntry entry(String line) {
    AuditEntry.Builder entry = AuditEntry.newBuilder();
    try {
      JsonFormat.parser().merge(line, entry);
    } catch (InvalidProtocolBufferException notJson) {
      throw new AssertionError(line, notJson);
    }
    return entry.build();
  }

  private static List<AuditEntry> entries(String... arguments) {
    return SharedNode.done(Cli.with(arguments, "--output", "json")).lines().stream()
        .map(AuditCommandIT::entry)
        .toList();
  }

  @Test
  void printsOneJsonObjectWithAllKeysForEachCommand() {
    SharedNode.done(
        "records", "put", "a.audit.test.", "60", "A", "192.0.2.1", "--reason", "moving in");
    SharedNode.run("records", "delete", "a.audit.test.");

    Cli json = SharedNode.done("audit", "--output", "json");
    List<AuditEntry> last = json.lines().stream().map(AuditCommandIT::entry).toList();
    List<AuditEntry> ours =
        last.stream()
            .filter(entry -> String.join(" ", entry.getSubjectsList()).contains("a.audit.test."))
            .toList();

    assertThat(json.lines())
        .allSatisfy(line ->
            assertThat(line)
                .contains("\"sequence\":\"", "\"at\":\"", "\"revision\":\"", "\"caller\":\"")
                .contains("\"reason\":\"", "\"command\":\"", "\"subjects\":[", "\"accepted\":")
                .contains("\"result\":\"", "\"refusals\":["));
    assertThat(ours)
        .extracting(AuditEntry::getCommand)
        .containsExactly("PutRecordSets", "DeleteRecordSets");
    assertThat(ours.getFirst().getReason()).isEqualTo("moving in");
    assertThat(ours.getFirst().getCaller()).isEqualTo("ada");
    assertThat(ours.getLast().getAccepted()).isFalse();
    assertThat(ours.getLast().getRefusals(0)).contains("never-empty", "a.audit.test.");
    assertThat(last).isSortedAccordingTo((a, b) -> Long.compare(a.getSequence(), b.getSequence()));
  }

  @Test
  void printsCallerCommandAndRefusalAsText() {
    SharedNode.done("records", "put", "b.audit.test.", "60", "A", "192.0.2.1");
    SharedNode.run("records", "delete", "b.audit.test.");

    Cli audit = SharedNode.done("audit", "--since", "10m");

    assertThat(audit.lines())
        .anyMatch(line -> line.matches("\\d+  \\S+Z  ada  PutRecordSets b.audit.test. A: 1 .*"))
        .anyMatch(line -> line.startsWith("    b.audit.test. would have no address left"));
  }

  @Test
  void printsOnlyEntriesAfterTheGivenSequence() {
    SharedNode.done("records", "put", "c.audit.test.", "60", "A", "192.0.2.1");
    long known = entries("audit").getLast().getSequence();
    SharedNode.done("records", "put", "c.audit.test.", "60", "A", "192.0.2.2");

    List<AuditEntry> after = entries("audit", "--since", Long.toString(known));

    assertThat(after).isNotEmpty();
    assertThat(after.getFirst().getSequence()).isEqualTo(known + 1);
    assertThat(after)
        .anySatisfy(entry -> assertThat(entry.getSubjects(0)).isEqualTo("c.audit.test. A"));
  }

  @Test
  void followPrintsNewEntriesAsTheyAreMade() {
    long known = entries("audit").getLast().getSequence();
    try (RunningCli following =
        SharedNode.start(
            "audit", "--since", Long.toString(known - 1), "--follow", "--output", "json")) {
      following.awaitOutput("\"sequence\":\"%d\"".formatted(known));
      SharedNode.done("records", "put", "d.audit.test.", "60", "A", "192.0.2.1");
      following.awaitOutput("d.audit.test. A");

      assertThat(following.stop().lines())
          .map(line -> entry(line).getSequence())
          .startsWith(known, known + 1)
          .isSorted()
          .doesNotHaveDuplicates();
    }
  }

  @Test
  void refusesASequenceBeyondTheLastEntry() {
    Cli run = SharedNode.run("audit", "--since", "999999999");

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("after_sequence: 999999999 is not in 0..");
  }

  @Test
  void refusesAnInvalidStart() {
    Cli run = SharedNode.run("audit", "--since", "yesterday");

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("'yesterday'", "1h30m", "2026-01-31T12:00:00Z");
  }
}
