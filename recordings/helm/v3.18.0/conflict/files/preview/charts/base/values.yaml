owner: CANARY-base-owner
