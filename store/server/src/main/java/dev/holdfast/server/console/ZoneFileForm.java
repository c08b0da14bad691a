package dev.holdfast.server.console;

import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.contract.Limits;
import dev.holdfast.dns.zonefile.FileSignatures;
import dev.holdfast.dns.zonefile.InvalidZoneFileException;
import dev.holdfast.dns.zonefile.Problem;
import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.dns.zonefile.ZoneFileReader;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.SoaMessages;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.gateway.ApiBridge;
import dev.holdfast.server.gateway.ApiJson;
import dev.holdfast.v1.ImportZoneRequest;
import dev.holdfast.v1.PlanServiceGrpc;
import dev.holdfast.v1.PreviewPlanRequest;
import dev.holdfast.v1.PreviewedImport;
import dev.holdfast.v1.RecordWarning;
import dev.holdfast.zone.Zone;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The form that imports a zone file. It reads the file as `holdfast zone import` does, and has the
/// node try the import on a copy of the store.
///
/// The page sends the import as one request, which limits the size of the file. The command has no
/// such limit, because it stages a plan in chunks.
final class ZoneFileForm {

  /// Leaves room for the header of the request.
  private static final int MAX_BYTES = Limits.REQUEST_OCTETS - (16 << 10);

  private static final String TOO_LARGE =
      "the zone does not fit into one request of 1 MiB; import it with 'holdfast zone import FILE'";

  private final ApiBridge api;

  ZoneFileForm(ApiBridge api) {
    this.api = api;
  }

  /// Returns the request of the API with what it would change, or the problems of the form. Only
  /// one file is read at a time, because its records take many times its size in the node's heap.
  ///
  /// @throws io.grpc.StatusRuntimeException with the refusals, if the store would refuse the import
  synchronized Map<String, ?> read(FormInput input, Forms.Caller caller) throws IOException {
    caller.require(Role.OPERATOR, new Area.Nowhere());
    String typed = input.name("zone");
    Optional<DomainName> origin =
        typed.isEmpty() ? Optional.empty() : input.read("zone", () -> DomainName.of(typed));
    String name = input.text("fileName").isEmpty() ? "file" : input.text("fileName");
    byte[] octets = octets(input);
    if (input.hasProblems()) {
      return input.problems();
    }
    try {
      return previewed(
          ZoneFileReader.readUpload(new ByteArrayInputStream(octets), name, origin, MAX_BYTES),
          input,
          caller);
    } catch (InvalidZoneFileException invalid) {
      return Map.of("errors", lines(invalid.problems()), "errorCount", invalid.total());
    }
  }

  /// The page sends the bytes of the file in Base64, so that the reader finds its encoding.
  private static byte[] octets(FormInput input) {
    byte[] octets;
    try {
      octets = Base64.getDecoder().decode(input.text("file"));
    } catch (IllegalArgumentException _) {
      throw Field.of("file").invalid("is not Base64");
    }
    if (octets.length == 0) {
      input.reject("file", "choose a zone file that is not empty, or paste its text");
    } else if (octets.length > MAX_BYTES) {
      input.reject("file", TOO_LARGE);
    }
    return octets;
  }

  private Map<String, ?> previewed(ZoneFile read, FormInput input, Forms.Caller caller)
      throws IOException {
    caller.require(Role.OPERATOR, Area.zone(read.apex()));
    boolean nodesSign = caller.state().zones().find(read.apex()).flatMap(Zone::signing).isPresent();
    ZoneFile file = nodesSign ? read.unsigned() : read;
    FileSignatures.problemForNode(file)
        .ifPresent(problem -> input.reject("file", "resolvers would reject the zone: " + problem));
    ImportDifference difference = new ImportDifference(file, caller.state().zones());
    ImportZoneRequest bare =
        ImportZoneRequest.newBuilder()
            .setZone(file.apex().toString())
            .setSoa(SoaMessages.message(file.soa()))
            .setSerial((int) file.serial())
            .build();
    ImportZoneRequest request = bare.toBuilder().addAllEndpoints(difference.endpoints()).build();
    // The HTTP port takes JSON of twice the size of a request.
    if (request.getSerializedSize() > MAX_BYTES
        || ApiJson.print(request).length() > 2 * MAX_BYTES) {
      input.reject("file", TOO_LARGE);
    }
    if (input.hasProblems()) {
      return input.problems();
    }
    List<RecordWarning> reviewed = List.of();
    if (difference.isAny()) {
      reviewed =
          api.ask(
                  PlanServiceGrpc.getPreviewPlanMethod(),
                  PreviewPlanRequest.newBuilder()
                      .addAllEndpoints(request.getEndpointsList())
                      .setZoneImport(previewedImport(bare, input))
                      .build(),
                  caller.shown())
              .getHeader()
              .getRecordWarningsList();
    }
    return Map.of(
        "request",
        request,
        "warnings",
        warnings(read.remarks(), reviewed),
        "difference",
        difference.json());
  }

  /// The page gives `rules` and `endpoints` if the import is to be tried with such an override.
  private static PreviewedImport previewedImport(ImportZoneRequest request, FormInput input) {
    PreviewedImport.Builder previewed = PreviewedImport.newBuilder().setRequest(request);
    if (!input.texts("rules").isEmpty()) {
      previewed
          .getAssumedOverrideBuilder()
          .addAllRules(input.texts("rules"))
          .addAllEndpoints(input.texts("endpoints"));
    }
    return previewed.build();
  }

  /// The reader's remarks, and then those warnings of the store that no remark has, with line 0.
  private static List<?> warnings(List<Problem> remarks, List<RecordWarning> reviewed) {
    Set<List<String>> remarked =
        remarks.stream()
            .flatMap(it -> it.warning().stream())
            .map(it -> List.of(it.check().id(), it.owner().toString()))
            .collect(Collectors.toSet());
    return Stream.concat(
            lines(remarks).stream(),
            reviewed.stream()
                .filter(it -> !remarked.contains(List.of(it.getCheck(), it.getName())))
                .map(it -> Map.of("line", 0, "text", it.getText(), "check", it.getCheck())))
        .toList();
  }

  private static List<?> lines(List<Problem> problems) {
    return problems.stream()
        .map(problem ->
            Map.of(
                "line",
                problem.position().line(),
                "text",
                problem.reason(),
                "check",
                problem.warning().map(it -> it.check().id()).orElse("")))
        .toList();
  }
}
