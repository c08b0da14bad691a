package dev.holdfast.spec;

import dev.holdfast.spec.replay.Definition;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tla2sany.drivers.FrontEndException;
import tla2sany.drivers.SANY;
import tla2sany.modanalyzer.SpecObj;
import tla2sany.semantic.ModuleNode;
import tla2sany.st.Location;
import util.ToolIO;

/// A model as SANY, the parser of TLC, has read it in this JVM.
///
/// @param root the module of the configuration
/// @param sources by module name, without TLC's standard modules
/// @param settings the text that follows each constant and each keyword of the configuration
/// @param constants the names that the configuration gives a value or a replacement
/// @param properties the names of its invariants and other properties
public record ParsedModel(
    Model original,
    ModuleNode root,
    Map<String, String> sources,
    Map<String, String> settings,
    List<String> constants,
    List<String> properties) {

  /// @throws CheckException if a module is missing or does not parse
  public static ParsedModel of(Model model) {
    String module = model.check().module();
    Optional<String> missing = model.missingModule();
    if (missing.isPresent()) {
      throw new CheckException(missing.get());
    }
    Map<String, String> sources = model.family().orElseThrow().sources();
    Configuration configuration = Configuration.read(model.configuration());
    try (TlcDirectory directory = TlcDirectory.make(sources, model.name(), model.configuration())) {
      TlcResolver resolver = new TlcResolver(directory.path());
      for (String own : sources.keySet()) {
        if (resolver.isStandardModule(own)) {
          throw new CheckException(
              "%s.tla has the name of a standard module. Rename or remove it.".formatted(own));
        }
      }
      return new ParsedModel(
          model,
          parse(module, resolver),
          sources,
          Configuration.settings(model.configuration()),
          configuration.constants(),
          Stream.concat(configuration.invariants().stream(), configuration.properties().stream())
              .distinct()
              .toList());
    } catch (IOException | FrontEndException e) {
      throw new CheckException("Cannot parse %s.tla: %s".formatted(module, e), e);
    }
  }

  /// The comment above a definition; empty if there is none.
  public String comment(String definition) {
    Location place = root.getOpDef(definition).getLocation();
    return Sources.comment(
        original, new Definition(definition, place.source(), place.beginLine(), place.endLine()));
  }

  /// SANY keeps its state and its output in static fields, so it parses one module at a time.
  private static synchronized ModuleNode parse(String module, TlcResolver resolver)
      throws FrontEndException {
    ToolIO.setMode(ToolIO.TOOL);
    ToolIO.reset();
    SpecObj spec = new SpecObj(module, resolver);
    int result = SANY.frontEndMain(spec, module, ToolIO.out);
    // A warning counts too, because SANY only warns of a name that is defined twice.
    if (result != 0
        || spec.getParseErrors().isFailure()
        || spec.getErrorLevel() != 0
        || spec.getSemanticErrors().getNumMessages() > 0) {
      throw new CheckException("%s.tla does not parse:\n%s".formatted(module, complaints()));
    }
    for (ModuleNode parsed : spec.getExternalModuleTable().getModuleNodes()) {
      if (parsed.getInnerModules().length > 0) {
        ModuleNode inner = parsed.getInnerModules()[0];
        throw new CheckException(
            "%s.tla, line %d: The module %s is inside another one. Give it a file of its own."
                .formatted(parsed.getName(), inner.getLocation().beginLine(), inner.getName()));
      }
    }
    return spec.getRootModule();
  }

  /// SANY's output without its reports of progress, which name the temporary directory.
  private static String complaints() {
    return Stream.of(ToolIO.getAllMessages())
        .flatMap(String::lines)
        .filter(line -> !line.isBlank() && !line.matches("(Parsing file|Semantic processing) .*"))
        .map("    "::concat)
        .collect(Collectors.joining("\n"));
  }
}
