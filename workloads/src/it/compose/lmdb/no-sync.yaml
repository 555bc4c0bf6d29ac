services:
  db:
    environment: {SYNC: "no"}
