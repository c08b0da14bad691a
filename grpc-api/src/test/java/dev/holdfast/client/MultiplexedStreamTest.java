package dev.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.StringValue;
import dev.holdfast.client.MultiplexedStream.EarlierAttempts;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.CarriedCall;
import dev.holdfast.v1.CarriedResult;
import dev.holdfast.v1.ExchangeRequest;
import dev.holdfast.v1.ExchangeResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/// A slow node gets each call once, and none that its caller has given up. The test takes the place
/// of the transport, because it must decide when the stream is ready.
class MultiplexedStreamTest {

  private final List<CarriedCall> sent = new CopyOnWriteArrayList<>();
  private volatile boolean ready = true;
  private final MultiplexedStream stream = MultiplexedStream.open(new Transport());
  private final EarlierAttempts earlier = new EarlierAttempts();

  @Test
  void aRetryWaitsForTheAttemptThatTheStreamStillCarries() throws Exception {
    timeOut();

    FutureTask<CarriedResult> retry = retry();
    answer(result(0).setResponse(ByteString.copyFromUtf8("done")));

    assertThat(retry.get().getResponse().toStringUtf8()).isEqualTo("done");
    assertThat(sent).hasSize(1);
  }

  @Test
  void aRetryIsSentWhenTheEarlierAttemptFails() throws Exception {
    timeOut();

    FutureTask<CarriedResult> retry = retry();
    answer(
        result(0)
            .setStatus(
                com.google.rpc.Status.newBuilder().setCode(Status.Code.DEADLINE_EXCEEDED.value())));
    await().atMost(TestTimeouts.WAIT).until(() -> sent.size() == 2);
    answer(result(1).setResponse(ByteString.EMPTY));

    assertThat(retry.get().hasResponse()).isTrue();
  }

  @Test
  void aRetryIsSentIfTheEarlierResultCameWhileNobodyWaited() throws Exception {
    timeOut();
    answer(result(0).setResponse(ByteString.EMPTY));

    FutureTask<CarriedResult> retry = retry();
    answer(result(1).setResponse(ByteString.EMPTY));

    assertThat(retry.get().getId()).isEqualTo(sent.get(1).getId());
  }

  @Test
  void aStuckStreamSendsOnlyTheLastAttempt() throws Exception {
    ready = false;
    timeOut();
    timeOut();

    FutureTask<CarriedResult> retry = retry();
    ready = true;
    stream.onReady();
    answer(result(0).setResponse(ByteString.EMPTY));

    assertThat(retry.get().hasResponse()).isTrue();
    assertThat(sent).hasSize(1);
    assertThat(sent.getFirst().getTimeoutMillis()).isBetween(1, 59_999);
  }

  private void timeOut() {
    assertThatThrownBy(() -> call(Duration.ofMillis(1))).hasMessageContaining("no answer");
  }

  /// Returns when the retry waits for a result.
  private FutureTask<CarriedResult> retry() {
    FutureTask<CarriedResult> retry = new FutureTask<>(() -> call(Duration.ofMinutes(1)));
    Thread caller = Thread.ofPlatform().daemon().start(retry);
    await().atMost(TestTimeouts.WAIT).until(() -> caller.getState() == Thread.State.WAITING);
    return retry;
  }

  private CarriedResult call(Duration timeout) {
    return stream.call("Put", StringValue.of("request"), timeout, earlier);
  }

  private CarriedResult.Builder result(int number) {
    await().atMost(TestTimeouts.WAIT).until(() -> sent.size() > number);
    return CarriedResult.newBuilder().setId(sent.get(number).getId());
  }

  private void answer(CarriedResult.Builder result) {
    stream.onMessage(ExchangeResponse.newBuilder().addResults(result).build());
  }

  private final class Transport extends Channel {

    @Override
    public String authority() {
      return "node";
    }

    @Override
    public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
      return new ClientCall<>() {
        @Override
        public boolean isReady() {
          return ready;
        }

        @Override
        public void sendMessage(Q frame) {
          sent.addAll(((ExchangeRequest) frame).getCallsList());
        }

        @Override
        public void start(Listener<R> listener, Metadata headers) {}

        @Override
        public void request(int messages) {}

        @Override
        public void cancel(String message, Throwable cause) {}

        @Override
        public void halfClose() {}
      };
    }
  }
}
