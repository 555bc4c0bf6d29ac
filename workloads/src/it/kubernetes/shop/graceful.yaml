graceful: true
