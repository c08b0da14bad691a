package dev.holdfast.server.config;

/// One member of the cluster and its addresses.
///
/// @param raft for replication between the members only
/// @param grpc for calls
/// @param dns for queries over UDP and TCP
/// @param http for metrics and health
/// @param allowNonLoopback whether its addresses may be reachable from other machines without TLS
public record MemberConfig(
    String id,
    HostPort raft,
    HostPort grpc,
    HostPort dns,
    HostPort http,
    boolean allowNonLoopback) {}
