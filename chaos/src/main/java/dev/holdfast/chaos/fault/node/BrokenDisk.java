package dev.holdfast.chaos.fault.node;

import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.disk.LogFile;
import dev.holdfast.chaos.disk.Strace;
import dev.holdfast.chaos.fault.ActiveFault;
import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.FaultContext;
import dev.holdfast.chaos.fault.Need;
import dev.holdfast.chaos.fault.NodeFaults;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Makes the disk of one node fail or run full. The node has to exit with the code for that;
/// undoing the fault restarts it.
public record BrokenDisk(Kind kind) implements Fault {

  private static final int STOPPED_ITSELF = 70;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration AT_ONCE = Duration.ofSeconds(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  public enum Kind {
    FAILING("failing-disk", "fdatasync of one node fails (EIO)"),
    FULL("full-disk", "writes to the log of one node fail (ENOSPC)");

    private final String name;
    private final String words;

    Kind(String name, String words) {
      this.name = name;
      this.words = words;
    }

    private List<String> inject(LogFile log) {
      return switch (this) {
        case FAILING -> List.of("-e", "trace=fdatasync", "-e", "inject=fdatasync:error=EIO");
        case FULL ->
            List.of(
                "-P",
                log.path().toString(),
                "-e",
                "trace=write,pwrite64",
                "-e",
                "inject=write,pwrite64:error=ENOSPC");
      };
    }
  }

  @Override
  public String name() {
    return kind.name;
  }

  @Override
  public String words() {
    return kind.words + "; it has to end by itself";
  }

  @Override
  public Set<Need> needs() {
    return Set.of(Need.STRACE);
  }

  @Override
  public boolean endsNode() {
    return true;
  }

  @Override
  public Optional<ActiveFault> inject(FaultContext faultContext, RandomGenerator random)
      throws Exception {
    return NodeFaults.one(faultContext, random, this::breakUnder);
  }

  private Optional<ActiveFault> breakUnder(NodeProcess node) throws Exception {
    Broken broken = new Broken(node);
    node.expectExit();
    broken.poll();
    return Optional.of(
        new ActiveFault(
            node.id(),
            () -> {
              try {
                broken.awaitEnd();
              } finally {
                broken.strace.close();
                if (!node.isAlive()) {
                  node.start();
                }
              }
            }));
  }

  /// Keeps failing when the node begins a new log file.
  private final class Broken {
    private final NodeProcess node;
    private LogFile log;
    private Strace strace;

    private Broken(NodeProcess node) {
      this.node = node;
    }

    private void poll() throws Exception {
      LogFile now = LogFile.of(node.dataDirectory());
      if (!now.equals(log)) {
        if (strace != null) {
          strace.close();
        }
        log = now;
        strace = Strace.attach(node.pid(), Path.of("/dev/null"), kind.inject(now));
      }
    }

    private void awaitEnd() throws Exception {
      long deadline = System.nanoTime() + TIMEOUT.toNanos();
      while (node.isAlive() && System.nanoTime() < deadline) {
        try {
          poll();
        } catch (IOException | ClusterException problem) {
          if (node.isAlive()) {
            throw problem;
          }
        }
        Thread.sleep(POLL_INTERVAL);
      }
      int code = node.awaitExit(AT_ONCE);
      if (code != STOPPED_ITSELF) {
        throw new ClusterException(
            "node %s ended with %d when its disk failed, not with %d"
                .formatted(node.id(), code, STOPPED_ITSELF));
      }
    }
  }
}
