/// The stored forms of requests in the log, and of states and replies in snapshots.
///
/// All are Protobuf messages, whose fields follow from the components of records: see
/// [dev.holdfast.replica.codec.FieldCodecs]. Requests, replies and most values are stored as the
/// protocol has them; [dev.holdfast.replica.codec.StateRecord] describes the others. Nothing here
/// depends on Raft or files.
///
/// Invariants: every value the protocol can make reads back equal; equal states have equal bytes;
/// bytes that are no value give a [dev.holdfast.replica.codec.CodecException] and nothing else.
package dev.holdfast.replica.codec;
