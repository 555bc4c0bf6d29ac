# A service on a bbolt release. ../build-image compiles it first.
FROM scratch
COPY service /service
ENTRYPOINT ["/service"]
