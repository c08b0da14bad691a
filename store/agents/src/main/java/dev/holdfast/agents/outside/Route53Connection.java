package dev.holdfast.agents.outside;

import java.net.URI;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.AwsProfileRegionProvider;
import software.amazon.awssdk.regions.providers.AwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.SystemSettingsRegionProvider;
import software.amazon.awssdk.retries.DefaultRetryStrategy;
import software.amazon.awssdk.services.route53.Route53Client;
import software.amazon.awssdk.services.route53.Route53ClientBuilder;

/// Opens clients of the Route 53 API.
public final class Route53Connection {

  private Route53Connection() {}

  /// @param endpoint the address of a compatible service other than Amazon's
  public static Route53Client open(AwsCredentialsProvider credentials, Optional<URI> endpoint) {
    return open(credentials, endpoint, region(), UrlConnectionHttpClient.builder());
  }

  static Route53Client open(
      AwsCredentialsProvider credentials,
      Optional<URI> endpoint,
      Region region,
      SdkHttpClient.Builder<?> http) {
    Route53ClientBuilder builder =
        Route53Client.builder()
            .region(region)
            .credentialsProvider(credentials)
            .httpClientBuilder(http)
            .overrideConfiguration(
                options -> options.retryStrategy(DefaultRetryStrategy.doNotRetry()));
    endpoint.ifPresent(builder::endpointOverride);
    return builder.build();
  }

  /// Route 53 is global, but the region selects the partition: China and GovCloud have their own.
  /// The region comes from AWS_REGION or the profile, and never from a metadata service.
  private static Region region() {
    try {
      return new AwsRegionProviderChain(
              new SystemSettingsRegionProvider(), new AwsProfileRegionProvider())
          .getRegion();
    } catch (SdkClientException none) {
      return Region.AWS_GLOBAL;
    }
  }
}
