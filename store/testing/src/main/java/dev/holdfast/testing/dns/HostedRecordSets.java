package dev.holdfast.testing.dns;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/// The record sets of a zone of a [HostedZoneServer], and the rules for changing them.
public final class HostedRecordSets {

  private static final int MAX_RECORDS = 1_000;
  private static final int MAX_CHARACTERS = 32_000;
  private static final int MAX_VALUE = 4_000;
  private static final int MAX_VALUES = 400;

  /// An octet in a name, written as an escape or not.
  private static final Pattern OCTET = Pattern.compile("\\\\([0-7]{3})|.", Pattern.DOTALL);

  private final String zone;
  private final Map<Key, String> aliases = new TreeMap<>();
  private SortedMap<Key, Content> sets = new TreeMap<>();
  private int mostSets = 10_000;

  /// The identifier is empty for a set without one.
  private record Key(String name, String type, String identifier) implements Comparable<Key> {

    @Override
    public int compareTo(Key other) {
      return toString().compareTo(other.toString());
    }
  }

  private record Content(String ttl, String weight, TreeSet<String> values) {}

  HostedRecordSets(String zone, String nameServer) {
    this.zone = shown(zone);
    sets.put(
        new Key(this.zone, "SOA", ""),
        new Content(
            "900", "", new TreeSet<>(List.of("ns1.test. admin.test. 1 7200 900 1209600 60"))));
    put(zone, "NS", nameServer);
  }

  /// Writes a set as another program would.
  public void put(String name, String type, String... values) {
    sets.put(
        new Key(shown(name), type, ""), new Content("900", "", new TreeSet<>(List.of(values))));
  }

  public void putAlias(String name, String type, String target) {
    put(name, type, "alias");
    aliases.put(new Key(shown(name), type, ""), target);
  }

  /// How many sets the zone may have.
  public void limit(int most) {
    mostSets = most;
  }

  /// The values of a set, as they were written.
  public Set<String> values(String name, String type) {
    Content found = sets.get(new Key(shown(name), type, ""));
    return found == null ? Set.of() : found.values();
  }

  /// A name as the service returns it: all octets but a to z, 0 to 9, - and _ are octal codes.
  private static String shown(String name) {
    return OCTET
        .matcher(name.toLowerCase(Locale.ROOT))
        .replaceAll(found -> {
          String code = found.group(1);
          char octet = code == null ? found.group().charAt(0) : (char) Integer.parseInt(code, 8);
          boolean plain = Character.toString(octet).matches("[a-z0-9_-]");
          return plain || code == null && octet == '.'
              ? Character.toString(octet)
              : "\\\\%03o".formatted((int) octet);
        });
  }

  String zone() {
    return zone;
  }

  /// @param from the query of the request: the first set to list, all of it if there is none
  String page(Map<String, String> from, int size) {
    Key first =
        new Key(
            shown(from.getOrDefault("name", "")),
            from.getOrDefault("type", ""),
            from.getOrDefault("identifier", ""));
    SortedMap<Key, Content> rest = from.containsKey("name") ? sets.tailMap(first) : sets;
    StringBuilder text =
        new StringBuilder(
            """
            <ListResourceRecordSetsResponse xmlns="https://route53.amazonaws.com/doc/2013-04-01/">
            <ResourceRecordSets>\
            """);
    rest.entrySet().stream().limit(size).forEach(one -> text.append(xml(one)));
    text.append("</ResourceRecordSets><MaxItems>%d</MaxItems>".formatted(size));
    text.append("<IsTruncated>%s</IsTruncated>".formatted(rest.size() > size));
    rest.keySet().stream()
        .skip(size)
        .findFirst()
        .ifPresent(next -> {
          text.append("<NextRecordName>%s</NextRecordName>".formatted(next.name()));
          text.append("<NextRecordType>%s</NextRecordType>".formatted(next.type()));
          text.append(element("NextRecordIdentifier", next.identifier()));
        });
    return text.append("</ListResourceRecordSetsResponse>").toString();
  }

  private String xml(Map.Entry<Key, Content> set) {
    StringBuilder text = new StringBuilder("<ResourceRecordSet>");
    text.append(element("Name", set.getKey().name()));
    text.append(element("Type", set.getKey().type()));
    text.append(element("SetIdentifier", set.getKey().identifier()));
    text.append(element("Weight", set.getValue().weight()));
    if (aliases.containsKey(set.getKey())) {
      return text.append("<AliasTarget><HostedZoneId>Z2</HostedZoneId>")
          .append(element("DNSName", aliases.get(set.getKey())))
          .append("<EvaluateTargetHealth>false</EvaluateTargetHealth></AliasTarget>")
          .append("</ResourceRecordSet>")
          .toString();
    }
    text.append(element("TTL", set.getValue().ttl()));
    text.append("<ResourceRecords>");
    set.getValue()
        .values()
        .forEach(value ->
            text.append("<ResourceRecord>%s</ResourceRecord>".formatted(element("Value", value))));
    return text.append("</ResourceRecords></ResourceRecordSet>").toString();
  }

  private static String element(String name, String value) {
    return value.isEmpty()
        ? ""
        : "<%s>%s</%s>".formatted(name, value.replace("&", "&amp;").replace("<", "&lt;"), name);
  }

  /// Carries out a change batch, or nothing of it.
  ///
  /// @return why it was refused; empty if it was carried out
  String change(byte[] request) throws IOException {
    SortedMap<Key, Content> changed = new TreeMap<>(sets);
    List<Element> changes = elements(request);
    int records = 0;
    int characters = 0;
    for (Element change : changes) {
      Key key =
          new Key(shown(text(change, "Name")), text(change, "Type"), text(change, "SetIdentifier"));
      Content content =
          new Content(text(change, "TTL"), text(change, "Weight"), texts(change, "Value"));
      if (content.values().stream().anyMatch(value -> value.length() > MAX_VALUE)) {
        return "Invalid XML ; a Value is longer than its maxLength of " + MAX_VALUE;
      }
      records += content.values().size();
      characters += content.values().stream().mapToInt(String::length).sum();
      if (text(change, "Action").equals("CREATE") && content.equals(sets.get(key))) {
        return "%s is deleted and created alike; the reference does not say that this is allowed"
            .formatted(key);
      }
      String problem = change(changed, text(change, "Action"), key, content);
      if (!problem.isEmpty()) {
        return problem;
      }
    }
    if (records > MAX_RECORDS || characters > MAX_CHARACTERS) {
      return "Number of records or characters limit exceeded";
    }
    if (changed.size() > mostSets) {
      return "Exceeded limit MAX_RRSETS_BY_ZONE for zone: Z1";
    }
    sets = changed;
    return "";
  }

  private static String change(
      SortedMap<Key, Content> sets, String action, Key key, Content content) {
    String set = "resource record set [name='%s', type='%s']".formatted(key.name(), key.type());
    if (content.values().size() > MAX_VALUES) {
      return "Cannot have more than %d records in %s".formatted(MAX_VALUES, set);
    }
    if (action.equals("DELETE")) {
      Content held = sets.remove(key);
      return held == null
          ? "Tried to delete %s but it was not found".formatted(set)
          : held.equals(content)
              ? ""
              : "Tried to delete %s but the values provided do not match the current values"
                  .formatted(set);
    }
    if (sets.containsKey(key)) {
      return "Tried to create %s but it already exists".formatted(set);
    }
    for (Key other : sets.keySet()) {
      boolean alias = key.type().equals("CNAME") != other.type().equals("CNAME");
      boolean mixed =
          key.type().equals(other.type())
              && key.identifier().isEmpty() != other.identifier().isEmpty();
      if (other.name().equals(key.name()) && (alias || mixed)) {
        return "%s conflicts with another one of its name".formatted(set);
      }
    }
    sets.put(key, content);
    return "";
  }

  private static List<Element> elements(byte[] request) throws IOException {
    try {
      NodeList nodes =
          DocumentBuilderFactory.newInstance()
              .newDocumentBuilder()
              .parse(new ByteArrayInputStream(request))
              .getElementsByTagName("Change");
      List<Element> changes = new ArrayList<>();
      for (int i = 0; i < nodes.getLength(); i++) {
        changes.add((Element) nodes.item(i));
      }
      return changes;
    } catch (ParserConfigurationException | SAXException invalid) {
      throw new IOException(invalid);
    }
  }

  private static String text(Element change, String name) {
    NodeList found = change.getElementsByTagName(name);
    return found.getLength() == 0 ? "" : found.item(0).getTextContent();
  }

  private static TreeSet<String> texts(Element change, String name) {
    TreeSet<String> texts = new TreeSet<>();
    NodeList found = change.getElementsByTagName(name);
    for (int i = 0; i < found.getLength(); i++) {
      texts.add(found.item(i).getTextContent());
    }
    return texts;
  }
}
