package dev.holdfast.agents.health;

import dev.holdfast.protocol.reports.EndpointStatus;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/// Finds the addresses of a name: in the store if one of its zones answers for the name, and
/// otherwise at the given resolvers. It never uses the resolver of the machine.
///
/// Queries go over TCP, where an answer is hard to forge, because nodes sign and serve the results.
///
/// @param resolvers are tried in this order
public record TargetResolver(Store store, List<InetSocketAddress> resolvers) {

  public static final List<RecordType> FAMILIES = List.of(RecordType.A, RecordType.AAAA);

  static final TargetResolver NONE = new TargetResolver(_ -> Map.of(), List.of());

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int MAX_CNAMES = 16;

  /// Bounds what the owner of a target can put into the store.
  private static final int MAX_ADDRESSES = 100;

  /// Reads live endpoints.
  public interface Store {
    /// Names that the caller may not inspect are missing from the result.
    Map<DomainName, EndpointStatus> inspect(List<DomainName> names) throws IOException;
  }

  /// @param addresses empty if the name does not exist, or has none of the family
  /// @param ttl how long the answer is valid; zero for one from the store
  public record Answer(List<Rdata> addresses, Duration ttl, boolean isFromStore) {}

  public TargetResolver {
    resolvers = List.copyOf(resolvers);
  }

  /// The addresses of one family, of which there may be none only if the other family has some. A
  /// target without any address is more likely broken than retired.
  ///
  /// @throws IOException with the reason if the lookup fails, or the name has no address at all
  public Answer forAlias(DomainName name, RecordType type) throws IOException {
    Answer answer = resolve(name, type);
    if (!answer.addresses().isEmpty()) {
      return answer;
    }
    Answer other = resolve(name, type.equals(RecordType.A) ? RecordType.AAAA : RecordType.A);
    if (other.addresses().isEmpty()) {
      throw new IOException(name + " has no address");
    }
    return new Answer(List.of(), other.ttl(), other.isFromStore());
  }

  /// @throws IOException with the reason if it is not known which addresses the name has
  Answer resolve(DomainName name, RecordType type) throws IOException {
    DomainName next = name;
    for (int followed = 0; followed <= MAX_CNAMES; followed++) {
      Optional<RecordSets> stored = stored(next);
      if (stored.isEmpty()) {
        return ask(next, type);
      }
      if (stored.get().aliasTarget().isEmpty()) {
        return new Answer(answered(stored.get(), type), Duration.ZERO, true);
      }
      next = stored.get().aliasTarget().get();
    }
    throw loop(name);
  }

  /// The addresses of one family in `contents`, without those of weight 0.
  public static List<Rdata> answered(RecordSets contents, RecordType type) {
    return contents.find(type).map(TargetResolver::answered).orElse(List.of());
  }

  private static List<Rdata> answered(RecordSet set) {
    return IntStream.range(0, set.rdata().size())
        .filter(set::isAnswerable)
        .mapToObj(set.rdata()::get)
        .toList();
  }

  private static IOException loop(DomainName name) {
    return new IOException(
        "the CNAMEs of %s form a loop, or are more than %d".formatted(name, MAX_CNAMES));
  }

  /// What a zone of the store has for `name`, also by a wildcard. Empty if the name is in no such
  /// zone, or is delegated or redirected there.
  private Optional<RecordSets> stored(DomainName name) throws IOException {
    Set<DomainName> names = new LinkedHashSet<>(List.of(name));
    for (int labels = 0; labels < name.labelCount(); labels++) {
      names.add(name.ancestor(labels));
      names.add(name.ancestor(labels).wildcard());
    }
    Map<DomainName, EndpointStatus> found = store.inspect(List.copyOf(names));
    Optional<RecordSets> contents = Optional.empty();
    for (int labels = name.labelCount(); labels >= 0; labels--) {
      EndpointStatus at = found.get(name.ancestor(labels));
      if (at == null) {
        // The caller's role ends here, which may be below the apex.
        return contents.filter(sets -> !sets.isEmpty());
      }
      boolean isAbove = labels < name.labelCount();
      if (at.live().has(RecordType.NS) && !at.isApex()
          || isAbove && at.live().has(RecordType.DNAME)) {
        return Optional.empty();
      }
      if (contents.isEmpty()) {
        EndpointStatus source = isAbove ? found.get(at.owner().wildcard()) : at;
        RecordSets sets = source == null ? RecordSets.NONE : source.live();
        // A wildcard further up does not cover names below one that exists (RFC 4592).
        contents = sets.isEmpty() && at.live().isEmpty() ? contents : Optional.of(sets);
      }
      if (at.isApex()) {
        return Optional.of(contents.orElse(RecordSets.NONE));
      }
    }
    return Optional.empty();
  }

  private Answer ask(DomainName name, RecordType type) throws IOException {
    if (resolvers.isEmpty()) {
      throw new IOException(name + " is outside the store, and no --resolver is given");
    }
    List<String> failures = new ArrayList<>();
    for (InetSocketAddress resolver : resolvers) {
      try {
        return answer(exchange(resolver, name, type), name, type);
      } catch (IOException failed) {
        failures.add(
            "resolver %s port %d: %s"
                .formatted(resolver.getHostString(), resolver.getPort(), failed.getMessage()));
      }
    }
    throw new IOException(String.join("; ", failures));
  }

  private static Message exchange(InetSocketAddress resolver, DomainName name, RecordType type)
      throws IOException {
    Message query =
        Message.newQuery(Record.newRecord(new Name(name.toWire()), type.code(), DClass.IN));
    byte[] wire = query.toWire();
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(resolver, (int) TIMEOUT.toMillis());
      socket.setSoTimeout((int) TIMEOUT.toMillis());
      socket
          .getOutputStream()
          .write(
              ByteBuffer.allocate(2 + wire.length).putShort((short) wire.length).put(wire).array());
      DataInputStream in = new DataInputStream(socket.getInputStream());
      byte[] received = new byte[in.readUnsignedShort()];
      in.readFully(received);
      Message response = new Message(received);
      if (response.getRcode() != Rcode.NOERROR && response.getRcode() != Rcode.NXDOMAIN) {
        throw new IOException("the answer is " + Rcode.string(response.getRcode()));
      }
      if (response.getHeader().getID() != query.getHeader().getID()
          || !query.getQuestion().equals(response.getQuestion())) {
        throw new IOException("the answer is for another query");
      }
      // A referral looks like a name without addresses, which would take a backend down.
      if (!response.getHeader().getFlag(Flags.RA)) {
        throw new IOException("the server offers no recursion");
      }
      return response;
    } catch (EOFException closed) {
      throw new IOException("the connection was closed without an answer", closed);
    }
  }

  /// Takes only the records on the chain of CNAMEs that begins at `name`.
  private static Answer answer(Message response, DomainName name, RecordType type)
      throws IOException {
    Name owner = new Name(name.toWire());
    long ttlSeconds = Long.MAX_VALUE;
    for (int followed = 0; followed <= MAX_CNAMES; followed++) {
      List<Record> cnames = records(response, owner, RecordType.CNAME);
      List<Record> found = cnames.isEmpty() ? records(response, owner, type) : cnames;
      ttlSeconds = found.stream().mapToLong(Record::getTTL).reduce(ttlSeconds, Math::min);
      if (found.size() > MAX_ADDRESSES) {
        throw new IOException("%s has more than %d addresses".formatted(name, MAX_ADDRESSES));
      }
      if (found.isEmpty() || !(found.getFirst() instanceof CNAMERecord cname)) {
        List<Rdata> addresses =
            found.stream().map(it -> Rdata.of(it.rdataToWireCanonical())).distinct().toList();
        return new Answer(addresses, Duration.ofSeconds(found.isEmpty() ? 0 : ttlSeconds), false);
      }
      owner = cname.getTarget();
    }
    throw loop(name);
  }

  private static List<Record> records(Message response, Name owner, RecordType type) {
    return response.getSection(Section.ANSWER).stream()
        .filter(it -> it.getType() == type.code() && it.getDClass() == DClass.IN)
        .filter(it -> it.getName().equals(owner))
        .toList();
  }
}
