package dev.holdfast.agents.outside;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.profiles.ProfileFile;

/// The SDK asks its security token service for the credentials of a role, with a module that it
/// finds only at run time. Here that service is a local stand-in.
class RoleCredentialsTest {

  private static final String ROLE = "arn:aws:iam::123456789012:role/dns";

  private final List<String> requests = new CopyOnWriteArrayList<>();

  @TempDir Path directory;

  private Map<String, String> settings;
  private HttpServer server;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
    settings =
        Map.of(
            "aws.endpointUrlSts",
            "http://127.0.0.1:" + server.getAddress().getPort(),
            "aws.region",
            "us-east-1",
            "aws.disableEc2Metadata",
            "true");
    settings.forEach(System::setProperty);
  }

  @AfterEach
  void stop() {
    settings.keySet().forEach(System::clearProperty);
    server.stop(0);
  }

  private void answer(HttpExchange exchange) throws IOException {
    String request = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    requests.add(request);
    String action = request.replaceFirst(".*Action=(\\w+).*", "$1");
    byte[] body =
        """
        <%1$sResponse xmlns="https://sts.amazonaws.com/doc/2011-06-15/"><%1$sResult><Credentials>
        <AccessKeyId>role</AccessKeyId><SecretAccessKey>secret</SecretAccessKey>
        <SessionToken>session</SessionToken><Expiration>2099-01-01T00:00:00Z</Expiration>
        </Credentials></%1$sResult></%1$sResponse>
        """
            .formatted(action)
            .getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(200, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private static String key(AwsCredentialsProvider provider) {
    return provider.resolveCredentials().accessKeyId();
  }

  @Test
  void aProfileMayNameARole() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("config"),
            """
            [profile base]
            aws_access_key_id = test
            aws_secret_access_key = test
            [profile dns]
            role_arn = %s
            source_profile = base
            region = us-east-1
            """
                .formatted(ROLE));
    ProfileFile profiles =
        ProfileFile.builder().content(file).type(ProfileFile.Type.CONFIGURATION).build();

    String key =
        key(ProfileCredentialsProvider.builder().profileFile(profiles).profileName("dns").build());

    assertThat(key).isEqualTo("role");
    assertThat(requests).singleElement().asString().contains("Action=AssumeRole&");
  }

  /// As in Kubernetes, which puts the token into a file.
  @Test
  void aServiceAccountMayHaveARole() throws IOException {
    Path token = Files.writeString(directory.resolve("token"), "token");

    String key =
        key(
            WebIdentityTokenFileCredentialsProvider.builder()
                .roleArn(ROLE)
                .webIdentityTokenFile(token)
                .build());

    assertThat(key).isEqualTo("role");
    assertThat(requests).singleElement().asString().contains("Action=AssumeRoleWithWebIdentity");
  }
}
