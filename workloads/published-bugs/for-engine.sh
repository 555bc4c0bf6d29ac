# shellcheck shell=sh
# Scripts that build images read this file. Its commands download for Debian 12 on the Docker engine's processor, which may differ
# from this machine's system and processor.

GOARCH=$(docker version --format '{{.Server.Arch}}')
export CGO_ENABLED=0 GOOS=linux GOARCH GOWORK=off
case $GOARCH in
amd64) processor=x86_64 conda_platform=linux-64 ;;
arm64) processor=aarch64 conda_platform=linux-aarch64 ;;
*) processor=$GOARCH conda_platform=linux-$GOARCH ;;
esac

# Outside Linux, micromamba assumes that there is no glibc. With --quiet it would not print why it fails.
conda_create() {
    conda_output=$(CONDA_OVERRIDE_GLIBC=2.36 micromamba create --yes --override-channels --channel=conda-forge --always-copy \
        --no-pyc --platform="$conda_platform" "$@" 2>&1) || { printf '%s\n' "$conda_output" >&2 && return 1; }
}

pip_install() {
    python3 -m pip install --quiet --no-compile --only-binary :all: --python-version 3.11 \
        --platform "manylinux2014_$processor" --platform "manylinux_2_28_$processor" "$@"
}

# Where no registry can be reached, `faultline provision` has built a Debian image of its own.
docker_build() {
    base=${BASE:-$(docker images --format '{{.Repository}}:{{.Tag}}' faultline/base | head -n 1)}
    docker build --build-arg "BASE=${base:-debian:bookworm-slim}" "$@"
}
