package dev.holdfast.server.journal;

import com.google.protobuf.util.Timestamps;
import dev.holdfast.contract.DaemonThreads;
import dev.holdfast.contract.JournalOrder;
import dev.holdfast.contract.Limits;
import dev.holdfast.contract.Plural;
import dev.holdfast.mapping.Advice;
import dev.holdfast.protocol.state.AuditLog;
import dev.holdfast.server.journal.Block.Position;
import dev.holdfast.server.journal.BlockEncoder.Encoded;
import dev.holdfast.v1.AuditEntry;
import dev.holdfast.v1.JournalCopyStatus;
import dev.holdfast.v1.JournalGap;
import dev.holdfast.v1.ReadJournalRequest;
import dev.holdfast.v1.ReadJournalResponse;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Copies the entries that this node's journal lacks from the other members, in the background.
/// Without it, a node that has caught up from a snapshot would depend on the others for all earlier
/// entries, and replacing all nodes one after the other would erase the journal.
///
/// The files are the only state. Each gap in them is work to do, so the copy resumes after a crash.
/// It follows these rules:
///
/// - It asks the members in turn, each for what the earlier ones lack, with the call by which nodes
///   of all releases read each other's journals.
/// - It goes from the newest entry to the oldest. When the journal exceeds its size or its age, the
///   oldest segment is deleted with the rest of the gap, and that ends the copy.
/// - Entries that every member lacks become a final gap, for which the node never asks again. If a
///   member does not answer, the gap stays as it is, and the copy is repeated.
/// - It rests twice as long as it works, and pauses while the journal is overloaded.
///
/// For example, a new node has the gap 1 to 900. One member has 501 to 900, and another one 101 to
/// 900. The node copies 900 down to 501 from the first and 500 down to 101 from the second, and
/// writes 1 to 100 as a final gap.
public final class JournalCopy implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(JournalCopy.class);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);
  private static final Duration CALM_AFTER_OVERLOAD = Duration.ofMinutes(1);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration MAX_REST = Duration.ofSeconds(2);
  private static final int REST_TIMES_WORK = 2;

  /// Another member, to copy from.
  public record Peer(String id, JournalReader.Member journal) {}

  private final Journal journal;
  private final Supplier<Optional<List<Peer>>> peers;
  private final Supplier<AuditLog> audit;
  private final MissingEntries missing;
  private final Thread thread = new DaemonThreads("journal-copy").newThread(this::run);

  /// The value of [Journal#gapVersion] at the last attempt that has left nothing to copy.
  private volatile long completedVersion;

  /// The entries in the gaps when they were last counted, and how many of them have arrived since.
  private volatile long missingCount;

  private volatile long receivedCount;
  private volatile String problem = "";
  private volatile boolean isClosed;

  /// @param peers returns the other members, or nothing while this node may not know them all
  public JournalCopy(
      Journal journal, Supplier<Optional<List<Peer>>> peers, Supplier<AuditLog> audit) {
    this.journal = journal;
    this.peers = peers;
    this.audit = audit;
    this.missing = new MissingEntries(journal.directory());
  }

  public void start() {
    if (!journal.isOff()) {
      thread.start();
    }
  }

  /// Absent unless there may be entries to copy.
  public Optional<JournalCopyStatus> status() {
    return completedVersion == journal.gapVersion()
        ? Optional.empty()
        : Optional.of(
            JournalCopyStatus.newBuilder()
                .setMissingEntries(missingCount - receivedCount)
                .setProblem(problem)
                .build());
  }

  private void run() {
    try {
      while (!isClosed) {
        if (status().isPresent()) {
          attempt();
        }
        Thread.sleep(problem.isEmpty() ? POLL_INTERVAL : RETRY_INTERVAL);
      }
    } catch (InterruptedException _) {
      LOG.debug("The copy of the audit log stops, because the node is closed");
    }
  }

  /// Goes through all gaps once. No failure of the copy may stop the node or make it unready.
  void attempt() throws InterruptedException {
    try {
      long version = journal.gapVersion();
      List<JournalGap> gaps = findGaps();
      if (!gaps.isEmpty()) {
        Optional<List<Peer>> others = peers.get();
        if (others.isEmpty() || !mayRun()) {
          return;
        }
        if (problem.isEmpty()) {
          LOG.info("The audit log lacks {}, and asks the other members", missingText());
        }
        Optional<String> failure = new Attempt().copy(gaps, others.get());
        if (!findGaps().isEmpty()) {
          report(failure.orElse(""));
          return;
        }
        LOG.info("The audit log has copied all that the other members have and its limits allow");
      }
      problem = "";
      completedVersion = version;
    } catch (IOException | RuntimeException | OutOfMemoryError failed) {
      receivedCount = 0;
      report(
          "the copy cannot be written (%s); check the disk and the directory %s"
              .formatted(failed, journal.directory()));
    }
  }

  private boolean mayRun() {
    return !isClosed && !journal.wasOverloadedWithin(CALM_AFTER_OVERLOAD);
  }

  private List<JournalGap> findGaps() throws IOException {
    List<JournalGap> gaps = missing.find();
    receivedCount = 0;
    missingCount = gaps.stream().mapToLong(JournalCopy::size).sum();
    return gaps;
  }

  private static long size(JournalGap gap) {
    return gap.getLastSequence() - gap.getFirstSequence() + 1;
  }

  private String missingText() {
    return Plural.format("%d {entry|entries}", missingCount);
  }

  private void report(String failure) {
    if (problem.isEmpty() && !failure.isEmpty() && !isClosed) {
      LOG.warn("The audit log cannot copy {}, and keeps trying: {}", missingText(), failure);
    }
    problem = failure;
  }

  /// One pass through the gaps.
  private final class Attempt {
    /// A gap without an end in time must not be stored, because it would never get one.
    private final List<Restore> restores =
        Restore.allIn(audit.get()).stream().filter(Restore::hasEnd).toList();

    private final Set<String> failedPeers = new HashSet<>();
    private Optional<String> failure = Optional.empty();
    private long restedNanos = System.nanoTime();

    /// Returns why some entries could not be copied.
    Optional<String> copy(List<JournalGap> gaps, List<Peer> others)
        throws IOException, InterruptedException {
      for (JournalGap gap : gaps.reversed()) {
        CopiedSegments out = new CopiedSegments(journal, gap.getLastSequence());
        fill(gap, others, true, out);
        out.finish();
        if (!mayRun() || !out.takesMore()) {
          break;
        }
      }
      return failure;
    }

    /// @param isFinal whether all members before `others` have answered that they lack `gap`
    private void fill(JournalGap gap, List<Peer> others, boolean isFinal, CopiedSegments out)
        throws IOException, InterruptedException {
      if (others.isEmpty()) {
        for (JournalGap piece : Restore.split(gap, restores).reversed()) {
          out.add(piece, isFinal);
        }
        return;
      }
      Peer peer = others.getFirst();
      List<Peer> rest = others.subList(1, others.size());
      while (out.next() >= gap.getFirstSequence() && out.takesMore()) {
        JournalGap open = gap.toBuilder().setLastSequence(out.next()).build();
        Optional<List<Object>> items = ask(peer, open);
        if (items.isEmpty()) {
          fill(open, rest, false, out);
          return;
        }
        for (Object item : items.get()) {
          if (!out.takesMore()) {
            return;
          }
          if (item instanceof JournalGap inner) {
            fill(JournalReader.within(gap, inner), rest, isFinal, out);
          } else if (item instanceof AuditEntry entry && !add(entry, peer, out)) {
            Position at = new Position(entry.getSequence(), Timestamps.toMillis(entry.getAt()));
            fill(at.gapTo(at, gap.getCause()), rest, false, out);
          }
        }
      }
    }

    /// The entries and gaps of one page that ends where `gap` does, newest first.
    private Optional<List<Object>> ask(Peer peer, JournalGap gap) {
      if (failedPeers.contains(peer.id()) || !mayRun()) {
        return Optional.empty();
      }
      try {
        ReadJournalResponse page =
            read(
                peer,
                JournalReader.ofOwnFiles(
                        ReadJournalRequest.newBuilder(),
                        gap.getFirstSequence(),
                        gap.getLastSequence())
                    .setNewestFirst(true)
                    .setLimit(Limits.PAGE_SIZE_MAX)
                    .build());
        List<Object> items = new ArrayList<>();
        JournalOrder.forEach(page, true, items::add, items::add);
        if (page.getNewestSequence() < gap.getLastSequence() && page.getGapsCount() > 0) {
          giveUp(peer, "has not caught up yet; see 'holdfast cluster status'");
        } else if (!isContiguous(items, gap)) {
          giveUp(peer, "has sent entries out of order; check its disk and its log");
        } else {
          return Optional.of(items);
        }
      } catch (StatusRuntimeException failed) {
        if (failed.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
          // Releases before 0.4.0 have no journal, and so lack all entries.
          return Optional.of(List.of(gap));
        }
        giveUp(peer, failed);
      }
      return Optional.empty();
    }

    private static boolean isContiguous(List<Object> items, JournalGap asked) {
      long next = asked.getLastSequence();
      for (Object item : items) {
        if (item instanceof AuditEntry entry && entry.getSequence() == next) {
          next--;
        } else if (item instanceof JournalGap gap && gap.getLastSequence() == next) {
          next = gap.getFirstSequence() - 1;
        } else {
          return false;
        }
      }
      return next < asked.getLastSequence() && next >= asked.getFirstSequence() - 1;
    }

    /// Returns false if `peer` cannot send the whole entry.
    private boolean add(AuditEntry entry, Peer peer, CopiedSegments out)
        throws IOException, InterruptedException {
      if (entry.getNamesLeftOut()) {
        Optional<List<Encoded>> lines = readLarge(entry.getSequence(), peer);
        if (lines.isEmpty()) {
          return false;
        }
        out.add(lines.get());
      } else {
        out.add(entry);
      }
      receivedCount++;
      return true;
    }

    private Optional<List<Encoded>> readLarge(long sequence, Peer peer) throws IOException {
      if (failedPeers.contains(peer.id())) {
        return Optional.empty();
      }
      try {
        Optional<List<Encoded>> lines = LargeEntry.read(request -> read(peer, request), sequence);
        if (lines.isEmpty()) {
          failure =
              Optional.of(
                  "%s cannot send all names of entry %d; upgrade %1$s, or check its disk and its log"
                      .formatted(peer.id(), sequence));
        }
        return lines;
      } catch (StatusRuntimeException failed) {
        giveUp(peer, failed);
        return Optional.empty();
      }
    }

    /// The work since the last rest includes the member's, so the rest spares both nodes.
    private ReadJournalResponse read(Peer peer, ReadJournalRequest request) {
      LockSupport.parkNanos(
          Math.min(MAX_REST.toNanos(), REST_TIMES_WORK * (System.nanoTime() - restedNanos)));
      restedNanos = System.nanoTime();
      return peer.journal().read(request);
    }

    private void giveUp(Peer peer, StatusRuntimeException failed) {
      giveUp(
          peer,
          "does not answer (%s); ".formatted(failed.getStatus().getCode())
              + Advice.command(
                  "start it, or run 'holdfast cluster remove %s' if it is lost", peer.id()));
    }

    private void giveUp(Peer peer, String why) {
      failedPeers.add(peer.id());
      failure = Optional.of(peer.id() + " " + why);
    }
  }

  @Override
  public void close() {
    isClosed = true;
    thread.interrupt();
    try {
      if (thread.isAlive() && !thread.join(CLOSE_TIMEOUT)) {
        LOG.warn("The copy of the audit log has not stopped in time; check the disk");
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
