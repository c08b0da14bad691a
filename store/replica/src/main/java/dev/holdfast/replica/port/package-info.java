/// gRPC between nodes beside Raft itself: channels to the other members, message formats and
/// timeouts. The port of the API also uses [MemberChannels] and [GrpcConnectionLimit].
package dev.holdfast.replica.port;
