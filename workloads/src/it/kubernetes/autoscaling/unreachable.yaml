# A pod's limit is five times its request, so it can never use this much.
target: 600
