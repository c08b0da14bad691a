package dev.holdfast.replica.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.holdfast.replica.membership.Member;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/// Goal: the small files of a node's directory, with any octets in them, are read and survive a
/// round trip, or are refused by name.
class NodeFilesFuzzTest {

  private static final DirectoryOwner MEMBERSHIP =
      new DirectoryOwner("c", "n1", new TreeMap<>(Map.of("n1", "127.0.0.1:1")));

  private static final UUID GROUP = UUID.fromString("f4f4cc4f-6143-3ad9-8e84-d3e1efbffb1f");
  private static final Pattern PLAIN = Pattern.compile("[\\w.:\\[\\]-]*");

  @TempDir Path directory;

  static Stream<byte[]> files() {
    return Stream.of(
            MEMBERSHIP.toText(DirectoryOwner.FORMAT),
            MEMBERSHIP.toText(DirectoryOwner.FORMAT_WITH_CRCS),
            """
            # members
            index=7
            version=3
            voter.n1=127.0.0.1\\:1,127.0.0.1:2,127.0.0.1:3,127.0.0.1:4
            voter.n2=h:1,h:2,h:3,
            learner.n3=l:1,l:2,l:3,l:4
            promoting=n3 l:1,l:2,l:3,l:4
            removed=n4,n5
            """)
        .map(text -> text.getBytes(StandardCharsets.UTF_8));
  }

  @MethodSource("files")
  @FuzzTest
  void readsAFileCorrectlyOrNamesItAsUnreadable(byte[] octets) throws IOException {
    membersAreReadOrRefused(octets);
    markerIsThisNodesOrRefused(octets);
    appliedMarkIsReadOrForgotten(octets);
  }

  private void membersAreReadOrRefused(byte[] octets) throws IOException {
    Path path = directory.resolve("members");
    MembersFile file = new MembersFile(new SmallFile(path));
    Files.write(path, octets);
    MembersFile.Known known;
    try {
      known = file.read().orElseThrow();
    } catch (StorageException refused) {
      assertThat(refused.getMessage()).contains(path.toString());
      return;
    }
    assertThat(known.configuration().voters()).isNotEmpty();
    for (Member member : known.configuration().members().values()) {
      assertThat(member.raftAddress().getPort()).isBetween(0, 0xffff);
    }
    if (known.configuration().members().values().stream().allMatch(NodeFilesFuzzTest::isPlain)) {
      file.write(known);
      assertThat(file.read()).contains(known);
    }
  }

  /// Whether a node could have written it: ids and addresses come from its configuration, which has
  /// no others.
  private static boolean isPlain(Member member) {
    return PLAIN
        .matcher(
            String.join("", member.id(), member.raft(), member.grpc(), member.dns(), member.http()))
        .matches();
  }

  private void markerIsThisNodesOrRefused(byte[] octets) throws IOException {
    Path marker = directory.resolve("holdfast-node");
    Files.createDirectories(directory.resolve("raft/" + GROUP + "/current"));
    Files.write(directory.resolve("raft/" + GROUP + "/current/raft-meta"), new byte[0]);
    Files.write(marker, octets);
    try (NodeDirectory opened = NodeDirectory.open(directory, GROUP, MEMBERSHIP, true)) {
      Properties properties = new Properties();
      properties.load(new StringReader(new String(octets, StandardCharsets.UTF_8)));
      assertThat(properties).containsEntry("node", "n1").containsEntry("cluster", "c");
      assertThat(opened.membership()).isEqualTo(MEMBERSHIP);
    } catch (StorageException refused) {
      assertThat(refused.getMessage()).contains(directory.toString());
    }
  }

  private void appliedMarkIsReadOrForgotten(byte[] octets) throws IOException {
    Path file = directory.resolve("applied");
    Files.write(file, octets);
    try (AppliedMark mark = AppliedMark.open(file)) {
      Optional<LogPosition> before = mark.before();
      if (before.filter(it -> it.index() < Long.MAX_VALUE).isPresent()) {
        LogPosition next = new LogPosition(before.get().term(), before.get().index() + 1);
        mark.write(next);
        try (AppliedMark again = AppliedMark.open(file)) {
          assertThat(again.before()).contains(next);
        }
      }
    }
  }
}
