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

/// Applies again what this node had applied before it stopped, without waiting for a leader to
/// confirm that it is committed. So DNS answers never go back.
public final class Replay {

  private static final Logger LOG = LoggerFactory.getLogger(Replay.class);
  private static final Duration LOG_EVERY = Duration.ofSeconds(10);

  private Replay() {}

  /// Returns when all of it has been applied. The mark counts only if the log holds that very
  /// entry; equal term and index mean an equal log up to there.
  public static void upTo(LogPosition mark, RaftLog log, AppliedStates publication) {
    if (mark.index() > publication.applied().index() && holds(log, mark)) {
      // False where a leader has already committed further; the wait below is the same.
      log.updateCommitIndex(mark.index(), mark.term(), false);
      await(publication.await(mark.index()), mark, publication);
    }
  }

  /// Logs progress, because a long log takes its time.
  private static void await(
      CompletableFuture<Applied> there, LogPosition mark, AppliedStates publication) {
    while (true) {
      try {
        there.get(LOG_EVERY.toMillis(), TimeUnit.MILLISECONDS);
        return;
      } catch (TimeoutException _) {
        LOG.info(
            "Applying again what was applied before: log index {} of {}",
            publication.applied().index(),
            mark.index());
      } catch (ExecutionException stopped) {
        throw new CompletionException("stopped while it applied its log again", stopped.getCause());
      } catch (InterruptedException stopped) {
        Thread.currentThread().interrupt();
        throw new CompletionException("interrupted while it applied its log again", stopped);
      }
    }
  }

  private static boolean holds(RaftLog log, LogPosition mark) {
    TermIndex inLog = log.getTermIndex(mark.index());
    return inLog != null && inLog.getTerm() == mark.term();
  }
}
