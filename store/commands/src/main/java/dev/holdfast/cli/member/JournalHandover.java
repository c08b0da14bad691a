package dev.holdfast.cli.member;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NodeReport;
import dev.holdfast.contract.Limits;
import dev.holdfast.contract.Plural;
import dev.holdfast.v1.Consistency;
import dev.holdfast.v1.JournalGap;
import dev.holdfast.v1.MemberProgress;
import dev.holdfast.v1.Membership;
import dev.holdfast.v1.ReadJournalRequest;
import dev.holdfast.v1.ReadJournalResponse;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.StatusRequest;
import dev.holdfast.v1.StatusResponse;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/// Keeps a member from leaving with journal entries that no other member has yet.
///
/// It compares the gaps in the members' own files, which nodes of release 0.4.0 report too. It
/// waits only while that can help: the leaving member must answer, and another one must be copying
/// or catching up. Otherwise it says what is lost, and the removal goes on.
final class JournalHandover {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration NOTE_INTERVAL = Duration.ofSeconds(30);
  private static final int MAX_LISTED = 3;

  /// No entry has this plan, so a search for it returns only gaps, and reads only the indexes.
  private static final long NO_PLAN = Long.MAX_VALUE;

  @Option(
      names = "--skip-journal",
      description =
          "Do not wait for the copy of the audit log, and only say which entries are lost.")
  private boolean skips;

  /// The sequences from `first` to `last`, with both.
  private record Range(long first, long last) {}

  /// @param gaps oldest first
  private record Files(List<Range> gaps, long newest) {}

  /// @param deadlineNanos when to stop waiting, by [System#nanoTime]
  /// @throws CommandException if the copy is still under way at the deadline
  void await(
      HoldfastClient client, Console console, Membership members, String id, long deadlineNanos)
      throws InterruptedException {
    List<MemberProgress> staying =
        members.getMembersList().stream()
            .filter(it -> !it.getNodeId().equals(id) && !it.hasUnheardFor())
            .toList();
    Optional<MemberProgress> leaving =
        members.getMembersList().stream().filter(it -> it.getNodeId().equals(id)).findFirst();
    if (leaving.isEmpty() || staying.isEmpty()) {
      return;
    }
    Optional<Files> own =
        status(client, leaving.get()).flatMap(_ -> files(client, leaving.get(), 0));
    if (own.isEmpty()) {
      noteUnreadable(client, console, id, staying);
      return;
    }
    long newest = own.get().newest();
    List<Range> unique = without(List.of(new Range(1, newest)), own.get().gaps());
    long notedNanos = System.nanoTime() - NOTE_INTERVAL.toNanos();
    boolean wasIdle = false;
    while (true) {
      List<String> copying = new ArrayList<>();
      for (MemberProgress member : staying) {
        if (!unique.isEmpty()) {
          Optional<StatusResponse> status = status(client, member);
          Optional<Files> files = status.flatMap(_ -> files(client, member, newest));
          if (files.isPresent()) {
            unique = without(unique, without(unique, files.get().gaps()));
          }
          progress(member.getNodeId(), status, files, newest).ifPresent(copying::add);
        }
      }
      if (unique.isEmpty()) {
        return;
      }
      String only = "Only the audit log of %s has %s".formatted(id, text(unique));
      // A member notices a new gap a moment after it has applied a snapshot, so it is asked twice.
      if (skips || (copying.isEmpty() && wasIdle)) {
        console.note(
            ("%s, which the cluster loses with it. %sTo keep them, save the directory 'journal' in"
                    + " the data directory of %s.")
                .formatted(
                    only,
                    copying.isEmpty()
                        ? "No other member copies them: its audit log is off or too small, or it runs an earlier release. "
                        : "",
                    id));
        return;
      }
      wasIdle = copying.isEmpty();
      if (!wasIdle && System.nanoTime() - deadlineNanos > 0) {
        throw CommandException.refused(
            ("%s, so %s was not removed: %s. Run the command again to wait longer, or add"
                    + " --skip-journal to give these entries up.")
                .formatted(only, id, String.join("; ", copying)));
      }
      if (!wasIdle && System.nanoTime() - notedNanos >= NOTE_INTERVAL.toNanos()) {
        console.note("%s. Waiting: %s.".formatted(only, String.join("; ", copying)));
        notedNanos = System.nanoTime();
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  /// Why a member may still get entries up to `newest`.
  private static Optional<String> progress(
      String id, Optional<StatusResponse> status, Optional<Files> files, long newest) {
    if (status.isEmpty()) {
      return Optional.of(id + " does not answer");
    }
    if (files.filter(it -> it.newest() < newest).isPresent()) {
      return Optional.of(id + " is catching up");
    }
    return status
        .filter(StatusResponse::hasJournalCopy)
        .map(StatusResponse::getJournalCopy)
        .map(copy ->
            copy.getProblem().isEmpty()
                ? id + " is copying the audit log"
                : "%s cannot copy the audit log, because %s".formatted(id, copy.getProblem()));
  }

  /// Nobody knows what the member has, so all that the others lack may be lost.
  private static void noteUnreadable(
      HoldfastClient client, Console console, String id, List<MemberProgress> staying) {
    List<Range> lacking = List.of(new Range(1, Long.MAX_VALUE));
    boolean isCopying = false;
    for (MemberProgress member : staying) {
      Optional<StatusResponse> status = status(client, member);
      isCopying |= status.filter(StatusResponse::hasJournalCopy).isPresent();
      Optional<Files> files = status.flatMap(_ -> files(client, member, 0));
      if (files.isPresent()) {
        lacking = without(lacking, without(lacking, files.get().gaps()));
      }
    }
    if (isCopying && !lacking.isEmpty() && lacking.getLast().last() != Long.MAX_VALUE) {
      console.note(
          ("The audit log of %s cannot be read, and no other member has %s. If its disk is intact,"
                  + " save the directory 'journal' in its data directory.")
              .formatted(id, text(lacking)));
    }
  }

  private static Optional<StatusResponse> status(HoldfastClient client, MemberProgress member) {
    return !member.getGrpcAddress().isEmpty()
            && client.cluster().report(member.getGrpcAddress(), StatusRequest.getDefaultInstance())
                instanceof NodeReport.Answered answered
            && answered.status().getNodeId().equals(member.getNodeId())
        ? Optional.of(answered.status())
        : Optional.empty();
  }

  /// @param last the last sequence of interest, or 0 for the member's newest
  private static Optional<Files> files(HoldfastClient client, MemberProgress member, long last) {
    ReadJournalRequest.Builder request =
        ReadJournalRequest.newBuilder()
            .setPlan(NO_PLAN)
            .setOwnFilesOnly(true)
            .setBeforeSequence(last == 0 ? 0 : last + 1)
            .setLimit(Limits.PAGE_SIZE_MAX)
            .setRead(ReadOptions.newBuilder().setConsistency(Consistency.CONSISTENCY_LOCAL));
    List<Range> gaps = new ArrayList<>();
    try {
      ReadJournalResponse page;
      do {
        page = client.audit().journal(member.getGrpcAddress(), request.build());
        for (JournalGap gap : page.getGapsList()) {
          gaps.add(new Range(gap.getFirstSequence(), gap.getLastSequence()));
        }
        request.setAfterSequence(page.getContinueFrom());
      } while (page.getContinueFrom() != 0);
      return Optional.of(new Files(gaps, page.getNewestSequence()));
    } catch (StatusRuntimeException _) {
      return Optional.empty();
    }
  }

  /// All lists are sorted.
  private static List<Range> without(List<Range> ranges, List<Range> removed) {
    List<Range> rest = new ArrayList<>();
    for (Range range : ranges) {
      long done = range.first() - 1;
      for (Range cut : removed) {
        if (cut.last() > done && cut.first() <= range.last()) {
          if (cut.first() - 1 > done) {
            rest.add(new Range(done + 1, cut.first() - 1));
          }
          done = cut.last();
        }
      }
      if (done < range.last()) {
        rest.add(new Range(done + 1, range.last()));
      }
    }
    return rest;
  }

  private static String text(List<Range> ranges) {
    return Plural.format(
        "%d {entry|entries} (%s%s)",
        ranges.stream().mapToLong(it -> it.last() - it.first() + 1).sum(),
        ranges.stream()
            .limit(MAX_LISTED)
            .map(it -> it.first() + (it.first() == it.last() ? "" : " to " + it.last()))
            .collect(Collectors.joining(", ")),
        ranges.size() > MAX_LISTED ? ", ..." : "");
  }
}
