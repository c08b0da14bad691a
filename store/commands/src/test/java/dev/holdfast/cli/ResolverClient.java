package dev.holdfast.cli;

import dev.holdfast.testing.dns.Unbound;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.xbill.DNS.DClass;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.RRSIGRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Asks a validating resolver for names of one zone, again and again, and notes every failure.
///
/// Each round asks for a name that stays in the cache, for a new one and for a missing one. The
/// last two need new signatures from a server, and the cached keys. The resolver validates a record
/// only when it fetches it, so the client checks that cached signatures still have their key, which
/// a validating client behind the resolver would need.
final class ResolverClient implements AutoCloseable {

  private static final Duration PAUSE = Duration.ofMillis(500);
  private static final int ROUNDS_IN_CACHE = 14;
  private static final int ATTEMPTS = 20;

  private final Unbound unbound;
  private final String zone;
  private final List<String> failures = new CopyOnWriteArrayList<>();
  private final Thread thread;

  private volatile boolean closed;
  private volatile int rounds;
  private volatile boolean isSecure;
  private volatile boolean mayBecomeInsecure;

  /// @param zone has the names `mail` and `*.any`
  ResolverClient(Unbound unbound, String zone) {
    this.unbound = unbound;
    this.zone = zone;
    this.thread = Thread.startVirtualThread(this::run);
  }

  private void run() {
    try {
      while (!closed) {
        round(rounds);
        rounds++;
        Thread.sleep(PAUSE);
      }
    } catch (IOException | InterruptedException | RuntimeException failure) {
      failures.add("the client has stopped: " + failure);
    }
  }

  private void round(int number) throws IOException {
    int validated = 0;
    List<String> names = List.of("mail", "missing" + number, "n%d.any".formatted(number));
    for (String name : names) {
      Message answer = ask(name);
      if (answer.getRcode() != Rcode.NOERROR && answer.getRcode() != Rcode.NXDOMAIN) {
        failures.add("%s for %s".formatted(Rcode.string(answer.getRcode()), name));
      } else if (answer.getSection(Section.ANSWER).isEmpty() != name.startsWith("missing")) {
        failures.add("a wrong answer for " + name);
      } else if (answer.getHeader().getFlag(Flags.AD)) {
        validated++;
      } else if (isSecure && !mayBecomeInsecure) {
        failures.add("an insecure answer for " + name);
      }
    }
    isSecure = validated == names.size();
    if (isSecure && !mayBecomeInsecure) {
      checkKeyOfCached("n%d.any".formatted(number - ROUNDS_IN_CACHE));
    }
  }

  /// The keys are read before and after, so that a pause between the questions does no harm.
  private void checkKeyOfCached(String name) throws IOException {
    List<Integer> keys = new ArrayList<>(keyTags());
    List<Integer> signers =
        answers(ask(unbound, name + "." + zone, Type.A, true), RRSIGRecord.class)
            .map(RRSIGRecord::getFootprint)
            .toList();
    keys.addAll(keyTags());
    if (Collections.disjoint(keys, signers)) {
      failures.add("%s is signed by %s, and the keys are %s".formatted(name, signers, keys));
    }
  }

  private List<Integer> keyTags() throws IOException {
    return answers(ask(unbound, zone, Type.DNSKEY, true), DNSKEYRecord.class)
        .map(DNSKEYRecord::getFootprint)
        .toList();
  }

  private static <T> Stream<T> answers(Message response, Class<T> type) {
    return response.getSection(Section.ANSWER).stream().filter(type::isInstance).map(type::cast);
  }

  /// Asks for the addresses of a name below the zone, as an ordinary client does.
  Message ask(String name) throws IOException {
    return ask(unbound, name + "." + zone, Type.A, false);
  }

  /// Asks `unbound` for the addresses of an absolute name.
  static Message ask(Unbound unbound, String name) {
    try {
      return ask(unbound, name, Type.A, false);
    } catch (IOException silent) {
      throw new AssertionError("unbound does not answer", silent);
    }
  }

  /// The question is repeated, because unbound does not send an answer that took it two seconds.
  private static Message ask(Unbound unbound, String name, int type, boolean withSignatures)
      throws IOException {
    SimpleResolver resolver = new SimpleResolver(unbound.address());
    resolver.setTimeout(Duration.ofSeconds(3));
    Message query = Message.newQuery(Record.newRecord(Name.fromString(name), type, DClass.IN));
    query.getHeader().setFlag(Flags.AD);
    query.addRecord(
        new OPTRecord(4096, 0, 0, withSignatures ? ExtendedFlags.DO : 0), Section.ADDITIONAL);
    for (int attempt = 1; ; attempt++) {
      try {
        return resolver.send(query);
      } catch (IOException silent) {
        if (attempt == ATTEMPTS) {
          throw silent;
        }
      }
    }
  }

  /// All error codes so far, and the answers that were not validated although earlier ones were.
  List<String> failures() {
    return List.copyOf(failures);
  }

  int rounds() {
    return rounds;
  }

  /// Whether the resolver has validated all answers of the last round.
  boolean isSecure() {
    return isSecure;
  }

  void allowInsecureAnswers() {
    mayBecomeInsecure = true;
  }

  @Override
  public void close() {
    closed = true;
    try {
      thread.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
