package dev.holdfast.server.journal;

import com.google.protobuf.util.Timestamps;
import dev.holdfast.contract.JournalOrder;
import dev.holdfast.protocol.state.AuditLog;
import dev.holdfast.protocol.state.State;
import dev.holdfast.server.call.SerialExecutor;
import dev.holdfast.server.journal.Block.Position;
import dev.holdfast.server.translation.cluster.AuditMessages;
import dev.holdfast.v1.AuditEntry;
import dev.holdfast.v1.Consistency;
import dev.holdfast.v1.JournalGap;
import dev.holdfast.v1.ReadJournalRequest;
import dev.holdfast.v1.ReadJournalResponse;
import dev.holdfast.v1.ReadOptions;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the journal of this node. For a gap it asks the other members in turn, and then the audit
/// log of the state. What none of them has stays a gap.
public final class JournalReader implements JournalPages {
  private static final Logger LOG = LoggerFactory.getLogger(JournalReader.class);

  private final Journal journal;
  private final Supplier<List<Member>> others;

  /// Another node.
  public interface Member {
    /// @throws StatusRuntimeException if the node does not answer, or has no journal
    ReadJournalResponse read(ReadJournalRequest request);
  }

  public JournalReader(Journal journal, Supplier<List<Member>> others) {
    this.journal = journal;
    this.others = others;
  }

  @Override
  public ReadJournalResponse page(State now, ReadJournalRequest request) {
    SerialExecutor.pass();
    long newest = now.audit().last();
    long asked = request.getBeforeSequence() == 0 ? newest : request.getBeforeSequence() - 1;
    journal.awaitWritten(Math.min(asked, newest));
    // A node that is behind must report the rest as a gap to the node that asks.
    long last = request.getOwnFilesOnly() ? asked : Math.min(asked, newest);
    ReadJournalRequest bounded = request.toBuilder().setBeforeSequence(last + 1).build();
    ReadJournalResponse page =
        request.getOwnFilesOnly()
            ? FileSearch.page(journal, bounded)
            : filled(now.audit(), bounded);
    ReadJournalResponse.Builder response = page.toBuilder();
    if (request.getOwnFilesOnly() && !request.getKnowsSoaChanges()) {
      response.getEntriesBuilderList().forEach(AuditEntry.Builder::clearSoaChanges);
    }
    return response.setNewestSequence(newest).setLine(request.getLine()).build();
  }

  private ReadJournalResponse filled(AuditLog audit, ReadJournalRequest request) {
    ReadJournalRequest widened = widened(request, audit);
    ReadJournalResponse own = FileSearch.page(journal, widened);
    return own.getGapsCount() == 0 && widened.equals(request)
        ? own
        : new Filling(audit, request, widened).filled(own, others.get());
  }

  /// Release 0.4.0 has ended the gap of a restore at the backup's time. To find such a gap in the
  /// files, a search from a time that the restore has lost must begin at the backup.
  private static ReadJournalRequest widened(ReadJournalRequest request, AuditLog audit) {
    if (!request.hasSince()) {
      return request;
    }
    return Restore.allIn(audit).stream()
        .filter(it -> it.covers(Timestamps.toMillis(request.getSince())))
        .findFirst()
        .map(it -> request.toBuilder().setSince(Timestamps.fromMillis(it.first().millis())).build())
        .orElse(request);
  }

  /// Makes `request` one for these sequences in the files of another member.
  static ReadJournalRequest.Builder ofOwnFiles(
      ReadJournalRequest.Builder request, long first, long last) {
    return request
        .setAfterSequence(first - 1)
        .setBeforeSequence(last + 1)
        .setOwnFilesOnly(true)
        .setKnowsSoaChanges(true)
        .setRead(ReadOptions.newBuilder().setConsistency(Consistency.CONSISTENCY_LOCAL));
  }

  /// `inner` with the cause of `outer`, and with the closer times of the two. A gap that either
  /// knows as that of a restore keeps this cause and its end.
  static JournalGap within(JournalGap outer, JournalGap inner) {
    JournalGap.Builder gap = inner.toBuilder();
    if (Timestamps.compare(outer.getSince(), inner.getSince()) > 0) {
      gap.setSince(outer.getSince());
    }
    if (inner.getCause() == JournalGap.Cause.CAUSE_RESTORED) {
      return gap.build();
    }
    if (outer.hasUntil()
        && (outer.getCause() == JournalGap.Cause.CAUSE_RESTORED
            || !inner.hasUntil()
            || Timestamps.compare(outer.getUntil(), inner.getUntil()) < 0)) {
      gap.setUntil(outer.getUntil());
    }
    return gap.setCause(outer.getCause()).build();
  }

  /// Fills the gaps of one page.
  private static final class Filling {
    private final AuditLog audit;
    private final List<Restore> restores;
    private final ReadJournalRequest request;
    private final Query query;
    private final Page page;
    private final Set<Member> silent = new HashSet<>();

    /// @param asked decides what the page gets
    /// @param request is sent to the members, and may begin at an earlier time
    Filling(AuditLog audit, ReadJournalRequest asked, ReadJournalRequest request) {
      this.audit = audit;
      this.restores = Restore.allIn(audit);
      this.request = request;
      this.query = new Query(asked);
      this.page = new Page(asked);
    }

    ReadJournalResponse filled(ReadJournalResponse own, List<Member> members) {
      copy(own, gap -> fill(gap, members));
      return page.response();
    }

    private void copy(ReadJournalResponse from, Consumer<JournalGap> gaps) {
      JournalOrder.forEach(from, request.getNewestFirst(), this::add, gaps);
      page.endBehind(from.getContinueFrom(), from.getContinueFrom());
    }

    private void add(AuditEntry entry) {
      if (query.isInTime(entry)) {
        page.add(entry);
      }
    }

    private void fill(JournalGap gap, List<Member> members) {
      if (page.isFull()) {
        return;
      }
      if (members.isEmpty()) {
        fillFromAuditLog(gap);
        return;
      }
      List<Member> rest = members.subList(1, members.size());
      ask(members.getFirst(), gap)
          .ifPresentOrElse(
              answer -> copy(answer, inner -> fill(within(gap, inner), rest)),
              () -> fill(gap, rest));
    }

    private Optional<ReadJournalResponse> ask(Member member, JournalGap gap) {
      if (silent.contains(member)) {
        return Optional.empty();
      }
      try {
        return Optional.of(
            member.read(
                ofOwnFiles(request.toBuilder(), gap.getFirstSequence(), gap.getLastSequence())
                    .setLimit(page.remaining())
                    .build()));
      } catch (StatusRuntimeException failed) {
        LOG.debug("A member cannot fill a gap of the audit log: {}", failed.getStatus());
        silent.add(member);
        return Optional.empty();
      }
    }

    /// The audit log lacks the changes of its entries. A search for changes learns only the times
    /// of the gap from it.
    private void fillFromAuditLog(JournalGap gap) {
      if (query.hasNames() || request.getChangesOnly() || request.getPlan() != 0) {
        keep(gap, gap.getFirstSequence(), gap.getLastSequence());
        return;
      }
      List<Runnable> steps = new ArrayList<>();
      long next = gap.getFirstSequence();
      for (var entry : audit.after(next - 1)) {
        if (entry.sequence() > gap.getLastSequence()) {
          break;
        }
        long first = next;
        steps.add(() -> keep(gap, first, entry.sequence() - 1));
        steps.add(() ->
            query
                .select(AuditMessages.entry(entry).toBuilder().setChangesUnknown(true).build())
                .ifPresent(page::add));
        next = entry.sequence() + 1;
      }
      long rest = next;
      steps.add(() -> keep(gap, rest, gap.getLastSequence()));
      page.run(steps);
    }

    /// Adds these sequences of `gap` to the page as a gap.
    private void keep(JournalGap gap, long first, long last) {
      if (first > last) {
        return;
      }
      JournalGap kept =
          within(
              gap,
              position(first, first - 1)
                  .gapTo(position(last, last + 1), JournalGap.Cause.CAUSE_UNSPECIFIED));
      for (JournalGap piece : query.ordered(Restore.split(kept, restores))) {
        query.select(piece).ifPresent(page::add);
      }
    }

    /// `sequence` with its time, or else with that of its neighbour.
    private Position position(long sequence, long neighbour) {
      return new Position(
          sequence,
          Stream.of(sequence, neighbour)
              .filter(audit.entries()::containsKey)
              .map(it -> audit.entries().get(it).at().toEpochMilli())
              .findFirst()
              .orElse(0L));
    }
  }
}
