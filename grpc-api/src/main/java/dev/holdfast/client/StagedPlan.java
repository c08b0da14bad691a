package dev.holdfast.client;

import com.google.protobuf.ByteString;

/// A plan whose contents are all staged, ready to be sealed.
///
/// @param digest the digest of the staged contents, as the store reported it
/// @param endpointCount the number that the client sent and the store confirmed
public record StagedPlan(
    long generation, ByteString digest, long endpointCount, long recordSetCount) {}
