# Without the settings that this value adds, a rolling restart drops requests.
graceful: false
