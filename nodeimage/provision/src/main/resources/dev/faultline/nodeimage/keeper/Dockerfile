# The node image with the keeper, which Faultline mounts into the containers of a Testcontainers test.
ARG BASE
FROM ${BASE} AS build
RUN apt-get update -q && apt-get install -q -y --no-install-recommends gcc libc6-dev
COPY keeper.c /src/
RUN gcc -std=gnu11 -O2 -Wall -Wextra -Werror -static -s -o /keeper /src/keeper.c

FROM ${BASE}
COPY --from=build /keeper /.faultline/keeper
