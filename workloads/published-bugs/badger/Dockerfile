# A service on a Badger release. ../build-image compiles it first.
FROM scratch
COPY service /service
ENTRYPOINT ["/service"]
