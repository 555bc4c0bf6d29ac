# NOT RUN BY US: written from the product's documentation. See ../README.md.
ARG VERSION
FROM pingcap/pd:${VERSION} AS pd
FROM pingcap/tikv:${VERSION}
COPY --from=pd /pd-server /pd-server
