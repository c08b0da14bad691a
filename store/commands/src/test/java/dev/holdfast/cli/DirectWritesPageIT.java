package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dev.holdfast.contract.CallMetadata;
import dev.holdfast.server.TestCluster;
import dev.holdfast.server.TestNodeFile;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.testing.Transcript;
import dev.holdfast.v1.RecordSetServiceGrpc;
import dev.holdfast.v1.WatchRecordSetsResponse;
import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: each example of the page on direct writes prints what the page shows.
///
/// The node is a new one, so that it allocates the generations that the page's requests name.
/// Debian has no package of grpcurl, so a plain gRPC channel sends those requests.
@Tag("thorough")
class DirectWritesPageIT {

  private static final Path PAGE = Path.of("../../docs/reference/direct-writes.md");

  /// The principal of the certificate that `holdfast up` creates.
  private static final String PRINCIPAL = "operator";

  private static final Pattern GRPCURL =
      Pattern.compile("(?s)grpcurl -d (?:'(.*)'|@) \\$NODE (\\S+)(?: <<'END'\n(.*)\nEND)?");
  private static final Pattern NEW_FILE = Pattern.compile("(?s)cat > (\\S+) <<'END'\n(.*)\nEND");
  private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");

  /// The node's own changes count as revisions too.
  private static final Pattern REVISION = Pattern.compile("(?<=revision |\"revision\": \")\\d+");

  private final TestCluster cluster = TestCluster.start(TestNodeFile.single());
  private final String address = cluster.grpcAddresses().getFirst();
  private final ManagedChannel channel =
      Grpc.newChannelBuilder(address, InsecureChannelCredentials.create())
          .intercept(MetadataUtils.newAttachHeadersInterceptor(principal()))
          .build();

  @TempDir Path directory;

  private static Metadata principal() {
    Metadata headers = new Metadata();
    headers.put(CallMetadata.CALLER, PRINCIPAL);
    return headers;
  }

  @AfterEach
  void stop() {
    channel.shutdownNow();
    cluster.close();
  }

  @Test
  void everyExamplePrintsWhatThePageShows() throws IOException {
    String page = Files.readString(PAGE);
    List<Transcript> steps = Transcript.in(REVISION.matcher(page).replaceAll("..."));
    assertThat(steps)
        .isNotEmpty()
        .hasSameSizeAs(page.lines().filter(line -> line.startsWith("$ ")).toList());

    for (Transcript step : steps) {
      String printed = run(step);
      assertThat(step.shows(printed))
          .withFailMessage(
              "$ %s%nThe page shows:%n%s%nThe command printed:%n%s",
              step.command(), step.output(), printed)
          .isTrue();
    }
  }

  private String run(Transcript step) throws IOException {
    Matcher file = NEW_FILE.matcher(step.command());
    if (file.matches()) {
      Files.writeString(directory.resolve(file.group(1)), file.group(2));
      return "";
    }
    Matcher call = GRPCURL.matcher(step.command());
    if (call.matches()) {
      return grpcurl(call.group(2), call.group(1) == null ? call.group(3) : call.group(1));
    }
    assertThat(step.command()).startsWith("holdfast ");
    Cli result = holdfast(step);
    return result.err() + result.out();
  }

  private Cli holdfast(Transcript step) {
    String[] typed =
        WORD.matcher(step.command())
            .results()
            .skip(1)
            .map(word -> word.group(1) == null ? word.group() : word.group(1))
            .map(word -> word.endsWith(".json") ? directory.resolve(word).toString() : word)
            .toArray(String[]::new);
    String[] arguments = Cli.with(typed, "--server", address, "--caller", PRINCIPAL);
    if (!typed[1].equals("watch")) {
      return Cli.run(arguments);
    }
    String lastLine = step.output().lines().toList().getLast();
    try (RunningCli watch = new RunningCli(arguments)) {
      watch.awaitOutput(lastLine.substring(lastLine.indexOf("generation")));
      return watch.stop();
    }
  }

  /// Prints the responses or the error as grpcurl does, and ends a watch at its first bookmark.
  @SuppressWarnings("unchecked")
  private String grpcurl(String name, String json) throws IOException {
    var method =
        (MethodDescriptor<Message, Message>)
            RecordSetServiceGrpc.getServiceDescriptor().getMethods().stream()
                .filter(it -> it.getFullMethodName().equals(name))
                .findFirst()
                .orElseThrow();
    Message.Builder request =
        ((PrototypeMarshaller<Message>) method.getRequestMarshaller())
            .getMessagePrototype().toBuilder();
    JsonFormat.parser().merge(json, request);
    CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(TestTimeouts.WAIT);
    StringBuilder printed = new StringBuilder();
    try {
      Iterator<Message> responses =
          ClientCalls.blockingServerStreamingCall(channel, method, options, request.build());
      while (responses.hasNext()) {
        Message response = responses.next();
        printed.append(JsonFormat.printer().preservingProtoFieldNames().print(response));
        if (response instanceof WatchRecordSetsResponse event && event.getEndpointsCount() == 0) {
          break;
        }
      }
      return printed.toString();
    } catch (StatusRuntimeException failed) {
      Status status = failed.getStatus();
      return "ERROR:\n  Code: %s\n  Message: %s\n"
          .formatted(camelCase(status.getCode()), status.getDescription());
    }
  }

  private static String camelCase(Status.Code code) {
    return Stream.of(code.name().split("_"))
        .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
        .collect(Collectors.joining());
  }
}
