package dev.holdfast.server.signing;

import com.google.protobuf.ByteString;
import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.dns.signer.Algorithm;
import dev.holdfast.dns.signer.ClusterSecret;
import dev.holdfast.dns.signer.PrivateKey;
import dev.holdfast.format.Feature;
import dev.holdfast.guard.Guards;
import dev.holdfast.mapping.Advice;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.KeyChange;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.ParentDs;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.change.Changes;
import dev.holdfast.server.read.Lookups;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.server.translation.zone.SigningMessages;
import dev.holdfast.server.translation.zone.SigningRequests;
import dev.holdfast.signing.Dnskey;
import dev.holdfast.signing.ParentView;
import dev.holdfast.signing.SignatureTimes;
import dev.holdfast.signing.Signing;
import dev.holdfast.signing.SigningKey;
import dev.holdfast.signing.SigningPolicy;
import dev.holdfast.signing.Stage;
import dev.holdfast.v1.CancelRolloverRequest;
import dev.holdfast.v1.CancelRolloverResponse;
import dev.holdfast.v1.ConfirmDsRequest;
import dev.holdfast.v1.ConfirmDsResponse;
import dev.holdfast.v1.ExportKeysRequest;
import dev.holdfast.v1.ExportKeysResponse;
import dev.holdfast.v1.GetSigningRequest;
import dev.holdfast.v1.GetSigningResponse;
import dev.holdfast.v1.RollKeyRequest;
import dev.holdfast.v1.RollKeyResponse;
import dev.holdfast.v1.SignZoneRequest;
import dev.holdfast.v1.SignZoneResponse;
import dev.holdfast.v1.SigningServiceGrpc;
import dev.holdfast.v1.SigningSettings;
import dev.holdfast.v1.UnsignZoneRequest;
import dev.holdfast.v1.UnsignZoneResponse;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Signs zones, rolls their keys, and unsigns them.
public final class SigningService extends SigningServiceGrpc.SigningServiceImplBase {

  /// The methods that the leader carries out.
  public static final List<MethodDescriptor<?, ?>> CHANGING =
      List.of(
          SigningServiceGrpc.getSignZoneMethod(),
          SigningServiceGrpc.getRollKeyMethod(),
          SigningServiceGrpc.getCancelRolloverMethod(),
          SigningServiceGrpc.getConfirmDsMethod(),
          SigningServiceGrpc.getUnsignZoneMethod(),
          SigningServiceGrpc.getExportKeysMethod());

  private static final Logger LOG = LoggerFactory.getLogger(SigningService.class);

  private final Changes changes;
  private final Reads reads;
  private final ResponseHeaders headers;
  private final KeyEncryption encryption;
  private final ExternalParents parents;

  public SigningService(
      Changes changes,
      Reads reads,
      ResponseHeaders headers,
      KeyEncryption encryption,
      ExternalParents parents) {
    this.changes = changes;
    this.reads = reads;
    this.headers = headers;
    this.encryption = encryption;
    this.parents = parents;
  }

  @Override
  public void signZone(SignZoneRequest request, StreamObserver<SignZoneResponse> observer) {
    DomainName zone = zone(request.getZone());
    SigningRequests asked = SigningRequests.of(request);
    changes.require(Role.OPERATOR, Area.zone(zone));
    KeyChange change =
        signing(changes.state(), zone)
            .map(signing -> settings(zone, request, asked, signing))
            .orElseGet(() -> start(zone, request, asked));
    if (change instanceof KeyChange.SignZone first && !changes.isAnswered(request.getHeader())) {
      checkOutsideParent(first);
    }
    boolean wasEnding =
        signing(changes.state(), zone)
            .filter(it -> it.stage().kind() == Stage.Kind.ENDING)
            .isPresent();
    var made =
        changes
            .make(request, new Command.ChangeKeys(change), Outcome.KeysChanged.class)
            .withWarnings(
                wasEnding
                    ? List.of(
                        Advice.command(
                            "This has cancelled the unsigning. To start it again: holdfast zone unsign %s",
                            zone))
                    : List.of());
    observer.onNext(
        SignZoneResponse.newBuilder()
            .setHeader(made.header())
            .setSigning(message(made.after(), zone))
            .build());
    observer.onCompleted();
  }

  private KeyChange start(DomainName zone, SignZoneRequest request, SigningRequests asked) {
    SigningPolicy policy =
        SigningRequests.policy(withProofsOf(zone, request.getSettings()), SigningPolicy.DEFAULT);
    List<Long> overrides = Field.overrides(request.getOverrideIdsList());
    ClusterSecret secret = encryption.secret(changes, zone);
    Algorithm algorithm = asked.algorithm().orElse(Algorithm.ECDSAP256SHA256);
    NewKeys keys =
        new NewKeys(secret, algorithm, Stream.concat(asked.otherKeys().stream(), published(zone)));
    Optional<SigningKey> givenZsk = asked.zsk().map(key -> keys.given(key, Dnskey.ZSK));
    SigningKey ksk =
        asked
            .ksk()
            .map(key -> keys.given(key, Dnskey.KSK))
            .orElseGet(() -> keys.random(Dnskey.KSK));
    SigningKey zsk =
        asked.keyCount().orElse(2) == 1 ? ksk : givenZsk.orElseGet(() -> keys.random(Dnskey.ZSK));
    return new KeyChange.SignZone(
        zone,
        policy,
        ksk,
        zsk,
        asked.shared().orElse(false),
        asked.otherKeys(),
        firstSignatureTime(),
        overrides);
  }

  /// The state machine cannot ask a parent on other servers, so this check runs before the log.
  private void checkOutsideParent(KeyChange.SignZone sign) {
    DomainName apex = sign.zone();
    Dnskey ksk = sign.ksk().dnskey();
    if (!needsOutsideParent(changes.state(), sign)) {
      return;
    }
    List<Rdata> ds =
        parents
            .askOne(apex, sign.policy().parentServers())
            .map(ParentView::atSome)
            .orElse(List.of());
    if (!Dnskey.tagsIn(ds).isEmpty() && !ksk.isTrusted(apex, ds)) {
      throw changes.refused(new Refusal.DsWithoutKey(apex, Dnskey.tagsIn(ds), List.of(ksk.tag())));
    }
  }

  /// The state machine checks a parent in this store, and the overrides. It also has the better
  /// advice for a zone that was signed elsewhere with other keys.
  private boolean needsOutsideParent(State state, KeyChange.SignZone sign) {
    DomainName apex = sign.zone();
    boolean isElsewhere =
        !sign.policy().parentServers().isEmpty() || ParentDs.parent(state.zones(), apex).isEmpty();
    boolean isOverridden =
        sign.overrides().stream()
            .map(state.overrides()::get)
            .anyMatch(it -> it == null || it.lifts(Guards.SIGNED_ZONE, apex));
    return state.has(Feature.DS_CHECKS)
        && isElsewhere
        && !isOverridden
        && !sign.shared()
        && state
            .zones()
            .find(apex)
            .filter(it ->
                !Signatures.areIn(it) || published(apex).anyMatch(sign.ksk().dnskey()::equals))
            .isPresent();
  }

  /// A zone that was signed with NSEC3 keeps it, so that nobody can list it at its secondaries.
  private SigningSettings withProofsOf(DomainName zone, SigningSettings given) {
    return !given.hasNsec3() && changes.state().zones().contents(zone).has(RecordType.NSEC3PARAM)
        ? given.toBuilder().setNsec3(true).build()
        : given;
  }

  /// The keys of an earlier signer among the records of the zone.
  private Stream<Dnskey> published(DomainName zone) {
    return changes.state().zones().contents(zone).find(RecordType.DNSKEY).stream()
        .flatMap(set -> set.rdata().stream())
        .filter(Dnskey::isOne)
        .map(Dnskey::new);
  }

  private KeyChange settings(
      DomainName zone, SignZoneRequest request, SigningRequests asked, Signing signing) {
    List<Dnskey> own = signing.keys().stream().map(SigningKey::dnskey).toList();
    boolean asksForOtherKeys =
        asked.algorithm().filter(it -> it.number() != own.getFirst().algorithm()).isPresent()
            || asked.keyCount().filter(count -> (count == 1) != signing.hasOneKey()).isPresent()
            || Stream.concat(
                    asked.ksk().map(key -> key.dnskey(Dnskey.KSK)).stream(),
                    asked.zsk().map(key -> key.dnskey(Dnskey.ZSK)).stream())
                .anyMatch(key -> !own.contains(key));
    if (asksForOtherKeys && !changes.isAnswered(request.getHeader())) {
      throw changes.refused(new Refusal.SignedAlready(zone));
    }
    List<Dnskey> others = asked.otherKeys().stream().filter(key -> !own.contains(key)).toList();
    if (asked.shared().orElse(false) && others.isEmpty() && signing.stage().otherKeys().isEmpty()) {
      throw Field.of("other_keys").invalid("are missing; the zone has no key of another signer");
    }
    SigningPolicy policy = SigningRequests.policy(request.getSettings(), signing.policy());
    boolean keepsValidity = policy.validity().equals(signing.policy().validity());
    return new KeyChange.SetSigning(
        zone,
        policy,
        asked
            .shared()
            .map(shared -> shared && others.isEmpty() ? signing.stage().otherKeys() : others),
        Field.overrides(request.getOverrideIdsList()),
        keepsValidity ? Optional.empty() : Optional.of(firstSignatureTime()));
  }

  private Instant firstSignatureTime() {
    return SignatureTimes.firstTime(changes.now(), changes.timeOfDay());
  }

  @Override
  public void rollKey(RollKeyRequest request, StreamObserver<RollKeyResponse> observer) {
    DomainName zone = zone(request.getZone());
    changes.require(Role.OPERATOR, Area.zone(zone));
    Signing signing = signing(changes.state(), zone).orElseThrow(() -> notSigned(zone));
    Command roll =
        new Command.ChangeKeys(
            request.getAlgorithm() == 0 && request.getKeyCount() == 0
                ? rollOne(zone, request, signing)
                : rollAll(zone, request, signing));
    var made = changes.make(request, roll, Outcome.KeysChanged.class);
    observer.onNext(
        RollKeyResponse.newBuilder()
            .setHeader(made.header())
            .setSigning(message(made.after(), zone))
            .build());
    observer.onCompleted();
  }

  private KeyChange rollOne(DomainName zone, RollKeyRequest request, Signing signing) {
    if (signing.hasOneKey() && !request.getKsk()) {
      throw Field.of("ksk").invalid("is needed: the zone has one key, which the parent knows");
    }
    NewKeys keys =
        NewKeys.of(encryption.secret(changes, zone), NewKeys.algorithm(signing), signing);
    return new KeyChange.RollKey(
        zone, keys.random(request.getKsk() ? Dnskey.KSK : Dnskey.ZSK), request.getCompromised());
  }

  private KeyChange rollAll(DomainName zone, RollKeyRequest request, Signing signing) {
    if (request.getKsk() || request.getCompromised()) {
      throw Field.of(request.getKsk() ? "ksk" : "compromised")
          .invalid("cannot be combined with algorithm or key_count, which replace all keys");
    }
    Algorithm algorithm =
        request.getAlgorithm() == 0
            ? NewKeys.algorithm(signing)
            : SigningRequests.algorithm(Field.of("algorithm"), request.getAlgorithm());
    int count = Field.of("key_count").number(request.getKeyCount(), 0, 2);
    NewKeys keys = NewKeys.of(encryption.secret(changes, zone), algorithm, signing);
    SigningKey ksk = keys.random(Dnskey.KSK);
    boolean oneKey = count == 0 ? signing.hasOneKey() : count == 1;
    return new KeyChange.RollAlgorithm(zone, ksk, oneKey ? ksk : keys.random(Dnskey.ZSK));
  }

  @Override
  public void cancelRollover(
      CancelRolloverRequest request, StreamObserver<CancelRolloverResponse> observer) {
    DomainName zone = zone(request.getZone());
    Command cancel = new Command.ChangeKeys(new KeyChange.CancelRollover(zone, request.getKsk()));
    var made = changes.make(request, cancel, Outcome.KeysChanged.class);
    observer.onNext(
        CancelRolloverResponse.newBuilder()
            .setHeader(made.header())
            .setSigning(message(made.after(), zone))
            .build());
    observer.onCompleted();
  }

  @Override
  public void confirmDs(ConfirmDsRequest request, StreamObserver<ConfirmDsResponse> observer) {
    DomainName zone = zone(request.getZone());
    if (!request.hasPublishedKey() && !request.getGone()) {
      throw Field.of("published_key").invalid("is missing, and gone is not true");
    }
    OptionalInt key =
        request.hasPublishedKey()
            ? OptionalInt.of(Field.of("published_key").number(request.getPublishedKey(), 0, 0xffff))
            : OptionalInt.empty();
    Optional<Duration> ttl =
        SigningRequests.dsTtl(Field.of("ds_ttl"), request.hasDsTtl(), request.getDsTtl());
    Command confirm = new Command.ChangeKeys(new KeyChange.ConfirmDs(zone, key, ttl));
    var made = changes.make(request, confirm, Outcome.KeysChanged.class);
    observer.onNext(
        ConfirmDsResponse.newBuilder()
            .setHeader(made.header())
            .setSigning(message(made.after(), zone))
            .build());
    observer.onCompleted();
  }

  @Override
  public void unsignZone(UnsignZoneRequest request, StreamObserver<UnsignZoneResponse> observer) {
    DomainName zone = zone(request.getZone());
    Command unsign =
        new Command.ChangeKeys(
            new KeyChange.UnsignZone(
                zone,
                request.getAtOnce(),
                SigningRequests.dsTtl(Field.of("ds_ttl"), request.hasDsTtl(), request.getDsTtl()),
                Field.overrides(request.getOverrideIdsList())));
    var made = changes.make(request, unsign, Outcome.KeysChanged.class);
    observer.onNext(
        UnsignZoneResponse.newBuilder()
            .setHeader(made.header())
            .setSigning(message(made.after(), zone))
            .build());
    observer.onCompleted();
  }

  @Override
  public void getSigning(GetSigningRequest request, StreamObserver<GetSigningResponse> observer) {
    DomainName zone = zone(request.getZone());
    ReadState moment = reads.at(request.getRead());
    Lookups.zone(moment.state(), zone);
    observer.onNext(
        GetSigningResponse.newBuilder()
            .setHeader(headers.of(moment))
            .setSigning(message(moment.state(), zone))
            .build());
    observer.onCompleted();
  }

  @Override
  public void exportKeys(ExportKeysRequest request, StreamObserver<ExportKeysResponse> observer) {
    DomainName zone = zone(request.getZone());
    ReadState moment = reads.at(request.getRead());
    Signing signing =
        Lookups.zone(moment.state(), zone).signing().orElseThrow(() -> notSigned(zone));
    ExportKeysResponse.Builder response = ExportKeysResponse.newBuilder();
    for (SigningKey key : signing.keys()) {
      PrivateKey plain = encryption.decrypt(changes, zone, key);
      response
          .addKeysBuilder()
          .setFlags(key.dnskey().isKsk() ? Dnskey.KSK : Dnskey.ZSK)
          .getKeyBuilder()
          .setAlgorithm(plain.algorithm().number())
          .setOctets(ByteString.copyFrom(plain.toBytes()));
    }
    if (changes.state().has(Feature.MANUAL_KEY_STEPS)) {
      changes.make(
          new Command.ChangeKeys(new KeyChange.ExportKeys(zone)), Outcome.KeysChanged.class);
    }
    LOG.warn("{} exported the private keys of {}", CallerInterceptor.name(), zone);
    observer.onNext(response.setHeader(headers.of(moment)).build());
    observer.onCompleted();
  }

  private RuntimeException notSigned(DomainName zone) {
    return changes.refused(
        changes.hasZone(zone) ? new Refusal.NotSigned(zone) : new Refusal.NoSuchZone(zone));
  }

  private static DomainName zone(String name) {
    return Names.read(Field.of("zone"), name);
  }

  private static Optional<Signing> signing(State state, DomainName zone) {
    return state.zones().find(zone).flatMap(Zone::signing);
  }

  private dev.holdfast.v1.Signing message(State state, DomainName zone) {
    return SigningMessages.signing(state, zone, changes.now());
  }
}
