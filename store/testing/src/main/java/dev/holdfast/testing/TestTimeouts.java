package dev.holdfast.testing;

import java.time.Duration;

/// The timeouts of all tests. Only a test that is about a timeout sets its own.
///
/// A busy machine can stop a JVM for seconds, and `.ci/paused` does so for 5 s. Each timeout is
/// longer than such a pause, so a cluster keeps its leader until the test takes it away. A fixture
/// that needs a leader uses [Elections], and does not wait for the timeout.
public final class TestTimeouts {

  /// The shortest time that a follower waits for a silent leader.
  public static final Duration ELECTION_MIN = Duration.ofSeconds(6);

  /// A leader steps down after this time without replies. Its last heartbeat can be half of
  /// [#ELECTION_MIN] old when a pause begins.
  public static final Duration ELECTION_MAX = Duration.ofSeconds(10);

  /// The limit for a condition or a reply that must come. Only a failing test waits this long.
  public static final Duration WAIT = Duration.ofMinutes(1);

  private TestTimeouts() {}
}
