package dev.holdfast.server.console;

import com.google.gson.JsonElement;
import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.contract.Failure;
import dev.holdfast.contract.Limits;
import dev.holdfast.mapping.Field;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.State;
import dev.holdfast.server.call.Authentication;
import dev.holdfast.server.call.Identity;
import dev.holdfast.server.gateway.ApiBridge;
import dev.holdfast.server.read.UnicodeNames;
import dev.holdfast.server.translation.refusal.Refusals;
import io.grpc.Status;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Answers the requests below `/console/forms/`, which turn what a person has typed into requests
/// of the API. The page therefore has no parser of its own. None of these requests changes
/// anything, and only the page of the same release uses them.
final class Forms {

  private final Authentication authentication;
  private final Supplier<State> states;
  private final ApiBridge api;
  private final ZoneFileForm zoneFiles;

  Forms(Authentication authentication, Supplier<State> states, ApiBridge api) {
    this.authentication = authentication;
    this.states = states;
    this.api = api;
    this.zoneFiles = new ZoneFileForm(api);
  }

  JsonElement read(String form, byte[] json, Authentication.Shown shown) throws IOException {
    if (!(authentication.identify(shown) instanceof Identity.Named named)) {
      throw new Failure.Unauthenticated("Sign in with a token or a client certificate")
          .toException();
    }
    Caller caller = new Caller(named.name(), shown, states.get());
    caller.require(Role.READER, new Area.Nowhere());
    FormInput input = new FormInput(json);
    return ConsoleJson.object(
        switch (form) {
          case "controls" -> OfferedControls.of(input, caller);
          case "types" -> RecordSetForm.types();
          case "values" -> RecordSetForm.split(input);
          case "record-set" -> RecordSetForm.read(input, caller);
          case "zone" -> NewZoneForm.read(input, new ImportTrial(api, caller));
          case "soa" -> SoaForm.read(input, new ImportTrial(api, caller));
          case "zone-deletion" -> ZoneDeletionForm.read(input, caller);
          case "a-labels" -> Map.of("name", input.name("name"));
          case "unicode" -> Map.of("unicode", unicode(input.texts("names")));
          case "zone-file" -> zoneFiles.read(input, caller);
          default ->
              throw Status.UNIMPLEMENTED
                  .withDescription("The console has no form " + form)
                  .asRuntimeException();
        });
  }

  /// The Unicode forms that the page may show beside these names.
  private static Map<String, String> unicode(List<String> names) {
    Field.of("names").count(names.size(), 0, Limits.NAMES_PER_CALL, "names");
    Map<String, String> forms = new HashMap<>();
    names.forEach(name -> UnicodeNames.toShow(name).ifPresent(form -> forms.put(name, form)));
    return forms;
  }

  /// The principal that has sent a form, and the node's state at that moment.
  record Caller(String name, Authentication.Shown shown, State state) {

    boolean has(Role role, Area area) {
      return Permissions.judge(state, name, role, area).isEmpty();
    }

    void require(Role role, Area area) {
      Permissions.judge(state, name, role, area)
          .ifPresent(refusal -> {
            throw Refusals.denied(refusal);
          });
    }
  }
}
