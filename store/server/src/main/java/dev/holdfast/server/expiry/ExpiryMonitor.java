package dev.holdfast.server.expiry;

import dev.holdfast.replica.Replica;
import dev.holdfast.server.call.MemberReports;
import dev.holdfast.server.call.Peers;
import dev.holdfast.server.config.NodeConfig;
import dev.holdfast.tls.ReloadingTls;
import dev.holdfast.v1.ExpiryKind;
import dev.holdfast.v1.KnownCertificate;
import dev.holdfast.v1.StatusRequest;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/// Collects the certificates that the members have seen, because a caller may renew its certificate
/// and then call another node.
///
/// The last report of a silent member is kept: its certificate may be the reason for the silence.
public final class ExpiryMonitor {
  private static final StatusRequest REQUEST =
      StatusRequest.newBuilder().setWithCertificates(true).build();

  private final NodeConfig config;
  private final Optional<ReloadingTls> tls;
  private final Replica replica;
  private final Peers peers;
  private final RecentCallers callers = new RecentCallers();
  private final Map<String, List<CertificateUse>> byMember = new ConcurrentHashMap<>();
  private final long startedNanos = System.nanoTime();
  private CompletableFuture<Void> asking = CompletableFuture.completedFuture(null);

  public ExpiryMonitor(
      NodeConfig config, Optional<ReloadingTls> tls, Replica replica, Peers peers) {
    this.config = config;
    this.tls = tls;
    this.replica = replica;
    this.peers = peers;
  }

  public RecentCallers callers() {
    return callers;
  }

  /// The report of this node for the other members.
  public List<KnownCertificate> ownCertificates() {
    return own().stream().map(CertificateUse::message).toList();
  }

  private List<CertificateUse> own() {
    List<CertificateUse> all = new ArrayList<>(callers.all());
    Instant now = replica.clock().timeOfDay();
    tls.ifPresent(files -> {
      Validity ofChain = new Validity(files.certificate().getNotBefore().toInstant(), files.end());
      all.add(new CertificateUse(ExpiryKind.EXPIRY_KIND_NODE, config.node(), ofChain, now, now));
      for (X509Certificate ca : files.authorities()) {
        all.add(
            new CertificateUse(
                ExpiryKind.EXPIRY_KIND_CA,
                ca.getSubjectX500Principal().getName(),
                Validity.of(ca),
                now,
                now));
      }
    });
    return all;
  }

  /// Renews the reports of the other members. Callers at the same time share one round.
  public synchronized CompletableFuture<Void> askMembers() {
    if (tls.isPresent() && asking.isDone()) {
      asking = CompletableFuture.runAsync(this::collect, Thread::startVirtualThread);
    }
    return asking;
  }

  private void collect() {
    Set<String> others = new HashSet<>(replica.members().configuration().members().keySet());
    others.remove(config.node());
    byMember.keySet().retainAll(others);
    MemberReports.ask(others, peers, REQUEST)
        .byId()
        .forEach((id, report) ->
            report.ifPresent(status ->
                byMember.put(
                    id,
                    status.getCertificatesList().stream()
                        .filter(it -> it.getKind() != ExpiryKind.UNRECOGNIZED)
                        .map(CertificateUse::of)
                        .toList())));
  }

  /// The list from this node's state and the members' last reports.
  public Expiries list() {
    List<CertificateUse> certificates = new ArrayList<>(own());
    byMember.values().forEach(certificates::addAll);
    Instant timeOfDay = replica.clock().timeOfDay();
    return new Expiries(replica.applied().state(), replica.clock().now(), timeOfDay)
        .withCertificates(certificates)
        .withTokens()
        .withBackup(
            config.cluster(),
            config.backupMaxAge(),
            timeOfDay.minusNanos(System.nanoTime() - startedNanos));
  }
}
