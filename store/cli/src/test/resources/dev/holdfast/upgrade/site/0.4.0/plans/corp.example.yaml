portal: {type: A, value: 10.0.0.10}
files: {type: A, values: [10.0.0.11, 10.0.0.12]}
'*.dev': {type: CNAME, value: portal.corp.example.}
