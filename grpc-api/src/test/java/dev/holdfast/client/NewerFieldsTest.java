package dev.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.Variant;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Goal: no node gets a field that it would silently ignore.
class NewerFieldsTest {
  private static final Path RELEASED =
      Path.of("../store/cli/src/test/resources/dev/holdfast/cli/released");
  private static final RecordSet VARIED =
      RecordSet.newBuilder().addVariants(Variant.newBuilder().addPlaces("EU")).build();
  private static final PutRecordSetsRequest PUT =
      PutRecordSetsRequest.newBuilder().addRecordSets(VARIED).build();

  private final FakeCluster cluster = FakeCluster.ledBy(2);
  private final HoldfastClient client = cluster.client();

  @AfterEach
  void stop() {
    client.close();
    cluster.close();
  }

  private static void support(FakeNode node, int format) {
    node.onStatus =
        (_, caller) ->
            FakeNode.reply(
                caller,
                node.status().toBuilder()
                    .setFormatVersion(5)
                    .setNewestFormatVersion(format)
                    .build());
  }

  @Test
  void sendsANewerFieldOnlyAfterTheUpgrade() {
    cluster.nodes.forEach(node -> support(node, 5));
    var plan = List.of(PlannedEndpoint.newBuilder().setName("a.").addRecordSets(VARIED).build());

    assertThatThrownBy(() -> client.recordSets().put(PUT))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("'variants' needs format version 6");
    assertThat(cluster.tries).isEmpty();
    assertThatThrownBy(() -> client.plans().submit("a test", () -> plan))
        .hasMessageContaining("format-not-yet");
    client.recordSets().put(PUT.toBuilder().setRecordSets(0, RecordSet.newBuilder()).build());

    cluster.nodes.forEach(node -> support(node, 6));
    assertThat(client.recordSets().put(PUT).getGeneration()).isPositive();
  }

  @Test
  void checksTheLeaderToWhichANodeWouldForward() {
    cluster.nodes.forEach(node -> support(node, 6));
    client.recordSets().put(PUT);

    cluster.elect(1);
    support(cluster.leader(), 5);

    assertThatThrownBy(() -> client.recordSets().put(PUT))
        .hasMessageContaining("node node-1 runs an older release");
    assertThat(cluster.changes()).isEqualTo(1);
  }

  @Test
  void listsEveryFieldThatAReleaseWouldIgnore() throws Exception {
    Set<String> newer = new TreeSet<>();
    String api = "";
    for (String addedByRelease : Files.readString(RELEASED.resolve("api.txt")).split("\n# ")) {
      api += addedByRelease + "\n";
      Set<Descriptor> seen = new HashSet<>();
      Matcher requests = Pattern.compile("holdfast\\.v1\\.\\w+Request\\b").matcher(api);
      while (requests.find()) {
        Object type =
            Class.forName("dev." + requests.group()).getMethod("getDescriptor").invoke(null);
        addUnknown((Descriptor) type, api, seen, newer);
      }
    }

    assertThat(NewerFields.FORMATS.keySet()).containsExactlyInAnyOrderElementsOf(newer);
  }

  private static void addUnknown(
      Descriptor type, String api, Set<Descriptor> seen, Set<String> unknown) {
    if (!type.getFullName().startsWith("holdfast.") || !seen.add(type)) {
      return;
    }
    for (FieldDescriptor field : type.getFields()) {
      if (!api.contains(field.getFullName() + " = ")) {
        unknown.add(field.getFullName());
      } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
        addUnknown(field.getMessageType(), api, seen, unknown);
      }
    }
  }
}
