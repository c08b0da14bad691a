package dev.holdfast.replica.ratis;

import dev.holdfast.replica.membership.Member;
import dev.holdfast.replica.membership.MembershipRefusedException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;

/// Checks that a new member's port answers, before the members change. Raft would wait for the
/// member longer than most callers do, and they would not learn the outcome.
final class ReachabilityCheck {

  /// Enough for a node that was started a moment ago, and less than callers wait.
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  private static final Duration PAUSE = Duration.ofMillis(100);

  private ReachabilityCheck() {}

  /// Returns when the member's Raft address accepts a connection.
  ///
  /// @throws MembershipRefusedException if it does not
  static void at(Member member) {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (true) {
      long left = deadline - System.nanoTime();
      try (Socket socket = new Socket()) {
        InetSocketAddress address = member.raftAddress();
        socket.connect(
            new InetSocketAddress(address.getHostString(), address.getPort()),
            Math.max(1, (int) Duration.ofNanos(left).toMillis()));
        return;
      } catch (IOException silent) {
        if (left <= PAUSE.toNanos() || !slept()) {
          throw nobody(member, silent);
        }
      }
    }
  }

  private static boolean slept() {
    try {
      Thread.sleep(PAUSE);
      return true;
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private static MembershipRefusedException nobody(Member member, IOException silent) {
    return new MembershipRefusedException(
        "not-heard-of",
        member.id(),
        "an answer within %d ms".formatted(TIMEOUT.toMillis()),
        "none",
        "%s cannot be reached at its Raft address %s (%s), and nothing was changed; start it first, with 'join: true'"
            .formatted(member.id(), member.raft(), silent.getMessage()));
  }
}
