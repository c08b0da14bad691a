package dev.holdfast.agents.planfile.record;

import dev.holdfast.agents.planfile.layout.YamlOptions;
import dev.holdfast.agents.planfile.problem.PlanRemarks;
import dev.holdfast.agents.planfile.yaml.Fields;
import dev.holdfast.agents.planfile.yaml.Idn;
import dev.holdfast.agents.planfile.yaml.YamlPath;
import dev.holdfast.agents.planfile.yaml.YamlProblem;
import dev.holdfast.agents.planfile.yaml.YamlTree;
import dev.holdfast.dns.review.Targets;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.dns.text.ValueReview;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Reads one value of a record set: text, or a mapping of its parts.
record ValueReader(
    DomainName zone, RecordType type, PlanRemarks.OnFile remarks, YamlOptions options) {

  /// Types whose value is one name.
  private static final List<RecordType> NAMES =
      List.of(RecordType.CNAME, RecordType.NS, RecordType.PTR, RecordType.DNAME);

  Rdata read(YamlTree value, String key) {
    try {
      return rdata(text(value, key), value.line(), key);
    } catch (InvalidRecordException problem) {
      throw new YamlProblem(value.line(), key, problem.getMessage());
    }
  }

  /// Parses the text form. octoDNS requires absolute names in values, where a zone file would
  /// append the origin.
  private Rdata rdata(String text, int line, String key) {
    Rdata rdata = RdataText.parse(type, text);
    if (ValueReview.relativeNames(type, text).isEmpty()) {
      return rdata;
    }
    if (options.isLenient()) {
      remarks.add(line, key, "a name lacks its final dot; it is read as a fully qualified name");
      return rdata;
    }
    for (String name : ValueReview.relativeNames(type, text)) {
      Optional<String> mistake = Targets.mistake(name);
      if (mistake.isPresent()) {
        throw new InvalidRecordException("'%s' is %s".formatted(name, mistake.get()));
      }
    }
    throw new InvalidRecordException(
        NAMES.contains(type)
            ? "'%s' lacks its final dot; write '%s.', or '%s.%s' if that is meant"
                .formatted(text, text, text, zone)
            : "'%s' has a name without its final dot; write the fully qualified name, as in 'www.%s'"
                .formatted(text, zone));
  }

  private String text(YamlTree value, String key) {
    return switch (value) {
      case YamlTree.Mapping mapping -> structured(new Fields(key, mapping));
      case YamlTree.Text text when ValueReview.isText(type) -> {
        TextValue read = TextValue.of(text.text());
        read.remarks().forEach(remark -> remarks.add(text.line(), key, remark));
        yield read.presentation();
      }
      case YamlTree.Text text -> NAMES.contains(type) ? Idn.toAscii(text.text()) : text.text();
      case YamlTree.Nothing _, YamlTree.Sequence _ -> value.asText(key);
    };
  }

  private String structured(Fields value) {
    String what = "the value of %s record".formatted(withArticle(TypeText.print(type)));
    if (type.equals(RecordType.SVCB) || type.equals(RecordType.HTTPS)) {
      return ServiceBinding.text(value, what);
    }
    Optional<ValueLayout> layout = ValueLayout.of(type, value);
    if (layout.isEmpty()) {
      Unsupported.refuse(value);
      throw new YamlProblem(value.mapping().line(), value.key(), what + " is text, not a mapping");
    }
    return layout.get().text(value, what, remarks);
  }

  private static String withArticle(String type) {
    return ("AEFHILMNORSX".indexOf(type.charAt(0)) >= 0 ? "an " : "a ") + type;
  }

  /// The keys into which octoDNS splits the value of one record type.
  ///
  /// @param parts in the order of the record's text form
  private record ValueLayout(List<Part> parts) {

    private enum Form {
      PLAIN,
      /// A domain name.
      NAME,
      /// Text that the text form puts in quotes.
      QUOTED,
      /// A regular expression, in which backslashes are ordinary.
      EXPRESSION,
      /// A length, which the text form ends with `m`.
      METRES,
      /// A letter that octoDNS also accepts in lower case.
      LETTER,
      /// Such a letter, which the text form puts in quotes.
      QUOTED_LETTER
    }

    /// @param names the key and its synonyms
    /// @param byDefault the value if the key is missing; empty if the key is required
    private record Part(List<String> names, Optional<String> byDefault, Form form) {

      static Part of(String... names) {
        return new Part(List.of(names), Optional.empty(), Form.PLAIN);
      }

      Part or(String value) {
        return new Part(names, Optional.of(value), form);
      }

      Part as(Form form) {
        return new Part(names, byDefault, form);
      }

      String text(Fields fields) {
        boolean given = names.stream().anyMatch(fields::has);
        String text = byDefault.filter(_ -> !given).orElseGet(() -> fields.text(names));
        return switch (form) {
          case PLAIN -> text;
          case NAME -> Idn.toAscii(text);
          case QUOTED -> QuotedText.of(text);
          case EXPRESSION -> QuotedText.ofExpression(text);
          case METRES -> text.endsWith("m") ? text : text + "m";
          case LETTER -> text.toUpperCase(Locale.ROOT);
          case QUOTED_LETTER -> QuotedText.of(text.toUpperCase(Locale.ROOT));
        };
      }
    }

    private static final RecordType LOC = new RecordType(29);
    private static final RecordType URI = new RecordType(256);

    private static final Map<RecordType, ValueLayout> LAYOUTS =
        Map.of(
            RecordType.MX,
            layout(Part.of("preference", "priority"), Part.of("exchange", "value").as(Form.NAME)),
            RecordType.SRV,
            layout(
                Part.of("priority"),
                Part.of("weight"),
                Part.of("port"),
                Part.of("target").as(Form.NAME)),
            URI,
            layout(Part.of("priority"), Part.of("weight"), Part.of("target").as(Form.QUOTED)),
            RecordType.CAA,
            layout(Part.of("flags").or("0"), Part.of("tag"), Part.of("value").as(Form.QUOTED)),
            RecordType.SSHFP,
            layout(Part.of("algorithm"), Part.of("fingerprint_type"), Part.of("fingerprint")),
            RecordType.DS,
            layout(
                Part.of("key_tag"),
                Part.of("algorithm"),
                Part.of("digest_type"),
                Part.of("digest")),
            RecordType.TLSA,
            layout(
                Part.of("certificate_usage"),
                Part.of("selector"),
                Part.of("matching_type"),
                Part.of("certificate_association_data")),
            RecordType.NAPTR,
            layout(
                Part.of("order"),
                Part.of("preference"),
                Part.of("flags").as(Form.QUOTED_LETTER),
                Part.of("service").as(Form.QUOTED),
                Part.of("regexp").as(Form.EXPRESSION),
                Part.of("replacement").as(Form.NAME)),
            LOC,
            location());

    /// The older names of a DS record's parts, which octoDNS reads until its version 2.0.
    private static final ValueLayout OLD_DS =
        layout(Part.of("flags"), Part.of("protocol"), Part.of("algorithm"), Part.of("public_key"));

    private static ValueLayout layout(Part... parts) {
      return new ValueLayout(List.of(parts));
    }

    private static ValueLayout location() {
      List<Part> parts = new ArrayList<>();
      for (String axis : List.of("lat", "long")) {
        parts.add(Part.of(axis + "_degrees"));
        parts.add(Part.of(axis + "_minutes").or("0"));
        parts.add(Part.of(axis + "_seconds").or("0"));
        parts.add(Part.of(axis + "_direction").as(Form.LETTER));
      }
      for (String length : List.of("altitude", "size", "precision_horz", "precision_vert")) {
        parts.add(Part.of(length).as(Form.METRES));
      }
      return new ValueLayout(parts);
    }

    /// The layout that `fields`, a value of this type, follow.
    static Optional<ValueLayout> of(RecordType type, Fields fields) {
      boolean old = type.equals(RecordType.DS) && (fields.has("public_key") || fields.has("flags"));
      return old ? Optional.of(OLD_DS) : Optional.ofNullable(LAYOUTS.get(type));
    }

    /// Returns the text form of a value that is given in parts. If all parts are required, an
    /// unknown key gets only a remark, because a misspelt key is then reported as missing. If a
    /// part has a default, an unknown key is an error.
    String text(Fields fields, String what, PlanRemarks.OnFile remarks) {
      SequencedSet<String> known = new LinkedHashSet<>();
      parts.forEach(part -> known.addAll(part.names()));
      if (parts.stream().allMatch(part -> part.byDefault().isEmpty())) {
        fields.remarkOthers(known, what, remarks);
      } else {
        fields.allowOnly(known, what);
      }
      return parts.stream().map(part -> part.text(fields)).collect(Collectors.joining(" "));
    }
  }

  /// Reads the value of an SVCB or HTTPS record from the keys `svcpriority`, `targetname` and
  /// `svcparams`. A parameter with several values, such as `alpn`, is a YAML list, and a parameter
  /// without a value is an empty key.
  private static final class ServiceBinding {

    private static final List<String> KEYS = List.of("svcpriority", "targetname", "svcparams");

    private ServiceBinding() {}

    static String text(Fields fields, String what) {
      fields.allowOnly(KEYS, what);
      String head =
          fields.text(List.of("svcpriority"))
              + " "
              + Idn.toAscii(fields.text(List.of("targetname")));
      String key = YamlPath.below(fields.key(), "svcparams");
      return fields
          .find("svcparams")
          .map(parameters -> head + parameters(parameters, key))
          .orElse(head);
    }

    private static String parameters(YamlTree tree, String key) {
      return switch (tree) {
        case YamlTree.Mapping mapping ->
            mapping.entries().entrySet().stream()
                .map(parameter -> " " + parameter(parameter, key))
                .collect(Collectors.joining());
        case YamlTree.Nothing _ -> "";
        case YamlTree.Text _, YamlTree.Sequence _ ->
            throw new YamlProblem(
                tree.line(), key, "it is %s; write a mapping".formatted(tree.kind()));
      };
    }

    private static String parameter(Map.Entry<String, YamlTree> parameter, String key) {
      String name = parameter.getKey();
      if (!name.matches("[a-z0-9-]{1,63}")) {
        throw new YamlProblem(
            parameter.getValue().line(),
            YamlPath.below(key, name),
            "it is not a valid name for a parameter");
      }
      return switch (parameter.getValue()) {
        case YamlTree.Nothing _ -> name;
        case YamlTree.Text text -> name + "=" + QuotedText.of(text.text());
        case YamlTree.Sequence sequence ->
            name + "=" + QuotedText.of(joined(sequence, YamlPath.below(key, name)));
        case YamlTree.Mapping mapping ->
            throw new YamlProblem(
                mapping.line(), YamlPath.below(key, name), "it is a mapping; write text or a list");
      };
    }

    private static String joined(YamlTree.Sequence sequence, String key) {
      return sequence.items().stream()
          .map(item -> item.asText(key))
          .peek(item -> refuseComma(sequence, key, item))
          .collect(Collectors.joining(","));
    }

    private static void refuseComma(YamlTree.Sequence sequence, String key, String item) {
      if (item.contains(",")) {
        throw new YamlProblem(
            sequence.line(), key, "'%s' holds a comma; write one item for each".formatted(item));
      }
    }
  }

  /// The value of a TXT record as octoDNS writes it: plain text of any length, which is split into
  /// strings of 255 octets on the wire. The only escape is `\;` for a semicolon, and a bare
  /// semicolon is accepted too. Quotes around the value are removed, and so are the quotes with
  /// which an author has split it (`first" "second`).
  ///
  /// @param presentation the value in the text form of zone files
  /// @param remarks what looks wrong in it
  private record TextValue(String presentation, List<String> remarks) {

    private static final int STRING_OCTETS = 255;
    private static final Pattern CUT = Pattern.compile("\"\\s+\"");
    private static final Pattern BACKSLASH = Pattern.compile("\\\\(?!;)");
    private static final Pattern TYPOGRAPHIC =
        Pattern.compile("^[\u201c-\u201f\u00ab].*", Pattern.DOTALL);
    private static final Pattern NOT_ASCII = Pattern.compile("[^\\x00-\\x7f]");

    static TextValue of(String value) {
      if (TYPOGRAPHIC.matcher(value).matches()) {
        throw new InvalidRecordException(
            "the text %s begins with a typographic quote (U+%04X); write a plain one (\")"
                .formatted(value, (int) value.charAt(0)));
      }
      String text = unquoted(value);
      if (text.contains("\\\\;")) {
        throw new InvalidRecordException(
            "the text '%s' has a semicolon with two backslashes; write \\; or ;".formatted(value));
      }
      return new TextValue(presentation(text.replace("\\;", ";")), remarks(text));
    }

    private static String unquoted(String value) {
      if (!value.startsWith("\"")) {
        return joined(value);
      }
      if (value.length() < 2 || !value.endsWith("\"")) {
        throw new InvalidRecordException(
            "the text '%s' begins with a quote and does not end in one".formatted(value));
      }
      return joined(value.substring(1, value.length() - 1));
    }

    /// Removes every `" "` with which an author has split the text.
    private static String joined(String text) {
      String joined = text;
      for (Matcher cut = CUT.matcher(text); cut.find(0); cut = CUT.matcher(joined)) {
        joined = cut.replaceAll("");
      }
      return joined;
    }

    private static List<String> remarks(String text) {
      List<String> remarks = new ArrayList<>();
      if (BACKSLASH.matcher(text).find()) {
        remarks.add("the backslash is part of the text: in octoDNS's layout only \\; is an escape");
      }
      if (text.endsWith("\n")) {
        remarks.add(
            "the text ends in a line break; to leave that out, write '>-' or '|-' before it");
      }
      Matcher other = NOT_ASCII.matcher(text);
      if (other.find()) {
        remarks.add(
            "the text has characters beyond ASCII, the first of them '%s' (U+%04X); they are answered in UTF-8"
                .formatted(other.group(), other.group().codePointAt(0)));
      }
      return remarks;
    }

    private static String presentation(String text) {
      byte[] octets = text.getBytes(StandardCharsets.UTF_8);
      StringBuilder presentation = new StringBuilder(octets.length + 16).append('"');
      for (int i = 0; i < octets.length; i++) {
        if (i > 0 && i % STRING_OCTETS == 0) {
          presentation.append("\" \"");
        }
        append(presentation, octets[i] & 0xff);
      }
      return presentation.append('"').toString();
    }

    private static void append(StringBuilder text, int octet) {
      if (octet < ' ' || octet >= 0x7f) {
        text.append('\\').append("%03d".formatted(octet));
      } else if (octet == '"' || octet == '\\') {
        text.append('\\').append((char) octet);
      } else {
        text.append((char) octet);
      }
    }
  }

  /// Quotes text that octoDNS puts between quotes without escaping it, so that the escapes of zone
  /// files apply in it. This concerns the value of a CAA record, the target of a URI, and the
  /// service of a NAPTR. A backslash that begins no escape stands for itself.
  private static final class QuotedText {

    private QuotedText() {}

    static String of(String text) {
      return of(text, at -> isEscape(text, at));
    }

    /// The expression of a NAPTR needs its backslashes, as in `\+` and `\1`. So the only escapes in
    /// it are `\\`, `\"`, and three digits that begin with 0, which are no reference to a group.
    static String ofExpression(String text) {
      return of(text, at -> isEscape(text, at) && "\\\"0".indexOf(text.charAt(at + 1)) >= 0);
    }

    private static String of(String text, IntPredicate isEscape) {
      StringBuilder quoted = new StringBuilder(text.length() + 2).append('"');
      for (int i = 0; i < text.length(); i++) {
        char character = text.charAt(i);
        if (character == '"') {
          quoted.append("\\\"");
        } else if (character != '\\') {
          quoted.append(character);
        } else if (isEscape.test(i)) {
          quoted.append(character).append(text.charAt(++i));
        } else {
          quoted.append("\\\\");
        }
      }
      return quoted.append('"').toString();
    }

    private static boolean isEscape(String text, int at) {
      int next = at + 1;
      return next < text.length() && (!isDigit(text, next) || isOctet(text, next));
    }

    private static boolean isOctet(String text, int at) {
      return isDigit(text, at)
          && isDigit(text, at + 1)
          && isDigit(text, at + 2)
          && Integer.parseInt(text.substring(at, at + 3)) <= 255;
    }

    private static boolean isDigit(String text, int at) {
      return at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9';
    }
  }
}
