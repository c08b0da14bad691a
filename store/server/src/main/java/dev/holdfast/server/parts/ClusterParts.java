package dev.holdfast.server.parts;

import dev.holdfast.replica.Replica;
import dev.holdfast.server.call.MemberReports;
import dev.holdfast.server.call.Peers;
import dev.holdfast.server.expiry.ExpiryMonitor;
import dev.holdfast.server.journal.AuditService;
import dev.holdfast.server.journal.JournalCopy;
import dev.holdfast.server.metrics.CertificateMeter;
import dev.holdfast.server.metrics.ExpiryMeter;
import dev.holdfast.server.metrics.JournalMeter;
import dev.holdfast.tls.ReloadingTls;
import io.grpc.ChannelCredentials;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;

/// The other members of the cluster, and the components that ask them for journal entries and
/// certificates.
public record ClusterParts(
    CurrentMembers members, Peers peers, JournalCopy journalCopy, ExpiryMonitor expiries) {

  /// @param toNodes the credentials for calls to other members
  /// @param ownAddress the address at which this node reaches its own gRPC port
  public static ClusterParts open(
      NodeContext node,
      StoreParts store,
      Optional<ReloadingTls> tls,
      ChannelCredentials toNodes,
      InetSocketAddress ownAddress) {
    Replica replica = store.replica();
    CurrentMembers members = new CurrentMembers(replica.members(), node.config());
    Peers peers =
        node.closing()
            .add(
                new Peers(
                    members::addresses,
                    toNodes,
                    Map.of(node.config().self().grpc().toString(), ownAddress)));
    JournalCopy journalCopy =
        node.closing()
            .add(
                new JournalCopy(
                    store.journal(),
                    () -> AuditService.peersToCopyFrom(replica.standing(), members.get(), peers),
                    () -> replica.applied().state().audit()));
    JournalMeter.bind(store.journal(), journalCopy, node.metrics().registry());
    journalCopy.start();
    tls.ifPresent(files -> CertificateMeter.bind(files, node.metrics().registry()));
    ExpiryMonitor expiries = new ExpiryMonitor(node.config(), tls, replica, peers);
    ExpiryMeter.bind(expiries, node.metrics());
    return new ClusterParts(members, peers, journalCopy, expiries);
  }

  /// Asks all members for their status.
  public MemberReports askMembers() {
    return MemberReports.ask(members.get().members().keySet(), peers);
  }
}
