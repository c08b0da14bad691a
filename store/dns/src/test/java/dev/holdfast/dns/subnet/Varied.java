package dev.holdfast.dns.subnet;

import dev.holdfast.dns.responder.Messages;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.record.Clients;
import dev.holdfast.record.GeoLocation;
import dev.holdfast.record.Network;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;
import org.xbill.DNS.ClientSubnetOption;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.Message;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/// Record sets with variants, and queries with a client subnet.
public final class Varied {
  private Varied() {}

  /// @param defaultVariant values with spaces between them, each with `=weight` or all without
  /// @param rules such as `10.0.0.0/8 EU -> 192.0.2.1`
  public static RecordSets set(RecordType type, String defaultVariant, String... rules) {
    List<RecordSet> parts =
        Stream.concat(
                Stream.of(defaultVariant), Stream.of(rules).map(rule -> rule.split(" -> ")[1]))
            .map(values -> plain(type, List.of(values.split(" "))))
            .toList();
    List<Clients> conditions =
        Stream.of(rules).map(rule -> clients(List.of(rule.split(" -> ")[0].split(" ")))).toList();
    return RecordSets.of(RecordSet.joined(parts, conditions));
  }

  private static RecordSet plain(RecordType type, List<String> values) {
    return new RecordSet(
        type,
        600,
        values.stream().map(it -> RdataText.parse(type, it.split("=")[0])).toList(),
        values.stream()
            .filter(it -> it.contains("="))
            .map(it -> Integer.valueOf(it.split("=")[1]))
            .toList());
  }

  private static Clients clients(List<String> words) {
    return new Clients(
        words.stream().filter(it -> it.contains("/")).map(Network::of).toList(),
        words.stream().filter(it -> !it.contains("/")).map(GeoLocation::new).toList());
  }

  public static ClientSubnetOption option(String subnet) {
    String[] parts = subnet.split("/");
    return new ClientSubnetOption(Integer.parseInt(parts[1]), InetAddress.ofLiteral(parts[0]));
  }

  public static Message query(String question, String subnet) {
    return Messages.edns(question, 1232, option(subnet));
  }

  public static ClientSubnetOption echo(Message response) {
    return (ClientSubnetOption)
        response.getOPT().getOptions(EDNSOption.Code.CLIENT_SUBNET).getFirst();
  }

  public static List<String> values(Message response) {
    return response.getSection(Section.ANSWER).stream().map(Record::rdataToString).toList();
  }
}
