'25': {type: PTR, value: mx.legacy.example.}
'60': {type: PTR, value: www.legacy.example.}
