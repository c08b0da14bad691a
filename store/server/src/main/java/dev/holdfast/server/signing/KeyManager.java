package dev.holdfast.server.signing;

import dev.holdfast.access.Token;
import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.dns.signer.ClusterSecret;
import dev.holdfast.dns.transfer.Secondary;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.KeyChange;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.ParentDs;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Encrypted;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.replica.Replica;
import dev.holdfast.replica.ReplicaStatus;
import dev.holdfast.server.call.MemberReports;
import dev.holdfast.server.config.NodeConfig;
import dev.holdfast.server.transfer.Secondaries;
import dev.holdfast.server.translation.FreezeText;
import dev.holdfast.server.translation.zone.UnsignedServers;
import dev.holdfast.signing.Dnskey;
import dev.holdfast.signing.KeySteps;
import dev.holdfast.signing.ParentView;
import dev.holdfast.signing.Signing;
import dev.holdfast.signing.SigningKey;
import dev.holdfast.signing.SteadyTime;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The leader's regular work on keys. It renews signatures, reports to the state machine what the
/// zone's servers and its parent publish, generates the keys that are due, and encrypts all keys
/// with the current secret.
public final class KeyManager implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(KeyManager.class);

  private static final Duration PAUSE = Duration.ofSeconds(1);

  /// The author of the leader's steps in the audit log.
  private static final String CALLER = "holdfast";

  private final Replica replica;
  private final NodeKeys keys;
  private final Supplier<MemberReports> askMembers;
  private final Propagation propagation;
  private final ParentWatch parents;
  private final Thread thread;
  private volatile boolean closed;
  private SteadyTime steady = SteadyTime.at(Instant.EPOCH);
  private long steadyNanos = System.nanoTime();

  /// The members' reports for this round. They are requested only if a step depends on them.
  private Optional<MemberReports> members = Optional.empty();

  public KeyManager(
      Supplier<NodeConfig> config,
      Replica replica,
      NodeKeys keys,
      Supplier<MemberReports> askMembers,
      Supplier<List<Secondary>> secondaries) {
    this.replica = replica;
    this.keys = keys;
    this.askMembers = askMembers;
    this.propagation = new Propagation(Secondaries.addresses(config), secondaries);
    this.parents = new ParentWatch(config.get().keys().resolver());
    this.thread =
        RepeatedWork.start("managing keys at " + config.get().node(), () -> !closed, this::run);
  }

  private void run() throws InterruptedException {
    Thread.sleep(PAUSE);
    // Followers track the steady time too, so that it is available when they become leader.
    steady();
    Set<DomainName> signed = new HashSet<>();
    if (mayWork()) {
      State state = replica.applied().state();
      List<KeyChange> changes = new ArrayList<>();
      for (Zone zone : state.zones().all()) {
        if (zone.signing().isPresent()) {
          signed.add(zone.name());
          changes.add(advance(state, zone, zone.signing().get()));
          encryptAgain(zone.name(), zone.signing().get()).ifPresent(changes::add);
        }
      }
      state.access().tokens().values().forEach(token -> encrypt(token).ifPresent(changes::add));
      submit(state, changes);
    }
    members = Optional.empty();
    propagation.endRound();
    parents.keepOnly(signed);
  }

  private SteadyTime steady() {
    long nanos = System.nanoTime();
    steady = steady.extendedTo(replica.clock().now(), Duration.ofNanos(nanos - steadyNanos));
    steadyNanos = nanos;
    return steady;
  }

  /// Only the leader works, and only after it has compared its clock with the others. A wrong clock
  /// would put wrong dates into signatures.
  private boolean mayWork() {
    return replica.standing().role() == ReplicaStatus.Role.LEADER
        && Feature.SIGNING.isIn(replica.formats().inUse())
        && replica.clock().offset().isPresent();
  }

  private MemberReports members() {
    if (members.isEmpty()) {
      members = Optional.of(askMembers.get());
    }
    return members.get();
  }

  private KeyChange advance(State state, Zone zone, Signing signing) {
    Optional<String> laggingServer =
        UnsignedServers.withoutSignatures(state, zone)
            .or(() ->
                propagation
                    .laggingServer(zone, signing.version(), this::members)
                    .map(KeyManager::waitingFor));
    ParentWatch.Result parent =
        laggingServer
            .map(problem -> new ParentWatch.Result(Optional.empty(), problem))
            .orElseGet(() -> parent(state, zone.name(), signing));
    List<Integer> due = dueKeys(new KeySteps(zone.name(), signing));
    Optional<String> lacking = due.isEmpty() ? Optional.empty() : withoutSecret();
    NewKeys fresh = NewKeys.of(keys.secret(), NewKeys.algorithm(signing), signing);
    return new KeyChange.AdvanceSigning(
        zone.name(),
        replica.clock().timeOfDay(),
        steady(),
        signing.version(),
        new KeySteps.Observation(laggingServer.isEmpty(), parent.view()),
        due.stream().filter(_ -> lacking.isEmpty()).map(fresh::random).toList(),
        lacking.map("no new key can be made: %s"::formatted).orElse(parent.problem()));
  }

  private static String waitingFor(String server) {
    return "waiting until the last step has reached " + server;
  }

  /// The flags of the keys whose lifetimes have ended.
  private List<Integer> dueKeys(KeySteps steps) {
    return Stream.of(Dnskey.KSK, Dnskey.ZSK)
        .filter(flags ->
            steps
                .nextRollover(flags == Dnskey.KSK)
                .filter(replica.clock().now()::isAfter)
                .isPresent())
        .toList();
  }

  private ParentWatch.Result parent(State state, DomainName apex, Signing signing) {
    Optional<Zone> parent =
        ParentDs.parent(state.zones(), apex)
            .filter(_ -> signing.policy().parentServers().isEmpty());
    if (parent.isEmpty()) {
      return parents.poll(apex, signing);
    }
    long revision = parent.get().endpoint(apex).map(it -> it.live().change().revision()).orElse(0L);
    List<Rdata> values =
        parent.get().contents(apex).find(RecordType.DS).map(RecordSet::rdata).orElse(List.of());
    ParentView view =
        new ParentView(values, values, ParentDs.longestTtlSeconds(state.zones(), apex));
    boolean isAwaited =
        switch (signing.stage().kind()) {
          case SIGNED -> !view.knows(apex, signing.ksk().active().dnskey());
          case ENDING -> !values.isEmpty();
          case STARTING, SHARED -> false;
        };
    String problem = isAwaited ? unchangeable(state, parent.get(), apex) : "";
    return propagation
        .laggingServer(parent.get(), revision, this::members)
        .map(server -> new ParentWatch.Result(Optional.empty(), waitingFor(server)))
        .orElse(new ParentWatch.Result(Optional.of(view), problem));
  }

  /// Why the store cannot change the DS in a parent that it holds; empty if it can.
  private static String unchangeable(State state, Zone parent, DomainName apex) {
    if (Signatures.areIn(parent)) {
      return "the parent %s is signed elsewhere; change the DS there and import it"
          .formatted(parent.name());
    }
    return ParentDs.freeze(state, apex)
        .map(freeze -> FreezeText.dsWaits(parent.name(), freeze))
        .orElse("");
  }

  /// Why some member might not be able to decrypt what this node encrypts.
  private Optional<String> withoutSecret() {
    List<String> ids = keys.secret().ids();
    if (ids.isEmpty()) {
      return Optional.of("the leader has no secret (secret_file)");
    }
    return members()
        .silent()
        .map("node %s does not answer"::formatted)
        .or(() ->
            members()
                .lacking(ids.getFirst())
                .map(node -> "node %s lacks secret %s".formatted(node, ids.getFirst())));
  }

  /// Whether a key is not yet encrypted with the current secret.
  private boolean isOutdated(Optional<Encrypted> key) {
    List<String> ids = keys.secret().ids();
    return !ids.isEmpty() && key.filter(it -> it.secret().equals(ids.getFirst())).isEmpty();
  }

  private Optional<KeyChange> encryptAgain(DomainName zone, Signing signing) {
    ClusterSecret secret = keys.secret();
    List<SigningKey> again = new ArrayList<>();
    for (SigningKey key : signing.keys()) {
      if (isOutdated(Optional.of(key.privateKey())) && withoutSecret().isEmpty()) {
        int flags = key.dnskey().isKsk() ? Dnskey.KSK : Dnskey.ZSK;
        secret.decrypt(key).ifPresent(plain -> again.add(secret.encrypt(plain, flags)));
      }
    }
    return again.isEmpty() ? Optional.empty() : Optional.of(new KeyChange.EncryptKeys(zone, again));
  }

  private Optional<KeyChange> encrypt(Token token) {
    return Optional.of(token)
        .filter(_ -> token.tsig().isPresent() && isOutdated(token.key()))
        .filter(_ -> withoutSecret().isEmpty())
        .flatMap(keys::decrypted)
        .map(plain ->
            new KeyChange.EncryptToken(
                token.id(),
                token.keyHash(),
                NodeKeys.encrypt(keys.secret(), token.id(), plain.keyBytes())));
  }

  /// Submits those changes that have an effect. If one fails, the next round makes it again.
  private void submit(State state, List<KeyChange> changes) {
    List<CompletableFuture<?>> sent = new ArrayList<>();
    for (KeyChange change : changes) {
      Request request = Request.of(CALLER, new Command.ChangeKeys(change));
      State after = Protocol.apply(state, request, replica.clock().now()).state();
      if (after.revision() != state.revision()) {
        sent.add(
            replica
                .submit(request)
                .thenAccept(committed -> log(change, committed.reply().outcome()))
                .exceptionally(failure -> {
                  LOG.debug("A step of signing is tried again: {}", failure.getMessage());
                  return null;
                }));
      }
    }
    sent.forEach(CompletableFuture::join);
  }

  private static void log(KeyChange change, Outcome outcome) {
    if (change instanceof KeyChange.OfZone of
        && outcome instanceof Outcome.KeysChanged(String step)
        && !step.isEmpty()) {
      LOG.info("Zone {}: {}", of.zone(), step);
    }
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
  }
}
