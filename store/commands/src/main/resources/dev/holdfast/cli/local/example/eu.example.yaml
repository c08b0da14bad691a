# An example plan file. The file's name is that of its zone, and names are relative to it. Edit it
# while 'holdfast up' runs: once the file has stopped changing, the planner submits a plan, and the enactors make it live.

api:
  - type: A
    ttl: 60
    values: [192.0.2.10, 192.0.2.11, 192.0.2.12, 192.0.2.13]
  - type: AAAA
    ttl: 60
    values: ['2001:db8:1::10', '2001:db8:1::11', '2001:db8:1::12', '2001:db8:1::13']

shop:
  - type: A
    ttl: 60
    values: [198.51.100.20, 198.51.100.21]
  - type: HTTPS
    ttl: 60
    value:
      svcpriority: 1
      targetname: .
      svcparams: {alpn: [h2, h3]}

_xmpp._tcp:
  type: SRV
  ttl: 300
  values:
    - {priority: 10, weight: 5, port: 5222, target: api.eu.example.}

'*.customers':
  type: CNAME
  ttl: 60
  value: shop.eu.example.

# DNS failover: the planner runs health checks on the three addresses, and the store answers with the healthy ones. 'holdfast up' runs a small web server at each.
# An address that this machine lacks has 'status: up' instead, and is not checked.
web:
  type: A
  ttl: 5
  values: [127.0.0.1, 127.0.0.2, 127.0.0.3]
  healthcheck: http://:7241/
  holdfast: {interval: 2s}
