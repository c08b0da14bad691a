package dev.holdfast.server.journal;

import dev.holdfast.protocol.state.State;
import dev.holdfast.v1.ReadJournalRequest;
import dev.holdfast.v1.ReadJournalResponse;

/// Reads the journal within a node. A call may read files and ask other nodes, and checks no roles.
public interface JournalPages {
  /// One page of the entries up to the last one of `now`. Each entry that matches is either
  /// returned or lies in a returned gap.
  ///
  /// @param request has its names as `DomainName` prints them
  ReadJournalResponse page(State now, ReadJournalRequest request);
}
