
app:
  type: A
  value: 203.0.113.20
  rules: [{subnets: [127.0.10.0/24, 10.0.0.0/8], value: 10.0.0.20}, {geos: [EU], value: 203.0.113.21}]
api:
  type: A
  ttl: 30
  values: [{value: 127.0.2.1, check_address: 127.0.1.1}]
  healthcheck: https://:@tls@/api
  holdfast:
    rise: 1
    expect_status: [200, 301-302]
    expect_body: free
    headers: {X-Region: eu, Authorization: {env: HEALTHCHECK_TOKEN}}
    timeout: 2m
    tls_skip_verify: true
