package dev.holdfast.replica.ratis;

import dev.holdfast.replica.Applied;
import dev.holdfast.replica.apply.AppliedStates;
import dev.holdfast.replica.storage.LogPosition;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Applies the entries again that this node had applied before it stopped, so that its DNS answers
/// never go back.
///
/// Ratis cannot be given the commit index at a start. Without its metadata entries, which cost a
/// disk write for each commit, it applies nothing after the snapshot until a leader reports the
/// commit index. So this class calls `RaftLog.updateCommitIndex` itself.
public final class Replay {

  private static final Logger LOG = LoggerFactory.getLogger(Replay.class);
  private static final Duration LOG_EVERY = Duration.ofSeconds(10);

  private Replay() {}

  /// Returns when the log is applied up to `mark`. The mark is ignored unless the log has an entry
  /// with its term and index, which proves that the log is the same up to there.
  public static void upTo(LogPosition mark, RaftLog log, AppliedStates publication) {
    if (mark.index() > publication.applied().index() && holds(log, mark)) {
      // This returns false if a leader has committed more already. The wait is needed in both
      // cases.
      log.updateCommitIndex(mark.index(), mark.term(), false);
      await(publication.await(mark.index()), mark, publication);
    }
  }

  /// Logs the progress, because applying a long log takes a while.
  private static void await(
      CompletableFuture<Applied> there, LogPosition mark, AppliedStates publication) {
    while (true) {
      try {
        there.get(LOG_EVERY.toMillis(), TimeUnit.MILLISECONDS);
        return;
      } catch (TimeoutException _) {
        LOG.info(
            "Replaying the Raft log: log index {} of {}",
            publication.applied().index(),
            mark.index());
      } catch (ExecutionException stopped) {
        throw new CompletionException("stopped while it replayed its log", stopped.getCause());
      } catch (InterruptedException stopped) {
        Thread.currentThread().interrupt();
        throw new CompletionException("interrupted while it replayed its log", stopped);
      }
    }
  }

  private static boolean holds(RaftLog log, LogPosition mark) {
    TermIndex inLog = log.getTermIndex(mark.index());
    return inLog != null && inLog.getTerm() == mark.term();
  }
}
