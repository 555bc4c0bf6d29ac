#!/bin/bash
# build.sh FOLDER builds one program for each Antithesis SDK there. Each passes an assertion and waits for the file
# /tmp/crash. It then evaluates the assertion again, which fails if BROKEN is "yes", and dies at once.
set -euo pipefail
mkdir -p "$1"
cp -p "$(dirname "$0")"/* "$1"
cd "$1"

# Version 0.7.2 truncates its output at each start. Without cgo, version 0.9.0 fails an assertion of its own.
for version in 0.7.2 0.9.0; do
    printf 'module probe\nrequire github.com/antithesishq/antithesis-sdk-go v%s\ngo 1.24\n' "$version" >go.mod
    CGO_ENABLED=0 go build -mod=mod -o "go-$version" probe.go
done
RUSTFLAGS='-C target-feature=+crt-static' cargo install --quiet --debug --path . --root rust --target "$(uname -m)-unknown-linux-gnu"
python3 -m pip install --quiet --upgrade --target python antithesis==0.4.0
cat >pom.xml <<'POM'
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId><artifactId>probe</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>com.antithesis</groupId><artifactId>sdk</artifactId><version>1.4.4</version></dependency>
  </dependencies>
</project>
POM
mvn -B -q dependency:copy-dependencies -DoutputDirectory=java
javac --release 17 -cp 'java/*' -d java Probe.java
