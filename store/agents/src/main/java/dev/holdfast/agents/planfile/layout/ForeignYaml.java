package dev.holdfast.agents.planfile.layout;

import dev.holdfast.dns.text.TypeText;
import dev.holdfast.record.InvalidRecordException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// Recognises the YAML files of other programs, such as `docker-compose.yml`, whose names would
/// otherwise make them zones.
///
/// A file counts as foreign only on positive evidence, and never because it fails to parse. A name
/// such as `eu.example.yaml` is that of a plan file whatever the file contains. The text is
/// searched and not parsed, because other programs use tags and multiple documents, which plan
/// files lack.
final class ForeignYaml {

  private static final int MAX_BYTES = 1 << 20;

  private static final Pattern KNOWN_NAME =
      Pattern.compile(
          "(?i)_config|action|appveyor|azure-pipelines|bitbucket-pipelines|buildspec|chart|circle"
              + "|cloudbuild|codecov|compose|crowdin|docker-compose|environment|galaxy|inventory"
              + "|kustomization|lefthook|mkdocs|netlify|playbook|pnpm-lock|pulumi|requirements"
              + "|skaffold|taskfile|values");

  /// Keys of Kubernetes, MkDocs, Ansible, container tools and CI systems, which no record set has.
  private static final Pattern KNOWN_KEY =
      Pattern.compile(
          "(?m)^(?:apiVersion|site_name|openapi|extends): \\S|^- (?:name|hosts|import_playbook|src):"
              + "|^ ++(?:- )?(?:image|runs-on|script|cmds|args|uses):");

  private static final Pattern TYPE = Pattern.compile("\\btype[\"']?\\s*+:\\s*+[\"']?([\\w/]++)");

  /// What else only plan files have: a TTL, the apex, an include, or nothing but a deleted name.
  private static final Pattern PLAN_TEXT =
      Pattern.compile("(?m)\\b(?:ttl|octodns):|^(?:''|\"\"|'@'|\"@\"):|!include|^\\S++ *+\\[]");

  private ForeignYaml() {}

  static boolean is(Path file, PlanFileName name) {
    String[] labels = name.stem().split("\\.", -1);
    boolean hasKnownName = KNOWN_NAME.matcher(labels[0]).matches();
    if (labels.length > 1 && !hasKnownName) {
      return false;
    }
    try {
      if (!Files.isRegularFile(file) || Files.size(file) > MAX_BYTES) {
        return false;
      }
      // Without its zero bytes, UTF-16 reads like ASCII.
      String text =
          new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).replace("\0", "");
      return ((hasKnownName && labels.length == 1) || KNOWN_KEY.matcher(text).find())
          && !PLAN_TEXT.matcher(text).find()
          && TYPE.matcher(text).results().noneMatch(type -> isRecordType(type.group(1)));
    } catch (IOException _) {
      // The file is then read as a plan file, which reports the failure.
      return false;
    }
  }

  private static boolean isRecordType(String text) {
    try {
      var _ = TypeText.parse(text);
      return true;
    } catch (InvalidRecordException _) {
      return text.matches("(?i)(.*/)?ALIAS");
    }
  }
}
