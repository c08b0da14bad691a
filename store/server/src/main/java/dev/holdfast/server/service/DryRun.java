package dev.holdfast.server.service;

import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.server.call.CallerInterceptor;

/// Applies a command to the state of a read, and discards the new state. A preview thus follows
/// exactly the same rules as the real change.
final class DryRun {

  private DryRun() {}

  /// The outcome for a caller with every role.
  static Outcome outcome(ReadState moment, Command command) {
    return Protocol.apply(
            moment.state().withoutAccess(),
            Request.of(CallerInterceptor.name(), command),
            moment.now())
        .reply()
        .outcome();
  }
}
