services:
  migrate:
    environment: {RELEASE: "${NEXT:-add-column}"}
  api:
    environment: {RELEASE: "${NEXT:-add-column}"}
