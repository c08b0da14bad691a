package dev.holdfast.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import dev.holdfast.v1.AccessProto;
import dev.holdfast.v1.AuditProto;
import dev.holdfast.v1.BackupProto;
import dev.holdfast.v1.CleanUpProto;
import dev.holdfast.v1.ClusterProto;
import dev.holdfast.v1.FreezeProto;
import dev.holdfast.v1.GuardProto;
import dev.holdfast.v1.MembershipProto;
import dev.holdfast.v1.OutcomeProto;
import dev.holdfast.v1.OverrideProto;
import dev.holdfast.v1.PlanProto;
import dev.holdfast.v1.RecordSetServiceProto;
import dev.holdfast.v1.SessionServiceProto;
import dev.holdfast.v1.SourceServiceProto;
import dev.holdfast.v1.TargetProto;
import dev.holdfast.v1.ZoneProto;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Goal: the API's page in the documentation matches the API.
class ApiPageTest {

  private static final List<FileDescriptor> FILES =
      List.of(
          ZoneProto.getDescriptor(),
          RecordSetServiceProto.getDescriptor(),
          PlanProto.getDescriptor(),
          CleanUpProto.getDescriptor(),
          OverrideProto.getDescriptor(),
          FreezeProto.getDescriptor(),
          GuardProto.getDescriptor(),
          TargetProto.getDescriptor(),
          AuditProto.getDescriptor(),
          BackupProto.getDescriptor(),
          AccessProto.getDescriptor(),
          OutcomeProto.getDescriptor(),
          ClusterProto.getDescriptor(),
          MembershipProto.getDescriptor(),
          SessionServiceProto.getDescriptor(),
          SourceServiceProto.getDescriptor());

  private static final Pattern EXAMPLE =
      Pattern.compile("grpcurl (?:-max-time \\d+ )?-d '([^']*)' \\$NODE (\\S+)/(\\w+)");

  private final String page = Files.readString(Path.of("../docs/reference/api.md"));

  ApiPageTest() throws IOException {}

  static Stream<MethodDescriptor> methods() {
    return FILES.stream()
        .flatMap(file -> file.getServices().stream())
        .map(ServiceDescriptor::getMethods)
        .flatMap(List::stream);
  }

  @Test
  void everyExampleIsAValidRequest() throws InvalidProtocolBufferException {
    String expanded = page.replace("'$GENERATION'", "5").replace("'$DIGEST'", "AAAA");
    List<MatchResult> examples = EXAMPLE.matcher(expanded).results().toList();

    assertThat(examples)
        .hasSize((int) Pattern.compile("[\n(]grpcurl ").matcher(page).results().count());
    for (MatchResult example : examples) {
      MethodDescriptor method =
          methods()
              .filter(known -> known.getService().getFullName().equals(example.group(2)))
              .filter(known -> known.getName().equals(example.group(3)))
              .findFirst()
              .orElseThrow(() -> new AssertionError("no call " + example.group(3)));
      JsonFormat.parser().merge(example.group(1), DynamicMessage.newBuilder(method.getInputType()));
    }
  }

  @Test
  void thePageHasTheCurrentLimits() {
    assertThat(page)
        .contains("at least every %d seconds".formatted(Limits.BOOKMARK_INTERVAL.toSeconds()))
        .contains("refusals up to %d KiB".formatted(Limits.STATUS_DETAIL_OCTETS >> 10))
        .contains("messages of up to %d MiB".formatted(Limits.INBOUND_OCTETS >> 20));
  }

  @Test
  void thePageAndTheExampleProjectNameThisVersionOfTheLibrary() throws IOException {
    String version =
        Pattern.compile("<version>(.*)</version>")
            .matcher(Files.readString(Path.of("pom.xml")))
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);

    assertThat(Path.of("../docs/reference/api.md"))
        .content()
        .contains("`dev.holdfast:holdfast-grpc-api:" + version + "`");
    assertThat(Path.of("../docs/examples/pom.xml"))
        .content()
        .contains("<version>" + version + "</version>");
  }
}
