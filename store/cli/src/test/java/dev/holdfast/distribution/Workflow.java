package dev.holdfast.distribution;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/// A workflow for GitHub Actions in a page of the manual.
record Workflow(Map<?, ?> document) {

  private static final Pattern BLOCK = Pattern.compile("(?s)```yaml\n(.*?)```");

  static List<Workflow> in(String page) throws IOException {
    return BLOCK
        .matcher(Files.readString(Script.tree().resolve(page)))
        .results()
        .map(it -> new Load(LoadSettings.builder().build()).loadFromString(it.group(1)))
        .map(it -> new Workflow((Map<?, ?>) it))
        .toList();
  }

  Map<?, ?> part(String key) {
    return (Map<?, ?>) document.get(key);
  }

  Map<?, ?> job(String name) {
    return (Map<?, ?>) part("jobs").get(name);
  }

  /// Runs the commands of a job until one fails, and returns the last result. A step gets only the
  /// variables that the workflow gives it.
  ///
  /// @param shell a bash in the checked-out repository, with the variables of a runner
  /// @param values what takes the place of each value below `env`
  Script.Run run(String job, Script shell, Map<String, String> values) throws Exception {
    Script.Run last = new Script.Run(0, "", "");
    for (Object item : (List<?>) job(job).get("steps")) {
      Map<?, ?> step = (Map<?, ?>) item;
      if (last.exitCode() == 0 && step.get("run") instanceof String commands) {
        last =
            withVariables(withVariables(shell, document, values), step, values)
                .run("-ec", commands);
      }
    }
    return last;
  }

  private static Script withVariables(Script shell, Map<?, ?> holder, Map<String, String> values) {
    Script result = shell;
    if (holder.get("env") instanceof Map<?, ?> variables) {
      for (Map.Entry<?, ?> variable : variables.entrySet()) {
        String stated = variable.getValue().toString();
        result = result.with(variable.getKey().toString(), values.getOrDefault(stated, stated));
      }
    }
    return result;
  }
}
