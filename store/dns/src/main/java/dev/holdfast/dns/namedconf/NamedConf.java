package dev.holdfast.dns.namedconf;

import dev.holdfast.dns.textfile.TextFile;
import dev.holdfast.dns.zonefile.FilePosition;
import dev.holdfast.dns.zonefile.ZoneFileHead;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A configuration of BIND, with all its includes.
public final class NamedConf {

  /// Something that an import does not take.
  ///
  /// @param what such as `allow-transfer` or `type secondary`
  /// @param subject the zone, view or key; empty for a global option
  /// @param counterpart what the operator does instead
  public record LeftOut(FilePosition position, String what, String subject, String counterpart) {}

  /// The zones of one view, or of a configuration without views.
  ///
  /// @param notes sentences on where the files are read from
  public record Selection(List<PrimaryZone> zones, List<LeftOut> leftOut, List<String> notes) {}

  private static final Set<String> TOP_KEYWORDS =
      Set.of(
          "acl",
          "controls",
          "dlz",
          "dnssec-policy",
          "dyndb",
          "http",
          "include",
          "key",
          "key-store",
          "logging",
          "lwres",
          "managed-keys",
          "masters",
          "options",
          "parental-agents",
          "plugin",
          "primaries",
          "remote-servers",
          "server",
          "statistics-channels",
          "template",
          "tls",
          "trust-anchors",
          "trusted-keys",
          "view",
          "zone");

  private static final Pattern FILE_NAME = Pattern.compile("(?i)(.*\\.)?conf|named\\.conf[._-].*");

  private static final Pattern FIRST_STATEMENT =
      Pattern.compile(
          "(?i)[\\s\\ufeff]*+(?:include\\s*+\"|(?:%s)\\b[^;{]*+\\{)"
              .formatted(String.join("|", TOP_KEYWORDS)));

  private static final Pattern PRIVATE_KEY =
      Pattern.compile("(?m)^(?:Private-key-format:|-----BEGIN )");

  private static final int HEAD_BYTES = 64 << 10;

  private final BindTree tree;
  private final List<Statement> statements;
  private final Map<String, Statement> views = new LinkedHashMap<>();

  private NamedConf(BindTree tree, List<Statement> statements) {
    this.tree = tree;
    this.statements = statements;
  }

  /// Whether the file is meant as a configuration. One that begins with valid records never is.
  public static boolean is(Path file) {
    return isNoZoneFileAnd(
        file,
        head -> FILE_NAME.matcher(file.getFileName().toString()).matches() || beginsAsOne(head));
  }

  static boolean mayHaveSecrets(Path file) {
    return isNoZoneFileAnd(file, head -> beginsAsOne(head) || PRIVATE_KEY.matcher(head).find());
  }

  private static boolean beginsAsOne(String head) {
    return FIRST_STATEMENT
        .matcher(TextFile.withoutComments(head.replace("\ufeff", "")))
        .lookingAt();
  }

  private static boolean isNoZoneFileAnd(Path file, Predicate<String> hasHead) {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file)) {
      return hasHead.test(StatementReader.text(in.readNBytes(HEAD_BYTES)))
          && !Set.of(ZoneFileHead.Kind.SOA, ZoneFileHead.Kind.RECORDS)
              .contains(ZoneFileHead.of(file).kind());
    } catch (IOException _) {
      // Whoever reads the file reports the cause.
      return false;
    }
  }

  /// @param root the directory that stands for BIND's `/`; without it, [BindTree] finds the files
  /// @throws InvalidNamedConfException if it cannot be read
  public static NamedConf read(Path file, Optional<Path> root) {
    BindTree tree = new BindTree(file, root);
    NamedConf read = new NamedConf(tree, StatementReader.read(file, tree));
    read.statements.forEach(read::take);
    if (!read.views.isEmpty()) {
      zonesOf(read.statements).stream()
          .findFirst()
          .ifPresent(zone -> {
            throw zone.invalid("this zone is in no view; with views, BIND needs every zone in one");
          });
    }
    return read;
  }

  private void take(Statement statement) {
    if (!TOP_KEYWORDS.contains(statement.keyword())) {
      throw statement.invalid(
          "%s is no statement of named.conf; check its spelling, and the braces before it"
              .formatted(statement.shown()));
    }
    if (statement.keyword().equals("view") && isInternet(statement)) {
      Statement first = views.putIfAbsent(statement.name(), statement);
      if (first != null) {
        throw statement.invalid(
            "view %s is given twice; the first is at %s"
                .formatted(statement.name(), first.position()));
      }
    }
  }

  private static List<Statement> zonesOf(List<Statement> block) {
    return block.stream().filter(it -> it.keyword().equals("zone")).toList();
  }

  private static boolean isInternet(Statement zoneOrView) {
    return zoneOrView.words().size() < 3 || zoneOrView.words().get(2).text().equalsIgnoreCase("in");
  }

  public List<String> views() {
    return List.copyOf(views.keySet());
  }

  /// @param view one of [#views], or empty if there are none
  /// @throws InvalidNamedConfException if the statement of a zone is invalid
  public Selection select(Optional<String> view) {
    Selector selector =
        new Selector(
            Stream.concat(
                    view.map(views::get).stream(),
                    statements.stream().filter(it -> it.keyword().equals("options")))
                .flatMap(it -> it.block().stream())
                .filter(it -> !it.keyword().equals("zone"))
                .toList());
    for (Statement statement : statements) {
      switch (statement.keyword()) {
        case "zone" -> selector.zone(statement);
        case "options" -> statement.block().forEach(it -> selector.option(it, ""));
        case "view" -> selector.view(statement, view.filter(statement.name()::equals).isPresent());
        // This statement defines a policy, and only the option of a zone uses it.
        case "dnssec-policy" -> {}
        default -> selector.option(statement, "");
      }
    }
    tree.decide(selector.zones.stream().map(PrimaryZone::named).toList());
    List<String> notes = new ArrayList<>(tree.description().stream().toList());
    selector.zones.stream()
        .filter(it -> tree.isOutsideCopy(it.named()) && Files.exists(it.file()))
        .map(it ->
            "Zone %s is read from %s, which is not in that copy.".formatted(it.name(), it.file()))
        .forEach(notes::add);
    return new Selection(selector.zones, selector.leftOut, notes);
  }

  /// Sorts the statements into primary zones and what is left out.
  private final class Selector {
    private final List<PrimaryZone> zones = new ArrayList<>();
    private final List<LeftOut> leftOut = new ArrayList<>();
    private final Map<DomainName, FilePosition> seen = new HashMap<>();

    /// The zones of each view that an `in-view` has named.
    private final Map<String, Map<DomainName, Statement>> shared = new HashMap<>();

    /// The options of the chosen view, and then the global ones.
    private final List<Statement> inherited;

    Selector(List<Statement> inherited) {
      this.inherited = inherited;
    }

    void view(Statement view, boolean isChosen) {
      if (!isChosen || !isInternet(view)) {
        leave(
            view,
            "other views",
            view.name(),
            "a zone has one set of records here; answer clients differently with private zones or variants (split-horizon)");
        return;
      }
      for (Statement statement : view.block()) {
        if (statement.keyword().equals("zone")) {
          zone(statement);
        } else if (statement.find("type").isPresent()) {
          throw statement.invalid(
              statement.shown() + " has a type, but is no 'zone'; check its spelling");
        } else {
          option(statement, "view " + view.name());
        }
      }
    }

    void option(Statement option, String owner) {
      BindCounterparts.ofOption(option)
          .ifPresent(counterpart ->
              leave(
                  option,
                  option.keyword(),
                  option.keyword().equals("key") ? option.name() : owner,
                  counterpart));
    }

    void zone(Statement stated) {
      DomainName name = name(stated);
      if (!isInternet(stated)) {
        leave(
            stated, "zones of another class", name.toString(), "Holdfast serves only the class IN");
        return;
      }
      FilePosition first = seen.putIfAbsent(name, stated.position());
      if (first != null) {
        throw stated.invalid("zone %s is given twice; the first is at %s".formatted(name, first));
      }
      Statement zone = stated.find("in-view").map(it -> inView(it, name)).orElse(stated);
      Statement typed =
          zone.find("type").orElseThrow(() -> zone.invalid("zone %s has no type".formatted(name)));
      String type = typed.value().toLowerCase(Locale.ROOT);
      if (type.equals("primary") || type.equals("master")) {
        primary(zone, name);
        return;
      }
      String counterpart =
          BindCounterparts.ofZoneType(type)
              .orElseThrow(() ->
                  typed.invalid(
                      "the type of zone %s is unknown; check its spelling".formatted(name)));
      leave(zone, "zones of type " + type, name.toString(), counterpart);
    }

    private void primary(Statement zone, DomainName name) {
      Optional<Statement> file = zone.find("file");
      if (file.isEmpty() && zone.find("database").or(() -> zone.find("dlz")).isEmpty()) {
        throw zone.invalid("zone %s has no file".formatted(name));
      }
      if (file.isEmpty()) {
        leave(
            zone,
            "zones in a database",
            name.toString(),
            "copy each with 'holdfast zone import ZONE --from ADDRESS'");
        return;
      }
      zones.add(
          new PrimaryZone(
              name,
              file.get().position(),
              tree.named(file.get()),
              zone.find("journal").map(tree::named),
              BindCounterparts.restriction(
                  Stream.concat(zone.block().stream(), inherited.stream())),
              tree));
      zone.block().forEach(it -> option(it, name.toString()));
    }

    private Statement inView(Statement reference, DomainName name) {
      String view = reference.value();
      return Optional.ofNullable(shared.computeIfAbsent(view, this::zonesByName).get(name))
          .orElseThrow(
              () -> reference.invalid("there is no view %s with zone %s".formatted(view, name)));
    }

    private Map<DomainName, Statement> zonesByName(String view) {
      return Optional.ofNullable(views.get(view)).stream()
          .flatMap(it -> zonesOf(it.block()).stream())
          .collect(Collectors.toMap(NamedConf::name, zone -> zone, (first, _) -> first));
    }

    private void leave(Statement statement, String what, String subject, String counterpart) {
      leftOut.add(new LeftOut(statement.position(), what, subject, counterpart));
    }
  }

  private static DomainName name(Statement zone) {
    try {
      return DomainName.of(zone.name());
    } catch (InvalidRecordException invalid) {
      throw zone.invalid("the name of the zone is invalid: " + invalid.getMessage());
    }
  }
}
