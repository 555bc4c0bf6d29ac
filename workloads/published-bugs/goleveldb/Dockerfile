# A service on a goleveldb release. ../build-image compiles it first.
FROM scratch
COPY service /service
ENTRYPOINT ["/service"]
