providers:
  config: {class: octodns.provider.yaml.YamlProvider, directory: ./zones, default_ttl: 600}
zones:
  shop.example.: {sources: [config], targets: []}
