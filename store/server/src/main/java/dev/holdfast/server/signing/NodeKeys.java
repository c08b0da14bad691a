package dev.holdfast.server.signing;

import dev.holdfast.access.Token;
import dev.holdfast.dns.signer.ClusterSecret;
import dev.holdfast.dns.signer.Signer;
import dev.holdfast.dns.signer.SigningProblem;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Encrypted;
import dev.holdfast.replica.Replica;
import dev.holdfast.server.config.KeyConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The keys that this node can decrypt, and the reasons why it cannot sign.
public final class NodeKeys {

  private static final Logger LOG = LoggerFactory.getLogger(NodeKeys.class);

  /// Cached signatures may take one sixteenth of the heap.
  private static final int HEAP_PARTS_FOR_SIGNATURES = 16;

  /// A smaller error of the clock is only reported in the status.
  private static final Duration CLOCK_FAULT = Duration.ofHours(1);

  private final KeyConfig config;
  private final Replica replica;
  private final Signer signer;
  private volatile ClusterSecret secret = ClusterSecret.NONE;
  private String fileProblem = "";
  private List<String> obstacles = List.of();

  public NodeKeys(KeyConfig config, Replica replica) {
    this.config = config;
    this.replica = replica;
    this.signer =
        new Signer(
            this::secret,
            () -> replica.clock().timeOfDay(),
            Runtime.getRuntime().maxMemory() / HEAP_PARTS_FOR_SIGNATURES);
    readSecret();
  }

  public ClusterSecret secret() {
    return secret;
  }

  public Signer signer() {
    return signer;
  }

  /// A valid TSIG key that this node can decrypt.
  public Optional<Token> tsigKey(String id) {
    return replica
        .applied()
        .state()
        .access()
        .tsigKey(id, replica.clock().now())
        .flatMap(this::decrypted);
  }

  Optional<Token> decrypted(Token token) {
    return token.key().isEmpty()
        ? Optional.of(token)
        : secret.decrypt(token.key().get(), purpose(token.id())).map(token::decrypted);
  }

  /// The TSIG key `id` as the store keeps it.
  public static Encrypted encrypt(ClusterSecret secret, String id, byte[] key) {
    return secret.encrypt(key, purpose(id));
  }

  private static String purpose(String id) {
    return "TSIG key " + id;
  }

  /// Reads the secret again, and checks it and the clock against all signed zones.
  ///
  /// @return why the node is not ready
  public synchronized List<String> check() {
    readSecret();
    State state = replica.durable().state();
    Optional<String> clock =
        replica
            .clock()
            .offset()
            .filter(offset -> offset.abs().compareTo(CLOCK_FAULT) >= 0)
            .filter(_ -> state.zones().all().stream().anyMatch(it -> it.signing().isPresent()))
            .map(offset ->
                "the node's clock is %d h %s the others'; signatures are valid, but set it"
                    .formatted(
                        offset.abs().plusMinutes(30).toHours(),
                        offset.isNegative() ? "behind" : "ahead of"));
    List<String> found = new ArrayList<>(clock.stream().toList());
    SortedMap<DomainName, SigningProblem> problems = signer.check(state.zones(), clock);
    if (!problems.isEmpty()) {
      found.add(
          "DNS answers SERVFAIL to queries for signatures of %s%s: %s"
              .formatted(
                  problems.firstKey(),
                  problems.size() == 1 ? "" : " and %d more zones".formatted(problems.size() - 1),
                  problems.firstEntry().getValue().text()));
    }
    lackingTsigSecret(state).ifPresent(found::add);
    found.stream().filter(text -> !obstacles.contains(text)).forEach(LOG::warn);
    obstacles = List.copyOf(found);
    return obstacles;
  }

  private Optional<String> lackingTsigSecret(State state) {
    List<String> ids = secret.ids();
    return state.access().tokens().values().stream()
        .filter(token -> !token.isExpired(replica.clock().now()))
        .filter(token -> token.key().filter(key -> !ids.contains(key.secret())).isPresent())
        .findFirst()
        .map(token ->
            "the node lacks secret %s for TSIG key %s (secret_file)"
                .formatted(token.key().orElseThrow().secret(), token.id()));
  }

  /// A file that is being replaced or was damaged leaves the last secret in place.
  private void readSecret() {
    try {
      secret = config.secret();
      fileProblem = "";
    } catch (IllegalArgumentException unusable) {
      if (!unusable.getMessage().equals(fileProblem)) {
        LOG.warn("secret_file: {}", unusable.getMessage());
      }
      fileProblem = unusable.getMessage();
    }
  }
}
