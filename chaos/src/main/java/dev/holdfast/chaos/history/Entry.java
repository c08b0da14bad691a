package dev.holdfast.chaos.history;

/// An operation of a client and its result.
public sealed interface Entry
    permits SentChange,
        Change,
        Read,
        StagedChunk,
        WatchOpened,
        WatchMessage,
        WatchExpired,
        StateSum {}
