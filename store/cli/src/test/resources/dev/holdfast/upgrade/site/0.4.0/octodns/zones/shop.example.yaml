'': {type: TXT, value: the shop}
a: {type: A, value: 192.0.2.101}
b: {type: A, value: 192.0.2.102}
c: {type: A, value: 192.0.2.103}
d: {type: A, value: 192.0.2.104}
