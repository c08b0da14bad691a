package dev.holdfast.server.plan;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.StringValue;
import dev.holdfast.contract.Failure;
import dev.holdfast.contract.Limits;
import dev.holdfast.drift.Orphans;
import dev.holdfast.format.Feature;
import dev.holdfast.mapping.EndpointMessages;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.VersionMessages;
import dev.holdfast.protocol.plans.FilesPreview;
import dev.holdfast.protocol.plans.MissingNames;
import dev.holdfast.protocol.plans.PlanPreview;
import dev.holdfast.protocol.sources.OrphanScan;
import dev.holdfast.protocol.sources.ParentSide;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.call.ResponseStream;
import dev.holdfast.server.change.Reviews;
import dev.holdfast.server.change.Warnings;
import dev.holdfast.server.control.AssumedOverride;
import dev.holdfast.server.planner.PreviewedVersions;
import dev.holdfast.server.read.Lookups;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.server.translation.plan.RetirementMessages;
import dev.holdfast.server.zone.ImportPreview;
import dev.holdfast.v1.DiffPlanResponse;
import dev.holdfast.v1.EndpointDiff;
import dev.holdfast.v1.Orphan;
import dev.holdfast.v1.PreviewPlanRequest;
import dev.holdfast.v1.PreviewedFiles;
import dev.holdfast.v1.PreviewedImport;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.ResponseHeader;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/// One call of PreviewPlan. It collects the endpoints, and answers once it has all of them, because
/// the guard of a zone judges a plan as a whole.
final class PreviewStream implements StreamObserver<PreviewPlanRequest> {

  /// A trial takes many times the bytes of its requests, and readers must not exhaust the heap.
  private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 64;

  /// The bytes of all running previews in this process.
  private static final AtomicLong HELD_BYTES = new AtomicLong();

  private final Reads reads;
  private final ResponseHeaders headers;
  private final Reviews reviews;
  private final SortedMap<DomainName, Command.Desired> endpoints = new TreeMap<>();
  private final SortedMap<DomainName, MissingNames.OfZone> missing = new TreeMap<>();
  private final PreviewedFiles.Builder described = PreviewedFiles.newBuilder();
  private final AtomicLong ownBytes = new AtomicLong();

  /// Completes with true after the last request, and with false if the call ends before that.
  private final CompletableFuture<Boolean> received = new CompletableFuture<>();

  private Optional<PreviewedImport> zoneImport = Optional.empty();
  private ReadOptions read = ReadOptions.getDefaultInstance();
  private DiffPlanResponse.Builder part = DiffPlanResponse.newBuilder();
  private long partBytes;

  /// The command of release 0.3.0 does not describe its files.
  private boolean isDescribed;

  private PreviewStream(Reads reads, ResponseHeaders headers, Reviews reviews) {
    this.reads = reads;
    this.headers = headers;
    this.reviews = reviews;
  }

  static PreviewStream start(
      Reads reads,
      ResponseHeaders headers,
      Reviews reviews,
      StreamObserver<DiffPlanResponse> observer) {
    PreviewStream stream = new PreviewStream(reads, headers, reviews);
    Context.current().addListener(_ -> stream.received.complete(false), Runnable::run);
    ResponseStream.start(
        "PreviewPlan",
        observer,
        out -> {
          try {
            if (stream.received.join()) {
              stream.answer(out);
            }
          } finally {
            stream.release();
          }
        });
    return stream;
  }

  private void release() {
    HELD_BYTES.addAndGet(-ownBytes.getAndSet(0));
  }

  @Override
  public void onNext(PreviewPlanRequest request) {
    ownBytes.addAndGet(request.getSerializedSize());
    if (HELD_BYTES.addAndGet(request.getSerializedSize()) > MAX_BYTES || received.isDone()) {
      release();
      throw new Failure.OverLimit("previews at this node", MAX_BYTES + " bytes", "more")
          .toException();
    }
    List<Command.Desired> named =
        request.getEndpointsCount() == 0
            ? List.of()
            : EndpointMessages.desired(request.getEndpointsList());
    for (Command.Desired desired : named) {
      if (endpoints.put(desired.owner(), desired) != null) {
        throw Field.of("endpoints").invalid("names %s twice".formatted(desired.owner()));
      }
    }
    request.getOrphansList().forEach(list -> add(RetirementMessages.report(list)));
    if (!request.getFiles().getSource().isEmpty()) {
      var _ = VersionMessages.sourceName(Field.of("files.source"), request.getFiles().getSource());
    }
    described.mergeFrom(request.getFiles());
    isDescribed |= request.hasFiles();
    if (request.hasZoneImport()) {
      zoneImport = Optional.of(request.getZoneImport());
    }
    read = request.getRead();
  }

  private void add(Orphans.Report list) {
    MissingNames.OfZone before =
        missing.getOrDefault(
            list.zone(), new MissingNames.OfZone(list.zone(), new TreeSet<>(), 0, false));
    before.names().addAll(list.names());
    missing.put(
        list.zone(),
        new MissingNames.OfZone(
            list.zone(),
            before.names(),
            before.unlisted() + list.unlisted(),
            list.areFilesEmpty()));
  }

  @Override
  public void onError(Throwable gone) {
    received.complete(false);
  }

  @Override
  public void onCompleted() {
    received.complete(true);
  }

  private void answer(ResponseStream<DiffPlanResponse> out) {
    ReadState moment = reads.at(read);
    if (!moment.state().has(Feature.DEFINITIONS)) {
      throw Status.UNIMPLEMENTED
          .withDescription("Previews of files need format 7; upgrade all nodes")
          .asRuntimeException();
    }
    State state = moment.state().at(moment.now());
    if (zoneImport.isPresent()) {
      Warnings warnings = checkImport(zoneImport.get(), state, headers.of(moment));
      out.send(
          part.setHeader(warnings.addedTo(headers.of(moment))).setImportAccepted(true).build());
      return;
    }
    Predicate<DomainName> isReadable = Lookups.readable(state);
    boolean isStated = !described.getSource().isEmpty();
    Optional<String> source =
        isStated
            ? Optional.of(described.getSource())
            : MissingNames.sourceOf(state, missing.values(), isReadable);
    FilesPreview files =
        FilesPreview.of(
            state,
            endpoints,
            source,
            described.getDigest() == 0 ? FilesPreview.NEW_DIGEST : described.getDigest(),
            moment.now());
    PlanPreview preview = PlanPreview.of(files.state(), files.command(), moment.now());
    MissingNames names = new MissingNames(files, preview, missing.values(), isStated);
    part.setHeader(headers.of(moment))
        .setSource(source.orElse(""))
        .setSourceUncertain(source.isPresent() && !isStated)
        .setUnlistedOrphanCount(
            missing.values().stream()
                .mapToLong(list ->
                    list.unlisted()
                        + list.names().stream()
                            .map(it -> ParentSide.meantBy(state, list.zone(), it).owner())
                            .filter(it ->
                                !names.fates().containsKey(it)
                                    && !names.undecided().contains(it)
                                    && OrphanScan.canBeOrphan(state.zones().at(it)))
                            .count())
                .sum());
    addEndpoints(files, preview, names, out);
    PreviewedVersions.outdated(state, described.build(), isReadable)
        .forEach(zone -> partWithSpace(zone, out).addOutdatedZones(zone));
    names
        .fates()
        .forEach((owner, fate) -> {
          Orphan orphan = RetirementMessages.previewed(owner, fate, state);
          partWithSpace(orphan, out).addOrphans(orphan);
        });
    for (DomainName owner : names.undecided()) {
      DiffPlanResponse.Builder next = partWithSpace(StringValue.of(owner.toString()), out);
      if (isDescribed) {
        next.addUndecidedNames(owner.toString());
      } else {
        next.addUnplannedNames(owner.toString());
      }
    }
    out.send(part.build());
  }

  private Warnings checkImport(PreviewedImport previewed, State state, ResponseHeader header) {
    if (!previewed.hasAssumedOverride()) {
      return new ImportPreview(state, header, reviews).check(previewed, endpoints.values());
    }
    AssumedOverride assumed =
        AssumedOverride.in(state, previewed.getAssumedOverride(), state.clock(), header);
    return new ImportPreview(assumed.state(), header, reviews)
        .check(
            previewed.toBuilder().setRequest(assumed.namedIn(previewed.getRequest())).build(),
            endpoints.values());
  }

  private void addEndpoints(
      FilesPreview files,
      PlanPreview preview,
      MissingNames names,
      ResponseStream<DiffPlanResponse> out) {
    var planned = files.plan().contents().endpoints();
    PlanDiff diff =
        new PlanDiff(files.state(), files.command(), preview, planned, ByteString.EMPTY);
    Set<DomainName> retired = new TreeSet<>(names.fates().keySet());
    retired.removeIf(owner -> !names.fates().get(owner).endsInRetirement());
    part.setHeader(diff.warnings(reviews, retired).addedTo(part.getHeader()));
    long unchanged =
        planned.keySet().stream()
            .filter(owner -> preview.at(owner) instanceof PlanPreview.Verdict.Unchanged)
            .count();
    int refused = preview.refusedCount() + files.ofOtherSources().size();
    part.setAlreadyLiveCount(unchanged)
        .setWouldRefuseCount(refused)
        .setWouldEnactCount(endpoints.size() - unchanged - refused);
    var ofWholeChange =
        preview.refusalsOfWholeChange().stream().limit(Limits.NAMES_PER_CALL).toList();
    ofWholeChange.forEach(it -> part.addChangeRefusals(diff.message(it, ofWholeChange)));
    endpoints.forEach((owner, desired) -> {
      EndpointDiff endpoint =
          planned.containsKey(owner)
              ? diff.at(owner).toBuilder()
                  .setChangesPools(preview.changeAt(owner).changesPools())
                  .build()
              : diff.leftOut(desired, files.ofOtherSources().get(owner));
      partWithSpace(endpoint, out).addEndpoints(endpoint);
    });
  }

  private DiffPlanResponse.Builder partWithSpace(
      MessageLite entry, ResponseStream<DiffPlanResponse> out) {
    if (partBytes >= Limits.RESPONSE_OCTETS) {
      out.send(part.build());
      part = DiffPlanResponse.newBuilder();
      partBytes = 0;
    }
    partBytes += entry.getSerializedSize();
    return part;
  }
}
