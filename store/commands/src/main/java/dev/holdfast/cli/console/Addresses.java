package dev.holdfast.cli.console;

import dev.holdfast.server.config.HostPort;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.List;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Checks an argument of the form `HOST:PORT`, without resolving the host.
public final class Addresses implements ITypeConverter<String> {

  @Override
  public String convert(String text) {
    try {
      HostPort.parse(text);
      return text;
    } catch (IllegalArgumentException invalid) {
      throw new TypeConversionException(invalid.getMessage());
    }
  }

  /// Parses an IP address, or resolves a host name.
  public static final class Host implements ITypeConverter<InetAddress> {

    @Override
    public InetAddress convert(String text) {
      try {
        return InetAddress.getByName(text);
      } catch (UnknownHostException _) {
        throw new TypeConversionException(
            "'%s' is neither an IP address nor a known host name".formatted(text));
      }
    }
  }

  /// Parses the URL of a web service.
  public static final class Url implements ITypeConverter<URI> {

    private static final int MAX_PORT = 65_535;

    @Override
    public URI convert(String text) {
      try {
        URI url = new URI(text);
        if (List.of("http", "https").contains(String.valueOf(url.getScheme()))
            && url.getHost() != null
            && url.getPort() <= MAX_PORT) {
          return url;
        }
      } catch (URISyntaxException _) {
        // Reported below, like every other invalid text.
      }
      throw new TypeConversionException(
          "'%s' is not a URL; write one such as https://host.example.net".formatted(text));
    }
  }
}
