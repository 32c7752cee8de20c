length: 100
address: CANARY-queue-address
