mail:
  - {type: A, value: 127.0.1.1}
  - {type: AAAA, value: '2001:db8::25'}
_dmarc: {type: TXT, value: 'v=DMARC1\; p=reject'}
