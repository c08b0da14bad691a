package dev.holdfast.agents.outside;

import static org.awaitility.Awaitility.await;

import dev.holdfast.dns.message.DnsjavaRecords;
import dev.holdfast.record.DomainName;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Queries one name of a server all the time. Its address must hold the number of the plan, so that
/// an older answer after a newer one is found.
final class AnswerObserver implements AutoCloseable {

  private static final int MIN_ANSWERS = 20;

  private final SimpleResolver resolver;
  private final Message query;
  private final Thread thread;
  private final List<String> faults = new ArrayList<>();
  private final AtomicInteger answers = new AtomicInteger();
  private long newest;
  private volatile boolean ended;

  AnswerObserver(InetSocketAddress server, DomainName owner) {
    resolver = new SimpleResolver(server);
    resolver.setTimeout(Duration.ofMillis(500));
    query = Message.newQuery(Record.newRecord(DnsjavaRecords.name(owner), Type.A, DClass.IN));
    thread = Thread.ofVirtual().start(this::observe);
  }

  /// The address that is live with this plan.
  static String address(long number) {
    return "10.%d.%d.%d".formatted(number >> 16 & 255, number >> 8 & 255, number & 255);
  }

  private void observe() {
    while (!ended) {
      try {
        Message answer = resolver.send(query);
        // BIND answers SERVFAIL or REFUSED while it loads its zones.
        if (answer.getRcode() == Rcode.NOERROR || answer.getRcode() == Rcode.NXDOMAIN) {
          check(answer.getSection(Section.ANSWER));
        }
        Thread.sleep(2);
      } catch (IOException | InterruptedException noAnswer) {
        // The server is being restarted.
      }
    }
  }

  private void check(List<Record> records) {
    answers.incrementAndGet();
    long number = 0;
    for (Record record : records) {
      byte[] octets = ((ARecord) record).getAddress().getAddress();
      number = Math.max(number, (octets[1] & 255) << 16 | (octets[2] & 255) << 8 | octets[3] & 255);
    }
    if (records.size() != 1 || number < newest) {
      faults.add("%s after plan %d".formatted(records, newest));
    }
    newest = Math.max(newest, number);
  }

  /// Waits until the observer has seen enough answers, and ends the observation. A query to a
  /// stopped server takes half a second, so a short test with restarts can end before that.
  ///
  /// @return empty and older answers
  List<String> faults() {
    await("the observer has %d answers".formatted(MIN_ANSWERS))
        .atMost(TestTimeouts.WAIT)
        .until(answers::get, count -> count >= MIN_ANSWERS);
    close();
    return faults;
  }

  @Override
  public void close() {
    ended = true;
    try {
      thread.join();
    } catch (InterruptedException end) {
      Thread.currentThread().interrupt();
    }
  }
}
