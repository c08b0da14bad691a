package dev.holdfast.agents.outside;

import dev.holdfast.record.DomainName;
import java.util.function.Function;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.services.route53.Route53Client;
import software.amazon.awssdk.services.route53.model.InvalidChangeBatchException;
import software.amazon.awssdk.services.route53.model.PriorRequestNotCompleteException;
import software.amazon.awssdk.services.route53.model.Route53Exception;

/// Sends requests to Route 53 at the rate that it allows, and repeats them with growing pauses
/// while it is busy.
final class Route53Service {

  private static final int TRIES = 10;

  private static final int SERVER_ERROR = 500;

  private final String target;
  private final Route53Client client;

  // Amazon's limits for a whole account, from "Throttling for Amazon Route 53 API requests".
  private final RequestRate requestRate;
  private final RequestRate changeRate;

  /// @param target its name in messages
  Route53Service(String target, Route53Client client, RequestRate.Clock clock) {
    this.target = target;
    this.client = client;
    this.requestRate = new RequestRate(50, 10, 0.2, clock);
    this.changeRate = new RequestRate(1_500, 100, 10, clock);
  }

  /// @throws TargetException if the service refuses, or is still busy after some tries
  <T> T call(DomainName zone, Function<Route53Client, T> request) {
    return call(zone, TRIES, 0, request);
  }

  /// As [#call], for a request that creates or deletes `changes` record sets.
  <T> T change(DomainName zone, int changes, Function<Route53Client, T> request) {
    return call(zone, TRIES, changes, request);
  }

  /// As [#call], without a second try.
  <T> T callOnce(DomainName zone, Function<Route53Client, T> request) {
    return call(zone, 1, 0, request);
  }

  private <T> T call(DomainName zone, int tries, int changes, Function<Route53Client, T> request) {
    for (int attempt = 1; ; attempt++) {
      try {
        changeRate.take(changes);
        requestRate.take(1);
        T response = request.apply(client);
        requestRate.succeeded();
        if (changes > 0) {
          changeRate.succeeded();
        }
        return response;
      } catch (Route53Exception refusal) {
        if (!isBusy(refusal)) {
          throw TargetException.refused(target, zone, reason(refusal), refusal);
        }
        requestRate.refused();
        // The response does not show which of the two limits was exceeded.
        if (changes > 0 && refusal.isThrottlingException()) {
          changeRate.refused();
        }
        if (attempt == tries) {
          throw TargetException.unreachable(
              target, zone, "%d tries were refused: %s".formatted(tries, reason(refusal)));
        }
      } catch (SdkClientException broken) {
        throw TargetException.unreachable(
            target, zone, "no answer: %s".formatted(broken.getMessage()));
      } catch (InterruptedException end) {
        Thread.currentThread().interrupt();
        throw TargetException.unreachable(target, zone, "the request was interrupted.");
      }
    }
  }

  private static boolean isBusy(Route53Exception refusal) {
    return refusal.isThrottlingException()
        || refusal instanceof PriorRequestNotCompleteException
        || refusal.statusCode() >= SERVER_ERROR;
  }

  /// The service's message without the request id, so that the same fault always gives the same
  /// text.
  private static String reason(Route53Exception refusal) {
    if (refusal instanceof InvalidChangeBatchException invalid && !invalid.messages().isEmpty()) {
      return String.join(" ", invalid.messages());
    }
    return refusal.awsErrorDetails() == null || refusal.awsErrorDetails().errorMessage() == null
        ? refusal.getMessage()
        : "%s: %s"
            .formatted(
                refusal.awsErrorDetails().errorCode(), refusal.awsErrorDetails().errorMessage());
  }
}
