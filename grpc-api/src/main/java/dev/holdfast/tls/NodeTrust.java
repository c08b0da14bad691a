package dev.holdfast.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Accepts only certificates of this cluster's nodes. The same authority also signs for clients,
/// which must not connect to the replication port.
public final class NodeTrust extends X509ExtendedTrustManager {

  private static final Logger log = LoggerFactory.getLogger(NodeTrust.class);
  private static final int MAX_LOGGED = 100;

  private final Set<String> logged = ConcurrentHashMap.newKeySet();
  private final X509ExtendedTrustManager signed;
  private final String cluster;

  /// @param signed trusts whatever the cluster's authority has signed
  public NodeTrust(X509ExtendedTrustManager signed, String cluster) {
    this.signed = signed;
    this.cluster = cluster;
  }

  private void requireNode(X509Certificate[] chain) throws CertificateException {
    if (PeerNames.nodeOf(chain[0], cluster).isEmpty()) {
      String subject = chain[0].getSubjectX500Principal().getName();
      logRefusal(subject);
      throw new CertificateException(
          "the certificate of %s does not belong to a node of cluster %s"
              .formatted(subject, cluster));
    }
  }

  /// Logs each subject once and only a limited number of them, so that refused connections cannot
  /// fill the log.
  private void logRefusal(String subject) {
    if (logged.size() < MAX_LOGGED && logged.add(subject)) {
      log.warn(
          "Refused a connection between nodes: the certificate of {} does not belong to a node of"
              + " cluster {} ({})",
          subject,
          cluster,
          PeerNames.nodeUri(cluster, "ID"));
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    signed.checkClientTrusted(chain, type);
    requireNode(chain);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    signed.checkClientTrusted(chain, type, socket);
    requireNode(chain);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    signed.checkClientTrusted(chain, type, engine);
    requireNode(chain);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    signed.checkServerTrusted(chain, type);
    requireNode(chain);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    signed.checkServerTrusted(chain, type, socket);
    requireNode(chain);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    signed.checkServerTrusted(chain, type, engine);
    requireNode(chain);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return signed.getAcceptedIssuers();
  }
}
