# ./build-image compiles the stores first.
FROM scratch
COPY no-barrier late-damage /
