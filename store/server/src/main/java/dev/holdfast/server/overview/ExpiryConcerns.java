package dev.holdfast.server.overview;

import dev.holdfast.mapping.Advice;
import dev.holdfast.server.expiry.Expiries;
import dev.holdfast.v1.ConcernKind;
import dev.holdfast.v1.Expiry;
import dev.holdfast.v1.ExpiryKind;
import dev.holdfast.v1.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Puts into words the entries of [Expiries] that need attention.
final class ExpiryConcerns {
  private ExpiryConcerns() {}

  /// Adds the concerns, and returns all entries that the viewer may see.
  static List<Expiry> add(Viewer viewer, Expiries expiries, Concerns concerns) {
    boolean seesAll = viewer.seesAll();
    List<Expiry> visible =
        expiries.select(it ->
            seesAll || it.getPrincipal().isEmpty() || it.getPrincipal().equals(viewer.caller()));
    for (Expiry expiry : visible) {
      if (expiry.getNeedsAttention()) {
        Words words = words(expiry, expiries.now(expiry.getKind()));
        concerns
            .add(ConcernKind.CONCERN_KIND_EXPIRY, Severity.SEVERITY_WARNING, words.title())
            .setCause(words.cause())
            .setNextStep(words.nextStep());
      }
    }
    return visible;
  }

  private record Words(String title, String cause, String nextStep) {}

  private static Words words(Expiry expiry, Instant now) {
    Instant end = Instant.ofEpochSecond(expiry.getEndsAt().getSeconds());
    String ends =
        expiry.getName() + (now.isBefore(end) ? " expires in " + span(now, end) : " has expired");
    return switch (expiry.getKind()) {
      case EXPIRY_KIND_NODE ->
          new Words(
              "The certificate of node " + ends,
              "From %s on, other nodes and clients refuse this node.".formatted(end),
              Advice.of(
                      "Renew it with 'holdfast certs node ID --renew', and copy it to the node. No restart is needed.")
                  .with("ID", expiry.getName())
                  .text());
      case EXPIRY_KIND_CA ->
          new Words(
              "The certificate of the CA " + ends,
              "From %s on, clients may refuse all certificates that it has signed.".formatted(end),
              "See 'Replace the CA' in docs/tasks/security.md.");
      case EXPIRY_KIND_CALLER ->
          new Words(
              "The certificate of client " + ends,
              "From %s on, the nodes refuse its calls.".formatted(end),
              Advice.of(
                      "Renew it with 'holdfast certs client NAME --renew'. If the client is gone for good, revoke its roles.")
                  .with("NAME", expiry.getName())
                  .text());
      case EXPIRY_KIND_TOKEN, EXPIRY_KIND_KEY ->
          new Words(
              (expiry.getKind() == ExpiryKind.EXPIRY_KIND_KEY ? "The TSIG key " : "The token ")
                  + ends,
              "From %s on, %s cannot use it.".formatted(end, expiry.getPrincipal()),
              "Replace it with 'holdfast access token create', and then revoke this one.");
      case EXPIRY_KIND_BACKUP ->
          new Words(
              expiry.hasBeganAt()
                  ? "The last backup is %s old"
                      .formatted(span(Instant.ofEpochSecond(expiry.getBeganAt().getSeconds()), now))
                  : "No backup of this cluster is recorded",
              "A backup was due by %s (backup.max_age).".formatted(end),
              "Run 'holdfast backup save', and check its schedule: see 'Save a backup every day' in docs/tasks/backups.md.");
      case EXPIRY_KIND_UNSPECIFIED, UNRECOGNIZED ->
          throw new IllegalArgumentException("an entry has no kind: " + expiry.getName());
    };
  }

  private static String span(Instant from, Instant to) {
    Duration span = Duration.between(from, to);
    if (span.toDays() > 1) {
      return span.toDays() + " days";
    }
    return span.toHours() > 1
        ? span.toHours() + " hours"
        : Concerns.counted(span.toMinutes(), "minute", "minutes");
  }
}
