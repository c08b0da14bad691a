dyn-1: {type: A, value: 192.0.2.99}
