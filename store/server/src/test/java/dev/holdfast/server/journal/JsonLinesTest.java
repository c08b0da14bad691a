package dev.holdfast.server.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.JsonFormat;
import dev.holdfast.v1.AuditEntry;
import dev.holdfast.v1.NameContents;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Goal: a line that copies its repeated definitions is the JSON that Protobuf prints.
class JsonLinesTest {

  private static NameContents pooled(int pool) {
    NameContents.Builder contents = NameContents.newBuilder();
    contents.getDefinitionBuilder().addPooledBuilder().addPoolsBuilder().setName("pool-" + pool);
    return contents.build();
  }

  @Test
  void repeatedDefinitionsAreWrittenInFullWhileTheBufferGrows() throws IOException {
    JsonLines lines = new JsonLines();
    for (int changes : List.of(3, 5_000, 3)) {
      AuditEntry.Builder entry = AuditEntry.newBuilder().setCaller("x".repeat(changes));
      for (int i = 0; i < changes; i++) {
        entry.addChangesBuilder().setBefore(pooled(i % 7)).setAfter(pooled(i % 2));
      }
      ByteArrayOutputStream written = new ByteArrayOutputStream();

      lines.add(entry.build());
      lines.moveTo(written);

      assertThat(written.toString(StandardCharsets.UTF_8))
          .isEqualTo(JsonFormat.printer().omittingInsignificantWhitespace().print(entry) + "\n");
    }
  }
}
