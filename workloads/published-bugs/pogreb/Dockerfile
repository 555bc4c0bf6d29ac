# A service on a Pogreb release. ../build-image compiles it first.
FROM scratch
COPY service /service
ENTRYPOINT ["/service"]
