package dev.holdfast.replica.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.replica.storage.VoteFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.StorageImplUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A stored vote never changes, whichever of Ratis' threads writes when.
class VoteStoreTest {

  private static final RaftPeerId SELF = RaftPeerId.valueOf("n1");
  private static final RaftPeerId OTHER = RaftPeerId.valueOf("n2");
  private static final int TERMS = 200;

  @TempDir Path directory;

  private final List<IOException> failures = new ArrayList<>();
  private RaftStorage storage;

  @BeforeEach
  void start() throws IOException {
    storage = open(RaftStorage.StartupOption.FORMAT);
    VoteStore.guard(
        storage, VoteFile.in(directory.resolve("group/current")), _ -> {}, failures::add);
  }

  private RaftStorage open(RaftStorage.StartupOption option) throws IOException {
    RaftProperties properties = new RaftProperties();
    RaftServerConfigKeys.setStorageDir(properties, List.of(directory.toFile()));
    return StorageImplUtils.initRaftStorage("group", option, properties);
  }

  @AfterEach
  void stop() throws IOException {
    storage.close();
  }

  private void persist(long term, RaftPeerId vote) throws IOException {
    storage.getMetadataFile().persist(RaftStorageMetadata.valueOf(term, vote));
  }

  private RaftStorageMetadata afterARestart() throws IOException {
    storage.close();
    storage = open(RaftStorage.StartupOption.RECOVER);
    return storage.getMetadataFile().getMetadata();
  }

  @Test
  void aVoteIsGivenOnceInATerm() throws IOException {
    persist(3, null);
    persist(3, OTHER);
    persist(3, OTHER);

    assertThatThrownBy(() -> persist(3, SELF))
        .isInstanceOf(IOException.class)
        .hasMessage("n1 comes too late for a vote in term 3: n2 has it");
    assertThat(failures).as("errors of the disk").isEmpty();
    assertThat(afterARestart()).isEqualTo(RaftStorageMetadata.valueOf(3, OTHER));
  }

  @Test
  void aVoteIsNotTakenBack() throws IOException {
    persist(3, OTHER);
    persist(3, null);
    persist(2, SELF);

    assertThat(afterARestart()).isEqualTo(RaftStorageMetadata.valueOf(3, OTHER));
  }

  /// As when a node stands for election and is asked for its vote at the same moment.
  @Test
  void twoThreadsCanWriteAtOnce() throws Exception {
    Callable<Void> elections =
        () -> {
          for (int term = 1; term <= TERMS; term++) {
            persist(term, SELF);
          }
          return null;
        };
    try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
      for (Future<Void> done : threads.invokeAll(List.of(elections, elections))) {
        done.get();
      }
    }

    assertThat(failures).isEmpty();
    assertThat(afterARestart()).isEqualTo(RaftStorageMetadata.valueOf(TERMS, SELF));
  }

  @Test
  void aFailedWriteIsReported() throws IOException {
    Files.createDirectories(directory.resolve("group/current/raft-meta.part/in-the-way"));

    assertThatThrownBy(() -> persist(1, SELF)).isInstanceOf(IOException.class);
    assertThat(failures).hasSize(1);
    Files.delete(directory.resolve("group/current/raft-meta.part/in-the-way"));
    Files.delete(directory.resolve("group/current/raft-meta.part"));
  }
}
