'':
  - {type: ALIAS, ttl: 60, value: www.example.}
  - {type: MX, value: {exchange: mail.example., preference: 10}}
  - {type: TXT, value: v=spf1 mx -all}
  - {type: CAA, value: {tag: issue, value: ca.example.net}}
<<: !include parts/mail.yaml

# Delegations. The zone corp.example. is private.
corp: {type: NS, value: ns.corp.example.}
ns.corp: {type: A, value: 10.0.0.53}
legacy: {type: NS, value: ns1.example.net.}
partner-site:
  - {type: NS, value: ns.partner-site.example.}
  - {type: DS, value: {key_tag: 1, algorithm: 13, digest_type: 2, digest: 781119B5EA2B0826F9E50E2DA055BC6D6F9E81B1D6444325F8D70F91E35157A8}}
ns.partner-site: {type: A, value: 127.0.1.53}

# Records of this zone below the names of private zones, and records that lead there.
payroll.corp:
  - {type: A, value: 10.0.0.7}
  - {type: TXT, value: payroll}
wiki.staff: {type: A, value: 10.0.0.8}
intranet: {type: CNAME, value: portal.corp.example.}
portal: {type: ALIAS, ttl: 60, value: portal.corp.example.}

# Static records of many types.
'*.apps': {type: A, value: 192.0.2.30}
old: {type: DNAME, value: legacy.example.}
bücher: {type: CNAME, value: www.example.}
docs: {type: CNAME, value: docs.example.net, octodns: {lenient: true}}
elsewhere: {type: A, value: 192.0.2.31, octodns: {ignored: true}}
mistyped: {type: A, value: 192.0.2.300}
_sip._tcp: {type: SRV, value: {priority: 10, weight: 5, port: 5060, target: mail.example.}}
_443._tcp.www: {type: TLSA, value: 3 1 1 781119B5EA2B0826F9E50E2DA055BC6D6F9E81B1D6444325F8D70F91E35157A8}
office:
  - {type: LOC, value: 52 22 23.000 N 4 53 32.000 E -2.00m 1m 10000m 10m}
  - {type: SSHFP, value: {algorithm: 4, fingerprint_type: 2, fingerprint: 781119B5EA2B0826F9E50E2DA055BC6D6F9E81B1D6444325F8D70F91E35157A8}}
  - {type: NAPTR, value: {order: 10, preference: 10, flags: S, service: SIP+D2T, regexp: '', replacement: _sip._tcp.example.}}
  - {type: HTTPS, value: {svcpriority: 1, targetname: ., svcparams: {alpn: [h2]}}}
  - {type: URI, value: {priority: 1, weight: 1, target: 'https://www.example/'}}
  - {type: TYPE65280, value: '\# 2 abcd'}
canary: {type: A, values: [{value: 192.0.2.41, weight: 3}, {value: 192.0.2.42, weight: 1}]}
assets: {type: ALIAS, ttl: 60, value: front.cdn.test.}

# A pool for each protocol of health checks.
www:
  - {type: A, ttl: 30, values: [127.0.1.1, 127.0.1.2], fallback: [127.0.1.3], healthcheck: 'http://:@web@/www', holdfast: {fall: 1, rise: 1}}
  - {type: AAAA, ttl: 30, value: '2001:db8::80'}
secure: {type: A, ttl: 30, values: [127.0.1.1, 127.0.1.9], healthcheck: 'https://backend.example:@tls@/secure?deep=1', holdfast: {fall: 1, rise: 1}}
db: {type: A, ttl: 30, value: 127.0.1.9, fallback: 127.0.1.2, healthcheck: 'tcp://:@tcp@', holdfast: {fall: 1, rise: 1}}
cart: {type: A, ttl: 30, value: 127.0.1.1, healthcheck: 'grpc://:@rpc@/shop.Cart', holdfast: {rise: 1}}
pay: {type: A, ttl: 30, value: 127.0.1.1, healthcheck: 'grpcs://backend.example:@rpcs@', holdfast: {rise: 1}}
video: {type: CNAME, ttl: 30, value: front.cdn.test., fallback: mail.example., healthcheck: 'http://video.example:@web@/video', holdfast: {rise: 1}}
mail-backup: {type: A, ttl: 30, values: [{value: 127.0.1.3, status: up}, {value: 127.0.1.4, status: up}, {value: 127.0.1.1, status: down}], healthcheck: 'tcp://:@tcp@'}
workers:
  type: A
  ttl: 30
  values: [127.0.1.1, 127.0.1.3]
  healthcheck: http://:@web@/workers
  holdfast: {interval: 2s, rise: 1, capacity: {port: @web@, path: /load, pointer: /free}}

# A pool for each failure policy. The backend 127.0.1.2 fails during the scripts.
open: {type: A, ttl: 30, values: [127.0.1.2, 127.0.1.9], healthcheck: 'tcp://:@tcp@', holdfast: {fall: 1, rise: 1, min_healthy: 100%, policy: fail-open}}
last: {type: A, ttl: 30, values: [127.0.1.2, 127.0.1.9], healthcheck: 'http://www.example:@web@/www', holdfast: {fall: 1, rise: 1, policy: keep-last}}
closed: {type: A, ttl: 30, value: 127.0.1.2, healthcheck: 'http://www.example:@web@/www', holdfast: {fall: 1, rise: 1, policy: fail-closed}}

# GeoDNS in the long form of octoDNS.
geo:
  type: A
  ttl: 30
  value: 192.0.2.50
  dynamic:
    pools:
      office: {values: [{value: 10.0.0.50, status: up}]}
      eu: {fallback: world, values: [{value: 127.0.1.2}]}
      world: {values: [{value: 127.0.1.1}]}
    rules:
      - {pool: office, subnets: [127.0.10.0/24, 10.0.0.0/8]}
      - {pool: eu, geos: [EU]}
      - {pool: world}
  octodns: {healthcheck: {protocol: HTTP, port: @web@, path: /geo, host: null}}
  holdfast: {fall: 1, rise: 1, policy: fallback}
