package dev.holdfast.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.access.Access;
import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.access.Token;
import dev.holdfast.access.TsigAlgorithm;
import dev.holdfast.endpoint.Change;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.KeyChange;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.record.Digest;
import dev.holdfast.record.Encrypted;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Tokens: their principal, their expiry and their number.
class TokensTest {

  private static final Principal PLANNER = new Principal("planner-1");
  private static final Digest HASH = Digest.ofContent(new byte[] {1});
  private static final Digest OTHER = Digest.ofContent(new byte[] {2});

  private final StoreFixture store = new StoreFixture();

  @Test
  void aTokenIdentifiesItsPrincipalUntilItExpires() {
    store.apply(
        new Command.AddToken(
            "ci-1",
            PLANNER,
            HASH,
            Optional.empty(),
            Optional.of(Duration.ofMinutes(1)),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
    Instant end = store.state().access().token("ci-1").orElseThrow().expiresAt().orElseThrow();

    assertThat(bearer("ci-1", HASH, end.minusNanos(1))).contains(PLANNER);
    assertThat(bearer("ci-1", HASH, end)).isEmpty();
    assertThat(bearer("ci-1", OTHER, end.minusNanos(1))).isEmpty();
    assertThat(bearer("ci-2", HASH, end.minusNanos(1))).isEmpty();
  }

  @Test
  void aTokenWithoutExpiryIsValidUntilItIsRevoked() {
    store.apply(
        new Command.AddToken(
            "ci-1",
            PLANNER,
            HASH,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
    assertThat(bearer("ci-1", HASH, Instant.MAX)).contains(PLANNER);
    store.apply(new Command.RevokeToken("ci-1"));
    assertThat(bearer("ci-1", HASH, Instant.MAX)).isEmpty();
  }

  @Test
  void aTsigKeyIsNoBearerTokenAndABearerTokenNoTsigKey() {
    store.apply(
        new Command.AddToken(
            "ns2",
            PLANNER,
            HASH,
            Optional.of(TsigAlgorithm.HMAC_SHA256),
            Optional.of(Duration.ofMinutes(1)),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
    store.apply(
        new Command.AddToken(
            "ci-1",
            PLANNER,
            HASH,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
    Access access = store.state().access();
    Instant end = access.token("ns2").orElseThrow().expiresAt().orElseThrow();

    assertThat(access.tsigKey("ns2", end.minusNanos(1))).map(Token::principal).contains(PLANNER);
    assertThat(access.tsigKey("ns2", end)).isEmpty();
    assertThat(access.tsigKey("ci-1", end.minusNanos(1))).isEmpty();
    assertThat(bearer("ns2", HASH, end.minusNanos(1))).isEmpty();
  }

  @Test
  void limitsTokensWithoutCountingExpiredOnes() {
    int most = 100;
    store.limit(Limit.TOKENS, most);
    for (int i = 0; i < most; i++) {
      store.apply(
          new Command.AddToken(
              "ci-" + i,
              PLANNER,
              HASH,
              Optional.empty(),
              Optional.of(Duration.ofMinutes(1)),
              Optional.empty(),
              Optional.empty(),
              Optional.empty()));
    }
    Command another =
        new Command.AddToken(
            "another",
            PLANNER,
            HASH,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    assertThat(store.refusals(another)).containsExactly("too-many-tokens access");
    store.pass(Duration.ofMinutes(1));
    assertThat(store.refusals(another)).isEmpty();
    assertThat(store.state().access().tokens()).hasSize(1);
  }

  @Test
  void limitsRoleGrants() {
    for (int i = 0; i < Limit.GRANTS.usual(); i++) {
      store.apply(reader(i));
    }
    assertThat(store.refusals(reader((int) Limit.GRANTS.usual())))
        .containsExactly("too-many-grants access");
    assertThat(store.refusals(reader(0))).isEmpty();
  }

  private static Command reader(int number) {
    return new Command.GrantRole(
        new Grant(new Principal("reader-" + number), Role.READER, Scope.STORE));
  }

  @Test
  void repeatedCommandsChangeNothing() {
    store.apply(reader(1));
    long revision = store.state().revision();
    assertThat(store.refusals(reader(1))).isEmpty();
    assertThat(store.refusals(new Command.DisableAccess())).isEmpty();
    assertThat(store.state().revision()).isEqualTo(revision);
  }

  @Test
  void refusesInvalidNamesAndIds() {
    assertThatThrownBy(() -> new Principal(" x")).hasMessageContaining("without space around it");
    assertThatThrownBy(() -> new Principal("x".repeat(256))).hasMessageContaining("1 to 255");
    assertThatThrownBy(() -> new Command.RevokeToken("CI.1")).hasMessageContaining("'CI.1'");
  }

  @Test
  void encryptsATsigKeyOnlyIfItsIdStillNamesThatKey() {
    Digest octets = Digest.ofContent(new byte[1]);
    Digest hash = Digest.ofContent(octets.toBytes());
    Encrypted encrypted = new Encrypted("secret", "text");
    Token plain =
        new Token(
            "dhcp",
            new Principal("kea"),
            octets,
            Optional.of(TsigAlgorithm.values()[0]),
            Optional.empty(),
            new Change("", "", store.now(), 1),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    store.restore(store.state().with(store.state().access().with(plain)));
    store.apply(new Command.ChangeKeys(new KeyChange.EncryptToken("dhcp", octets, encrypted)));
    assertThat(store.state().access().token("dhcp")).contains(plain);

    store.apply(new Command.ChangeKeys(new KeyChange.EncryptToken("dhcp", hash, encrypted)));

    Token stored = store.state().access().token("dhcp").orElseThrow();
    assertThat(stored.key()).contains(encrypted);
    assertThat(stored.hash()).isEqualTo(hash);
    assertThat(stored.decrypted(octets.toBytes())).isEqualTo(plain);
  }

  private Optional<Principal> bearer(String id, Digest hash, Instant now) {
    return store.state().access().bearer(id, hash, now);
  }
}
