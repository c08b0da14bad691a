package dev.holdfast.server.powerdns;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;

/// What the API says about the server. All of it is constant.
final class ServerJson {

  static final String ID = "localhost";
  static final String URL = "/api/v1/servers/" + ID;

  private ServerJson() {}

  static JsonElement versions() {
    return JsonParser.parseString("[{\"url\": \"/api/v1\", \"version\": 1}]");
  }

  static JsonElement features() {
    return JsonParser.parseString(
        "[{\"api_features\": [], \"server_url\": \"/api/v1/servers{/server}\"}]");
  }

  static JsonElement servers() {
    return JsonParser.parseString("[" + server() + "]");
  }

  /// Clients choose their requests by the version, so it is that of the PowerDNS whose API this is.
  static JsonElement server() {
    return JsonParser.parseString(
        """
        {"type": "Server", "id": "%s", "daemon_type": "authoritative", "version": "4.7.0-holdfast",
         "url": "%2$s", "config_url": "%2$s/config{/config_setting}", "zones_url": "%2$s/zones{/zone}"}
        """
            .formatted(ID, URL));
  }

  static JsonElement config() {
    return JsonParser.parseString(
        """
        [{"type": "ConfigSetting", "name": "enable-lua-records", "value": "no"},
         {"type": "ConfigSetting", "name": "expand-alias", "value": "no"},
         {"type": "ConfigSetting", "name": "primary", "value": "yes"},
         {"type": "ConfigSetting", "name": "secondary", "value": "no"}]
        """);
  }
}
