package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.record.RecordSets;
import dev.holdfast.replica.consistency.Alarm;
import dev.holdfast.replica.consistency.ConsistencyCheck;
import dev.holdfast.replica.storage.StorageException;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A member whose copy differs from the majority's takes itself out of service. Without a majority
/// all members raise an alarm.
@Tag("thorough")
class DivergenceTest {

  private static final int VALUE = 0x0a63_1f27;

  @TempDir Path directory;
  private Cluster cluster;
  private String odd;

  @BeforeEach
  void start() {
    cluster = Cluster.startThree(directory, Cluster.LARGE);
    cluster.submit(Story.createZone(Story.ZONE));
    cluster.submit(Story.put(Story.endpoint(0), VALUE));
    cluster.settle();
    odd = cluster.followers().getFirst();
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void equalCopiesRaiseNoAlarm() {
    long index = cluster.submit(Story.put(Story.endpoint(1), 1)).index();

    await()
        .atMost(TestTimeouts.WAIT)
        .untilAsserted(() ->
            assertThat(cluster.all())
                .allSatisfy(replica -> {
                  ConsistencyCheck checkup = replica.checkup();
                  assertThat(checkup.comparedIndex()).isGreaterThanOrEqualTo(index);
                  assertThat(checkup.differing()).isEmpty();
                  assertThat(checkup.alarms()).isEmpty();
                }));
    assertThat(cluster.halts).isEmpty();
  }

  @Test
  void aMemberWhoseCopyDiffersTakesItselfOutOfService() throws IOException {
    cluster.stop(odd);
    changeInLog(odd);
    cluster.start(odd);

    awaitOutOfService();
    assertThat(cluster.halts)
        .allSatisfy(halt ->
            assertThat(halt)
                .matches(
                    odd
                        + ": it takes itself out of service: its copy of the store differs from"
                        + " that of n\\d and n\\d at log index \\d+ .*"));
    cluster.stop(odd);
    assertThatThrownBy(() -> cluster.start(odd))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining(
            "node '%s' took itself out of service, because its copy".formatted(odd))
        .hasMessageContaining("see 'A node that lost its data'");
    cluster.submit(Story.put(Story.endpoint(2), 2));
    assertThat(cluster.hashes()).hasSize(1);
  }

  @Test
  void aFullRecountFindsABitFlipInMemory() throws Exception {
    await().atMost(TestTimeouts.WAIT).until(() -> cluster.node(odd).checkup().comparedIndex() >= 0);
    RecordSets contents = cluster.node(odd).applied().state().zones().contents(Story.endpoint(0));
    byte[] block = octetsOf(contents);
    // The last byte of the address, before the number of weights.
    block[block.length - Integer.BYTES - 1] ^= 4;

    awaitOutOfService();
    assertThat(cluster.node(odd).checkup().miscounts()).isPositive();
  }

  @Test
  void copiesThatDifferStopWritesUntilAMajorityAgrees() throws IOException {
    String third = cluster.followers().getLast();
    cluster.stop(third);
    cluster.stop(odd);
    changeInLog(odd);
    cluster.start(odd);

    await()
        .atMost(TestTimeouts.WAIT)
        .untilAsserted(() ->
            assertThat(cluster.all())
                .allSatisfy(replica ->
                    assertThat(replica.checkup().alarms())
                        .extracting(Alarm::kind)
                        .contains(Alarm.Kind.STATE_DIFFERS)));
    assertThat(cluster.halts).isEmpty();
    assertThatThrownBy(() -> cluster.submit(Story.put(Story.endpoint(3), 3)))
        .rootCause()
        .isInstanceOf(AlarmException.class)
        .hasMessageContaining("diverged replicas (state-differs)")
        .hasMessageContaining("no majority of the members agrees");

    cluster.start(third);

    awaitOutOfService();
    cluster.stop(odd);
    await()
        .atMost(TestTimeouts.WAIT)
        .untilAsserted(() -> assertThat(cluster.node(third).checkup().alarms()).isEmpty());
  }

  private void awaitOutOfService() {
    await()
        .atMost(TestTimeouts.WAIT)
        .untilAsserted(() ->
            assertThat(cluster.halts)
                .anyMatch(halt -> halt.startsWith(odd + ": it takes itself out of service")));
  }

  private void changeInLog(String node) throws IOException {
    byte[] value = ByteBuffer.allocate(4).putInt(VALUE).array();
    byte[] other = ByteBuffer.allocate(4).putInt(VALUE + 1).array();
    LogEntryEditor.replace(cluster.directory(node), value, other);
  }

  /// The bytes inside a value, by reflection: it has no accessor for them.
  private static byte[] octetsOf(RecordSets contents) throws ReflectiveOperationException {
    Field octets = RecordSets.class.getDeclaredField("packed");
    octets.setAccessible(true);
    return (byte[]) octets.get(contents);
  }
}
