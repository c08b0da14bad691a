package dev.holdfast.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/// The names in the certificates of nodes and callers.
///
/// A node is named by a URI among the subject's alternative names, `holdfast://CLUSTER/node/ID`; a
/// caller by the subject's common name. So a caller named `node-1` is never taken for a node.
public final class PeerNames {

  /// Types of alternative names (RFC 5280, section 4.2.1.6).
  private static final int DNS_NAME = 2;

  private static final int URI_NAME = 6;
  private static final int ADDRESS = 7;
  private static final String SCHEME = "holdfast://";
  private static final String NODE = "/node/";
  private static final String CLUSTER_DOMAIN = ".holdfast.internal";

  private PeerNames() {}

  /// The URI that makes a certificate a node's.
  public static String nodeUri(String cluster, String id) {
    return SCHEME + cluster + NODE + id;
  }

  /// The DNS name in every node certificate of `cluster`. Clients whose addresses of nodes are not
  /// in the certificates can expect this name instead.
  public static String clusterName(String cluster) {
    return cluster + CLUSTER_DOMAIN;
  }

  /// The id of the node of `cluster` that the certificate belongs to, if it belongs to one.
  public static Optional<String> nodeOf(X509Certificate certificate, String cluster) {
    String prefix = nodeUri(cluster, "");
    return uris(certificate).stream()
        .filter(uri -> uri.startsWith(prefix))
        .map(uri -> uri.substring(prefix.length()))
        .findFirst();
  }

  /// Whether it names a node, of whichever cluster.
  public static boolean isNode(X509Certificate certificate) {
    return uris(certificate).stream().anyMatch(uri -> uri.startsWith(SCHEME) && uri.contains(NODE));
  }

  /// The caller that the certificate belongs to; empty if it is a node's, or names nobody.
  public static Optional<String> callerOf(X509Certificate certificate) {
    return isNode(certificate) ? Optional.empty() : subject(certificate, "CN");
  }

  /// The organisation in the subject's name.
  public static Optional<String> organisationOf(X509Certificate certificate) {
    return subject(certificate, "O");
  }

  private static Optional<String> subject(X509Certificate certificate, String attribute) {
    try {
      return new LdapName(certificate.getSubjectX500Principal().getName())
          .getRdns().stream()
              .filter(rdn -> rdn.getType().equalsIgnoreCase(attribute))
              .reduce((outer, inner) -> inner)
              .map(Rdn::getValue)
              .map(String::valueOf);
    } catch (InvalidNameException unreadable) {
      return Optional.empty();
    }
  }

  /// The host names and addresses in a node's certificate, without that of its cluster.
  public static List<String> hostsOf(X509Certificate certificate) {
    return alternatives(certificate, Set.of(DNS_NAME, ADDRESS)).stream()
        .filter(host -> !host.endsWith(CLUSTER_DOMAIN))
        .toList();
  }

  private static List<String> uris(X509Certificate certificate) {
    return alternatives(certificate, Set.of(URI_NAME));
  }

  private static List<String> alternatives(X509Certificate certificate, Set<Integer> types) {
    try {
      Collection<List<?>> names = certificate.getSubjectAlternativeNames();
      return names == null
          ? List.of()
          : names.stream()
              .filter(name -> types.contains((Integer) name.get(0)))
              .map(name -> String.valueOf(name.get(1)))
              .toList();
    } catch (CertificateParsingException unreadable) {
      return List.of();
    }
  }
}
