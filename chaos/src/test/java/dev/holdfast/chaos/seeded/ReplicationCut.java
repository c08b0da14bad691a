package dev.holdfast.chaos.seeded;

import dev.holdfast.testing.mutation.Edit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Cuts a node off from replication without a network namespace: a file names the node, and
/// modified code in the nodes drops every Raft message from it and to it.
///
/// @param file that the nodes read
record ReplicationCut(Path file) {

  private static final String PROPERTY = "seeded.cut";

  static final List<Edit> EDITS =
      List.of(
          SeededBug.edit(
              "replica/src/main/java/dev/holdfast/replica/ratis/RaftPortFilter.java",
              "return raft(call, headers, next);",
              """
              return new org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener
                  .SimpleForwardingServerCallListener<Q>(raft(call, headers, next)) {
                @Override
                public void onMessage(Q message) {
                  if (isLost(message)) {
                    call.request(1);
                  } else {
                    super.onMessage(message);
                  }
                }
              };
              """),
          SeededBug.edit(
              "replica/src/main/java/dev/holdfast/replica/ratis/RaftPortFilter.java",
              "private <Q, R> ServerCall.Listener<Q> raft(",
              """
              private static boolean isLost(Object message) {
                var header = switch (message) {
                  case org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto it -> it.getServerRequest();
                  case org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto it -> it.getServerRequest();
                  default -> org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto.getDefaultInstance();
                };
                var file = java.nio.file.Path.of(System.getProperty("seeded.cut"));
                try {
                  String node = java.nio.file.Files.exists(file) ? java.nio.file.Files.readString(file) : "";
                  return !node.isEmpty()
                      && (header.getRequestorId().toStringUtf8().equals(node)
                          || header.getReplyId().toStringUtf8().equals(node));
                } catch (java.io.IOException healed) {
                  return false;
                }
              }

              private <Q, R> ServerCall.Listener<Q> raft(\
              """));

  static ReplicationCut ofThisProcess() {
    return new ReplicationCut(
        Path.of(
            System.getProperty("java.io.tmpdir"),
            "%s-%d".formatted(PROPERTY, ProcessHandle.current().pid())));
  }

  /// The JVM option that gives the nodes this file.
  String option() {
    return "-D%s=%s".formatted(PROPERTY, file);
  }

  void off(String node) throws IOException {
    Files.writeString(file, node);
  }

  void heal() throws IOException {
    Files.deleteIfExists(file);
  }
}
