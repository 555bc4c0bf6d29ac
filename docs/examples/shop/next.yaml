# The shop's next version, whose API converts the stored prices to cents when it starts.
services:
  api:
    environment: {RELEASE: "2"}
