package dev.holdfast.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.holdfast.contract.Failure;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.v1.FreezeRequest;
import dev.holdfast.v1.ImportZoneRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Sends one method's request once for each value of each of its fields, at any depth. Every
/// request is a valid one with a single field changed, and is about new [Subjects], so that a field
/// gets to have its effect.
final class RequestSweep {

  /// One value for the field at the end of a path through nested messages.
  private record Edit(List<FieldDescriptor> path, String value) {}

  private final Api api;
  private final String dns;
  private final String method;
  private final Message empty;

  /// The fields that were in a valid request.
  private final Set<String> valid = new TreeSet<>();

  /// By field, the last reason why a request was invalid.
  private final Map<String, String> invalid = new TreeMap<>();

  private Subjects subjects;

  /// @param dns the address of a DNS server of the test
  RequestSweep(Api api, String dns, String method) {
    this.api = api;
    this.dns = dns;
    this.method = method;
    this.empty = Api.empty(method);
    this.subjects = new Subjects(api, dns);
  }

  /// Sends the requests, and returns the fields that the node found invalid with every value, each
  /// with the reason. Those have not reached the state machine.
  Map<String, String> run() {
    Descriptor type = empty.getDescriptorForType();
    List<String> bases = new ArrayList<>(Samples.requests(method));
    bases.add(everyField(type));
    bases.add("");
    if (!Samples.requests(method).isEmpty()) {
      // A refused sample would leave all its variants without effect.
      try {
        assertThat(api.refusals(method, subjects.fill(bases.getFirst())))
            .as("the refusals of the sample of %s", method)
            .isSubsetOf(
                // No key of a newly signed zone can be rolled, so the test rolls others later.
                method.equals("RollKey") ? Rule.KEYS_IN_USE : Rule.FORMAT_NOT_YET);
      } catch (StatusRuntimeException failed) {
        if (failed.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
          return Map.of();
        }
        throw failed;
      }
      subjects = new Subjects(api, dns);
    }
    for (Edit edit : edits(type, List.of()).toList()) {
      String field =
          edit.path().stream()
              .map(FieldDescriptor::getName)
              .collect(Collectors.joining(".", method + ".", ""));
      if (valid.contains(field) && Samples.isGuessed(edit.path().getLast())) {
        continue;
      }
      for (String base : withFieldFirst(bases, edit.path().getFirst())) {
        Message request = Api.parse(empty, subjects.fill(base));
        if (IntStream.range(0, edit.path().size())
            .anyMatch(levels -> send(field, edited(request, edit.path(), edit.value(), levels)))) {
          break;
        }
      }
    }
    invalid.keySet().removeAll(valid);
    return invalid;
  }

  /// `bases` with those samples at the front that have `field`.
  private List<String> withFieldFirst(List<String> bases, FieldDescriptor field) {
    Pattern name = Pattern.compile("\\b" + field.getName() + "\\b");
    Stream<String> having = Samples.requests(method).stream().filter(name.asPredicate());
    return Stream.concat(having, bases.stream()).distinct().toList();
  }

  /// Returns whether the request was valid.
  private boolean send(String field, Message request) {
    try {
      api.call(method, request);
      System.out.println("accepted " + field);
      if (request instanceof FreezeRequest freeze && freeze.getStore()) {
        api.call("Unfreeze", "store: true");
      }
      // Settings take effect only in later commands.
      if (subjects.hasZone()) {
        api.refusals("Transact", subjects.fill(Subjects.HARMFUL_CHANGE));
      }
      subjects = new Subjects(api, dns);
    } catch (StatusRuntimeException failed) {
      Status.Code code = failed.getStatus().getCode();
      System.out.println(code + " " + field + ": " + Failure.of(failed).message());
      if (code == Status.Code.FAILED_PRECONDITION && request instanceof ImportZoneRequest) {
        // A refused import may have abandoned its plan.
        subjects.forgetPlan();
      }
      switch (code) {
        case INVALID_ARGUMENT -> {
          invalid.put(field, Failure.of(failed).message());
          return false;
        }
        case FAILED_PRECONDITION, NOT_FOUND, PERMISSION_DENIED, UNIMPLEMENTED -> {}
        default ->
            throw new AssertionError(
                "%s failed for: %s".formatted(method, TextFormat.printer().printToString(request)),
                failed);
      }
    }
    valid.add(field);
    return true;
  }

  private static Stream<Edit> edits(Descriptor type, List<FieldDescriptor> above) {
    return fields(type)
        .flatMap(field -> {
          List<FieldDescriptor> path = Stream.concat(above.stream(), Stream.of(field)).toList();
          return Samples.isSimple(field)
              ? Samples.values(field).stream().map(value -> new Edit(path, value))
              : edits(field.getMessageType(), path);
        });
  }

  private static Stream<FieldDescriptor> fields(Descriptor type) {
    return type.getFields().stream().filter(field -> !field.getName().equals("header"));
  }

  /// A message with the usual value of each field, and of the first field of a `oneof`.
  private static String everyField(Descriptor type) {
    return fields(type)
        .filter(field -> !Samples.isSentOnlyForItself(field))
        .filter(field ->
            field.getRealContainingOneof() == null
                || field.getRealContainingOneof().getField(0) == field)
        .map(field ->
            field.getName()
                + ": "
                + (Samples.isSimple(field)
                    ? Samples.values(field).getFirst()
                    : "{" + everyField(field.getMessageType()) + "}"))
        .collect(Collectors.joining(" "));
  }

  /// `message` with `value` at `path`. In a repeated field, the path leads to the first element.
  ///
  /// @param completed how many of the innermost messages on the path get all their other fields too
  private Message edited(Message message, List<FieldDescriptor> path, String value, int completed) {
    FieldDescriptor field = path.getFirst();
    Message.Builder changed = message.toBuilder().clearField(field);
    if (path.size() == 1) {
      String text = subjects.fill(field.getName() + ": " + value);
      return changed.mergeFrom(Api.parse(message, text)).build();
    }
    Message nested = message.newBuilderForType().newBuilderForField(field).build();
    if (path.size() - 1 <= completed) {
      nested = Api.parse(nested, subjects.fill(everyField(field.getMessageType())));
    } else if (!field.isRepeated()) {
      nested = (Message) message.getField(field);
    } else if (message.getRepeatedFieldCount(field) > 0) {
      nested = (Message) message.getRepeatedField(field, 0);
    }
    nested = edited(nested, path.subList(1, path.size()), value, completed);
    if (!field.isRepeated()) {
      return changed.setField(field, nested).build();
    }
    changed.addRepeatedField(field, nested);
    for (int i = 1; i < message.getRepeatedFieldCount(field); i++) {
      changed.addRepeatedField(field, message.getRepeatedField(field, i));
    }
    return changed.build();
  }
}
