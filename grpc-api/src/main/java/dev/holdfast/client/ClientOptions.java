package dev.holdfast.client;

import dev.holdfast.contract.CallMetadata;
import java.time.Duration;

/// The settings of a client.
///
/// @param caller the name that the store records as the author of changes, if the nodes do not
///   authenticate clients. Otherwise they record the principal of `credentials`
/// @param deadline how long a call may take with all its attempts
/// @param tryTimeout how long the first attempt may take before another node is tried. Each further
///   attempt gets twice as long, so that a call which is merely slow still succeeds
/// @param credentials how the client identifies itself and verifies the nodes
/// @param waitsForRoom whether a call that a node refuses for overload is retried after the pause
///   that the node asks for, within the deadline. Otherwise it fails at once
public record ClientOptions(
    String caller,
    Duration deadline,
    Duration tryTimeout,
    Credentials credentials,
    boolean waitsForRoom) {

  public static final ClientOptions DEFAULT =
      new ClientOptions(CallMetadata.ANONYMOUS, Duration.ofSeconds(30), Duration.ofSeconds(3));

  /// Settings without credentials.
  public ClientOptions(String caller, Duration deadline, Duration tryTimeout) {
    this(caller, deadline, tryTimeout, Credentials.NONE);
  }

  /// Settings with which calls are retried after an overload.
  public ClientOptions(
      String caller, Duration deadline, Duration tryTimeout, Credentials credentials) {
    this(caller, deadline, tryTimeout, credentials, true);
  }

  public ClientOptions {
    if (!caller.matches("[!-~ ]{1,64}")) {
      throw new IllegalArgumentException(
          "caller '%s' is not 1 to 64 printable ASCII characters".formatted(caller));
    }
    if (deadline.compareTo(Duration.ZERO) <= 0 || tryTimeout.compareTo(Duration.ZERO) <= 0) {
      throw new IllegalArgumentException("deadline and timeout must be greater than 0");
    }
  }

  public ClientOptions withCaller(String name) {
    return new ClientOptions(name, deadline, tryTimeout, credentials, waitsForRoom);
  }

  public ClientOptions withDeadline(Duration changed) {
    return new ClientOptions(caller, changed, tryTimeout, credentials, waitsForRoom);
  }

  public ClientOptions withTryTimeout(Duration changed) {
    return new ClientOptions(caller, deadline, changed, credentials, waitsForRoom);
  }

  public ClientOptions withCredentials(Credentials changed) {
    return new ClientOptions(caller, deadline, tryTimeout, changed, waitsForRoom);
  }

  public ClientOptions withoutWaitingForRoom() {
    return new ClientOptions(caller, deadline, tryTimeout, credentials, false);
  }
}
