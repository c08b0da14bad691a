package dev.holdfast.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Goal: every part of the API has a comment, and the reference page shows these comments.
///
/// After a change of a `.proto` file, run this test with `-Dgolden.rewrite=true`.
class GrpcReferenceTest {

  private static final Path PAGE = Path.of("../docs/reference/grpc.md");

  /// The build has `protoc` write this file, with the comments of the sources.
  private static final Path DESCRIPTORS = Path.of("target/api.binpb");

  private static final String PACKAGE = ".holdfast.v1.";

  private static final String INTRODUCTION =
      """
      # gRPC reference

      This page lists every service, call, message, field and enum value of the package `holdfast.v1`. Most programs need only the following calls.
      [Direct writes and reads](direct-writes.md) has examples of the first six.

      | call | purpose |
      |---|---|
      """;

  private record CommonCall(String service, String call, String purpose) {}

  private static final List<CommonCall> COMMON_CALLS =
      List.of(
          new CommonCall(
              "RecordSetService",
              "PutRecordSets",
              "Put records, also as put-if-absent or compare-and-swap."),
          new CommonCall("RecordSetService", "GetRecordSets", "Get the records of some names."),
          new CommonCall(
              "RecordSetService",
              "ListRecordSets",
              "List names, or search by name, type and value."),
          new CommonCall(
              "RecordSetService", "Transact", "Compare and change several names atomically."),
          new CommonCall("RecordSetService", "WatchRecordSets", "Receive changes as they happen."),
          new CommonCall("RecordSetService", "DeleteRecordSets", "Delete record sets or names."),
          new CommonCall(
              "RecordSetService",
              "GetHistory",
              "See who has changed a name, and what it had before."),
          new CommonCall("PlanService", "RollBack", "Undo a change."),
          new CommonCall("ZoneService", "CreateZone", "Create a zone."),
          new CommonCall("ZoneService", "ListZones", "List the zones."),
          new CommonCall("ZoneService", "ExportZone", "Read a whole zone as one snapshot."),
          new CommonCall("ExplainService", "Explain", "Find out why a name has its answer."));

  private static final String CONVENTIONS =
      """

      [The API](api.md) explains plans, retries, consistency and errors, and the [glossary](glossary.md) defines terms such as plan and generation.

      In the names of calls, messages, fields and rules, **endpoint** means one DNS name with all its record sets, and never a backend.
      A **definition** is the routing policy of a name, and a **caller** is the principal of a call.

      The errors of a call are given as a gRPC status code, followed by the rules that can refuse the call with that code.
      [`Refusal`](#refusal) explains each rule.

      The page is generated from the comments in `grpc-api/src/main/protobuf`, and from `Audience.java`. To change it, edit those and run
      `./mvnw -pl grpc-api -am test -Dtest=GrpcReferenceTest -Dsurefire.failIfNoSpecifiedTests=false -Dgolden.rewrite=true`.

      ## All calls

      The last column has the calls that Holdfast's own agents (planners and enactors), its nodes and its client library make. You can skip them unless you
      replace one of those programs.
      """;

  private final StringBuilder page = new StringBuilder(INTRODUCTION);
  private final List<String> undescribed = new ArrayList<>();

  /// The name of each call, after that of its service and a dot.
  private final List<String> calls = new ArrayList<>();

  GrpcReferenceTest() throws IOException {
    List<FileDescriptorProto> files =
        FileDescriptorSet.parseFrom(Files.readAllBytes(DESCRIPTORS)).getFileList().stream()
            .filter(file -> file.getPackage().equals("holdfast.v1"))
            .sorted(Comparator.comparing(FileDescriptorProto::getName))
            .toList();
    COMMON_CALLS.forEach(it -> addRow(link(it.call(), it.service() + it.call()), it.purpose()));
    page.append(CONVENTIONS);
    addContents(files);
    files.stream().filter(file -> file.getServiceCount() > 0).forEach(this::addFile);
    page.append(
        "\n## Shared types\n\nThe following types are defined outside the files of the services.\n");
    files.stream().filter(file -> file.getServiceCount() == 0).forEach(this::addFile);
  }

  @Test
  void everyServiceCallTypeFieldAndValueHasAComment() {
    assertThat(undescribed).isEmpty();
  }

  @Test
  void everyCallHasExactlyOneAudience() {
    assertThat(Stream.of(Audience.values()).flatMap(audience -> audience.calls.stream()))
        .as("the calls in Audience.java")
        .containsExactlyInAnyOrderElementsOf(
            calls.stream().map(name -> name.substring(name.indexOf('.') + 1)).toList());
  }

  @Test
  void theCommonCallsExistAndAreForUsers() {
    assertThat(COMMON_CALLS)
        .allSatisfy(it -> {
          assertThat(calls).contains(it.service() + "." + it.call());
          assertThat(Audience.of(it.call())).containsExactly(Audience.USERS);
        });
  }

  @Test
  void thePageShowsTheComments() throws IOException {
    if (Boolean.getBoolean("golden.rewrite")) {
      Files.writeString(PAGE, page);
    }
    assertThat(PAGE).as("to write it anew, add -Dgolden.rewrite=true").hasContent(page.toString());
  }

  /// A declaration in a file, by the field numbers and indexes that lead to it in the descriptor.
  private record Place(FileDescriptorProto file, List<Integer> path) {

    Place child(int field, int index) {
      return new Place(file, Stream.concat(path.stream(), Stream.of(field, index)).toList());
    }

    String comment() {
      return file.getSourceCodeInfo().getLocationList().stream()
          .filter(location -> location.getPathList().equals(path))
          .map(location -> location.getLeadingComments().replaceAll("(?m)^ ", ""))
          .findFirst()
          .orElse("")
          .strip();
    }
  }

  private String comment(Place place, String name) {
    String comment = place.comment();
    if (comment.isEmpty()) {
      undescribed.add(name);
    }
    return comment;
  }

  private void addContents(List<FileDescriptorProto> files) {
    page.append("\n| service | calls for users | calls of agents and nodes |\n|---|---|---|\n");
    for (FileDescriptorProto file : files) {
      for (ServiceDescriptorProto service : file.getServiceList()) {
        addRow(
            link(service.getName()),
            links(service, Audience.USERS),
            Stream.of(Audience.values())
                .filter(it -> it != Audience.USERS && !links(service, it).isEmpty())
                .map(it -> "for %s: %s".formatted(it.label, links(service, it)))
                .collect(Collectors.joining("; ")));
      }
    }
  }

  private static String links(ServiceDescriptorProto service, Audience audience) {
    return service.getMethodList().stream()
        .map(MethodDescriptorProto::getName)
        .filter(audience.calls::contains)
        .map(call -> link(call, service.getName() + call))
        .collect(Collectors.joining(", "));
  }

  private static String mark(MethodDescriptorProto call) {
    return Audience.of(call.getName())
        .filter(it -> it != Audience.USERS)
        .map(it -> "**For %s.** %s\n\n".formatted(it.label, it.note))
        .collect(Collectors.joining());
  }

  private void addFile(FileDescriptorProto file) {
    Place top = new Place(file, List.of());
    for (int i = 0; i < file.getServiceCount(); i++) {
      addService(file.getService(i), top.child(FileDescriptorProto.SERVICE_FIELD_NUMBER, i));
    }
    for (int i = 0; i < file.getMessageTypeCount(); i++) {
      addMessage(
          "", file.getMessageType(i), top.child(FileDescriptorProto.MESSAGE_TYPE_FIELD_NUMBER, i));
    }
    for (int i = 0; i < file.getEnumTypeCount(); i++) {
      addEnum("", file.getEnumType(i), top.child(FileDescriptorProto.ENUM_TYPE_FIELD_NUMBER, i));
    }
  }

  private void addService(ServiceDescriptorProto service, Place place) {
    page.append("\n## %s\n\n%s\n".formatted(service.getName(), comment(place, service.getName())));
    for (int i = 0; i < service.getMethodCount(); i++) {
      MethodDescriptorProto call = service.getMethod(i);
      String name = service.getName() + "." + call.getName();
      calls.add(name);
      page.append(
          "\n### %s\n\n%sTakes %s%s and returns %s%s.\n\n%s\n"
              .formatted(
                  name,
                  mark(call),
                  call.getClientStreaming() ? "a stream of " : "",
                  typeName(call.getInputType()),
                  call.getServerStreaming() ? "a stream of " : "",
                  typeName(call.getOutputType()),
                  comment(place.child(ServiceDescriptorProto.METHOD_FIELD_NUMBER, i), name)));
    }
  }

  private void addMessage(String outer, DescriptorProto message, Place place) {
    String name = outer + message.getName();
    page.append("\n### %s\n\n%s\n\n".formatted(name, comment(place, name)));
    page.append(
        message.getFieldCount() == 0
            ? "It has no fields.\n"
            : "| field | number | type | description |\n|---|---|---|---|\n");
    StringBuilder below = new StringBuilder();
    for (int i = 0; i < message.getFieldCount(); i++) {
      FieldDescriptorProto field = message.getField(i);
      String comment =
          comment(place.child(DescriptorProto.FIELD_FIELD_NUMBER, i), name + "." + field.getName());
      // A table cell cannot show indented lines, so such a list stands below the table.
      String[] parts = comment.contains("\n  ") ? comment.split("\n\n", 2) : new String[] {comment};
      if (parts.length > 1) {
        below.append(
            "\nThe values of `%s`:\n\n```text\n%s\n```\n".formatted(field.getName(), parts[1]));
      }
      addRow(
          "`%s`".formatted(field.getName()),
          "" + field.getNumber(),
          type(field, message),
          parts[0]);
    }
    page.append(below);
    addOneofs(message);
    addNested(name + ".", message, place);
  }

  private void addOneofs(DescriptorProto message) {
    for (int i = 0; i < message.getOneofDeclCount(); i++) {
      int oneof = i;
      String fields =
          message.getFieldList().stream()
              .filter(field -> field.hasOneofIndex() && field.getOneofIndex() == oneof)
              .filter(field -> !field.getProto3Optional())
              .map(field -> "`%s`".formatted(field.getName()))
              .collect(Collectors.joining(", "));
      if (!fields.isEmpty()) {
        page.append(
            "\nOnly one of these fields can be set (oneof `%s`): %s.\n"
                .formatted(message.getOneofDecl(i).getName(), fields));
      }
    }
  }

  private void addNested(String outer, DescriptorProto message, Place place) {
    for (int i = 0; i < message.getNestedTypeCount(); i++) {
      if (!message.getNestedType(i).getOptions().getMapEntry()) {
        addMessage(
            outer,
            message.getNestedType(i),
            place.child(DescriptorProto.NESTED_TYPE_FIELD_NUMBER, i));
      }
    }
    for (int i = 0; i < message.getEnumTypeCount(); i++) {
      addEnum(
          outer, message.getEnumType(i), place.child(DescriptorProto.ENUM_TYPE_FIELD_NUMBER, i));
    }
  }

  private void addEnum(String outer, EnumDescriptorProto type, Place place) {
    String name = outer + type.getName();
    page.append("\n### %s\n\n%s\n\n".formatted(name, comment(place, name)));
    page.append("| value | number | description |\n|---|---|---|\n");
    for (int i = 0; i < type.getValueCount(); i++) {
      String value = type.getValue(i).getName();
      addRow(
          "`%s`".formatted(value),
          "" + type.getValue(i).getNumber(),
          comment(place.child(EnumDescriptorProto.VALUE_FIELD_NUMBER, i), name + "." + value));
    }
  }

  private void addRow(String... cells) {
    page.append(
        Stream.of(cells)
            .map(cell -> cell.replaceAll("\n+", " ").replace("|", "\\|"))
            .collect(Collectors.joining(" | ", "| ", " |\n")));
  }

  private static String type(FieldDescriptorProto field, DescriptorProto message) {
    for (DescriptorProto entry : message.getNestedTypeList()) {
      if (entry.getOptions().getMapEntry() && field.getTypeName().endsWith("." + entry.getName())) {
        return "map from %s to %s"
            .formatted(type(entry.getField(0), entry), type(entry.getField(1), entry));
      }
    }
    String type =
        field.hasTypeName()
            ? typeName(field.getTypeName())
            : field.getType().name().substring("TYPE_".length()).toLowerCase(Locale.ROOT);
    if (field.getLabel() == FieldDescriptorProto.Label.LABEL_REPEATED) {
      return "repeated " + type;
    }
    return field.getProto3Optional() ? "optional " + type : type;
  }

  private static String typeName(String full) {
    return full.startsWith(PACKAGE) ? link(full.substring(PACKAGE.length())) : full.substring(1);
  }

  private static String link(String heading) {
    return link(heading, heading);
  }

  private static String link(String text, String heading) {
    return "[%s](#%s)".formatted(text, heading.replace(".", "").toLowerCase(Locale.ROOT));
  }
}
