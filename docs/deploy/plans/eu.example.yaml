# The example plan file of compose.yaml. Edit it while the cluster runs, and the answers change about 10 s later.
www: {type: A, ttl: 60, values: [192.0.2.1, 192.0.2.2]}
mail: {type: A, ttl: 300, value: 192.0.2.25}
